# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The figures of the Spotify workload: latency distribution by operation, and the workload over time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import accumulate, cycle, product
from typing import Any

with suppress(ImportError):  # `render` builds no figure then
    from matplotlib.figure import Figure
    from matplotlib.lines import Line2D
    from matplotlib.ticker import MaxNLocator

from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._axis import label_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._captions import latency_notes
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import (
    COLOURS,
    OFFERED,
    Columns,
    add_caption,
    add_heading,
    render,
    series_name,
    style_legend,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload import WorkloadRun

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
_PANELS_IN_A_ROW = 4
# Column of the timeline: the ID, the line style and the label of its marks
_EVENTS: dict[str, tuple[str, Any, str]] = {
    "killed_namenodes": ("kill", "dotted", "a NameNode is told to exit"),
    "departed_namenodes": ("left", "dashdot", "it has left ZooKeeper"),
}


@dataclass(frozen=True)
class _Series:
    """The repetitions of one build of a system at one size."""

    name: str
    colour: str
    runs: list[WorkloadRun]


def workload_images(runs: Sequence[WorkloadRun]) -> dict[str, bytes]:
    """The figures by file name. One for which no run has data is skipped."""
    images: dict[str, bytes] = {}
    if any(name in run.latencies for run in runs for columns in _LATENCY_PANELS.values() for name in columns):
        images |= {f"latency.{kind}": image for kind, image in render(lambda: _latency_figure(runs)).items()}
    if any(run.timeline for run in runs):
        images |= {f"timeline.{kind}": image for kind, image in render(lambda: _timeline_figure(runs)).items()}
    return images


def _series_of(runs: Sequence[WorkloadRun]) -> list[_Series]:
    groups: dict[tuple[str, str, int, int | None, float | None, str, bool | None], list[WorkloadRun]] = {}
    for run in runs:
        row = run.row
        key = (row.experiment, row.system, row.clients, row.namenodes, row.axis_value, row.build, row.scheduler)
        groups.setdefault(key, []).append(run)
    rows = [run.row for run in runs]
    several_experiments = len({key[0] for key in groups}) > 1
    several_clients = len({key[2] for key in groups}) > 1
    return [
        _Series(
            series_name([run.row for run in own], with_experiment=several_experiments, among=rows)
            + (f", clients: {clients}" if several_clients else "")
            + ("" if value is None else f", {label_of(own[0].row.axis)}: {value:.10g}"),
            colour,
            own,
        )
        for ((_experiment, _system, clients, _namenodes, value, _build, _mode), own), colour in zip(
            groups.items(), cycle(COLOURS)
        )
    ]


def _finish(
    figure: Figure, series: Sequence[_Series], summary: str, notes: Iterable[str], *more_handles: Line2D
) -> Figure:
    rows = [run.row for one in series for run in one.runs]
    add_heading(figure, [*(Line2D([], [], color=one.colour, label=one.name) for one in series), *more_handles], rows)
    add_caption(figure, rows, summary, notes)
    return figure


def _latency_figure(runs: Sequence[WorkloadRun]) -> Figure:
    series = _series_of(runs)
    measured = {name for run in runs for name in run.latencies}
    panels = {title: columns for title, columns in _LATENCY_PANELS.items() if measured & set(columns)}
    width = min(len(panels), _PANELS_IN_A_ROW)
    height = -(-len(panels) // width)
    figure = Figure(figsize=(14, 2.9 * height + 1.4), layout="constrained")
    for number, (title, columns) in enumerate(panels.items()):
        axes = figure.add_subplot(height, width, number + 1)
        for one in series:
            for operation, (style, _fill, _name) in columns.items():
                counts = sum((run.latencies.get(operation, Counter()) for run in one.runs), Counter[int]())
                if counts:
                    latencies, total = sorted(counts), counts.total()
                    shares = [count / total for count in accumulate(counts[latency] for latency in latencies)]
                    gid = f"{one.runs[0].row.system}-{operation}"
                    axes.step(
                        latencies[:1] + latencies, [0, *shares], where="post", color=one.colour, ls=style, gid=gid
                    )
        axes.set_xscale("symlog", linthresh=1, linscale=0.3)  # the utility counts whole milliseconds, including 0
        axes.xaxis.set_major_formatter("{x:g}")
        axes.set(xlim=(0, max(axes.dataLim.x1, 1) * 1.5), ylim=(0, 1.02), xlabel="latency (ms)")
        axes.set_ylabel("cumulative share")
        axes.set_title(title, loc="left")
        if len(columns) > 1:
            style_legend(axes, columns)
    return _finish(figure, series, "Spotify workload, all repetitions pooled", latency_notes([run.row for run in runs]))


def _timeline_figure(runs: Sequence[WorkloadRun]) -> Figure:
    series = _series_of([run for run in runs if run.timeline])
    figure = Figure(figsize=(12, 10.5), layout="constrained")
    panels = figure.subplots(len(_TIMELINE_PANELS), sharex=True)
    for (title, columns), axes in zip(_TIMELINE_PANELS.items(), panels, strict=True):
        for number, one in enumerate(series):
            width = 1 + 2 * (len(series) - 1 - number) / len(series)  # systems of equal cost must not hide each other
            run = one.runs[0]  # bursts are random, so a mean of repetitions would hide them
            for column, (style, _fill, _name) in columns.items():
                values = [getattr(second, column) for second in run.timeline]
                if any(value is not None for value in values):
                    seconds = [second.second for second in run.timeline]
                    axes.plot(seconds, values, color=one.colour, ls=style, lw=width, gid=f"{run.row.system}-{column}")
        if axes.lines:
            axes.set_ylim(0, axes.dataLim.y1 * 1.1 or 1)
        else:
            axes.text(0.5, 0.5, "not known", transform=axes.transAxes, ha="center", color="grey")
        axes.set_ylabel(title)
        if len(columns) > 1:
            style_legend(axes, columns)
    panels[1].yaxis.set_major_locator(MaxNLocator(integer=True))
    panels[-1].xaxis.set_major_locator(MaxNLocator(integer=True))
    panels[-1].set_xlabel("seconds since the start of the workload")
    handles = []
    for column, (name, style, label) in _EVENTS.items():
        marks = [(one, second.second) for one in series for second in one.runs[0].timeline if getattr(second, column)]
        for (one, moment), axes in product(marks, panels[:2]):
            axes.axvline(moment, color=one.colour, gid=f"{one.runs[0].row.system}-{name}-{moment}", linestyle=style)
        if marks:
            handles.append(Line2D([], [], color="grey", label=label, linestyle=style))
    return _finish(figure, series, "Spotify workload, first valid run of each series", (), *handles)
