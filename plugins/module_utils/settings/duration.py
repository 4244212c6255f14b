# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parses and prints the setting lambdafs_stop_after."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

NEVER = 0
SHORTEST = 5 * 60
LONGEST = 30 * 86400

_UNITS = {"d": 86400, "h": 3600, "m": 60, "s": 1}
_PART = r"([0-9]{1,9}(?:\.[0-9]{1,9})?)\s*(d|days?|h|hrs?|hours?|m|mins?|minutes?|s|secs?|seconds?)\s*"
# YAML reads an unquoted off or no as false
_NEVER = ("never", "off", "no", "false")


def parse_duration(setting: object) -> int | None:
    """Return the seconds, NEVER, or None if the setting is empty.

    Raises:
        ValueError: it is unreadable or out of range.
    """
    text = "" if setting is None else str(setting).strip().lower()
    if not text:
        return None
    if text in _NEVER:
        return NEVER
    found = f"lambdafs_stop_after is {str(setting)!r}"
    if not re.fullmatch(f"(?:{_PART})+", text):
        raise ValueError(f"{found}; expected a duration with a unit, such as 8h, 1h30m or 2d, or never; correct it")
    seconds = round(sum(float(number) * _UNITS[unit[0]] for number, unit in re.findall(_PART, text)))
    if not SHORTEST <= seconds <= LONGEST:
        limits = f"{format_duration(SHORTEST)} to {format_duration(LONGEST)}"
        raise ValueError(f"{found}; expected {limits}, or never; correct it")
    return seconds


def format_duration(seconds: int) -> str:
    """Return a duration as the setting takes it, such as 1h30m."""
    text = ""
    for unit, size in _UNITS.items():
        count, seconds = divmod(seconds, size)
        text += f"{count}{unit}" if count else ""
    return text


def duration_problems(settings: Mapping[str, Any]) -> list[str]:
    """The validation rule of the setting."""
    try:
        parse_duration(settings.get("lambdafs_stop_after"))
    except ValueError as error:
        return [str(error)]
    return []


def deadline_estimate_line(setting: object) -> str:
    """Return what the cost estimate says about the setting."""
    seconds = parse_duration(setting)
    if seconds is None:
        return "lambdafs_stop_after is not set: unless an earlier run set it, the deployment runs until you stop it"
    if seconds == NEVER:
        return "lambdafs_stop_after is never: the deployment runs until you stop it"
    return f"lambdafs_stop_after is set: the deployment stops {format_duration(seconds)} after the last playbook"
