# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A one-sentence summary of a deployment's health, and the problems that need attention."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from ..ndb.nodes import DATANODE
from .page import EKS_GOOD, NDB_GOOD, ZOOKEEPER_GOOD, first_of, namespace_line, plural, registered_text, znode_line

Report = Mapping[str, Any]
# The state of a server whose VM is not running. The VM is reported instead
DOWN = "down"


@dataclass(frozen=True)
class Verdict:
    """The summary at the top of the status page."""

    level: str
    """One of good, fair, off and bad."""
    sentence: str
    problems: list[str]
    """The problems that need attention, one line each."""


def status_with_problems(report: Report, others: Iterable[str] = ()) -> dict[str, Any]:
    """Return the report with the list `problems`, which every format shows.

    Args:
        report: has all of its other parts.
        others: the problems that no part of the report shows, such as drift from the inventory.
    """
    deadline = report.get("deadline", {})
    problems = [
        *(f"unfinished {one['operation']}: {one['state']}" for one in report.get("unfinished", [])),
        *others,
        *([deadline["text"]] if deadline.get("state") in ("failed", "unarmed") else []),
        *ensemble_problems(report["zookeeper"]),
        *database_problems(report["ndb"]),
        *platform_problems(report),
        *report.get("software", {}).get("problems", []),
        *scaling_problems(report["scaling_groups"]),
    ]
    return {**report, "problems": problems if report["deployed"] else []}


def verdict(report: Report) -> Verdict:
    """Return the verdict on a deployment, from the result of `status_with_problems`."""
    cluster = report["cluster"]
    if not report["deployed"]:
        return Verdict("off", f"{cluster} is not deployed", [])
    unfinished, problems = report.get("unfinished", []), report.get("problems", [])
    vms = [vm for tier in report["tiers"] for vm in tier["vms"]]
    if vms and not any(vm["state"] in ("pending", "running") for vm in vms):
        return Verdict("off", f"{cluster} is unavailable: its VMs are stopped", problems)
    faults = [
        *("a restore is unfinished" for one in unfinished if one["operation"] == "restore"),
        *ensemble_faults(report["zookeeper"]),
        *database_faults(report["ndb"]),
        *platform_faults(report["openwhisk"]),
    ]
    if faults:
        return Verdict("bad", f"{cluster} is unavailable: {' and '.join(faults)}", problems)
    if problems:
        return Verdict("fair", f"{cluster} is available, but degraded", problems)
    return Verdict("good", f"{cluster} is available", [])


def ensemble_faults(ensemble: Report) -> list[str]:
    """Return why ZooKeeper is unavailable."""
    if not ensemble["servers"]:
        return ["it has no ZooKeeper server"]
    if not ensemble["asked"]:
        return ["no ZooKeeper server could be queried"]
    return [] if ensemble["quorum"] else ["ZooKeeper has no quorum"]


def database_faults(ndb: Report) -> list[str]:
    """Return why NDB is unavailable. It shuts itself down if a whole node group is lost."""
    if not ndb["nodes"]:
        return ["it has no NDB"]
    if not ndb["asked"]:
        return ["no NDB server could be queried"]
    if not any(node["kind"] == DATANODE and node["state"] in NDB_GOOD[DATANODE] for node in ndb["nodes"]):
        return ["no NDB data node is started"]
    if exhausted := [f"NDB is out of {one['name']}" for one in ndb["shortages"] if one["is_exhausted"]]:
        return exhausted
    namespaces = ndb["schema"].get("file_systems", [])
    return [] if not namespaces or any(one["formatted"] for one in namespaces) else ["no file system is formatted"]


def platform_faults(platform: Report) -> list[str]:
    """Return why OpenWhisk cannot start any NameNode, or nothing if the settings request none."""
    if not platform["wanted"] or platform["deployments"]:
        return []
    if platform.get("stopped"):
        return ["OpenWhisk is stopped"]
    if platform["release"]["name"]:
        return ["no NameNode is registered with OpenWhisk"]
    return ["OpenWhisk could not be queried" if platform["note"] else "it has no OpenWhisk"]


def ensemble_problems(ensemble: Report) -> list[str]:
    """List the unhealthy servers and the missing znodes."""
    bad = [(one["name"], one["mode"], one["note"]) for one in ensemble["servers"] if one["mode"] not in ZOOKEEPER_GOOD]
    return [*by_reason("ZooKeeper", bad), *([znode_line(ensemble["znodes"])] if ensemble["znodes"]["missing"] else [])]


def database_problems(ndb: Report) -> list[str]:
    """List the unhealthy nodes, the low capacities, and the problems of the schema and the file systems."""
    bad = [
        (one["name"], one["state"], one["note"]) for one in ndb["nodes"] if one["state"] not in NDB_GOOD[one["kind"]]
    ]
    schema = ndb["schema"]
    wrong = schema.get("problems", [])
    return [
        *by_reason("NDB", bad),
        *(f"NDB: {shortage['message']}" for shortage in ndb["shortages"]),
        *([f"schema of {schema['database']}: {first_of(wrong)}"] if wrong else []),
        *(namespace_line(one) for one in schema.get("file_systems", []) if one["unfinished"] or not one["formatted"]),
    ]


def platform_problems(report: Report) -> list[str]:
    """List the unhealthy EKS resources, and missing or surplus NameNodes."""
    platform = report["openwhisk"]
    parts = [
        (one["name"], one["state"], one["note"])
        for cluster in report["eks"]["clusters"]
        for one in [{**cluster, "note": ""}, *cluster["node_groups"], *cluster["addons"]]
        if one["state"] not in EKS_GOOD or one["note"]
    ]
    is_queried = platform["release"]["name"] and not platform.get("stopped")
    differs = is_queried and len(platform["deployments"]) != platform["wanted"]
    return [
        *by_reason("EKS", parts),
        *([f"OpenWhisk: {registered_text(platform)}"] if differs else []),
        *(f"OpenWhisk: {text}" for text in (platform["note"], platform.get("token_problem")) if text),
    ]


def scaling_problems(groups: Iterable[Report]) -> list[str]:
    """List the Auto Scaling groups that lack VMs or have VMs from an older template."""
    problems = []
    for group in groups:
        if group["running"] != group["sizes"]["desired"]:
            problems.append(f"{group['name']}: {group['running']} of {group['sizes']['desired']} VMs in service")
        if group["old"]:
            problems.append(f"{group['name']}: {plural(len(group['old']), 'VM')} from an older launch template")
    return problems


def by_reason(service: str, servers: Iterable[tuple[str, str, str]]) -> list[str]:
    """Return one line for all servers that are in the same state for the same reason."""
    names: dict[tuple[str, str], list[str]] = {}
    for name, state, note in servers:
        if state != DOWN:
            names.setdefault((state, note), []).append(name)
    return [
        f"{service}: {first_of(found)} {state}{f', {note}' if note else ''}" for (state, note), found in names.items()
    ]
