# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds in the log of a λFS NameNode why it did not start."""

from __future__ import annotations

import re
from collections.abc import Iterator

from .evidence import Evidence

_EXCEPTION = re.compile(r'(Exception in thread "[^"]*" )?([\w$]+\.)+[\w$]*(Exception|Error|Throwable)[\w$]*(: |$)')
# The line before an exception that λFS or the runtime has handled
_HANDLED = re.compile(r"\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\b(?!.*Failed to start namenode)")
_JVM_REFUSAL = re.compile(r"Error occurred during initialization of VM|Error: Could not create the Java Virtual")
_OPTIONS = "Picked up "
_FRAME = "\tat "
_CAUSE = "Caused by: "
# A trace ends at the next entry of log4j or the garbage collector, or at the runtime's marker
_NEXT_ENTRY = re.compile(r"\d+[-.]\d+|XXX_THE_END")
_JVM_LINES = 4
_ADVICE = "support_bundle.yml collects the full log"


def start_problem(logs: Evidence, failure: str) -> str:
    """The message for a NameNode that did not start; empty if it may still be starting.

    Args:
        logs: the lines of each pod since the first invocation, each with its timestamp.
        failure: the error of the last invocation, if there will be no other.
    """
    causes = [(pod, cause) for pod, log in logs.files.items() if (cause := failed_start(log))]
    if failure and not causes:
        last = [(pod, text) for pod, log in logs.files.items() for text, _is_fatal in _exceptions(_lines(log))][-1:]
        found = [f"The last exception of {pod} is {text}" for pod, text in last] or logs.problems
        hint = "; ".join(found) or "Its log has no exception, so check that its heap fits into its memory"
        return f"A NameNode returned {failure.rstrip('.')}, expected its result. {hint}. {_ADVICE}"
    return next(
        (f"The NameNode {pod} failed with {cause}, expected it to start. {_ADVICE}" for pod, cause in causes), ""
    )


def failed_start(log: str) -> str:
    """The first exception that nothing has handled, or why the JVM has refused its options; empty without either."""
    lines = _lines(log)
    if any(map(_JVM_REFUSAL.match, lines)):
        return " ".join([line for line in dict.fromkeys(lines) if line and not line.startswith(_OPTIONS)][:_JVM_LINES])
    return next((text for text, is_fatal in _exceptions(lines) if is_fatal), "")


def _lines(log: str) -> list[str]:
    return [line.partition(" ")[2] for line in log.splitlines()]


def _exceptions(lines: list[str]) -> Iterator[tuple[str, bool]]:
    """Each exception with its causes and the first frame of each, and whether it is fatal."""
    for number, line in enumerate(lines):
        if found := _EXCEPTION.match(line):
            is_uncaught = bool(found[1])
            is_fatal = is_uncaught or number == 0 or not _HANDLED.search(lines[number - 1])
            yield " ".join([line.removeprefix(found[1] or ""), *_details(lines, number + 1)]), is_fatal


def _details(lines: list[str], start: int) -> Iterator[str]:
    for number in range(start, len(lines)):
        line = lines[number]
        if _NEXT_ENTRY.match(line) or _EXCEPTION.match(line):
            return
        if line.startswith(_CAUSE) or (line.startswith(_FRAME) and not lines[number - 1].startswith(_FRAME)):
            yield line.strip()
