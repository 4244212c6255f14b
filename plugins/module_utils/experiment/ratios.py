# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares each system or build with its baseline: ratios, with confidence intervals over the repetitions."""

from __future__ import annotations

import math
import warnings
from collections.abc import Collection, Hashable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from statistics import fmean
from typing import Any

from .testbeds import shared_parts

with suppress(ImportError):  # require_scipy reports it
    from scipy import stats

from ..benchmark.config import HOPSFS, LAMBDAFS
from .axis import HOPSFS_CACHE, LIMIT, TOTAL_LIMIT
from .builds import BASELINE
from .paper import LATENCY, THROUGHPUT, paper_figure
from .report import Row, Series, grouped, size_of, values_of

CONFIDENCE = 0.95
P99 = "latency_p99_ms"
# Why a ratio has no interval
NOT_MEASURED, ONE_RUN, NO_VARIATION = "not measured", "one run", "no variation"
MISSING_FILES = "missing files"
REPETITIONS, STARTS, DRIFT = "repetitions", "starts", "starts and drift"
# A system's baseline is the first of these that was measured
_BASELINES = {LAMBDAFS: (HOPSFS, HOPSFS_CACHE), HOPSFS_CACHE: (HOPSFS,)}

# The repetitions of one series at one point
Runs = Sequence[Row]


@dataclass(frozen=True)
class Ratio:
    """The ratio of two geometric means.

    Attributes:
        runs: how many runs of the series, and of its baseline, it is computed from.
        means: the geometric mean of each of them; None if it has no value.
        value: None unless both have one.
        interval: its confidence interval.
        note: why there is no interval.
    """

    runs: tuple[int, int]
    means: tuple[float | None, float | None]
    value: float | None = None
    interval: tuple[float, float] | None = None
    note: str = ""


@dataclass(frozen=True)
class Comparison:
    """Runs against their baseline. `ratios` and the `paper`'s ratios are by column of the results.

    If the runs repeat an experiment, `original` has the ratios of the same comparison in that experiment.
    """

    runs: Runs
    baseline: Runs
    ratios: dict[str, Ratio]
    paper: dict[str, str]
    original: dict[str, Ratio] = field(default_factory=dict)

    @property
    def covers(self) -> str:
        """The variation that its intervals cover.

        That is DRIFT if the two sides were measured in turns, STARTS if each run had its own NameNodes, and otherwise
        only that between REPETITIONS.
        """
        if not all(row.setup.has_own_start for row in (*self.runs, *self.baseline)):
            return REPETITIONS
        # A run's name begins with its time
        ours, theirs = ([row.run for row in side] for side in (self.runs, self.baseline))
        return DRIFT if min(ours) < max(theirs) and min(theirs) < max(ours) else STARTS

    def place(self, size: str) -> Any:
        """Where on the axis the ratios hold; None if it affects neither side."""
        own = self.runs[0].place(size)
        return self.baseline[0].place(size) if own is None else own


def comparisons_of(rows: Sequence[Row]) -> list[Comparison]:
    """Compare the series wherever they had the same load. One without a baseline is compared along its axis."""
    size = size_of(rows)
    by_series = [point for load in grouped(rows, _load) for point in _points(load, size)]
    baselines = _baselines(rows, by_series)
    # Two flat series meet at every point, and are compared once
    pairs = {
        (runs[0].run, series, point[baseline][0].run, baseline): (runs, point[baseline])
        for point in by_series
        for series, runs in point.items()
        for baseline in baselines[series]
        if baseline in point
    }.values()
    compared = {runs[0].series() for pair in pairs for runs in pair}
    found = [_compare(runs, baseline, has_paper=runs[0].system != baseline[0].system) for runs, baseline in pairs]
    alone = (row for row in rows if row.series() not in compared)
    for line in grouped(alone, lambda row: (row.series(), row.operation)):
        first, *others = grouped(line, lambda row: row.place(size))
        # The nearest to the paper's "no auto-scaling" and "auto-scaling" are these two limits
        lacks_scaling = (first[0].axis, first[0].axis_value) in ((LIMIT, 1), (TOTAL_LIMIT, first[0].namenodes))
        found += [_compare(runs, first, has_paper=lacks_scaling and runs is others[-1]) for runs in others]
    return [_with_original(one, found, size) for one in found]


def _with_original(one: Comparison, comparisons: Sequence[Comparison], size: str) -> Comparison:
    def repeats(runs: Runs, others: Runs) -> bool:
        own, other = runs[0], others[0]
        return (
            (own.original, own.system, own.place(size), _load(own))
            == (other.experiment, other.system, other.place(size), _load(other))
        ) and (own.build == other.build or own.build_label == other.build_label)

    if not one.runs[0].original:
        return one
    same = [other for other in comparisons if repeats(one.runs, other.runs) and repeats(one.baseline, other.baseline)]
    return replace(one, original=same[0].ratios) if len(same) == 1 else one


def _load(row: Row) -> Hashable:
    """A variant with other settings is compared at the point of its baseline."""
    return row.operation, row.clients, *(row.baseline_load or row.setup.load).items()


def _points(rows: Sequence[Row], size: str) -> Iterator[dict[Series, list[Row]]]:
    """The runs of each series at each value of the axis. A flat series is at all of them."""
    flat = [row for row in rows if row.place(size) is None]
    for point in grouped((row for row in rows if row.place(size) is not None), lambda row: row.place(size)) or [[]]:
        yield {runs[0].series(): runs for runs in grouped([*point, *flat], Row.series)}


def _baselines(rows: Sequence[Row], points: Sequence[Collection[Series]]) -> dict[Series, list[Series]]:
    """For each series, the baseline system and the baseline build of its own system. They hold for all its points."""
    experiments = list(dict.fromkeys(row.experiment for row in rows))

    def rank(row: Row) -> tuple[bool, bool, int, str]:
        # A run's name begins with its time
        return not row.is_baseline, row.build_label != BASELINE, experiments.index(row.experiment), row.run

    ranked = sorted(rows, key=rank)
    leaders = [own[0] for own in grouped(ranked, lambda row: (row.experiment, row.system, row.testbed))]
    firsts = [runs[0] for runs in grouped(rows, Row.series)]
    found = {}
    for own in firsts:
        met = {series for point in points if own.series() in point for series in point}
        # A variant that affects two systems compares them with each other
        same = [one for one in firsts if one.system != own.system and _variant(one) == _variant(own) != ()]
        candidates = [one for one in (*same, *leaders) if one.series() in met]
        found[own.series()] = [one.series() for one in _baselines_of(own, candidates) if one.series() != own.series()]
    return found


def _variant(row: Row) -> tuple[str, ...]:
    return () if row.is_baseline is None else (row.experiment, row.build_label)


def _baselines_of(own: Row, candidates: Sequence[Row]) -> Iterator[Row]:
    """The first candidate of the baseline system, if possible of the same experiment, and of the row's own system."""
    nearest = sorted(candidates, key=lambda one: -shared_parts(one.testbed, own.testbed))
    for system in _BASELINES.get(own.system, ()):
        if others := [one for one in nearest if one.system == system]:
            yield min(others, key=lambda one: one.experiment != own.experiment)
            break
    alike = [one for one in nearest if one.system == own.system]
    if own.is_baseline is False:  # a variant ran in turns with the baseline of its own experiment
        alike.sort(key=lambda one: one.experiment != own.experiment)
    yield from alike[:1]


def _compare(runs: Runs, baseline: Runs, *, has_paper: bool) -> Comparison:
    published = paper_figure(runs[0]).ratios_for([*runs, *baseline]) if has_paper else {}
    keys = {column: (runs[0].system, baseline[0].system, runs[0].operation, column) for column in (THROUGHPUT, LATENCY)}
    return Comparison(
        runs,
        baseline,
        {column: ratio_of(runs, baseline, column) for column in (*keys, P99)},
        {column: published[key] for column, key in keys.items() if key in published},
    )


def ratio_of(runs: Runs, baseline: Runs, column: str) -> Ratio:
    """The ratio of a column, with Welch's t interval of the logarithms.

    Runs of the Spotify workload that had the same seed, and so the same bursts, are paired instead.
    """
    # A latency of 0 is below the resolution of the samples, and the other runs alone would give too high a mean
    sides = [
        [row for row in side if row.value(column)] if min(values_of(side, column), default=0) else []
        for side in (runs, baseline)
    ]
    by_seed = [{row.seed: row for row in side if row.seed} for side in sides]
    shared = sorted(by_seed[0].keys() & by_seed[1].keys())
    is_paired = bool(shared) and all(len(seeds) == len(side) for seeds, side in zip(by_seed, sides, strict=True))
    if is_paired:
        sides = [[seeds[seed] for seed in shared] for seeds in by_seed]
    ours, theirs = ([math.log(getattr(row, column)) for row in side] for side in sides)
    counts = (len(ours), len(theirs))
    means = (_geometric_mean(ours), _geometric_mean(theirs))
    if not min(counts):
        return Ratio(
            counts, means, note=MISSING_FILES if any(row.missing for row in (*runs, *baseline)) else NOT_MEASURED
        )
    value = math.exp(fmean(ours) - fmean(theirs))
    if min(counts) == 1:
        return Ratio(counts, means, value, note=ONE_RUN)
    with warnings.catch_warnings(action="ignore", category=RuntimeWarning):  # about samples without variance
        test = stats.ttest_rel(ours, theirs) if is_paired else stats.ttest_ind(ours, theirs, equal_var=False)
        low, high = map(math.exp, test.confidence_interval(CONFIDENCE))
    if math.isnan(low) or math.isclose(low, high):
        return Ratio(counts, means, value, note=NO_VARIATION)
    return Ratio(counts, means, value, (low, high))


def _geometric_mean(logarithms: Sequence[float]) -> float | None:
    return math.exp(fmean(logarithms)) if logarithms else None
