# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides, on the control node, what a teardown of the user's own machines does and reports."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.advice import abridged
from ..own_hosts.inventory import HADOOP_GROUPS
from ..own_hosts.obstacles import owner_problems
from ..own_hosts.record import HOSTS_FILE

_ON_EVERY_HOST = "other packages that site.yml has installed, system users such as mysql and zookeeper, and ~/.ansible"
_RESULTS = ("backup_location", "backup_passphrase", "benchmarks", "experiments", "monitoring", "support")


def own_teardown_plan(
    inspected: Mapping[str, Mapping[str, Any]],
    hosts_plan: Mapping[str, Any],
    has_kubeconfig: bool,
    groups: Mapping[str, Sequence[str]],
    state_dir: str,
    lost_hosts: Sequence[str] = (),
) -> dict[str, Any]:
    """Plan the teardown.

    Args:
        inspected: for each host of the deployment, the result of _own_teardown in the key `found`. It was
            skipped on those that are unmarked or unreachable.
        hosts_plan: the result of _own_hosts_plan.
        has_kubeconfig: whether the run reaches Kubernetes.
        groups: the inventory's groups.
        state_dir: the path of the state directory.
        lost_hosts: the recorded hosts that the user has declared gone.

    Returns:
        `hosts` that have a mark of the deployment, and the `hadoop_hosts` among them; `is_current`, which is false if
        they are machines that the deployment has left; why the teardown stays `unfinished`; whether it
        `deletes_state`; `problems` that reject the run; and the lines `to_delete` and `staying`.
    """
    found = {name: one["found"] for name, one in inspected.items()}
    directory, mark = Path(state_dir), hosts_plan["mark"]["content"].strip()
    is_recorded = (directory / HOSTS_FILE).exists()
    is_current = {*hosts_plan["unproven_servers"]} <= {*lost_hosts}
    # An inventory of replaced machines may also list a client that the deployment still uses, which is kept
    kept = () if is_current else hosts_plan["proven"]
    hosts = [name for name, one in found.items() if one.get("is_ours") and name not in kept]
    unreachable = [name for name, one in found.items() if "owner" not in one and name not in hosts_plan["unmarked"]]
    # An interrupted site.yml may have marked a host without recording it
    missing = sorted({*hosts_plan["missing"], *(unreachable if is_recorded and is_current else ())})
    has_release = (directory / "openwhisk" / "keys.json").exists()
    # Unless the user has set it, lambdafs_eks is false because lambdafs_kubeconfig is missing
    misses_release = has_release and not has_kubeconfig and "lambdafs_eks" in hosts_plan["settings"]["localhost"]
    unfinished = list(_unfinished([name for name in missing if name not in lost_hosts], misses_release))
    with_hadoop = {name for group in HADOOP_GROUPS for name in groups.get(group, ())}
    hadoop_hosts = [name for name in hosts if name in with_hadoop or found[name]["hadoop_home"]]
    to_delete = [f"{name}: {', '.join(found[name]['removed'])}" for name in hosts]
    if is_current and has_kubeconfig and has_release:
        to_delete.append("Kubernetes: OpenWhisk, and the NameNodes' logs on the nodes")
    if hadoop_hosts:
        home = ", and the deployment's entries in the homes of its logins" if is_current else ""
        to_delete.append(f"{', '.join(hadoop_hosts)}: the shell profile{home}")
    if deletes_state := is_recorded and is_current and not unfinished:
        to_delete.append(f"{directory}: the deployment's records and secrets")
    staying = [
        *(f"{name}: {phrase}" for name in hosts for phrase in found[name]["remaining"]),
        *([f"{', '.join(hosts)}: {_ON_EVERY_HOST}"] if hosts else []),
        *(f"{name}: {_why_untouched(one, name in unreachable)}" for name, one in found.items() if name not in hosts),
    ]
    if is_current:
        staying += [f"{name}: everything, because the inventory no longer lists it" for name in hosts_plan["absent"]]
        staying += _staying_here(directory, has_release and not has_kubeconfig, bool(unfinished))
    else:
        staying.append(
            f"{directory}, Kubernetes and the home: everything, because the deployment now has other machines"
        )
    problems = [text for name, one in found.items() for text in owner_problems(name, one.get("owner", ""), mark)]
    if is_recorded:
        problems = (
            [] if is_current or hosts else [_unproven(sorted({*missing, *hosts_plan["unproven_servers"]}), unreachable)]
        )
    return {
        "hosts": hosts,
        "hadoop_hosts": hadoop_hosts,
        "is_current": is_current,
        "unfinished": unfinished,
        "deletes_state": deletes_state,
        "problems": problems,
        "to_delete": to_delete or [f"Nothing: no host belongs to the deployment of {directory}"],
        "staying": [*staying, "Backups and the software bundle"],
    }


def _unproven(recorded: Sequence[str], unreachable: Sequence[str]) -> str:
    return (
        "No server of this inventory has the mark of the deployment in the state directory"
        f"{f' (could not reach {abridged(unreachable, 4)})' if unreachable else ''}; expected its hosts "
        f"{abridged(recorded, 4)}. Use that deployment's inventory, or correct lambdafs_cluster_name. If its machines "
        f"are gone or were reinstalled, add -e confirm_lost_hosts={','.join(recorded)}"
    )


def _unfinished(missing: Sequence[str], misses_release: bool) -> Iterator[str]:
    if missing:
        yield (
            f"{', '.join(missing)} could not be reached, or the inventory no longer lists them; expected every host of "
            "the deployment, so the state directory stays. Run teardown.yml again when they are up and listed. If they "
            f"are gone for good, add -e confirm_lost_hosts={','.join(missing)}"
        )
    if misses_release:
        yield (
            "lambdafs_kubeconfig is not set, expected the cluster that has its OpenWhisk, so the state directory "
            "stays. Set it and run teardown.yml again. If that cluster is gone, add -e lambdafs_eks=false"
        )


def _why_untouched(found: Mapping[str, Any], is_unreachable: bool) -> str:
    if is_unreachable:
        return "everything, because the host is unreachable"
    if found.get("is_ours"):
        return "everything, because the deployment still uses the host"
    if found.get("owner"):
        return f"everything, because the host belongs to another deployment, named {found['owner'].split()[0]}"
    return "everything, because no deployment has marked the host, or it is already torn down"


def _staying_here(directory: Path, keeps_release: bool, is_unfinished: bool) -> Iterator[str]:
    if keeps_release:
        yield "Kubernetes: everything, because lambdafs_kubeconfig is not set, or lambdafs_eks is false"
    if is_unfinished:
        yield f"{directory}: everything, to finish the teardown later"
    elif kept := [name for name in _RESULTS if (directory / name).exists()]:
        yield f"{directory}: {', '.join(kept)}"
