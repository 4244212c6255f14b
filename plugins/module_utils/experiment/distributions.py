# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The latency distributions of single operations, as a table and as a figure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from .axis import value_text
from .captions import OPERATION_NAMES, axis_name, percentile_notes
from .figure import HAS_MATPLOTLIB, draw_distribution, grid_files, own_style, series_handles
from .panel import Columns, Panel
from .report import Row, Series, grouped, places_of, size_of
from .series_styles import SeriesStyle, series_styles
from .tables import FACTORS, csv_text, factors_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

_RUN_COLUMNS = ("experiment", "system", "operation", "repetition", "run")
_LINES = ("solid", "dashed", "dashdot", "dotted")


def distribution_table(rows: Sequence[Row]) -> str:
    """How often each latency occurred in each run, as CSV; empty if no run has unbiased samples."""
    lines = [
        [*map(row.value, _RUN_COLUMNS), *factors, *item]
        for row, factors in zip(rows, factors_of(rows), strict=True)
        for item in sorted(row.latency_counts.items())
    ]
    return csv_text([[*_RUN_COLUMNS, *FACTORS, "latency_ms", "count"], *lines]) if lines else ""


def distribution_images(rows: Sequence[Row]) -> dict[str, bytes]:
    """The figure, its caption and its panels, by path; none if no run has unbiased samples."""
    if not HAS_MATPLOTLIB or not any(row.latency_counts for row in rows):
        return {}
    size = size_of(rows)
    places = places_of(rows, size)
    shown = places if len(places) <= len(_LINES) else [places[0], places[-1]]
    lines = dict(zip(reversed(shown), _LINES, strict=False))
    columns: Columns = {
        value_text(place): (lines[place], "none", f"{axis_name(rows)}: {value_text(place)}") for place in shown
    }
    single = [row for row in rows if row.operation != "random_workload"]
    with own_style():
        styles, handles, panels = series_styles(rows), series_handles(rows, has_markers=False), []
        for own in grouped(single, attrgetter("operation")):
            if sampled := [row for row in own if row.latency_counts and row.place(size) in (None, *shown)]:
                title = OPERATION_NAMES[own[0].operation]
                plot = partial(_draw, rows=sampled, size=size, styles=styles, lines=lines)
                series = [handles[runs[0].series()] for runs in grouped(sampled, Row.series)]
                panels.append(Panel((title, "latency-distribution"), title, plot, series, columns))
        ends = "" if shown == places else ", at the first and the last point"
        summary = f"latency distributions, all repetitions pooled{ends}"
        return grid_files("distribution", panels, single, summary, list(percentile_notes(single)))


def _draw(
    axes: Axes, rows: Sequence[Row], size: str, styles: Mapping[Series, SeriesStyle], lines: Mapping[Any, str]
) -> None:
    for runs in grouped(rows, lambda row: (row.series(), row.place(size))):
        first, place = runs[0], runs[0].place(size)
        counts = sum((row.latency_counts for row in runs), Counter[float]())
        gid = f"{first.system}-{first.operation}-{value_text(place)}"
        draw_distribution(axes, counts, styles[first.series()].color, lines.get(place, "solid"), gid)
