# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that the column of a metric does not replace another one of results.csv."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields
from typing import Any

from .file import ExperimentError
from .metrics import METRICS
from .report import Row
from .tables import FACTORS


def check_metric_columns(definition: Mapping[str, Any], file_name: str) -> None:
    """Check the names of a definition's metrics.

    Raises:
        ExperimentError: one is the name of another column.
    """
    reserved = {*(column.name for column in fields(Row) if column.compare), *FACTORS}
    problems = [
        f"{file_name}: {METRICS} has the name {name}, which results.csv reserves, expected a new column: rename it"
        for name in definition.get(METRICS, {})
        if name in reserved
    ]
    if problems:
        raise ExperimentError(problems)
