# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names of series in a legend, and the notes that a reader needs to interpret a figure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from operator import attrgetter
from statistics import fmean

from ..benchmark.config import LAMBDAFS
from ..benchmark.cpu_use import SATURATED_PERCENT, TIERS
from ..benchmark.plan import BENCHMARKS
from ..benchmark.rate_limiter import UNTHROTTLED
from .axis import CONCURRENCY, LIMIT, NAMENODE_MEMORY, TOTAL_LIMIT, label_of, value_text
from .earlier_formats import UNKNOWN
from .file import CREATING_FILES, MEASURED, PLATFORMS, ExperimentError
from .report import Row, Series, grouped, metric_names, size_of
from .saturation import (
    NOT_SATURATED,
    QUEUE_LIMIT,
    at_limit,
    limiting_wait_ms,
    may_scale_out,
    measures_clients,
    saturated_tiers,
)
from .setup import MIX, NAMENODE_VCPUS, OPERATIONS, PAPER_MIX, PLACEMENT, RATE, SECONDS, THREADS, mix_name
from .tuning import UNLABELED

SYSTEM_NAMES = {"lambdafs": "λFS", "hopsfs": "HopsFS", "hopsfs_cache": "HopsFS+Cache"}
OPERATION_NAMES = {name: BENCHMARKS[name].title or name for name in MEASURED}
_SIZES = {"clients": "client VMs", "namenodes": "NameNodes"}
_FAKES = re.compile(r"\b(emulated|fakes?)\b", re.IGNORECASE)


def _plain_series_name(row: Row, *, with_experiment: bool, among: Sequence[Row]) -> str:
    """The name of a row's series `among` all rows."""
    if row.name:
        return row.name
    parts = (SYSTEM_NAMES[row.system], row.experiment if with_experiment else "", build_name(row, among))
    return ", ".join(filter(None, (*parts, mode_name(row, among), *_setting_names(row, among), row.testbed)))


def series_names(rows: Sequence[Row]) -> dict[Series, str]:
    """The name of each series."""
    firsts = [runs[0] for runs in grouped(rows, Row.series)]
    several = len({row.experiment for row in firsts}) > 1
    return {row.series(): _plain_series_name(row, with_experiment=several, among=firsts) for row in firsts}


def axis_name(rows: Sequence[Row]) -> str:
    """What the points of these rows differ in."""
    return _SIZES.get(size_of(rows)) or label_of(rows[0].axis)


def renamed(rows: Sequence[Row], names: Mapping[str, str]) -> list[Row]:
    """The rows with new names for some series. `names` has them by the usual names, in which λ may be spelled out.

    Raises:
        ExperimentError: a series does not exist, or its new name is empty or not unique.
    """
    usual = series_names(rows)
    given = dict.fromkeys(usual.values(), "")
    for old, new in names.items():
        matches = [old] if old in given else [name for name in given if _as_typed(name) == _as_typed(old)]
        if len(matches) != 1:
            raise ExperimentError(
                [f"No series is called {old!r}, expected {' or '.join(map(repr, given))}: correct it"]
            )
        given[matches[0]] = " ".join(new.split())
        if not given[matches[0]]:
            raise ExperimentError([f"The new name of {old!r} is empty, expected some text: correct it"])
    counts = Counter(new or old for old, new in given.items())
    if repeated := [name for name, count in counts.items() if count > 1]:
        raise ExperimentError([f"Several series would be called {repeated[0]!r}, expected one: choose another name"])
    return [replace(row, name=given[usual[row.series()]]) for row in rows]


def _as_typed(name: str) -> str:
    return "".join(name.casefold().replace("λ", "lambda").split())


def caveats_of(rows: Sequence[Row]) -> str:
    """The distinct caveats of the runs."""
    return ", ".join(dict.fromkeys(row.caveat for row in rows if row.caveat))


def has_fakes(rows: Sequence[Row]) -> bool:
    """Whether the caveat of a run says that it did not measure the real systems."""
    return any(_FAKES.search(row.caveat) for row in rows)


def warning_of(rows: Sequence[Row]) -> str:
    """The heading for results that have a caveat; empty for others."""
    label = "Not representative of λFS or HopsFS" if has_fakes(rows) else "Caveat"
    return f"{label}: {caveats}" if (caveats := caveats_of(rows)) else ""


def build_name(row: Row, rows: Sequence[Row]) -> str:
    """What distinguishes a row's build among the rows of a figure; empty for a system's only, unlabelled build."""
    others = {one.build_label for one in rows if one.system == row.system and one.build != row.build}
    if row.build.startswith(UNKNOWN):
        return f"unknown build {row.build.partition('-')[2] if others else ''}".strip()
    if not row.build_label:
        return f"build {row.build}" if others else ""
    return f"{row.build_label} {row.build}" if row.build_label in others else row.build_label


def mode_name(row: Row, rows: Sequence[Row]) -> str:
    """What distinguishes a row of λFS in a figure that has runs with and without OpenWhisk's scheduler."""
    if row.scheduler is None or not {True, False} <= {one.scheduler for one in rows}:
        return ""
    return "with scheduler" if row.scheduler else "without scheduler"


def _setting_names(row: Row, rows: Sequence[Row]) -> Iterator[str]:
    """The settings in which a row differs from others of its system."""
    others = [one.setup.tuning for one in rows if one.system == row.system]
    for name, default in UNLABELED[PLATFORMS[row.system]].items():
        if len({tuning.get(name) for tuning in others}) > 1:
            yield f"{name}={row.setup.tuning.get(name, 'earlier default' if name == CONCURRENCY else default)}"


def condition_notes(rows: Sequence[Row]) -> Iterator[str]:
    """The conditions of the runs that limit what any figure of them shows."""
    if any(row.build.startswith(UNKNOWN) for row in rows):
        yield "Runs of an unknown build may mix builds, and their namespace grew from run to run."
    yield from dict.fromkeys(row.build_caveat for row in rows if row.build_caveat)
    yield from _load_notes(rows)
    sizes = {row.namespace_inodes for row in rows if row.namespace_inodes is not None}
    if len(sizes) > 1:
        yield f"The namespace differed between runs: {min(sizes):,} to {max(sizes):,} inodes."
    if any(len(row.zones.split()) > 1 for row in rows):
        yield "The VMs were in several Availability Zones, so their placement affects latency."
    if {row.scheduler for row in rows} - {None} == {True}:
        yield "OpenWhisk ran with its scheduler."
    if flat := dict.fromkeys(SYSTEM_NAMES[row.system] for row in rows if row.is_flat()):
        yield f"The axis does not affect {' or '.join(flat)}, so the same runs stand for all of its values."
    yield from _resource_notes(rows)
    yield from _scaling_notes([row for row in rows if row.system == LAMBDAFS])
    if any(row.axis == NAMENODE_MEMORY for row in rows):
        yield "A NameNode's memory does not change its Java heap, which the image (7,500 MB) or its JVM options set."
    if len({row.namenode_concurrency is None for row in rows if row.system == LAMBDAFS}) > 1:
        yield "Some runs of λFS had the concurrency of an earlier release, at which it can thrash."
    yield from _limit_notes([row for row in rows if row.axis in (LIMIT, TOTAL_LIMIT)])
    write_only = sorted({row.write_only_deployments or 0 for row in rows if row.operation in CREATING_FILES} - {0})
    if write_only:
        yield f"λFS sends creates only to its write-only deployments ({' or '.join(map(str, write_only))})."
    if len(mixes := sorted({row.write_percent for row in rows if row.write_percent is not None})) > 1:
        yield f"The mixed workload differed between runs: {mixes[0]:g}% to {mixes[-1]:g}% writes."
    if unthrottled := sorted({row.distribution for row in rows}.intersection(UNTHROTTLED)):
        yield f"With {' and '.join(unthrottled)}, the mixed workload runs unthrottled."


def load_text(rows: Sequence[Row]) -> str:
    """A sentence with what the clients did. Operations with the same load share a clause."""
    operations: dict[str, list[str]] = {}
    for own in grouped(rows, attrgetter("operation")):
        operations.setdefault(_load_clause(own), []).append(OPERATION_NAMES[own[0].operation])
    several = len(operations) > 1
    clauses = [clause + f" ({', '.join(names)})" * several for clause, names in operations.items() if clause]
    return f"Load: {'; '.join(clauses)}." if clauses else ""


def _load_clause(rows: Sequence[Row]) -> str:
    def span(aspect: str) -> str:
        return _span(float(row.setup.load.get(aspect) or 0) for row in rows)

    if not span(THREADS):
        return ""
    vms = _span(row.clients + 1 for row in rows)
    threads = f"{span(THREADS)} client thread{'s' * (span(THREADS) != '1')} on {vms} VM{'s' * (vms != '1')}"
    if MIX not in rows[0].setup.load:
        return f"{threads}, {span(OPERATIONS)} operations per thread and trial"
    mixes = " or ".join(dict.fromkeys(str(row.setup.load[MIX]) for row in rows))
    return f"{threads}, {mixes}, for {span(SECONDS)} s at a base rate of {span(RATE)} operations/s"


def workload_name(rows: Sequence[Row]) -> str:
    """What to call the mixed workload of these runs. Only the paper's mix is that of Spotify."""
    return (
        "Spotify workload" if {row.setup.load.get(MIX) for row in rows} == {mix_name(PAPER_MIX)} else "mixed workload"
    )


def _load_notes(rows: Sequence[Row]) -> Iterator[str]:
    """A note for each variant whose clients did something else than the baseline's."""
    differences: dict[str, dict[str, None]] = {}
    for row in rows:
        other = (aspect for aspect, value in (row.baseline_load or {}).items() if row.setup.load.get(aspect) != value)
        differences.setdefault(row.build_label, {}).update(dict.fromkeys(other))
    for label, aspects in differences.items():
        if aspects:
            yield f"The variant {label} differs from the baseline in its load: {', '.join(aspects)}."


def missing_notes(rows: Sequence[Row]) -> Iterator[str]:
    """For a caption: a note if runs of the Spotify workload have lost their timeline or their latencies."""
    if count := sum(bool(row.missing) for row in rows if row.operation == "random_workload"):
        yield f"The logs or samples of {count} run{'s' * (count > 1)} are incomplete, so what needs them is omitted."


def throughput_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield the notes that explain the throughputs."""
    if any(row.offered_ops_per_s is not None for row in rows):
        yield "The mixed workload is rate-limited: systems that keep up tie at the offered load."


def bottleneck_notes(rows: Sequence[Row]) -> Iterator[str]:
    """For a caption: the points at which a tier was saturated, a deployment was at its limit, or requests queued."""
    size, names = size_of(rows), series_names(rows)
    found: dict[str, dict[tuple[str, str], list[str]]] = {
        f"Saturated, at {SATURATED_PERCENT}% CPU or more": {},
        "At their limit": {},
        f"Points {QUEUE_LIMIT}": {},
    }
    for series in grouped(rows, Row.series):
        name = names[series[0].series()]
        for parts, finding_of in zip(found.values(), (_saturated, _limited, _queued), strict=True):
            for finding in _places(series, size, finding_of):
                parts.setdefault(finding, []).append(name)
    for title, parts in found.items():
        clauses = [
            f"{finding} of {'every series' if len(own) == len(names) > 1 else ' and '.join(own)} ({places})"
            for (finding, places), own in parts.items()
        ]
        if clauses:
            yield f"{title}: {'; '.join(clauses)}."


def _saturated(runs: Sequence[Row]) -> str:
    tiers = saturated_tiers(runs)
    return "only the clients" if measures_clients(runs) else "" if tiers == NOT_SATURATED else tiers


def _limited(runs: Sequence[Row]) -> str:
    """Return "deployments" if any reached their limit. A limit of 1 is ignored, because every deployment reaches it."""
    return "deployments" if at_limit(runs)[0] and may_scale_out(runs[0]) else ""


def _queued(runs: Sequence[Row]) -> str:
    return "" if limiting_wait_ms(runs) is None else "those"


def _places(series: Sequence[Row], size: str, finding_of: Callable[[Sequence[Row]], str]) -> Iterator[tuple[str, str]]:
    """Each finding with its operations, and with the values of the axis unless it holds for all of them."""
    places: dict[str, dict[str, list[str]]] = {}
    for line in grouped(series, attrgetter("operation")):
        points = grouped(line, attrgetter(size))
        for finding, adjacent in groupby(points, finding_of):
            values = [getattr(runs[0], size) for runs in adjacent]
            span = " to ".join(dict.fromkeys(value_text(value) for value in (values[0], values[-1])))
            where = f" at {span}" if len(values) < len(points) else ""
            places.setdefault(finding, {}).setdefault(where, []).append(OPERATION_NAMES[line[0].operation])
    for finding, own in places.items():
        if finding:
            yield finding, "; ".join(", ".join(operations) + where for where, operations in own.items())


def _resource_notes(rows: Sequence[Row]) -> Iterator[str]:
    """What each system ran on."""
    systems = {name: own for system, name in SYSTEM_NAMES.items() if (own := [r for r in rows if r.system == system])}
    # Runs up to release 0.8.0 did not count the NameNodes of each deployment
    is_by_load = all(row.loaded_namenodes for row in rows if row.system == LAMBDAFS)
    vcpus = {name: _vcpus(own, is_by_load=is_by_load) for name, own in systems.items()}
    if any(vcpus.values()):
        totals = ", ".join(f"{name} {text or 'unknown'}" for name, text in vcpus.items())
        yield f"vCPUs of {'the loaded' if is_by_load else 'all'} NameNodes at their peak: {totals}."
    shared_parent = (row for row in rows if row.system == LAMBDAFS and row.setup.load.get(PLACEMENT) == "same")
    if operations := dict.fromkeys(OPERATION_NAMES[row.operation] for row in shared_parent):
        yield f"Every {' and '.join(operations)} had one parent directory, which one deployment of λFS serves."
    for name, own in systems.items():
        shared = {" with ".join(TIERS[tier] for tier in tiers) for row in own for tiers in row.setup.shared_hosts}
        if shared:
            yield f"Tiers of {name} shared hosts: {'; '.join(sorted(shared))}."


def _vcpus(rows: Sequence[Row], *, is_by_load: bool) -> str:
    """The vCPUs of one system's NameNodes: of all, or of those that each operation loads."""
    if not is_by_load or rows[0].system != LAMBDAFS:
        return _span(row.namenode_vcpus for row in rows)
    operations: dict[str, list[str]] = {}
    for own in grouped(rows, attrgetter("operation")):
        span = _span((row.loaded_namenodes or 0) * float(row.setup.scale.get(NAMENODE_VCPUS) or 0) for row in own)
        operations.setdefault(span, []).append(OPERATION_NAMES[own[0].operation])
    if len(operations) == 1:
        return next(iter(operations))
    return " or ".join(f"{span or 'unknown'} ({', '.join(names)})" for span, names in operations.items())


def _span(values: Iterable[float | None]) -> str:
    known = sorted(filter(None, values))
    return " to ".join(dict.fromkeys(f"{one:,.10g}" for one in known[:1] + known[-1:]))


def _scaling_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield the notes on whether λFS scaled out, was limited, or lost NameNodes."""
    elastic = [row for row in rows if may_scale_out(row)]
    fixed = [row for row in rows if not may_scale_out(row) and row.axis not in (LIMIT, TOTAL_LIMIT)]
    if fixed:
        share = f" in {len(fixed)} of {len(rows)} runs" if len(fixed) < len(rows) else ""
        yield f"λFS was limited to one NameNode for each NameNode deployment{share}."
    single = sum(row.scaled_out is False for row in elastic)
    if single and single == len(elastic):
        yield "λFS never scaled out: no deployment had more than one NameNode."
    elif single:
        yield f"λFS did not scale out in {single} of {len(elastic)} runs in which it could."
    if evictions := [row.evictions for row in rows if row.evictions]:
        yield f"Up to {max(evictions)} NameNodes were evicted or crashed in {len(evictions)} of {len(rows)} λFS runs."


def _limit_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield a note with the mean number of live NameNodes at each limit, which shows whether the limit mattered."""
    live: dict[float, list[float]] = {}
    for row in rows:
        if isinstance(row.axis_value, int | float) and row.live_namenodes is not None:
            live.setdefault(row.axis_value, []).append(row.live_namenodes)
    if live:
        means = ", ".join(f"{fmean(counts):.1f} at {limit:g}" for limit, counts in sorted(live.items()))
        yield f"Live NameNodes in all, by the limit: {means}."


def latency_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield the notes that explain how the latencies were measured."""
    operations = {row.operation for row in rows if row.latency_mean_ms is not None}
    if operations - {"random_workload"}:
        yield "The mean latency of a single operation is client threads divided by throughput."
    if "random_workload" in operations:
        yield "The mixed workload's latencies are sampled in whole milliseconds."


def percentile_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield a note for the runs of single operations that lack percentiles."""
    single = [row for row in rows if row.operation != "random_workload"]
    lacking: dict[str, dict[str, None]] = {}
    for own in grouped(single, attrgetter("system", "operation")):
        if count := sum(row.latency_p99_ms is None for row in own):
            share = f" in {count} of {len(own)} runs" if count < len(own) else ""
            lacking.setdefault(SYSTEM_NAMES[own[0].system], {})[OPERATION_NAMES[own[0].operation] + share] = None
    if any(row.latency_p99_ms is not None for row in single):
        yield "Percentiles are of one sample for each operation; λFS's client counts whole milliseconds."
    if lacking:
        places = " and ".join(f"{system} ({', '.join(operations)})" for system, operations in lacking.items())
        yield f"Without one sample for each operation, there are no percentiles for {places}."


def metric_notes(rows: Sequence[Row]) -> Iterator[str]:
    """Yield a note for each metric that some series lack, with the causes."""
    names = series_names(rows)
    for metric in metric_names(rows):
        series: dict[str, list[str]] = {}
        for own in grouped(rows, Row.series):
            causes = Counter(row.result.metric_gaps.get(metric) for row in own if row.result)
            for cause, count in causes.items():
                share = f" in {count} of {len(own)} runs" if count < len(own) else ""
                if cause:
                    series.setdefault(cause, []).append(names[own[0].series()] + share)
        yield from (f"{metric} is empty for {' and '.join(own)}: {cause}." for cause, own in series.items())
