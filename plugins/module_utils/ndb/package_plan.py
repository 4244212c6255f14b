# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of MySQL's packages a host gets, at which version, and whether the repository has them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .packages import PREFIX, SERVER_PACKAGES, upstream_version
from .versions import numbers, release_step, upgrade_problems

_CLIENT = f"{PREFIX}client"
_CLIENTS = (f"{_CLIENT}*", "mysql-client", "mysql-common")
_SQL_SERVER = SERVER_PACKAGES["mysqld"]
_SERVERS = (*SERVER_PACKAGES.values(), f"{_SQL_SERVER}-core")
_SETTING = "ndb_common_package_version"


def _pin(packages: Iterable[str], version: str, priority: int) -> str:
    return f"Package: {' '.join(packages)}\nPin: version {version}\nPin-Priority: {priority}\n"


def _preferences(version: str, kept: Mapping[str, str]) -> str:
    """APT's preferences, in which the first record that matches counts.

    Only servers are denied other versions, so that a data node can get ndb_restore after the repository has moved on.

    Args:
        version: the version to install.
        kept: servers that stay at another version. APT would upgrade them with any package of the same source.
    """
    records = []
    for package, own in kept.items():
        together = [package, f"{package}-core", *_CLIENTS] if package == _SQL_SERVER else [package]
        records += [_pin(together, f"{own}-*", 999), _pin(together, "*", -1)]
    records += [_pin([*_SERVERS, *_CLIENTS], f"{version}-*", 999), _pin(_SERVERS, "*", -1)]
    return "# Ansible managed\n" + "\n".join(records)


def package_plan(
    state: Mapping[str, Any], setting: object, cluster: Sequence[str] = (), upgrading: bool = False
) -> dict[str, Any]:
    """Plan the installation on one host.

    Args:
        state: the result of _ndb_server_info.
        setting: ndb_common_package_version.
        cluster: the installed version on each NDB host, management servers first; empty where none is known.
        upgrading: whether this run may replace installed servers.

    Returns:
        `version`, which is empty until the first installation has decided it; `running`, the versions of the cluster;
        `packages`, as APT takes them; `servers`, those of them that need `version`; `installs_sql_server`; and the
        `preferences`, which hold the installed servers at `held_version` until an upgrade.
    """
    running = [one for one in dict.fromkeys([state["package_version"], *cluster]) if one]
    uses_packages = state["method"] == "package"
    version = (upstream_version(setting) or next(iter(running), "")) if uses_packages else ""
    other = {package: own for package, own in state["server_packages"].items() if own != version}
    missing = state["missing"] if uses_packages else []
    servers = [SERVER_PACKAGES[program] for program in missing if program in SERVER_PACKAGES]
    upgraded = list(other) if upgrading and upstream_version(setting) else []
    clients = [_CLIENT] if set(missing) - set(SERVER_PACKAGES) else []
    kept = {} if upgraded else other
    return {
        "version": version,
        "running": running,
        "upgrading": upgrading,
        "servers": servers + upgraded,
        "installs_sql_server": _SQL_SERVER in servers + upgraded,
        "packages": servers + clients + [f"{package}={version}-*" for package in upgraded],
        "preferences": _preferences(version, kept),
        "held_version": next(iter(kept.values()), version),
    }


def _offered(index: str, package: str) -> set[str]:
    """The versions of a package in the file Packages of a repository."""
    records = (dict(re.findall(r"^(Package|Version): *(\S+)", text, re.MULTILINE)) for text in index.split("\n\n"))
    return {upstream_version(record.get("Version")) for record in records if record.get("Package") == package}


def ndb_version_problems(plan: Mapping[str, Any], index: str) -> Iterator[str]:
    """Why the servers of a plan cannot be installed.

    Args:
        plan: the result of `package_plan`.
        index: the repository's file Packages; empty if a mirror has it only compressed, which leaves the check to APT.
    """
    version, running = plan["version"], plan["running"]
    if not version or not plan["servers"]:
        return
    offered = set.intersection(*(_offered(index, package) for package in plan["servers"]))
    if index and version not in offered:
        ordered = sorted(offered, key=lambda one: numbers(one) or ())
        found = f"MySQL's repository has NDB {', '.join(ordered) or 'in no version'}, expected {version}"
        mirror = "set ndb_common_apt_repository to a mirror that has it"
        if not ordered:
            yield f"{found}: {mirror}"
        elif running and not plan["upgrading"]:
            yield (
                f"{found} for a new node of the cluster, which has {' and '.join(running)}. Set {_SETTING} to "
                f"{ordered[-1]} and repeat this run, which gives new nodes that version; then upgrade the others with "
                f"playbooks/upgrade.yml. Or {mirror}"
            )
        else:
            yield f"{found}: set {_SETTING} to {ordered[-1]}, or {mirror}"
    elif version in running and not plan["upgrading"]:
        return
    elif problems := upgrade_problems(running, version):
        yield from problems
    elif not plan["upgrading"] and any(release_step(one) != release_step(version) for one in running):
        yield (
            f"{_SETTING} is {version} and the cluster has {' and '.join(running)}, expected new nodes of the same "
            "release series: run playbooks/upgrade.yml before you add nodes"
        )
    # Without the cluster's version in the repository, a lost node could not be replaced, and so NDB not be upgraded
    elif not plan["upgrading"] and offered.intersection(running):
        yield (
            f"{_SETTING} is {version} and the cluster has {' and '.join(running)}, expected new nodes of the same "
            "version: add them without this setting, then upgrade all with playbooks/upgrade.yml"
        )
