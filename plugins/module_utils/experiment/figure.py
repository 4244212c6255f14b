# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The figure of experiments: throughput, latency and cost of each operation, λFS beside HopsFS."""

from __future__ import annotations

import io
import textwrap
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from itertools import cycle, product
from operator import attrgetter
from statistics import fmean
from typing import TYPE_CHECKING, Any

try:
    import matplotlib as mpl
    from matplotlib import style as styles
    from matplotlib.colors import to_hex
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
    latency_notes,
    missing_notes,
    plain_series_name,
    throughput_notes,
    warning_of,
)
from .panel import Panel, lay_out, panel_files, style_handles
from .paper import paper_notes
from .report import Row, grouped, places_of, size_of, values_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

# Experiment, system, build, OpenWhisk's mode, settings and testbed; without the last four, it stands for all
Series = tuple[str, ...]
Columns = Mapping[str, tuple[Any, Any, str]]

SYSTEM_NAMES, OPERATION_NAMES = captions.SYSTEM_NAMES, captions.OPERATION_NAMES
# By Okabe and Ito, whom colour-blind readers can follow; as many markers as have no factor in common with them
COLOURS = ("#0072B2", "#D55E00", "#009E73", "#CC79A7", "#E69F00", "#56B4E9", "#000000")
MARKERS = ("o", "s", "^", "D", "v", "P", "X", "*")
# Column of the table: its line, how its markers are filled, and its name in the legend
MEAN: Columns = {"latency_mean_ms": ("solid", "full", "mean latency")}
OFFERED: Columns = {
    "throughput_ops_per_s": ("solid", "full", "completed"),
    "offered_ops_per_s": ("dotted", "none", "offered"),
}
PANELS: Mapping[str, Columns] = {
    "operations per second": {"throughput_ops_per_s": ("solid", "full", "")},
    "mean latency (ms)": MEAN,
    "US$ per million operations\nall servers, AWS's prices": {"usd_per_million_ops": ("solid", "full", "")},
    "US$ per million operations\nNameNodes only, upstream's prices": {
        "lifetime_usd_per_million_ops": ("solid", "full", "per lifetime"),
        "use_usd_per_million_ops": ("dashed", "none", "per use, at most"),
    },
}
_PANEL_NAMES = ("throughput", "latency", "cost", "namenode-cost")
# Column of the table that the horizontal axis may have, and its name there
SIZES = {"clients": "client VMs, excluding the driver", "namenodes": "NameNode deployments (HopsFS: VMs)"}
# A linear axis shows no difference between values that lie further apart
FACTOR_OF_LOGARITHM = 30
_MAX_TICKS = 10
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
    return styles.context(STYLE, after_reset=True)


def colours_for(count: int) -> list[str]:
    """A different colour for each series."""
    if count <= len(COLOURS):
        return list(COLOURS[:count])
    return [to_hex(mpl.colormaps["turbo"](number / (count - 1))) for number in range(count)]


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
        panels = panel_files([panel for line in _panels(rows) for panel in line if panel])
    return {
        **{f"figure.{kind}": image for kind, image in images_of(rows).items()},
        "figure-caption.txt": caption_text(rows, _summary(rows), _notes(rows)),
        **panels,
    }


def figure_of(rows: Sequence[Row]) -> Figure:
    """The figure: a line of panels for each operation, or one for all where there is one size."""
    lines = _panels(rows)
    places = [place for place in range(len(PANELS)) if any(line[place] for line in lines)]
    figure = Figure(figsize=(max(3.5 * len(places), 9), 2.9 * len(lines) + 1.4), layout="constrained")
    grid = figure.add_gridspec(len(lines), len(places))
    for (top, line), (left, place) in product(enumerate(lines), enumerate(places)):
        if panel := line[place]:
            add_panel(figure.add_subplot(grid[top, left]), panel)
    add_heading(figure, list(_handles(rows).values()), rows)
    add_caption(figure, rows, _summary(rows), _notes(rows))
    lay_out(figure)
    return figure


def add_panel(axes: Axes, panel: Panel) -> None:
    """Draw a panel as part of a figure."""
    panel.draw(axes)
    axes.set_title(panel.title, loc="left")
    if len(panel.columns) > 1:
        style_legend(axes, panel.columns, panel.marker)


def _handles(rows: Sequence[Row]) -> dict[Series, Line2D]:
    """The legend's entry of each series."""
    series: dict[Series, list[Row]] = {}
    for row in rows:
        series.setdefault(row.series(), []).append(row)
    several = len({row.experiment for row in rows}) > 1
    size = size_of(rows)
    lines = {row.series() for row in rows if row.place(size) is None} if len(places_of(rows, size)) > 1 else set()
    return {
        one: Line2D(
            [],
            [],
            color=colour,
            marker="" if one in lines else marker,
            label=series_name(own, with_experiment=several, among=rows),
        )
        for (one, own), colour, marker in zip(series.items(), colours_for(len(series)), cycle(MARKERS))
    }


def _panels(rows: Sequence[Row]) -> list[list[Panel | None]]:
    """The lines of the figure, each with an entry for each of PANELS; None for one without data."""
    size, handles = size_of(rows), _handles(rows)
    looks = {one: (str(handle.get_color()), str(handle.get_marker())) for one, handle in handles.items()}
    operations = list(dict.fromkeys(row.operation for row in rows))
    places = places_of(rows, size)
    has_axis = len(places) > 1

    def panel(operation: str, label: str, name: str) -> Panel | None:
        own = [row for row in rows if operation in ("", row.operation)]
        wanted = OFFERED if name == "throughput" else PANELS[label]
        columns = {key: look for key, look in wanted.items() if any(getattr(row, key) is not None for row in own)}
        shown = {row.series() for row in own if any(getattr(row, key) is not None for key in columns)}

        def plot(axes: Axes) -> None:
            draw(axes, own, columns, looks, [] if has_axis else operations, size, _words(places))
            axes.set_ylabel(label)
            if has_axis:
                _label_sizes(axes, rows, size)

        title, series = OPERATION_NAMES.get(operation, ""), [handles[one] for one in handles if one in shown]
        return Panel((title, name), title, plot, series, columns, "o") if columns else None

    return [
        [panel(operation, label, name) for label, name in zip(PANELS, _PANEL_NAMES, strict=True)]
        for operation in (operations if has_axis else [""])
    ]


def _words(places: Sequence[Any]) -> Sequence[Any]:
    """The values of an axis that has categories; none if all are numbers."""
    return places if any(isinstance(place, str) for place in places) else ()


def _summary(rows: Sequence[Row]) -> str:
    clients = {row.clients for row in rows}
    load = f"; {SIZES['clients']}: {clients.pop()}" if len(clients) == 1 else ""
    repetitions = max(row.repetition for row in rows)
    runs = f"means of up to {repetitions} runs, with minimum and maximum" if repetitions > 1 else "one run each"
    return f"{runs}{load}"


def _notes(rows: Sequence[Row]) -> list[str]:
    return [*throughput_notes(rows), *latency_notes(rows), *missing_notes(rows)]


def _caption(rows: Sequence[Row], summary: str, notes: Iterable[str]) -> list[str]:
    """Its paragraphs: the experiments, then the runs' conditions and these notes, then differences from the paper."""
    first = f"{', '.join(dict.fromkeys(row.experiment for row in rows))}: {summary}"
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
    if _words(values):
        axes.set_xticks(range(len(values)), list(map(value_text, values)))
        axes.set_xlim(-0.5, len(values) - 0.5)
        return
    if values[0] > 0 and values[-1] / values[0] > FACTOR_OF_LOGARITHM:
        axes.set_xscale("log")
        axes.xaxis.set_major_locator(LogLocator(subs=(1, 2, 5) if values[-1] / values[0] <= 1000 else (1,)))
        axes.xaxis.set_minor_locator(NullLocator())
    # The default for a logarithmic axis writes formulas, which STYLE does not parse
    axes.xaxis.set_major_formatter("{x:.15g}")
    if len(values) <= _MAX_TICKS:
        axes.set_xticks(values)


def series_name(rows: Sequence[Row], *, with_experiment: bool, among: Sequence[Row] = ()) -> str:
    """The legend's name for the runs of one build of a system, `among` all rows, with their caveats."""
    name, caveats = plain_series_name(rows[0], with_experiment=with_experiment, among=among), caveats_of(rows)
    return f"{name} ({caveats})" if caveats else name


def add_heading(figure: Figure, handles: Sequence[Line2D], rows: Sequence[Row]) -> None:
    """Add the legend of the systems. If a run has a caveat, a title above the legend states it."""
    longest = max(len(str(handle.get_label())) for handle in handles)
    legend = figure.legend(
        handles=handles,
        loc="outside upper center",
        ncols=min(max(int(figure.get_figwidth() * _LEGEND_COLUMNS_PER_INCH / longest), 1), 3),
        frameon=False,
        title=warning_of(rows) or None,
        title_fontproperties={"size": 14, "weight": "bold"},
    )
    legend.get_title().set_color("#B00020")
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
    looks: Mapping[Series, tuple[str, str]],
    operations: Sequence[str],
    size: str,
    words: Sequence[Any] = (),
) -> None:
    """Draw columns of the table.

    Args:
        axes: where to.
        rows: of the table.
        columns: as of PANELS.
        looks: colour and marker of each series.
        operations: the categories of the horizontal axis; none if it shows the sizes.
        size: the column on the horizontal axis.
        words: the values of that column, if they are categories.
    """
    drawn: list[float] = []
    for number, (series, (colour, marker)) in enumerate(looks.items()):
        own = [row for row in rows if row.series()[: len(series)] == series]
        shift = (number - (len(looks) - 1) / 2) * 0.6 / len(looks)
        for column, (style, fill, _name) in columns.items():
            points = {
                operations.index(runs[0].operation) + shift if operations else _position(runs[0], size, words): values
                for runs in grouped(own, attrgetter("operation" if operations else size))
                if (values := values_of(runs, column))
            }
            if not points:
                continue
            if flat := points.pop(None, None):
                axes.axhline(fmean(flat), color=colour, linestyle=style, gid=f"{series[1]}-{column}")
                axes.axhspan(min(flat), max(flat), color=colour, alpha=0.15, linewidth=0)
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
                color=colour,
                marker=marker,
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
        axes.set_ylim(0, axes.dataLim.y1 * 1.05)
    if operations:
        axes.set_xticks(
            range(len(operations)), [OPERATION_NAMES.get(name, name).replace(" ", "\n") for name in operations]
        )
        axes.set_xlim(-0.5, len(operations) - 0.5)
    else:
        axes.xaxis.set_major_locator(MaxNLocator(integer=True, min_n_ticks=1))
