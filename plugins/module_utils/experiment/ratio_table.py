# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The table of ratios, as text for a terminal and as CSV."""

from __future__ import annotations

import textwrap
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from statistics import fmean

from ..benchmark.cpu_use import SATURATED_PERCENT
from ..common.table import aligned
from .axis import value_text
from .captions import (
    OPERATION_NAMES,
    SYSTEM_NAMES,
    axis_name,
    condition_notes,
    latency_notes,
    load_text,
    metric_notes,
    percentile_notes,
    series_names,
    throughput_notes,
    warning_of,
)
from .paper import LATENCY, THROUGHPUT, design_notes, differences, differences_text, paper_figure
from .ratios import (
    CONFIDENCE,
    DRIFT,
    NO_VARIATION,
    ONE_RUN,
    P99,
    REPETITIONS,
    STARTS,
    Comparison,
    Ratio,
    Runs,
    comparisons_of,
)
from .report import Row, Series, grouped, size_of, values_of
from .saturation import QUEUE_LIMIT, at_limit, limiting_wait_ms, may_scale_out, saturated_tiers, saturation_notes
from .tables import csv_text

_WIDTH = 110
_MISSING = "-"
_TITLES = {THROUGHPUT: "operations/s", LATENCY: "mean latency (ms)", P99: "p99 latency (ms)"}
_COLUMNS = (
    "series",
    "baseline",
    "operation",
    "axis",
    "axis_value",
    "baseline_axis_value",
    "metric",
    "ratio",
    "ci_low",
    "ci_high",
    "runs",
    "baseline_runs",
    "note",
    "saturated",
    "baseline_saturated",
    "paper_ratio",
    "paper_figure",
    "paper_differences",
    "caveat",
    "discarded",
    "baseline_discarded",
    "peak_namenodes",
    "baseline_peak_namenodes",
    "scaled_out",
    "baseline_scaled_out",
    "deployments_at_limit",
    "loaded_deployments",
    "baseline_deployments_at_limit",
    "baseline_loaded_deployments",
    "ci_covers",
    "value",
    "baseline_value",
    "original_ratio",
    "original_ci_low",
    "original_ci_high",
)
_COVERAGE = {
    DRIFT: "the variation between starts of the NameNodes and, because the series alternated, a drift over time",
    STARTS: "the variation between starts of the NameNodes, but no drift between series that ran one after the other",
    REPETITIONS: "only the variation between repetitions on the same NameNodes, not that between starts or hours",
}


def ratio_tables(
    rows: Sequence[Row], discarded: Mapping[str, int] | None = None, omissions: Sequence[str] = ()
) -> dict[str, str]:
    """The table by its format, txt and csv.

    Args:
        discarded: each system's invalid runs, also of points without rows.
        omissions: notes about valid runs that are not among the rows.
    """
    comparisons = comparisons_of(rows)
    lines = [*_lines(comparisons, rows, discarded or {}), *(line for one in omissions for line in ("", *_wrapped(one)))]
    return {"txt": "".join(f"{line}\n" for line in lines), "csv": _csv(comparisons, rows)}


def _discarded(runs: Sequence[Row]) -> int:
    return runs[0].discarded_runs


def _peak(runs: Sequence[Row]) -> int | None:
    return max(filter(None, (row.peak_namenodes for row in runs)), default=None)


def _scaled_out(runs: Sequence[Row]) -> bool | None:
    """Whether λFS scaled out in any of the runs."""
    found = {row.scaled_out for row in runs}
    return True if True in found else False if found == {False} else None


def _names(one: Comparison, names: Mapping[Series, str]) -> tuple[str, str]:
    return names[one.runs[0].series()], names[one.baseline[0].series()]


def _csv(comparisons: Sequence[Comparison], rows: Sequence[Row]) -> str:
    size, names = size_of(rows), series_names(rows)
    axis = rows[0].axis if size == "axis_value" else size
    lines: list[Sequence[object]] = [_COLUMNS]
    for one in comparisons:
        figure, both = paper_figure(one.runs[0]), [*one.runs, *one.baseline]
        point = (*_names(one, names), one.runs[0].operation, axis, one.runs[0].place(size), one.baseline[0].place(size))
        tiers = (saturated_tiers(one.runs), saturated_tiers(one.baseline))
        sides = [of(runs) for of in (_discarded, _peak, _scaled_out) for runs in (one.runs, one.baseline)]
        conditions = (warning_of(both), *sides, *at_limit(one.runs), *at_limit(one.baseline), one.covers)
        for column, ratio in one.ratios.items():
            paper = (
                (one.paper[column], figure.name, differences_text(figure, both)) if column in one.paper else ("",) * 3
            )
            own = (column, *_ratio_cells(ratio), *ratio.runs, ratio.note)
            values = (*map(_cell, ratio.means), *_ratio_cells(one.original.get(column)))
            lines.append((*point, *own, *tiers, *paper, *conditions, *values))
    return csv_text(lines)


def _ratio_cells(ratio: Ratio | None) -> list[str]:
    """The ratio and the ends of its interval."""
    return [*map(_cell, (ratio.value, *(ratio.interval or (None, None))))] if ratio else [""] * 3


def _cell(number: float | None) -> str:
    return f"{number:.6g}" if number else ""


def _lines(comparisons: Sequence[Comparison], rows: Sequence[Row], discarded: Mapping[str, int]) -> Iterator[str]:
    size, axis, names = size_of(rows), axis_name(rows), series_names(rows)
    tables: dict[str, list[Comparison]] = {}
    for one in comparisons:
        series, baseline = _names(one, names)
        if series == baseline:
            baseline = f"itself at {value_text(one.baseline[0].place(size))}"
        tables.setdefault(f"{series} against {baseline}, by {axis}", []).append(one)
    if not comparisons:
        yield from ("No ratios: they need two systems or builds under the same load, or two values of an axis.", "")
    if warning := warning_of(rows):
        yield from (warning, "")
    for title, own in tables.items():
        yield from (title, *_table(own, size), "")
    compared = [runs for one in comparisons for runs in (one.runs, one.baseline)]
    if others := _other_points(rows, compared, size):
        yield from (f"Without a ratio, by {axis}", *_point_table(others, names, size), "")
    counts = (f"{count} run{'s' * (count > 1)} of {SYSTEM_NAMES[system]}" for system, count in discarded.items())
    notes = [
        load_text(rows),
        *[f"Discarded as invalid: {', '.join(counts)}."] * bool(discarded),
        *condition_notes(rows),
        *saturation_notes(rows),
        *throughput_notes(rows),
        *latency_notes(rows),
        *percentile_notes(rows),
        *metric_notes(rows),
    ]
    for note in (*_interval_notes(comparisons, names), *_limit_legend([*compared, *others]), " ".join(notes).strip()):
        yield from _wrapped(note)
    yield from _paper_lines(comparisons)


def _other_points(rows: Sequence[Row], compared: Sequence[Runs], size: str) -> list[list[Row]]:
    """The runs of each point that is in no comparison."""

    def point(row: Row) -> Hashable:
        return row.series(), row.operation, row.place(size)

    shown = {point(runs[0]) for runs in compared}
    return grouped((row for row in rows if point(row) not in shown), point)


def _point_table(points: Sequence[Runs], names: Mapping[Series, str], size: str) -> list[str]:
    """A line for each point, with its means."""
    columns = [
        ["series", *(names[runs[0].series()] for runs in points)],
        ["operation", *(OPERATION_NAMES[runs[0].operation] for runs in points)],
        ["at", *(value_text(runs[0].place(size)) for runs in points)],
        ["runs", *(str(len(runs)) for runs in points)],
    ]
    for column, title in _TITLES.items():
        values = (values_of(runs, column) for runs in points)
        columns.append([title, *(_number(fmean(own) if own else None) for own in values)])
    return _aligned([*columns, *_limit_columns([(runs,) for runs in points])])


def _wrapped(text: str) -> list[str]:
    return textwrap.wrap(text, _WIDTH, break_long_words=False, break_on_hyphens=False)


def _table(comparisons: Sequence[Comparison], size: str) -> list[str]:
    """For each point, a line for each measure that has a value. An optional column appears only if it has one too."""
    operations = list(dict.fromkeys(one.runs[0].operation for one in comparisons))
    ordered = sorted(comparisons, key=lambda one: operations.index(one.runs[0].operation))
    lines = [(one, column) for one in ordered for column in _TITLES if column != P99 or any(one.ratios[P99].means)]
    ratios = [one.ratios[column] for one, column in lines]
    sides = [(one.runs, one.baseline) for one in ordered]

    def on_first_lines(cells: Sequence[str]) -> list[str]:
        """A column that has a title, and a cell for each point."""
        title, *own = cells
        return [title, *(own.pop(0) if column == THROUGHPUT else "" for _one, column in lines)]

    columns = [
        on_first_lines(["operation", *(OPERATION_NAMES[one.runs[0].operation] for one in ordered)]),
        on_first_lines(["at", *(value_text(one.place(size)) for one in ordered)]),
        ["measure", *(_TITLES[column] for _one, column in lines)],
        ["runs", *("{}/{}".format(*ratio.runs) for ratio in ratios)],
        ["value", *(_number(ratio.means[0]) for ratio in ratios)],
        ["baseline", *(_number(ratio.means[1]) for ratio in ratios)],
        *_ratio_columns("ratio", ratios),
    ]
    if any(one.original for one in ordered):
        columns += _ratio_columns("original", [one.original.get(column) for one, column in lines])
    if any(one.paper for one in ordered):
        columns.append(["paper", *(one.paper.get(column, _MISSING) for one, column in lines)])
    if any(_discarded(runs) for pair in sides for runs in pair):
        columns.append(on_first_lines(["discarded", *("{}/{}".format(*map(_discarded, pair)) for pair in sides)]))
    return _aligned([*columns, *map(on_first_lines, _limit_columns(sides))])


def _ratio_columns(title: str, ratios: Sequence[Ratio | None]) -> list[list[str]]:
    return [
        [title, *(_number(ratio.value if ratio else None) for ratio in ratios)],
        [f"{CONFIDENCE:.0%} CI", *(_interval(ratio) if ratio else "" for ratio in ratios)],
    ]


def _limit_columns(lines: Sequence[Sequence[Runs]]) -> Iterator[list[str]]:
    """The columns that show what limited the points of each line, unless they would be empty."""
    for title, text_of in (
        ("peak NameNodes", _peak_text),
        ("at limit", _at_limit_text),
        ("saturated", saturated_tiers),
        ("queue", _queue_text),
    ):
        cells = [[text_of(runs) for runs in line] for line in lines]
        if any(map(any, cells)):
            yield [title, *(" / ".join(text or _MISSING for text in line) for line in cells)]


def _peak_text(runs: Sequence[Row]) -> str:
    note = " (no scale-out)" if _scaled_out(runs) is False and may_scale_out(runs[0]) else ""
    return f"{_peak(runs)}{note}" if _peak(runs) else ""


def _queue_text(runs: Sequence[Row]) -> str:
    wait = limiting_wait_ms(runs)
    return "" if wait is None else f"{wait:.0f} ms"


def _at_limit_text(runs: Sequence[Row]) -> str:
    limited, loaded = at_limit(runs)
    return "" if limited is None else f"{limited} of {loaded}"


def _aligned(columns: Iterable[Sequence[str]]) -> list[str]:
    return aligned(list(zip(*columns, strict=True)), "  ")


def _number(value: float | None) -> str:
    if value is None:
        return _MISSING
    return f"{value:#.3g}" if value < 99.95 else f"{value:.0f}"


def _interval(ratio: Ratio) -> str:
    return " to ".join(map(_number, ratio.interval)) if ratio.interval else ratio.note


def _interval_notes(comparisons: Sequence[Comparison], series: Mapping[Series, str]) -> Iterator[str]:
    if not comparisons:
        return
    yield (
        "The values are geometric means. A ratio above 1 is better for operations/s, and one below 1 for a latency. A"
        " confidence interval (CI) that includes 1 does not establish a difference."
    )
    if any(one.original for one in comparisons):
        yield "Original: the same ratio in the experiment that these runs repeat."
    pairs: dict[str, dict[str, None]] = {}
    for one in comparisons:
        pairs.setdefault(one.covers, {})[" against ".join(_names(one, series))] = None
    for covers, names in pairs.items():
        subject = f"The intervals of {'; '.join(names)}" if len(pairs) > 1 else "The intervals"
        yield f"{subject} cover {_COVERAGE[covers]}."
    reasons = {ratio.note for one in comparisons for ratio in one.ratios.values()}
    if ONE_RUN in reasons:
        yield "One run gives no interval: set repetitions to 3 or more."
    if NO_VARIATION in reasons:
        yield "Repetitions that all have the same ratio give no interval."


def _limit_legend(points: Sequence[Runs]) -> Iterator[str]:
    if any(map(_at_limit_text, points)):
        yield "At limit: of the NameNode deployments that serve the operation, those that may not add a NameNode."
    if any(map(saturated_tiers, points)):
        yield (
            f"Saturated: the tiers with a member at {SATURATED_PERCENT}% CPU or more, for a ratio those of the series /"
            f' the baseline; "{_MISSING}" where the samples allow no verdict.'
        )
    if any(map(_queue_text, points)):
        yield f"Queue: the mean wait at the points that were {QUEUE_LIMIT}."


def _paper_lines(comparisons: Sequence[Comparison]) -> Iterator[str]:
    """For each figure whose ratios the table quotes, how the compared runs differ from it."""
    quoted: dict[str, list[Row]] = {}
    for one in comparisons:
        if one.paper:
            quoted.setdefault(paper_figure(one.runs[0]).name, []).extend([*one.runs, *one.baseline])
    for own in quoted.values():
        figure = paper_figure(own[0])
        yield from ("", f"The paper's ratios are from its figure {figure.name}: {figure.meaning}.")
        if found := differences(figure, own):
            yield from _aligned(zip(("difference", "here", "paper"), *found, strict=True))
        yield from _wrapped(" ".join(design_notes(figure, own)))
