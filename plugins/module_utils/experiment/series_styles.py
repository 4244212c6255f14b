# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The color and the marker of each series. A system has the same ones in every figure."""

from __future__ import annotations

import colorsys
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import count

from .file import PLATFORMS
from .report import Row, Series, grouped

# By Okabe and Ito, for color-blind readers. The first ones are those of the systems
_COLORS = ("#0072B2", "#D55E00", "#009E73", "#CC79A7", "#E69F00", "#56B4E9", "#000000")
_MARKERS = ("o", "s", "^", "D", "v", "P", "X", "*")
# Each further hue lies far from all earlier ones
_GOLDEN_RATIO = (5**0.5 - 1) / 2


@dataclass(frozen=True)
class SeriesStyle:
    """How a series is drawn."""

    color: str
    marker: str


def series_styles(rows: Sequence[Row]) -> dict[Series, SeriesStyle]:
    """The style of each series. A system's baseline variant, or else its first series, has that of the system."""
    firsts = [runs[0] for runs in grouped(rows, Row.series)]
    unused = {system: number for number, system in enumerate(PLATFORMS)}
    further = count(len(PLATFORMS))
    numbers = {
        row.series(): unused.pop(row.system) if row.system in unused else next(further)
        for row in sorted(firsts, key=lambda row: row.is_baseline is False)
    }
    return {row.series(): _style(numbers[row.series()]) for row in firsts}


def _style(number: int) -> SeriesStyle:
    if number < len(_COLORS):
        color = _COLORS[number]
    else:
        color = (
            "#" + bytes(round(255 * part) for part in colorsys.hsv_to_rgb(number * _GOLDEN_RATIO % 1, 0.7, 0.6)).hex()
        )
    return SeriesStyle(color, _MARKERS[number % len(_MARKERS)])


def lightened(color: str, share: float) -> str:
    """The color mixed with a share of white."""
    return "#" + bytes(round(part + (255 - part) * share) for part in bytes.fromhex(color[1:])).hex().upper()
