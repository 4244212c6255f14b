# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What limited a measurement: the CPUs of a tier, the queue, or the limit on the NameNodes of a deployment."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from statistics import fmean

from ..benchmark.config import LAMBDAFS
from ..benchmark.cpu_use import SATURATED_PERCENT, TIERS
from ..openwhisk.haproxy import WAIT_MS
from .axis import TOTAL_LIMIT
from .file import CREATING_FILES
from .report import Row, values_of

NOT_SATURATED = "none"
_WAITED_PERCENT = 50
QUEUE_LIMIT = f"limited by the queue or OpenWhisk, where most HTTP requests waited {WAIT_MS} ms or more"


def saturated_tiers(runs: Sequence[Row]) -> str:
    """Name the tiers that were saturated in the mean of these runs; else `none`, or "" if a tier has no value."""
    names = (
        name for tier, name in TIERS.items() if (known := _percents(runs, tier)) and fmean(known) >= SATURATED_PERCENT
    )
    return "+".join(names) or (NOT_SATURATED if _is_fully_sampled(runs) else "")


def _percents(runs: Sequence[Row], tier: str) -> list[int]:
    return values_of(runs, f"cpu_{tier}_percent")


def _is_fully_sampled(runs: Sequence[Row]) -> bool:
    """Whether each run has a value for each of its tiers. HopsFS has no ZooKeeper."""
    return all(
        _percents([row], tier) for row in runs for tier in TIERS if tier != "zookeeper" or row.system == LAMBDAFS
    )


def measures_clients(runs: Sequence[Row]) -> bool:
    """Whether the clients were saturated, and no other tier."""
    return saturated_tiers(runs) == TIERS["clients"] and _is_fully_sampled(runs)


def saturation_notes(rows: Sequence[Row]) -> Iterator[str]:
    """A note for runs in which the clients were the limit."""
    if count := sum(measures_clients([row]) for row in rows):
        yield (
            f"In {count} of {len(rows)} runs only the clients' CPUs were saturated, so those measure the clients,"
            " not the file system."
        )


def limiting_wait_ms(runs: Sequence[Row]) -> float | None:
    """The mean wait in the queue if the queue or OpenWhisk limited these runs, otherwise None."""
    known = [row for row in runs if row.queue_waited_percent is not None]
    if not known or fmean(row.queue_waited_percent or 0 for row in known) < _WAITED_PERCENT:
        return None
    return fmean(row.queue_wait_mean_ms or 0 for row in known)


def at_limit(runs: Sequence[Row]) -> tuple[int | None, int | None]:
    """The most deployments that were at their limit in one of these runs, and how many that run loaded."""
    known = [(row.deployments_at_limit, row.loaded_deployments) for row in runs if row.deployments_at_limit is not None]
    return max(known) if known else (None, None)


def may_scale_out(row: Row) -> bool:
    """Whether the limits allowed a second NameNode in a deployment that the run loaded, or are unknown."""
    if row.axis == TOTAL_LIMIT:
        return row.axis_value != row.namenodes
    reading, writing = row.namenode_limit, row.namenode_write_limit
    limits = {writing if row.operation in CREATING_FILES else reading}
    if row.operation == "random_workload":
        limits.add(reading)
    return bool(row.scheduler) or limits != {1}
