# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The figures of the Spotify workload: latency distribution by operation, and the workload over time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from itertools import compress
from typing import TYPE_CHECKING, Any

with suppress(ImportError):  # `render` builds no figure then
    import matplotlib as mpl
    from matplotlib.lines import Line2D
    from matplotlib.ticker import MaxNLocator

from .axis import label_of, value_text
from .captions import latency_notes, missing_notes, series_names, throughput_notes, workload_name
from .figure import HAS_MATPLOTLIB, OFFERED, draw_distribution, grid_files, own_style, with_caveats
from .panel import Columns, Panel
from .report import Row
from .series_styles import lightened, series_styles
from .workload import WorkloadRun

if TYPE_CHECKING:
    from matplotlib.axes import Axes

# Title of a panel: its operations. λFS times the two requests that create a file separately
_LATENCY_PANELS: dict[str, Columns] = {
    **{name: {name: ("solid", "none", "")} for name in ("read", "stat", "list")},
    "create": {
        "create": ("solid", "none", "whole operation"),
        "create request": ("dashed", "none", "first request"),
        "complete request": ("dotted", "none", "second request"),
    },
    **{name: {name: ("solid", "none", "")} for name in ("mkdir", "rename", "delete")},
}
_TIMELINE_PANELS: dict[str, Columns] = {
    "operations per second": OFFERED,
    "live NameNodes": {"live_namenodes": ("solid", "none", "")},
    "cumulative US$\nall servers, AWS's prices": {"servers_usd": ("solid", "none", "")},
    "cumulative US$\nNameNodes only, upstream's prices": {
        "lifetime_usd": ("solid", "none", "billed per lifetime"),
        "use_usd": ("dashed", "none", "billed per use (estimate)"),
    },
}
_TIMELINE_NAMES = ("throughput", "namenodes", "cost", "namenode-cost")
_SUMMARIES = {
    "latency": "all repetitions pooled",
    "timeline": "first valid run of each series",
}
# The share of white in the color of a series at its first point
_LIGHTEST = 0.6
# Column of the timeline: the ID, the line style and the label of its marks
_EVENTS: dict[str, tuple[str, Any, str]] = {
    "killed_namenodes": ("kill", "dashed", "a NameNode is told to exit"),
    "departed_namenodes": ("left", "dashdot", "it has left ZooKeeper"),
}


@dataclass(frozen=True)
class _Series:
    """The repetitions of one build of a system at one size."""

    name: str
    color: str
    runs: list[WorkloadRun]

    def handle(self) -> Line2D:
        return Line2D([], [], color=self.color, label=self.name)


def workload_images(runs: Sequence[WorkloadRun], among: Sequence[Row] = ()) -> dict[str, bytes]:
    """The figures, their captions and their panels, by path. A panel for which no run has data is skipped.

    Args:
        among: the rows of all operations, which decide the names and colors of the series.
    """
    if not HAS_MATPLOTLIB:
        return {}
    all_rows = [run.row for run in runs]
    series, missing = _series_of(runs, among or all_rows), list(missing_notes(all_rows))
    # A series with a run that has lost its data is omitted, because its other runs would give another curve
    pooled = [one for one in series if all(run.latencies or not run.row.missing for run in one.runs)]
    firsts = ((one, next((run for run in one.runs if run.timeline or run.row.missing), None)) for one in series)
    timed = [replace(one, runs=[run]) for one, run in firsts if run and run.timeline]
    files: dict[str, bytes] = {}
    with own_style():
        for name, own, panels, notes_of in (
            ("latency", pooled, _latency_panels(pooled), latency_notes),
            ("timeline", timed, _timeline_panels(timed), throughput_notes),
        ):
            rows = [run.row for one in own for run in one.runs]
            summary, notes = f"{workload_name(rows)}, {_SUMMARIES[name]}", [*notes_of(rows), *missing]
            files |= grid_files(name, panels, rows, summary, notes, is_stack=name == "timeline")
    return files


def _series_of(runs: Sequence[WorkloadRun], among: Sequence[Row]) -> list[_Series]:
    """A series has its color at its last point, and lighter shades of it at the others."""
    points: dict[Any, dict[tuple[Any, ...], list[WorkloadRun]]] = {}
    for run in runs:
        row = run.row
        points.setdefault(row.series(), {}).setdefault((row.clients, row.namenodes, row.axis_value), []).append(run)
    names, styles = series_names(among), series_styles(among)
    several_clients = len({run.row.clients for run in runs}) > 1
    return [
        _Series(
            with_caveats(names[series], [run.row for run in own], among)
            + (f", clients: {clients}" if several_clients else "")
            + ("" if value is None else f", {label_of(own[0].row.axis)}: {value_text(value)}"),
            lightened(styles[series].color, _LIGHTEST * (len(by_point) - number) / max(len(by_point) - 1, 1)),
            own,
        )
        for series, by_point in points.items()
        for number, ((clients, _namenodes, value), own) in enumerate(by_point.items(), 1)
    ]


def _latency_panels(series: Sequence[_Series]) -> list[Panel]:
    panels, runs = [], [run for one in series for run in one.runs]
    for title, wanted in _LATENCY_PANELS.items():
        columns = {name: look for name, look in wanted.items() if any(name in run.latencies for run in runs)}
        if shown := [one for one in series if any(columns.keys() & run.latencies.keys() for run in one.runs)]:
            plot = partial(_draw_latencies, series=shown, columns=columns)
            panels.append(Panel(("distribution", title), title, plot, [one.handle() for one in shown], columns))
    return panels


def _draw_latencies(axes: Axes, series: Sequence[_Series], columns: Columns) -> None:
    for one in series:
        for operation, (style, _fill, _name) in columns.items():
            counts = sum((run.latencies.get(operation, Counter()) for run in one.runs), Counter[int]())
            if counts:
                draw_distribution(axes, counts, one.color, style, f"{one.runs[0].row.system}-{operation}")


def _values(one: _Series, column: str) -> list[Any]:
    """Those of its first run, because a mean of repetitions with different seeds would hide the bursts."""
    values = [getattr(second, column) for second in one.runs[0].timeline]
    return values if any(value is not None for value in values) else []


def _timeline_panels(series: Sequence[_Series]) -> list[Panel]:
    panels = []
    for (label, wanted), name in zip(_TIMELINE_PANELS.items(), _TIMELINE_NAMES, strict=True):
        columns = {key: look for key, look in wanted.items() if any(_values(one, key) for one in series)}
        if shown := [one for one in series if any(_values(one, key) for key in columns)]:
            events = [key for key in _EVENTS if "cost" not in name and any(any(_values(one, key)) for one in shown)]
            handles = [
                *(one.handle() for one in shown),
                *(Line2D([], [], color="grey", linestyle=_EVENTS[key][1], label=_EVENTS[key][2]) for key in events),
            ]
            plot = partial(_draw_timeline, series=shown, columns=columns, events=events, label=label)
            panels.append(Panel(("timeline", name), "", plot, handles, columns))
    return panels


def _draw_timeline(axes: Axes, series: Sequence[_Series], columns: Columns, events: Sequence[str], label: str) -> None:
    scale = mpl.rcParams["lines.linewidth"] / 1.5
    for number, one in enumerate(series):
        width = scale * (1 + 2 * (len(series) - 1 - number) / len(series))  # equal values must not hide each other
        system, seconds = one.runs[0].row.system, _values(one, "second")
        for column, (style, _fill, _name) in columns.items():
            if values := _values(one, column):
                axes.plot(seconds, values, color=one.color, ls=style, lw=width, gid=f"{system}-{column}")
        for column in events:
            name, style, _label = _EVENTS[column]
            for moment in compress(seconds, _values(one, column)):
                axes.axvline(moment, color=one.color, gid=f"{system}-{name}-{moment}", ls=style, lw=scale * 0.8)
    axes.set(ylim=(0, axes.dataLim.y1 * 1.1 or 1), xlabel="seconds since the start of the workload", ylabel=label)
    axes.xaxis.set_major_locator(MaxNLocator("auto", integer=True))
    if "live_namenodes" in columns:
        axes.yaxis.set_major_locator(MaxNLocator("auto", integer=True))
