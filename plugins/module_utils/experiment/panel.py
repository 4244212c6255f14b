# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One plot of a figure, and the same plot alone as a PDF for one column of a paper."""

from __future__ import annotations

import io
import re
import textwrap
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import pairwise
from typing import TYPE_CHECKING, Any

with suppress(ImportError):  # figure_problem reports it
    import matplotlib as mpl
    from matplotlib.figure import Figure
    from matplotlib.layout_engine import ConstrainedLayoutEngine
    from matplotlib.lines import Line2D

if TYPE_CHECKING:
    from matplotlib.axes import Axes

# Column of the table: its line, how its markers are filled, and its name in the legend
Columns = Mapping[str, tuple[Any, Any, str]]

COLUMN_INCHES = 3.3
_PLOT_INCHES = 2.2
_LABEL_GAP = 2  # pixels
_LEGEND_CHARACTERS = 48
_PDF_STYLE: dict[Any, Any] = {
    "font.size": 8,
    "lines.linewidth": 1.1,
    "lines.markersize": 4,
    "pdf.fonttype": 42,  # publishers reject the default, Type 3
}


@dataclass(frozen=True)
class Panel:
    """A plot that has data.

    Attributes:
        name: its parts, for the name of its file.
        title: what the figure prints above it.
        draw: draws it, with the labels of its axes.
        series: the legend's entries for what it shows.
        columns: its line styles.
        marker: that of the legend of those styles.
    """

    name: tuple[str, ...]
    title: str
    draw: Callable[[Axes], None]
    series: Sequence[Line2D]
    columns: Columns
    marker: str = ""


def style_handles(columns: Columns, marker: str) -> list[Line2D]:
    """The legend's entries for line styles."""
    return [
        Line2D([], [], color="grey", linestyle=line, marker=marker, fillstyle=fill, label=name)
        for line, fill, name in columns.values()
    ]


def panel_files(panels: Sequence[Panel]) -> dict[str, bytes]:
    """Each panel as a PDF, by its path in the results directory."""
    files = {}
    with mpl.rc_context(_PDF_STYLE):
        for panel in panels:
            buffer = io.BytesIO()
            panel_figure(panel).savefig(buffer, format="pdf", metadata={"CreationDate": None})
            files[f"panels/{re.sub('[ _]', '-', '-'.join(filter(None, panel.name)))}.pdf"] = buffer.getvalue()
    return files


def panel_figure(panel: Panel) -> Figure:
    """The panel alone, below its legend and without a title or caption."""
    figure = Figure(figsize=(COLUMN_INCHES, _PLOT_INCHES), layout="constrained")
    axes = figure.add_subplot()
    panel.draw(axes)
    if "\n" in axes.get_ylabel():
        axes.yaxis.label.set_fontsize(7)  # such a label would be longer than its axis
    handles = [*panel.series, *(style_handles(panel.columns, panel.marker) if len(panel.columns) > 1 else [])]
    labels = [textwrap.fill(str(handle.get_label()), _LEGEND_CHARACTERS) for handle in handles]
    for columns in (3, 2, 1):
        legend = figure.legend(
            handles, labels, loc="outside upper center", ncols=columns, fontsize=7, frameon=False, columnspacing=1.2
        )
        box = legend.get_window_extent()
        if box.width <= figure.bbox.width * 0.98 or columns == 1:
            break
        legend.remove()
    for line in legend.get_lines():
        line.set(markersize=mpl.rcParams["lines.markersize"], linewidth=mpl.rcParams["lines.linewidth"])
    figure.set_figheight(_PLOT_INCHES + box.height / figure.dpi)
    lay_out(figure)
    return figure


def lay_out(figure: Figure) -> None:
    """Arrange a finished figure once. Otherwise each savefig would arrange it again, and draw it twice."""
    engine = ConstrainedLayoutEngine()
    engine.execute(figure)
    if _has_crowded_labels(figure):
        _rotate_labels(figure)
        engine.execute(figure)
    figure.set_layout_engine(None)


def _has_crowded_labels(figure: Figure) -> bool:
    boxes = ([label.get_window_extent() for label in axes.get_xticklabels()] for axes in figure.axes)
    return any(right.x0 - left.x1 < _LABEL_GAP for own in boxes for left, right in pairwise(own))


def _rotate_labels(figure: Figure) -> None:
    """Rotate the labels of the horizontal axes, and skip those that are too close even then."""
    for axes in figure.axes:
        axes.tick_params(axis="x", labelrotation=90)
        end = 0.0
        for label in axes.get_xticklabels():
            box = label.get_window_extent()
            label.set_visible(box.x0 >= end)
            end = box.x1 + 1 if label.get_visible() else end
