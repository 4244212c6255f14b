# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which tier limited a measurement, by its CPU use."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from statistics import fmean

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import SATURATED_PERCENT, TIERS
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import LAMBDAFS
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import Row


def saturated_tiers(runs: Sequence[Row]) -> str:
    """The tiers that were saturated in the mean of these runs. `none` needs all values; empty is no verdict."""
    names = (
        name for tier, name in TIERS.items() if (known := _percents(runs, tier)) and fmean(known) >= SATURATED_PERCENT
    )
    return "+".join(names) or ("none" if _is_fully_sampled(runs) else "")


def _percents(runs: Sequence[Row], tier: str) -> list[int]:
    return [value for row in runs if (value := getattr(row, f"cpu_{tier}_percent")) is not None]


def _is_fully_sampled(runs: Sequence[Row]) -> bool:
    """Whether each run has a value for each of its tiers. HopsFS has no ZooKeeper."""
    return all(
        _percents([row], tier) for row in runs for tier in TIERS if tier != "zookeeper" or row.system == LAMBDAFS
    )


def saturation_notes(rows: Sequence[Row]) -> Iterator[str]:
    """A note for runs in which the clients were the limit."""
    if count := sum(saturated_tiers([row]) == TIERS["clients"] and _is_fully_sampled([row]) for row in rows):
        yield (
            f"In {count} of {len(rows)} runs only the clients' CPUs were saturated, so those measure the clients,"
            " not the file system."
        )
