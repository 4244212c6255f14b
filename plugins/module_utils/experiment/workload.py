# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Spotify workload in detail: latency histograms by operation, and throughput, NameNodes and cost over time."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import astuple, dataclass, fields
from itertools import accumulate

from ..benchmark.config import LAMBDAFS
from .report import Row
from .results import Result
from .tables import FACTORS, csv_text, factors_of

_RUN_COLUMNS = ("experiment", "system", "clients", "namenodes", "repetition", "caveat", "axis", "axis_value")
# After the first released columns, which keep their positions
_BUILD_COLUMNS = ("build", "build_label")
_SERIES_COLUMNS = ("settings", "testbed")


@dataclass(frozen=True)
class Second:
    """One second of a run. The costs are cumulative, in the models of `Row`; what is not known is None.

    `killed_namenodes` were told to exit in this second, and `departed_namenodes` left ZooKeeper after a kill.
    """

    second: int
    throughput_ops_per_s: float
    live_namenodes: float | None
    servers_usd: float | None
    lifetime_usd: float | None
    use_usd: float | None
    killed_namenodes: int
    offered_ops_per_s: float | None = None
    departed_namenodes: int | None = None


@dataclass(frozen=True)
class WorkloadRun:
    """A valid run of the workload; `latencies` has, for each operation, how often each latency in ms occurred."""

    row: Row
    latencies: dict[str, Counter[int]]
    timeline: list[Second]


def workload_runs(rows: Iterable[Row]) -> list[WorkloadRun]:
    """The runs of the Spotify workload among the rows that report_of returned."""
    return [
        WorkloadRun(row, row.result.summary.latencies() or {}, _timeline(row, row.result))
        for row in rows
        if row.result and row.operation == "random_workload"
    ]


def _timeline(row: Row, result: Result) -> list[Second]:
    load = result.summary.load() or []
    throughput = [second.completed for second in load]
    live: list[float | None] = [row.live_namenodes] * len(throughput)
    busy = live
    if row.system == LAMBDAFS:
        live = [*result.outcome.get("live_namenodes", []), *[None] * len(throughput)][: len(throughput)]
        busy = [_busy(row, operations, count) for operations, count in zip(throughput, live, strict=True)]
    servers, lifetime, use = (
        _cumulative(row.servers_usd_per_hour, [1] * len(throughput)),
        _cumulative(row.namenode_usd_per_hour, live),
        _cumulative(row.namenode_usd_per_hour, busy),
    )
    kills = Counter(max(math.ceil(second), 1) for second in result.kills)
    left = [kill.get("left_second") for kill in result.outcome.get("kills", []) if kill["confirmed"]]
    departures = Counter(math.ceil(second) for second in left if second)
    return [
        Second(
            second + 1,
            round(operations, 3),
            live[second],
            servers[second],
            lifetime[second],
            use[second],
            kills[second + 1],
            round(load[second].offered, 3),
            None if None in left else departures[second + 1],
        )
        for second, operations in enumerate(throughput)
    ]


def _busy(row: Row, operations: float, live: float | None) -> float | None:
    """An estimate of the NameNodes that execute a request: no more than requests are in flight at the mean latency."""
    if live is None or row.latency_mean_ms is None:
        return None
    return min(live, operations * row.latency_mean_ms / 1000)


def _cumulative(usd_per_hour: float | None, counts: Sequence[float | None]) -> list[float | None]:
    """The cost up to each second. A second without a count is billed at the mean of the others."""
    known = [count for count in counts if count is not None]
    if usd_per_hour is None or not known:
        return [None] * len(counts)
    mean = sum(known) / len(known)
    totals = accumulate(mean if count is None else count for count in counts)
    return [round(total * usd_per_hour / 3600, 8) for total in totals]


def workload_tables(runs: Sequence[WorkloadRun], rows: Sequence[Row]) -> dict[str, str]:
    """The CSV files `latency` and `timeline` of the Spotify workload's runs among the rows; none without such a run."""
    factors = [own for row, own in zip(rows, factors_of(rows), strict=True) if row.operation == "random_workload"]
    latency: list[list[object]] = [
        [*_RUN_COLUMNS, "operation", "latency_ms", "count", *_BUILD_COLUMNS, *_SERIES_COLUMNS, *FACTORS]
    ]
    *columns, last = (field.name for field in fields(Second))
    timeline: list[list[object]] = [[*_RUN_COLUMNS, *columns, *_BUILD_COLUMNS, last, *_SERIES_COLUMNS, *FACTORS]]
    for run, own_factors in zip(runs, factors, strict=True):
        labels = [getattr(run.row, column) for column in _RUN_COLUMNS]
        build = [getattr(run.row, column) for column in _BUILD_COLUMNS]
        series = [*map(run.row.value, _SERIES_COLUMNS), *own_factors]
        latency += [
            [*labels, name, *item, *build, *series]
            for name, own in run.latencies.items()
            for item in sorted(own.items())
        ]
        timeline += [[*labels, *values[:-1], *build, values[-1], *series] for values in map(astuple, run.timeline)]
    return {"latency": csv_text(latency), "timeline": csv_text(timeline)} if factors else {}
