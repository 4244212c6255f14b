# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the rows of a report as CSV, for spreadsheets and for programs."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Sequence
from dataclasses import fields

from .axis import value_text
from .captions import series_names
from .directory import NUMBER
from .report import Row, metric_names, size_of

# The columns that are filled in every row, so that grouping by them drops none
FACTORS = ("series", "variant", "point")
# A spreadsheet evaluates a cell that begins with one of these
_FORMULA_STARTS = ("=", "+", "-", "@", "\t", "\r")


def csv_text(lines: Iterable[Iterable[object]]) -> str:
    """The lines as CSV. An apostrophe precedes each text that a spreadsheet would evaluate."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(map(_cell, line) for line in lines)
    return text.getvalue()


def _cell(value: object) -> object:
    is_formula = isinstance(value, str) and value.startswith(_FORMULA_STARTS) and not NUMBER.fullmatch(value)
    return f"'{value}" if is_formula else value


def factors_of(rows: Sequence[Row]) -> list[tuple[str, str, str]]:
    """The values of FACTORS for each row."""
    names, size = series_names(rows), size_of(rows)
    return [(names[row.series()], row.build_label or row.build, value_text(row.place(size))) for row in rows]


def table_of(rows: Sequence[Row]) -> str:
    """The content of results.csv. The columns of the user's metrics are last."""
    columns, metrics = [column.name for column in fields(Row) if column.compare], metric_names(rows)
    lines = (
        [*map(row.value, columns), *factors, *map(row.metrics.get, metrics)]
        for row, factors in zip(rows, factors_of(rows), strict=True)
    )
    return csv_text([[*columns, *FACTORS, *metrics], *lines])
