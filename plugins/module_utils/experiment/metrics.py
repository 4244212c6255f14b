# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The key `metrics` of an experiment: counters in the NameNodes' logs, each with a regular expression."""

from __future__ import annotations

import re
import warnings
from collections.abc import Iterator, Mapping
from typing import Any

METRICS = "metrics"
# Each has a panel, and is searched in every line of the logs
_MAX_METRICS = 8
_NAME = re.compile(r"[a-z][a-z0-9_]{0,39}")
_EXAMPLE = r"'prefetch hits=(\d+)'"


def metric_problems(metrics: Any) -> Iterator[str]:
    """What is wrong with the value of the key."""
    if not isinstance(metrics, Mapping):
        yield f"{METRICS} is {metrics!r}, expected expressions by name, such as {{hits: {_EXAMPLE}}}: correct it"
        return
    if len(metrics) > _MAX_METRICS:
        yield f"{METRICS} has {len(metrics)} entries, expected at most {_MAX_METRICS}: remove some"
    for name, expression in metrics.items():
        if not isinstance(name, str) or not _NAME.fullmatch(name):
            yield (
                f"{METRICS} has the name {name!r}, expected at most 40 lower-case letters, digits and '_', with a"
                " letter first: rename it"
            )
        elif problem := _expression_problem(expression):
            yield f"{METRICS}.{name} {problem}"


def _expression_problem(expression: Any) -> str:
    if not isinstance(expression, str):
        return f"is {expression!r}, expected a regular expression such as {_EXAMPLE}: put it in single quotes"
    if not expression.replace("\t", " ").isprintable():
        # In double quotes, YAML reads \b as a backspace
        return f"has a control character in {expression!r}, expected one line of text: put it in single quotes"
    try:
        with warnings.catch_warnings(action="error"):  # such as for [[:digit:]], which Python reads differently
            groups = re.compile(expression).groups
    except (re.error, Warning, OverflowError, RecursionError) as error:
        return f"is '{expression}' ({error}), expected a regular expression of Python: correct it"
    if groups != 1:
        return (
            f"has {groups} groups in '{expression}', expected one around the number, as in {_EXAMPLE}: correct it, and"
            " write any other group as (?:...)"
        )
    return ""
