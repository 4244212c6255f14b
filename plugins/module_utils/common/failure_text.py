# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cause of a failed task, for the tasks and actions that report it in a message of their own."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

_LAST_LINES = 3
_MAX_LENGTH = 500


def failure_text(result: Mapping[str, Any]) -> str:
    """A result's message and the end of its error output, on one line. Of a loop, those of the first failed item."""
    items = (one for one in result.get("results") or [] if isinstance(one, Mapping) and one.get("failed"))
    failed = next(items, result)
    message = " ".join(str(failed.get("msg") or "failed").split())
    # With a terminal, SSH delivers a module's error output as its output
    for key in ("stderr", "module_stdout", "module_stderr"):
        lines = str(failed.get(key) or "").strip().splitlines()[-_LAST_LINES:]
        if (output := " ".join(" ".join(lines).split())[-_MAX_LENGTH:]) not in message:
            message += f" ({output})"
    return message
