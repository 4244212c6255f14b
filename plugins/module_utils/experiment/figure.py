# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The figure of experiments: throughput, latency, cost and metrics of each operation, λFS beside HopsFS."""

from __future__ import annotations

import io
import math
import textwrap
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from functools import partial
from itertools import accumulate
from operator import attrgetter
from statistics import fmean
from typing import TYPE_CHECKING, Any

try:
    from matplotlib import style as style_sheets
    from matplotlib.figure import Figure
    from matplotlib.lines import Line2D
    from matplotlib.ticker import LogLocator, MaxNLocator, NullLocator
except ImportError:
    HAS_MATPLOTLIB = False
else:
    HAS_MATPLOTLIB = True

from ..common.advice import pip_install
from . import captions
from .axis import label_of, value_text
from .captions import (
    bottleneck_notes,
    caveats_of,
    condition_notes,
    has_fakes,
    latency_notes,
    load_text,
    metric_notes,
    missing_notes,
    percentile_notes,
    series_names,
    throughput_notes,
    warning_of,
)
from .panel import Columns, Panel, lay_out, panel_files, style_handles
from .paper import paper_notes
from .report import Row, Series, grouped, metric_names, places_of, size_of, values_of
from .series_styles import SeriesStyle, series_styles

if TYPE_CHECKING:
    from matplotlib.axes import Axes

SYSTEM_NAMES, OPERATION_NAMES = captions.SYSTEM_NAMES, captions.OPERATION_NAMES
OFFERED: Columns = {
    "throughput_ops_per_s": ("solid", "full", "completed"),
    "offered_ops_per_s": ("dotted", "none", "offered"),
}
# By the name in its file: a panel's label, and its columns
_PANELS: Mapping[str, tuple[str, Columns]] = {
    "throughput": ("operations per second", OFFERED),
    "latency": ("mean latency (ms)", {"latency_mean_ms": ("solid", "full", "")}),
    "percentiles": (
        "latency (ms)",
        {"latency_p99_ms": ("solid", "full", "p99"), "latency_p50_ms": ("dashed", "none", "median")},
    ),
    "cost": ("US$ per million operations\nall servers, AWS's prices", {"usd_per_million_ops": ("solid", "full", "")}),
    "namenode-cost": (
        "US$ per million operations\nNameNodes only, upstream's prices",
        {
            "lifetime_usd_per_million_ops": ("solid", "full", "per lifetime"),
            "use_usd_per_million_ops": ("dashed", "none", "per use, at most"),
        },
    ),
}
# Column of the table that the horizontal axis may have, and its name there
SIZES = {"clients": "client VMs, excluding the driver", "namenodes": "NameNode deployments (HopsFS: VMs)"}
# A linear axis shows no difference between values that lie further apart
FACTOR_OF_LOGARITHM = 30
_MAX_TICKS = 10
_PANELS_IN_A_ROW = 4
_CAPTION_COLUMNS_PER_INCH = 13.5
_LEGEND_COLUMNS_PER_INCH = 11
_CAPTION_LINE_INCHES = 0.135
# A taller legend enlarges its figure
_LEGEND_INCHES = 0.8
STYLE: dict[Any, Any] = {
    "font.size": 9,
    "axes.grid": True,
    "grid.alpha": 0.3,
    "axes.spines.top": False,
    "axes.spines.right": False,
    "text.parse_math": False,  # a name with two dollar signs is no formula
    "svg.hashsalt": "lambdafs",  # the same results produce the same file
}


def figure_problem() -> str:
    """Why there can be no figure, or nothing."""
    if HAS_MATPLOTLIB:
        return ""
    return f"matplotlib is not installed, expected it for figures: {pip_install('requirements-figures.txt')}"


def own_style() -> AbstractContextManager[None]:
    """Apply STYLE to matplotlib's defaults, not to the user's settings. An artist reads them when it is created."""
    return style_sheets.context(STYLE, after_reset=True)


def images_of(rows: Sequence[Row]) -> dict[str, bytes]:
    """The figure by its format, svg and png; none if `figure_problem` reports a problem."""
    return render(lambda: figure_of(rows))


def render(build: Callable[[], Figure]) -> dict[str, bytes]:
    """The figure that a function builds, by its format; none without matplotlib."""
    if not HAS_MATPLOTLIB:
        return {}
    with own_style():
        figure = build()
        images = {}
        for kind, metadata in (("svg", {"Date": None}), ("png", {"Software": None})):
            buffer = io.BytesIO()
            figure.savefig(buffer, format=kind, dpi=150, metadata=metadata)
            images[kind] = buffer.getvalue()
    return images


def files_of(rows: Sequence[Row]) -> dict[str, bytes]:
    """The figure, its caption and each of its panels, by path; none if `figure_problem` reports a problem."""
    if not HAS_MATPLOTLIB:
        return {}
    with own_style():
        panels = panel_files([panel for line in _panels(rows) for panel in line.values()])
    return {
        **{f"figure.{kind}": image for kind, image in images_of(rows).items()},
        "figure-caption.txt": caption_text(rows, _summary(rows), _notes(rows)),
        **panels,
    }


def figure_of(rows: Sequence[Row]) -> Figure:
    """The figure: panels for each operation, or for all of them if there is one point."""
    lines = _panels(rows)
    names = [name for name in _kinds(rows) if any(name in line for line in lines)]
    if not _needs_mean(rows):
        names.remove("latency")
    if {"cost", "namenode-cost"} <= {*names}:
        names.remove("namenode-cost")
    height = math.ceil(len(names) / _PANELS_IN_A_ROW)
    width = math.ceil(len(names) / height)
    figure = Figure(figsize=(max(3.5 * width, 9), 2.9 * height * len(lines) + 1.4), layout="constrained")
    grid = figure.add_gridspec(height * len(lines), width)
    for top, line in enumerate(lines):
        for number, name in enumerate(names):
            if name in line:
                add_panel(figure.add_subplot(grid[top * height + number // width, number % width]), line[name])
    add_heading(figure, list(series_handles(rows).values()), rows)
    add_caption(figure, rows, _summary(rows), _notes(rows))
    lay_out(figure)
    return figure


def grid_files(
    name: str,
    panels: Sequence[Panel],
    rows: Sequence[Row],
    summary: str,
    notes: Sequence[str],
    *,
    is_stack: bool = False,
) -> dict[str, bytes]:
    """A figure of these panels, its caption and each panel, by path; none without a panel.

    A stack has wide panels below each other. It shows only the first panel of a cost.
    """
    if not panels:
        return {}
    costs = [panel for panel in panels if panel.name[-1].endswith("cost")]
    shown = [panel for panel in panels if panel not in costs[1:]]
    width = 1 if is_stack else min(len(shown), _PANELS_IN_A_ROW)
    height = math.ceil(len(shown) / width)

    def build() -> Figure:
        figure = Figure(figsize=(12 if is_stack else max(3.5 * width, 9), 2.6 * height + 1.4), layout="constrained")
        for number, panel in enumerate(shown):
            add_panel(figure.add_subplot(height, width, number + 1), panel)
        handles = {handle.get_label(): handle for panel in shown for handle in panel.series}
        add_heading(figure, list(handles.values()), rows)
        add_caption(figure, rows, summary, notes)
        lay_out(figure)
        return figure

    images = {f"{name}.{kind}": image for kind, image in render(build).items()}
    return {**images, f"{name}-caption.txt": caption_text(rows, summary, notes), **panel_files(panels)}


def add_panel(axes: Axes, panel: Panel) -> None:
    """Draw a panel as part of a figure."""
    panel.draw(axes)
    axes.set_title(panel.title, loc="left")
    if len(panel.columns) > 1:
        style_legend(axes, panel.columns, panel.marker)


def series_handles(rows: Sequence[Row], *, has_markers: bool = True) -> dict[Series, Line2D]:
    """The legend's entry of each series. One that spans the axis is a line without markers."""
    size, styles, names = size_of(rows), series_styles(rows), series_names(rows)
    has_axis = _has_axis(rows)
    handles = {}
    for runs in grouped(rows, Row.series):
        series, is_line = runs[0].series(), has_axis and runs[0].place(size) is None
        marker = styles[series].marker if has_markers and not is_line else ""
        handles[series] = Line2D(
            [], [], color=styles[series].color, marker=marker, label=with_caveats(names[series], runs, rows)
        )
    return handles


def _has_axis(rows: Sequence[Row]) -> bool:
    """An experiment has it from its first run, so that its panels keep their names."""
    return any(row.has_points for row in rows) or len(places_of(rows, size_of(rows))) > 1


def _needs_mean(rows: Sequence[Row]) -> bool:
    """The mean latency of a single operation only mirrors its throughput, so percentiles replace it in the figure."""
    return any(row.latency_p99_ms is None or row.operation == "random_workload" for row in rows)


def _kinds(rows: Sequence[Row]) -> dict[str, tuple[str, Columns]]:
    """_PANELS, and a panel for each metric."""
    return {**_PANELS, **{f"metric-{name}": (name, {name: ("solid", "full", "")}) for name in metric_names(rows)}}


def _panels(rows: Sequence[Row]) -> list[dict[str, Panel]]:
    """For each operation, or for all of them if there is one point: the panels that have data, by their kind."""
    size, styles, handles, has_axis = size_of(rows), series_styles(rows), series_handles(rows), _has_axis(rows)
    categories = [] if has_axis else list(dict.fromkeys(row.operation for row in rows))
    words = _words(places_of(rows, size))

    def plot(axes: Axes, own: Sequence[Row], label: str, columns: Columns) -> None:
        draw(axes, own, columns, styles, categories, size, words)
        axes.set_ylabel(label)
        if has_axis:
            _label_sizes(axes, rows, size)

    lines = []
    for own in grouped(rows, attrgetter("operation")) if has_axis else [list(rows)]:
        title, line = OPERATION_NAMES[own[0].operation] if has_axis else "", {}
        for name, (label, wanted) in _kinds(rows).items():
            columns = {key: look for key, look in wanted.items() if any(row.value(key) is not None for row in own)}
            if shown := {row.series() for row in own if any(row.value(key) is not None for key in columns)}:
                series = [handle for one, handle in handles.items() if one in shown]
                draws = partial(plot, own=own, label=label, columns=columns)
                line[name] = Panel((title, name), title, draws, series, columns, "o")
        lines.append(line)
    return lines


def _words(places: Sequence[Any]) -> Sequence[Any]:
    """The values of an axis that has categories; none if all are numbers."""
    return places if any(isinstance(place, str) for place in places) else ()


def _summary(rows: Sequence[Row]) -> str:
    repetitions = max(row.repetition for row in rows)
    return f"means of up to {repetitions} runs, with minimum and maximum" if repetitions > 1 else "one run each"


def _notes(rows: Sequence[Row]) -> list[str]:
    return [
        *throughput_notes(rows),
        *(latency_notes(rows) if _needs_mean(rows) else ()),
        *percentile_notes(rows),
        *metric_notes(rows),
        *missing_notes(rows),
    ]


def _caption(rows: Sequence[Row], summary: str, notes: Iterable[str]) -> list[str]:
    """Its paragraphs: the experiments and their load, the runs' conditions and these notes, and the paper's setup."""
    first = f"{', '.join(dict.fromkeys(row.experiment for row in rows))}: {summary}. {load_text(rows)}".strip()
    return [first, " ".join([*condition_notes(rows), *bottleneck_notes(rows), *notes]), " ".join(paper_notes(rows))]


def caption_text(rows: Sequence[Row], summary: str, notes: Iterable[str] = ()) -> bytes:
    """The caption as a file, with a line for each paragraph."""
    return "".join(f"{text}\n" for text in (warning_of(rows), *_caption(rows, summary, notes)) if text).encode()


def add_caption(figure: Figure, rows: Sequence[Row], summary: str, notes: Iterable[str] = ()) -> None:
    """Print the caption below the figure."""
    width = int(figure.get_figwidth() * _CAPTION_COLUMNS_PER_INCH)
    lines = [
        line for text in _caption(rows, summary, notes) for line in textwrap.wrap(text, width, break_on_hyphens=False)
    ]
    figure.set_figheight(figure.get_figheight() + _CAPTION_LINE_INCHES * max(len(lines) - 3, 0))
    figure.supxlabel("\n".join(lines), fontsize=8)


def _label_sizes(axes: Axes, rows: Sequence[Row], size: str) -> None:
    """Name the horizontal axis. That of a setting has a tick at each of few values, and may be logarithmic."""
    names = {row.axis for row in rows}
    if len(names) > 1 or names == {""}:
        axes.set_xlabel(SIZES[size])
        return
    axes.set_xlabel(label_of(names.pop()))
    values = places_of(rows, size)
    if _words(values) or not values:
        axes.set_xticks(range(len(values)), list(map(value_text, values)))
        axes.set_xlim(-0.5, max(len(values), 1) - 0.5)
        return
    if values[0] > 0 and values[-1] / values[0] > FACTOR_OF_LOGARITHM:
        axes.set_xscale("log")
        axes.xaxis.set_major_locator(LogLocator(subs=(1, 2, 5) if values[-1] / values[0] <= 1000 else (1,)))
        axes.xaxis.set_minor_locator(NullLocator())
    # The default for a logarithmic axis writes formulas, which STYLE does not parse
    axes.xaxis.set_major_formatter("{x:.15g}")
    if len(values) <= _MAX_TICKS:
        axes.set_xticks(values)


def with_caveats(name: str, rows: Sequence[Row], among: Sequence[Row]) -> str:
    """The legend's text for the runs of a series. It omits a caveat of all series, unless they are fakes."""
    caveats = caveats_of(rows)
    is_common = len({row.caveat for row in among}) == 1
    return f"{name} ({caveats})" if caveats and (has_fakes(rows) or not is_common) else name


def add_heading(figure: Figure, handles: Sequence[Line2D], rows: Sequence[Row]) -> None:
    """Add the legend of the systems. If a run has a caveat, a title above the legend states it, in red for fakes."""
    longest = max(len(str(handle.get_label())) for handle in handles)
    legend = figure.legend(
        handles=handles,
        loc="outside upper center",
        ncols=min(max(int(figure.get_figwidth() * _LEGEND_COLUMNS_PER_INCH / longest), 1), 3),
        frameon=False,
        title=warning_of(rows) or None,
    )
    if has_fakes(rows):
        legend.get_title().set(color="#B00020", fontsize=14, fontweight="bold")
    inches = legend.get_window_extent().height / figure.dpi
    figure.set_figheight(figure.get_figheight() + max(inches - _LEGEND_INCHES, 0))


def style_legend(axes: Axes, columns: Columns, marker: str = "") -> None:
    """Add a legend of a panel's line styles above it."""
    axes.legend(
        handles=style_handles(columns, marker),
        loc="lower right",
        bbox_to_anchor=(1, 1),
        fontsize=7,
        frameon=False,
        borderaxespad=0,
        borderpad=0,
    )


def draw(
    axes: Axes,
    rows: Sequence[Row],
    columns: Columns,
    styles: Mapping[Series, SeriesStyle],
    operations: Sequence[str],
    size: str,
    words: Sequence[Any] = (),
) -> None:
    """Draw columns of the table.

    Args:
        axes: where to.
        rows: of the table.
        columns: those to draw.
        styles: of each series.
        operations: the categories of the horizontal axis; none if it shows the sizes.
        size: the column on the horizontal axis.
        words: the values of that column, if they are categories.
    """
    drawn: list[float] = []
    by_series = {runs[0].series(): runs for runs in grouped(rows, Row.series)}
    for number, (series, look) in enumerate(styles.items()):
        own = by_series.get(series, [])
        shift = (number - (len(styles) - 1) / 2) * 0.6 / len(styles)
        for column, (style, fill, _name) in columns.items():
            points = {
                operations.index(runs[0].operation) + shift if operations else _position(runs[0], size, words): values
                for runs in grouped(own, attrgetter("operation" if operations else size))
                if (values := values_of(runs, column))
            }
            if not points:
                continue
            if flat := points.pop(None, None):
                axes.axhline(fmean(flat), color=look.color, linestyle=style, gid=f"{series[1]}-{column}")
                axes.axhspan(min(flat), max(flat), color=look.color, alpha=0.15, linewidth=0)
                drawn.append(fmean(flat))
                continue
            places = sorted(points)
            means = [fmean(points[place]) for place in places]
            # The mean of equal values may be beside them by its last digit
            spread = [
                [max(mean - min(points[place]), 0) for place, mean in zip(places, means, strict=True)],
                [max(max(points[place]) - mean, 0) for place, mean in zip(places, means, strict=True)],
            ]
            bars = axes.errorbar(
                places,
                means,
                yerr=spread if any(map(any, spread)) else None,  # their ends would show in hollow markers
                color=look.color,
                marker=look.marker,
                linestyle="none" if operations or words else style,
                capsize=2,
                fillstyle=fill,
            )
            bars[0].set_gid(f"{series[1]}-{column}")
            drawn += means
    finish(axes, drawn, operations)


def _position(row: Row, size: str, words: Sequence[Any]) -> Any:
    """Where a run is on the horizontal axis; None if it spans the axis."""
    place = row.place(size)
    return words.index(place) if place in words else place


def finish(axes: Axes, values: Sequence[float], operations: Sequence[str]) -> None:
    """Set the axes for the values that are drawn."""
    if not values:
        axes.text(0.5, 0.5, "not known", transform=axes.transAxes, ha="center", color="grey")
    elif min(values) > 0 and max(values) / min(values) > FACTOR_OF_LOGARITHM:
        axes.set_yscale("log")
        axes.yaxis.set_major_locator(LogLocator(subs=(1, 2, 5)))
        axes.yaxis.set_major_formatter("{x:,.15g}")
        axes.yaxis.set_minor_locator(NullLocator())
    else:
        axes.set_ylim(min(axes.dataLim.y0, 0) * 1.05, max(axes.dataLim.y1, 0) * 1.05 or 1)
    if operations:
        axes.set_xticks(
            range(len(operations)), [OPERATION_NAMES.get(name, name).replace(" ", "\n") for name in operations]
        )
        axes.set_xlim(-0.5, len(operations) - 0.5)
    else:
        axes.xaxis.set_major_locator(MaxNLocator(integer=True, min_n_ticks=1))


def draw_distribution(axes: Axes, counts: Counter[Any], color: str, style: str, gid: str) -> None:
    """Add the cumulative distribution of latencies to a panel."""
    latencies, total = sorted(counts), counts.total()
    shares = [count / total for count in accumulate(counts[latency] for latency in latencies)]
    axes.step(latencies[:1] + latencies, [0, *shares], where="post", color=color, ls=style, gid=gid)
    axes.set_xscale("symlog", linthresh=1, linscale=0.3)  # the utility counts whole milliseconds, including 0
    axes.xaxis.set_major_formatter("{x:g}")
    limits = axes.dataLim.x0 / 1.5, max(axes.dataLim.x1, 1) * 1.5
    axes.set(xlim=limits, ylim=(0, 1.02), xlabel="latency (ms)", ylabel="cumulative share")
