# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the inventory with a deployment's EC2 instances and with its settings; one message per problem."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.tiers import FIXED

Instance = Mapping[str, Any]
Host = Mapping[str, Any]
Tier = Mapping[str, Any]

INVENTORY = Path(__file__).resolve().parents[3] / "inventory" / "lambdafs.aws_ec2.yml"
"""The inventory source that discovers the VMs of any deployment."""

LIVE = ("pending", "running")
STOPPED = ("stopping", "stopped")
IDENTITY = ("cluster_name", "project", "region")

# Tags that select specific tiers; problems in other tiers are ignored for them
TIERS_OF_TAG: Mapping[str, frozenset[str]] = {
    "preflight": frozenset(),
    **{tag: frozenset(tier.setting for tier in FIXED if tier.tag == tag) for tag in ("zookeeper", "ndb")},
}


def identity_problem(sought: Mapping[str, str] | None, wanted: Mapping[str, str]) -> str:
    """The message for an inventory that searched for another deployment's VMs, or an empty string.

    Args:
        sought: the cluster_name, project, region and path that P(lambdafs.cluster.deployment#inventory) used; None with
            another inventory.
        wanted: the playbook's cluster_name, project and region.
    """
    differing = [key for key in IDENTITY if sought and str(sought.get(key)) != str(wanted[key])]
    if not sought or not differing:
        return ""
    found = ", ".join(f"lambdafs_{key}={sought.get(key)}" for key in differing)
    expected = ", ".join(f"lambdafs_{key}={wanted[key]}" for key in differing)
    return (
        f"The inventory {sought.get('path')} searched for the VMs of {found}, but the playbook targets {expected}; "
        "expected one deployment: set it where both read it, with -e, in group_vars/all next to an inventory "
        "passed with -i, or in an inventory passed before that one; in AWX, synchronize the inventory with the same "
        "settings"
    )


def inventory_problems(
    hosts: Sequence[Host], instances: Sequence[Instance], wanted: Mapping[str, str], sources: Iterable[str] = ()
) -> list[str]:
    """The differences between the running VMs and the inventory.

    Args:
        hosts: `name`, `address`, `instance_id` and `cluster` of the inventory's hosts; the last two are empty if the
            inventory does not define them.
        instances: `id`, `name`, `state`, `private_ip_address` of the deployment's VMs in AWS.
        wanted: cluster_name, project and region of the playbook.
        sources: the inventories that were read.
    """
    where = f"{wanted['cluster_name']} in {wanted['region']}"
    ids = {host["instance_id"] for host in hosts}
    otherwise = {host[key] for host in hosts if not host["instance_id"] for key in ("name", "address")}
    running = [one for one in instances if one["state"] in LIVE]
    known = {one["id"] for one in instances}
    problems = []
    taken = {host["name"]: host["instance_id"] for host in hosts}
    missing = [
        one for one in running if one["id"] not in ids and not {one["name"], one.get("private_ip_address")} & otherwise
    ]
    duplicates = [one for one in missing if one["name"] and taken.get(one["name"]) in known]
    problems += [
        f"{one['id']} and {taken[one['name']]} are both named {one['name']}, so the inventory contains only one of "
        "them; expected unique names. Both may contain data: site.yml --tags compute restores an edited Name tag"
        for one in duplicates
    ]
    missing = [one for one in missing if one not in duplicates]
    if missing:
        used = ", ".join(str(source) for source in sources) or "none"
        problems.append(
            f"{_vms(missing)} of {where} {_verb(missing, 'is', 'are')} running, but the inventory ({used}) does not "
            f"contain {_verb(missing, 'it', 'them')}; expected all VMs of the deployment: pass -i {INVENTORY}; in "
            "AWX, synchronize the inventory"
        )
    foreign = [host for host in hosts if host["instance_id"] and host["instance_id"] not in known]
    if foreign:
        listed = ", ".join(f"{host['name']} ({host['instance_id']})" for host in foreign)
        others = {host["cluster"] for host in foreign if host["cluster"]} - {wanted["cluster_name"]}
        owners = f", of {', '.join(sorted(others))}," if others else ""
        problems.append(
            f"The inventory contains {listed}{owners} which AWS does not list for {where}; expected only that "
            f"deployment's VMs: correct lambdafs_cluster_name or lambdafs_region, or pass only -i {INVENTORY}; in "
            "AWX, synchronize the inventory"
        )
    return problems


def absence_problems(tiers: Iterable[Tier], instances: Sequence[Instance], tags: Iterable[str] = ()) -> list[str]:
    """Report VMs that the settings define but that are stopped, terminated or not yet created.

    Args:
        tiers: `name`, `component`, `vm_name` (a format of `index` and `type`), `types` and `count` of each tier.
        instances: `id`, `name`, `state` and `tags` of the deployment's VMs in AWS.
        tags: the run's tags.
    """
    concerned = _tiers_of(tags)
    live = [one for one in instances if one["state"] in (*LIVE, *STOPPED)]
    stopped, gone = [], []
    for tier in tiers:
        if concerned is not None and tier["name"] not in concerned:
            continue
        present = {one["tags"].get("Index"): one for one in live if one["tags"].get("Component") == tier["component"]}
        for index in range(int(tier["count"])):
            found = present.get(str(index))
            if found is None:
                gone.append(tier["vm_name"].format(index=index, type=index % int(tier["types"]) + 1))
            elif found["state"] in STOPPED:
                stopped.append(found)
    problems = []
    if stopped:
        problems.append(
            f"{_vms(stopped)} {_verb(stopped, 'is', 'are')} stopped; expected {_verb(stopped, 'it', 'them')} to be "
            "running: start the deployment with playbooks/start.yml, or only the VMs with site.yml --tags compute"
        )
    if gone:
        problems.append(
            f"AWS has no {', '.join(gone)}; expected every VM that the settings define: run all of site.yml, which "
            "repairs edited tags and creates missing VMs, or correct the counts"
        )
    return problems


def hosts_of(names: Iterable[str], hostvars: Mapping[str, Any]) -> list[Host]:
    """The host data that inventory_problems() needs."""
    return [
        {
            "name": str(name),
            "address": str(hostvars[name].get("private_ip_address", "")),
            "instance_id": str(hostvars[name].get("instance_id", "")),
            "cluster": str(hostvars[name].get("lambdafs_cluster", "")),
        }
        for name in names
    ]


def _tiers_of(tags: Iterable[str]) -> frozenset[str] | None:
    """The tiers that a run with these tags works on; None for all."""
    given = list(tags)
    if not given or any(tag not in TIERS_OF_TAG for tag in given):
        return None
    return frozenset().union(*(TIERS_OF_TAG[tag] for tag in given))


def _vms(instances: Sequence[Instance]) -> str:
    return ", ".join(f"{one['name']} ({one['id']})" if one["name"] else one["id"] for one in instances)


def _verb(items: Sequence[object], one: str, several: str) -> str:
    return one if len(items) == 1 else several


def vm_problems(
    instances: Sequence[Mapping[str, Any]],
    hosts: Iterable[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    deployment: Mapping[str, str],
    sources: Iterable[str] = (),
    tiers: Iterable[Mapping[str, Any]] = (),
    tags: Iterable[str] = (),
) -> list[str]:
    """Why the inventory does not match the instances."""
    return [
        *inventory_problems(hosts_of(hosts, hostvars), instances, deployment, sources),
        *absence_problems(tiers, instances, tags),
    ]
