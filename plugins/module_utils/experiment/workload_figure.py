# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The figures of the Spotify workload: latency distribution by operation, and the workload over time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import accumulate, compress
from typing import TYPE_CHECKING, Any

with suppress(ImportError):  # `render` builds no figure then
    import matplotlib as mpl
    from matplotlib.figure import Figure
    from matplotlib.lines import Line2D
    from matplotlib.ticker import MaxNLocator

from .axis import label_of, value_text
from .captions import latency_notes, missing_notes, throughput_notes
from .figure import (
    HAS_MATPLOTLIB,
    OFFERED,
    Columns,
    add_caption,
    add_heading,
    add_panel,
    caption_text,
    colours_for,
    own_style,
    render,
    series_name,
)
from .panel import Panel, lay_out, panel_files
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
    "latency": "Spotify workload, all repetitions pooled",
    "timeline": "Spotify workload, first valid run of each series",
}
_PANELS_IN_A_ROW = 4
# Column of the timeline: the ID, the line style and the label of its marks
_EVENTS: dict[str, tuple[str, Any, str]] = {
    "killed_namenodes": ("kill", "dashed", "a NameNode is told to exit"),
    "departed_namenodes": ("left", "dashdot", "it has left ZooKeeper"),
}


@dataclass(frozen=True)
class _Series:
    """The repetitions of one build of a system at one size."""

    name: str
    colour: str
    runs: list[WorkloadRun]

    def handle(self) -> Line2D:
        return Line2D([], [], color=self.colour, label=self.name)


def workload_images(runs: Sequence[WorkloadRun]) -> dict[str, bytes]:
    """The figures, their captions and their panels, by path. A panel for which no run has data is skipped."""
    if not HAS_MATPLOTLIB:
        return {}
    series, missing = _series_of(runs), list(missing_notes([run.row for run in runs]))
    # A series with a run that has lost its data is omitted, because its other runs would give another curve
    complete = (one for one in series if all(run.latencies or not run.row.missing for run in one.runs))
    pooled = [run for one in complete for run in one.runs]
    firsts = (next((run for run in one.runs if run.timeline or run.row.missing), None) for one in series)
    timed = [run for run in firsts if run and run.timeline]
    files: dict[str, bytes] = {}
    with own_style():
        for name, own, panels in (
            ("latency", pooled, _latency_panels(pooled)),
            ("timeline", timed, _timeline_panels(timed)),
        ):
            if panels:
                rows = [run.row for run in own]
                notes = [*(latency_notes(rows) if name == "latency" else throughput_notes(rows)), *missing]
                images = render(partial(_figure, name, panels, own, notes))
                files |= {f"{name}.{kind}": image for kind, image in images.items()}
                files |= {f"{name}-caption.txt": caption_text(rows, _SUMMARIES[name], notes)} | panel_files(panels)
    return files


def _series_of(runs: Sequence[WorkloadRun]) -> list[_Series]:
    groups: dict[tuple[Any, ...], list[WorkloadRun]] = {}
    for run in runs:
        row = run.row
        key = (row.experiment, row.system, row.clients, row.namenodes, row.axis_value, row.series())
        groups.setdefault(key, []).append(run)
    rows = [run.row for run in runs]
    several_experiments = len({key[0] for key in groups}) > 1
    several_clients = len({key[2] for key in groups}) > 1
    return [
        _Series(
            series_name([run.row for run in own], with_experiment=several_experiments, among=rows)
            + (f", clients: {clients}" if several_clients else "")
            + ("" if value is None else f", {label_of(own[0].row.axis)}: {value_text(value)}"),
            colour,
            own,
        )
        for ((_experiment, _system, clients, _namenodes, value, _series), own), colour in zip(
            groups.items(), colours_for(len(groups)), strict=True
        )
    ]


def _figure(name: str, panels: Sequence[Panel], runs: Sequence[WorkloadRun], notes: Sequence[str]) -> Figure:
    width = min(len(panels), _PANELS_IN_A_ROW) if name == "latency" else 1
    height = -(-len(panels) // width)
    figure = Figure(figsize=(14 if name == "latency" else 12, 2.6 * height + 1.4), layout="constrained")
    for number, panel in enumerate(panels):
        add_panel(figure.add_subplot(height, width, number + 1), panel)
    handles = {handle.get_label(): handle for panel in panels for handle in panel.series}
    rows = [run.row for run in runs]
    add_heading(figure, list(handles.values()), rows)
    add_caption(figure, rows, _SUMMARIES[name], notes)
    lay_out(figure)
    return figure


def _latency_panels(runs: Sequence[WorkloadRun]) -> list[Panel]:
    panels, series = [], _series_of(runs)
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
                latencies, total = sorted(counts), counts.total()
                shares = [count / total for count in accumulate(counts[latency] for latency in latencies)]
                gid = f"{one.runs[0].row.system}-{operation}"
                axes.step(latencies[:1] + latencies, [0, *shares], where="post", color=one.colour, ls=style, gid=gid)
    axes.set_xscale("symlog", linthresh=1, linscale=0.3)  # the utility counts whole milliseconds, including 0
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlim=(0, max(axes.dataLim.x1, 1) * 1.5), ylim=(0, 1.02), xlabel="latency (ms)", ylabel="cumulative share")


def _values(one: _Series, column: str) -> list[Any]:
    """Those of its first run, because a mean of repetitions with different seeds would hide the bursts."""
    values = [getattr(second, column) for second in one.runs[0].timeline]
    return values if any(value is not None for value in values) else []


def _timeline_panels(runs: Sequence[WorkloadRun]) -> list[Panel]:
    panels, series = [], _series_of(runs)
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
                axes.plot(seconds, values, color=one.colour, ls=style, lw=width, gid=f"{system}-{column}")
        for column in events:
            name, style, _label = _EVENTS[column]
            for moment in compress(seconds, _values(one, column)):
                axes.axvline(moment, color=one.colour, gid=f"{system}-{name}-{moment}", ls=style, lw=scale * 0.8)
    axes.set(ylim=(0, axes.dataLim.y1 * 1.1 or 1), xlabel="seconds since the start of the workload", ylabel=label)
    axes.xaxis.set_major_locator(MaxNLocator("auto", integer=True))
    if "live_namenodes" in columns:
        axes.yaxis.set_major_locator(MaxNLocator("auto", integer=True))
