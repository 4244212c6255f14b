# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the lines in a service's journal or a container's log that explain why it is not up."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from ..common.redaction import Redactor
from ..ndb.start_progress import last_error

_ENTRY = re.compile(r"(\d+\.\d+) (\S+?)(?:\[\d+\])?: (.*)")
_ERROR = re.compile(r"\b(?:ERROR|FATAL|SEVERE|ALERT|CRITICAL)\b|(?:Exception|Error)(?:\$\w+)?(?::|$)|^Error\b")
_LEVEL = re.compile(r"\b(?:INFO|WARN|ERROR|FATAL|Exception in thread)\b")
_FRAME = re.compile(r"at \S+\(.*\)|\.\.\. \d+ (?:more|common)")
_EXIT = re.compile(r"process exited|OOM killer|^Stopped |^Dependency failed")
_UNCAUGHT = 'Exception in thread "main"'
_CRASH = "process exited"
_YOUNG_SECONDS = 60
_LINES_AT_EACH_END = 3
_WIDTH = 300


@dataclass
class _Run:
    """One start of a service: what it printed, and what systemd reported about its end."""

    started: float = 0.0
    output: list[str] = field(default_factory=list)
    end: list[str] = field(default_factory=list)

    @property
    def crashed(self) -> bool:
        return any(_CRASH in line for line in self.end)


def journal_command(unit: str) -> list[str]:
    """The command whose output `quote_journal` takes."""
    return ["journalctl", f"--unit={unit}", "--lines=2000", "--output=short-unix", "--no-hostname", "--quiet", "--all"]


def quote_journal(unit: str, journal: str, now: float) -> str:
    """One line without secrets: the errors of the service's last start, or else its last lines, and how it ended."""
    *earlier, run = _runs(Redactor().text(journal))
    # In a restart loop, the current process may not have reached the error yet
    if earlier and earlier[-1].crashed and not run.end and now - run.started < _YOUNG_SECONDS:
        run = earlier.pop()
    lines = [line[:_WIDTH] for line in _decisive(run)]
    if unit.startswith("ndb-datanode") and run.crashed and any(" -- " in line for line in run.output):
        lines = [last_error("\n".join(run.output))]  # a data node logs the cause at the level INFO
    return f"journalctl -u {unit} reports: {' | '.join([*lines, *run.end[-2:]]) or 'nothing'}"


def quote_output(output: str) -> str:
    """One line: the errors in the output of a crashed process, or else its last lines. It does not hide secrets."""
    lines = [line for line in map(str.strip, output.splitlines()) if line and not _FRAME.match(line)]
    start = next((number for number, line in enumerate(lines) if _UNCAUGHT in line), 0)
    return " | ".join(line[:_WIDTH] for line in _decisive(_Run(output=lines[start:])))


def _runs(journal: str) -> list[_Run]:
    runs = [_Run()]
    for line in journal.splitlines():
        entry = _ENTRY.match(line)
        message = (entry[3] if entry else line).strip()
        if not entry or entry[2] != "systemd":
            if message and not _FRAME.match(message):
                runs[-1].output.append(message)
        elif message.startswith("Starting "):
            runs.append(_Run(float(entry[1])))
        elif _EXIT.search(message) and not runs[-1].crashed:
            runs[-1].end.append(message)
    return runs


def _decisive(run: _Run) -> list[str]:
    if run.end and not run.crashed:  # it was stopped on request, so its errors are not the cause
        return []
    found = list(filter(_ERROR.search, _without_warnings(run.output))) or list(filter(_ERROR.search, run.output))
    errors = list({re.sub(r"\d+", "", line): line for line in found}.values())
    del errors[_LINES_AT_EACH_END:-_LINES_AT_EACH_END]
    return errors or run.output[-_LINES_AT_EACH_END:]


def _without_warnings(lines: list[str]) -> Iterator[str]:
    """Skip the stack traces of warnings, which a healthy ZooKeeper server prints too."""
    level = ""
    for line in lines:
        named = _LEVEL.search(line)
        level = named[0] if named else level
        if level != "WARN":
            yield line
