# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The message for a benchmark run without a result."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .logs import lines_of

_FATAL = re.compile(r"^(Exception in thread|Error\b|Caused by: )")
_ERROR = re.compile(r"\bERROR\b|\w(Exception|Error)\b")
_MAX_QUOTES = 3
_MAX_LENGTH = 300


def benchmark_failure(outcome: Mapping[str, Any], benchmark: str, directory: str) -> str:
    """Describe a run's problems. If they concern followers, quote the logs that look worst."""
    problems = outcome.get("problems") or [f"systemd stopped it in phase {outcome['phase']}"]
    blames_followers = any("follower" in problem.lower() for problem in problems)
    lines = {file.name: _worst_line(file) for file in Path(directory).glob("follower-*.log") if blames_followers}
    worst = sorted(lines, key=lambda name: (-lines[name][0], name))[:_MAX_QUOTES]
    quotes = [f'{name}: "{lines[name][1]}"' if lines[name][1] else f"{name} is empty" for name in worst]
    return f"{benchmark} has no result: {'; '.join([*problems, *quotes])}; see the logs in {directory}"


def _worst_line(file: Path) -> tuple[int, str]:
    """The severity and text of the last fatal line, or else of the last error, or else of the last line."""
    worst = 0, ""
    for line in lines_of(file):
        severity = 2 if _FATAL.match(line) else int(bool(_ERROR.search(line)))
        if not line[0].isspace() and severity >= worst[0]:
            worst = severity, line.strip()[:_MAX_LENGTH]
    return worst
