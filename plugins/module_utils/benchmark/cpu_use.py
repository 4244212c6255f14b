# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The CPU use of each tier during a benchmark: that of its busiest member, while the clients sent requests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

Pods = Mapping[str, Mapping[str, Any]]

TIERS = {"clients": "clients", "namenodes": "NameNodes", "ndb": "NDB", "zookeeper": "ZooKeeper"}
SATURATED_PERCENT = 85
_MIN_SAMPLED_SECONDS = 1


def cpu_facts(
    tiers: Mapping[str, Sequence[str]],
    samples: Sequence[Mapping[str, Any]],
    pods: Sequence[Pods | None],
    periods: Sequence[Sequence[float]],
    hostvars: Mapping[str, Mapping[str, Any]],
) -> dict[str, Any]:
    """Entries of a run's manifest.

    Args:
        tiers: the VMs of each tier.
        samples: for a VM (`item`), the result of the module _benchmark_cpu.
        pods: the CPU times of λFS's NameNodes before and after the run; None where they are unknown.
        periods: start and end of each measured trial.
        hostvars: has the address of each VM.

    Returns:
        `cpu_percent` for each tier whose samples determine it, and `cpu_sampled_seconds`, the least of a VM that
        answered. `namenode_vcpus` is the total of HopsFS's hosts, and `shared_hosts` has the tiers that share one.
    """
    by_vm = {one["item"]: one for one in samples if "sampled_seconds" in one}
    percents, seconds = {}, {}
    for tier, hosts in tiers.items():
        if answers := [by_vm[host] for host in hosts if host in by_vm]:
            seconds[tier] = min(one["sampled_seconds"] for one in answers)
        known = [one["percent"] for one in answers if one["sampled_seconds"] >= _MIN_SAMPLED_SECONDS]
        # A member without samples may have been the busiest
        if known and (len(known) == len(hosts) or max(known) >= SATURATED_PERCENT):
            percents[tier] = max(known)
    before, after = pods
    if before is not None and after and (percent := _busiest_pod(before, after, periods)) is not None:
        percents["namenodes"] = percent
    vcpus = [by_vm.get(host, {}).get("vcpus") for host in tiers["namenodes"]]
    return {
        "cpu_percent": percents,
        "cpu_sampled_seconds": seconds,
        "namenode_vcpus": sum(vcpus) if vcpus and all(vcpus) else None,
        "shared_hosts": _shared_hosts(tiers, after or {}, hostvars),
    }


def _busiest_pod(before: Pods, after: Pods, periods: Sequence[Sequence[float]]) -> int | None:
    """A bound that shows on which side of SATURATED_PERCENT the busiest pod was; None if neither bound does.

    A pod's counter also covers the time around the trials, in which it may have been idle or fully busy.
    """
    trials = sum(end - start for start, end in periods)
    if trials < _MIN_SAMPLED_SECONDS:
        return None
    lower, upper = [0.0], []
    for name, pod in after.items():
        first = before.get(name, {"seconds": 0})
        if "seconds" not in pod or pod["time"] < periods[-1][1]:
            continue
        used = (pod["seconds"] - first.get("seconds", 0)) / pod["cores"]
        upper.append(100 * used / trials if used >= 0 else 100)
        if "time" in first:
            lower.append(100 * (used - (pod["time"] - first["time"] - trials)) / trials)
    if round(max(lower)) >= SATURATED_PERCENT:
        return min(round(max(lower)), 100)
    is_complete = len(upper) == len(before.keys() | after.keys())
    return round(max(upper)) if is_complete and round(max(upper)) < SATURATED_PERCENT else None


def _shared_hosts(
    tiers: Mapping[str, Sequence[str]], pods: Pods, hostvars: Mapping[str, Mapping[str, Any]]
) -> list[list[str]]:
    nodes = {pod.get("node_address") for pod in pods.values()} - {None}
    by_host: dict[str, set[str]] = {}
    for tier, hosts in tiers.items():
        for host in hosts:
            by_host.setdefault(host, {"namenodes"} if hostvars[host].get("private_ip_address") in nodes else set())
            by_host[host].add(tier)
    return [list(own) for own in sorted({tuple(sorted(own)) for own in by_host.values() if len(own) > 1})]
