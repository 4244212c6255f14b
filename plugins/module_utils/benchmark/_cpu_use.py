# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The CPU use of each tier during a benchmark: that of its busiest member, while the clients sent requests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import fmean
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import measured_trials

TIERS = {"clients": "clients", "namenodes": "NameNodes", "ndb": "NDB", "zookeeper": "ZooKeeper"}
# The VMs of a tier have a similar load, and each one costs two SSH commands
_SAMPLED_VMS = 3


def sampled_vms(tiers: Mapping[str, Sequence[str]]) -> list[str]:
    """The VMs whose CPU use is sampled."""
    return list(dict.fromkeys(host for hosts in tiers.values() for host in hosts[:_SAMPLED_VMS]))


def cpu_use(
    tiers: Mapping[str, Sequence[str]],
    samples: Sequence[Mapping[str, Any]],
    pods: Sequence[Mapping[str, Mapping[str, float]] | None],
    directory: str,
    warmup_trials: int,
) -> dict[str, int]:
    """The percentage for each tier that was measured.

    Args:
        tiers: the VMs of each tier.
        samples: for a VM (`item`), its use in each second of the measurement (`percent`).
        pods: the CPU times of λFS's NameNodes before and after the run; None where they are unknown.
        directory: has the run's logs.
    """
    durations = [trial.seconds or 0 for trial in measured_trials(Path(directory), 0)]
    # The clients pause between trials, so only as many seconds count as the trials took
    seconds = max(int(sum(durations[warmup_trials:])), 1) if sum(durations) else None
    by_vm = {
        one["item"]: fmean(sorted(one["percent"], reverse=True)[:seconds]) for one in samples if one.get("percent")
    }
    found = {tier: [by_vm[host] for host in hosts if host in by_vm] for tier, hosts in tiers.items()}
    before, after = pods
    if before is not None and after and sum(durations):
        found["namenodes"] = [
            100 * (pod["seconds"] - before.get(name, {}).get("seconds", 0)) / pod["cores"] / sum(durations)
            for name, pod in after.items()
        ]
    return {tier: min(round(max(values)), 100) for tier, values in found.items() if values}
