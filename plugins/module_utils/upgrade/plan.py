# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What an upgrade changes: the releases that run, compared with those that the settings name."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any

from ..ndb.packages import UPGRADED

RESUMING = "; resuming an interrupted upgrade"
COMMIT_DIGITS = 12
_DATA_NODE = "(ndb-datanode)"


@dataclass(frozen=True)
class _Tier:
    """ZooKeeper or NDB. `processes` has a label for each running server, and whether it runs from `home`.

    `may_resume` is false if the upgraded servers were added with the new version, so that no backup was taken yet.
    """

    name: str
    setting: str
    home: str
    versions: set[str]
    processes: list[tuple[str, bool]]
    may_resume: bool = True

    @property
    def outdated(self) -> list[str]:
        return [label for label, is_upgraded in self.processes if not is_upgraded]

    @property
    def has_started(self) -> bool:
        return self.may_resume and any(is_upgraded for _label, is_upgraded in self.processes)

    @property
    def line(self) -> str:
        running = f"{self.name} {' and '.join(sorted(filter(None, self.versions)))}"
        if not self.outdated:
            return f"{running} is unchanged: every server runs {self.home}; set {self.setting} to upgrade"
        resuming = RESUMING if self.has_started else ""
        return f"{running} will be upgraded to {self.home} on {', '.join(self.outdated)}{resuming}"


def _zookeeper(hosts: Mapping[str, Mapping[str, Any]]) -> _Tier | None:
    """Describe ZooKeeper, or return None if this run has inspected none of its hosts."""
    queried = [name for name, host in hosts.items() if host["ensemble"]]
    if not queried:
        return None
    states = {name: hosts[name]["state"] for name in queried}
    versions = {server["version"] for server in hosts[queried[0]]["ensemble"]["servers"]}
    processes = [(host, state["classpath"] in state["command"]) for host, state in states.items() if state["running"]]
    return _Tier("ZooKeeper", "zookeeper_archive", states[queried[0]]["home"], versions, processes)


def _ndb(hosts: Mapping[str, Mapping[str, Any]], package_version: str, is_unfinished: bool) -> _Tier | None:
    """Describe NDB, or return None if this run has inspected none of its hosts."""
    states = {name: host["state"] for name, host in hosts.items() if host["state"]}
    if not states:
        return None
    versions = {
        node["version"] for name in states if hosts[name]["cluster"] for node in hosts[name]["cluster"]["nodes"]
    }
    processes = [
        (f"{host} ({PurePath(name).stem})", _is_upgraded(unit, state))
        for host, state in states.items()
        for name, unit in state["units"].items()
        if unit["running"]
    ]
    # NDB takes no backup while the versions of its data nodes differ
    may_resume = is_unfinished or any(is_upgraded and _DATA_NODE in label for label, is_upgraded in processes)
    first = next(iter(states.values()))
    if first["method"] == "package":
        packages = f"the packages of {package_version or first['package_version']}"
        return _Tier("NDB", "ndb_common_package_version", packages, versions, processes, may_resume)
    return _Tier("NDB", "ndb_common_archive", first["base_dir"], versions, processes, may_resume)


def _is_upgraded(unit: Mapping[str, Any], state: Mapping[str, Any]) -> bool:
    return UPGRADED not in unit["restart_reasons"] and any(path in unit["command"] for path in state["paths"].values())


def _with_commit(chart: str, commit: str | None) -> str:
    return f"{chart} at commit {commit[:COMMIT_DIGITS]}" if commit else chart


def _openwhisk_line(results: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the report's line for the Helm release. Check mode does not fetch or compare another commit's chart."""
    releases = json.loads(results["releases"].get("stdout", "[]"))
    live = releases[0] if releases else {}
    values = json.loads(results["release_values"].get("stdout", "{}")) or {}
    action = results["comparison"].get("action", "upgrade")
    commit = results["git"].get("after")
    wanted = _with_commit(results["comparison"].get("chart", live.get("chart", "its chart")), commit)
    running = _with_commit(live.get("chart", ""), (values.get("lambdafsChart") or {}).get("origin"))
    if not live:
        line = f"OpenWhisk will be installed from {wanted}"
    elif action == "none":
        setting = "eks_openwhisk_chart_git_version" if commit else "eks_openwhisk_chart"
        line = f"OpenWhisk {running} is unchanged: chart and values match the settings; set {setting} to upgrade"
    elif running == wanted:
        line = f"OpenWhisk {running} keeps its version and gets changed values or files"
    else:
        line = f"OpenWhisk {running} will be upgraded to {wanted}"
    return line + (RESUMING if action in ("take over", "start over") else "")


def upgrade_plan(
    zookeeper: Mapping[str, Mapping[str, Any]],
    ndb: Mapping[str, Mapping[str, Any]],
    openwhisk: Mapping[str, Mapping[str, Any]],
    package_version: str,
    unfinished: Collection[str],
) -> dict[str, list[str]]:
    """The report, the tiers that are `unchanged`, and those whose upgrade is needed and has not started.

    Tiers that --tags skipped are omitted. `unfinished` has the recorded parts of an interrupted upgrade.
    """
    tiers = [tier for tier in (_zookeeper(zookeeper), _ndb(ndb, package_version, "ndb" in unfinished)) if tier]
    lines = [tier.line for tier in tiers]
    if openwhisk["release_values"]:
        lines.append(_openwhisk_line(openwhisk))
    return {
        "lines": lines,
        "starting": [tier.name for tier in tiers if tier.outdated and not tier.has_started],
        "unchanged": [tier.name.lower() for tier in tiers if not tier.outdated],
    }
