# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Counts the failed operations of a benchmark run in the logs of its leader and followers.

The utility catches a failed operation and continues. After each trial, every VM logs its own counts; the leader's
table has only the throughput of the successful operations. The Spotify workload logs no counts of its own: a VM prints
a stack trace for each failed operation, and the leader reports the successful ones of all VMs.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from itertools import dropwhile
from pathlib import Path
from typing import Any

from .output import Trial, read_number, read_trials

DEFAULT_MAX_FAILED_PERCENT = 1.0
LEADER_LOG = "leader.log"
# The branch for HopsFS prints the failures as a Java double: 65536.0, or 1.2E7
_COUNT = re.compile(r"Number of (successful|failed) operations: ([0-9.E]+)")
# λFS's client logs this, and then returns an empty result, which the utility can count as a success
_ERROR_STATUS = re.compile(r"Received HTTP response code (\d+) for batched HTTP request")
_WORKLOAD_END = re.compile(r"Randomly-generated workload ended after|Finished randomly-generated workload in")
_WORKLOAD_START = "Executing randomly-generated workload "
_WORKLOAD_COUNT = re.compile(r"Num Ops Performed +: (\d+)")
_TRACE = re.compile(r"(?:\w+\.)+[\w$]*(?:Exception|Error)\b")
# The client logs exceptions too, which it then retries or passes on to the utility
_ANNOUNCES_TRACE = re.compile(r"\b(?:DEBUG|INFO|WARN|ERROR)\b(?!.*RandomlyGeneratedWorkload).*:$")
_NO_STATUS = "Received null result from getFileInfo("
# Only the branch for HopsFS logs this. It does so after a stack trace too
_FAILED_RENAME, _RENAME_FRAME = "Failed to rename file ", "distributed.Commands.rename("


def log_files(directory: Path) -> list[Path]:
    """The logs of a run, one for each VM."""
    return [*directory.glob(LEADER_LOG), *sorted(directory.glob("follower-*.log"))]


def lines_of(file: Path) -> Iterator[str]:
    """The lines of a file that may be larger than memory."""
    with file.open(encoding="utf-8", errors="replace") as lines:
        yield from lines


def measured_trials(directory: Path, warmup_trials: int) -> list[Trial]:
    """The trials in the leader's log that follow the warm-up."""
    file = directory / LEADER_LOG
    if not file.is_file():
        return []
    # A row that was cut would be read with other columns
    return read_trials(line for line in lines_of(file) if line.endswith("\n"))[warmup_trials:]


def check_logs(directory: Path, warmup_trials: int, max_failed_percent: float) -> dict[str, Any]:
    """Count the operations of all VMs after the warm-up, and decide whether the run is valid.

    Returns:
        `operations`, with `successful` and `failed`, or empty if no log shows them; and `problems`.
    """
    operations: dict[str, int] = {}
    statuses: Counter[str] = Counter()
    for file in log_files(directory):
        counts: dict[str, list[int]] = {}
        for line in lines_of(file):
            if match := _COUNT.search(line):
                counts.setdefault(match[1], []).append(int(read_number(match[2]) or 0))
            elif match := _ERROR_STATUS.search(line):
                statuses[match[1]] += 1
        for kind, trials in counts.items():
            operations[kind] = operations.get(kind, 0) + sum(trials[warmup_trials:])
    operations = operations or workload_operations(directory)
    failed, total = operations.get("failed", 0), sum(operations.values())
    problems = []
    if failed * 100 > max_failed_percent * total:
        problems.append(
            f"{failed} of {total} operations failed ({failed * 100 / total:.4g}%), which is above the limit of"
            f" {max_failed_percent:g}%"
        )
    elif any(trial.throughput <= 0 for trial in measured_trials(directory, warmup_trials)):
        problems.append("no operation of a trial succeeded")
    if statuses:
        problems.append(
            f"{statuses.total()} HTTP requests got the status {' or '.join(sorted(statuses))}, expected none, because"
            " λFS takes an error for an empty result: see the NameNodes' logs, and run verify.yml"
        )
    return {"operations": operations, "problems": problems}


def workload_operations(directory: Path, *, without_leader: bool = False) -> dict[str, int]:
    """The counts of a run of the Spotify workload; empty if it has not begun."""
    leader = directory / LEADER_LOG
    if not leader.is_file() or not any(_WORKLOAD_START in line for line in lines_of(leader)):
        return {}
    counts = [int(match[1]) for match in map(_WORKLOAD_COUNT.search, lines_of(leader)) if match]
    # Without followers, the branch for HopsFS prints only its table
    counts = counts or [round(trial.throughput * (trial.seconds or 0)) for trial in measured_trials(directory, 0)]
    first = int(without_leader)
    return {"successful": sum(counts[first:]), "failed": sum(map(_workload_failures, log_files(directory)[first:]))}


def _workload_failures(file: Path) -> int:
    """Count the failures that a VM logged between the workload's warm-up and its end."""
    failures = renames = 0
    previous = ""
    for line in dropwhile(lambda line: _WORKLOAD_START not in line, lines_of(file)):
        if line.startswith("\t"):
            renames -= _RENAME_FRAME in line
        elif _WORKLOAD_END.search(line):
            break
        else:
            failures += _NO_STATUS in line or bool(_TRACE.match(line) and not _ANNOUNCES_TRACE.search(previous))
            renames += _FAILED_RENAME in line
        previous = line
    return failures + max(renames, 0)
