# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which tier limited a measurement, by its CPU use."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from statistics import fmean

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import TIERS
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import Row

SATURATED_PERCENT = 85


def saturated_tiers(runs: Sequence[Row]) -> str:
    """The tiers that were saturated in the mean of these runs. `none` needs a value for every tier but ZooKeeper."""
    means = {}
    for tier in TIERS:
        if values := [value for row in runs if (value := getattr(row, f"cpu_{tier}_percent")) is not None]:
            means[tier] = fmean(values)
    names = "+".join(TIERS[tier] for tier, mean in means.items() if mean >= SATURATED_PERCENT)
    return names or ("none" if TIERS.keys() - means.keys() <= {"zookeeper"} else "")


def saturation_notes(rows: Sequence[Row]) -> Iterator[str]:
    """A note for runs in which the clients were the limit."""
    if count := sum(saturated_tiers([row]) == TIERS["clients"] for row in rows):
        yield (
            f"In {count} of {len(rows)} runs only the clients' CPUs were saturated, so those measure the clients,"
            " not the file system."
        )
