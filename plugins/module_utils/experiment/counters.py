# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reduces the NameNodes' logs of a run to the increase of each counter that they log as a running total.

A NameNode's increase is its first total after the measurement, or else its last one, minus its last total before the
measurement, or 0 if it has logged none since its start. Threads log out of order, so a total is the highest so far.
Each log is read once for all expressions.
"""

from __future__ import annotations

import hashlib
import math
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..benchmark.collected import COLLECTED, IncompleteError, Reader, namenode_files
from ..benchmark.config import LAMBDAFS
from ..benchmark.output import read_number
from ..common.kubernetes import seconds_of

# Why a metric has no value. Manifests and summaries store the keys
GAPS = {
    "unrecorded": "the run is of release 0.10.0 or earlier, which did not record whether its logs are complete",
    "untimed": "the run did not record when it measured",
    "unread": "the NameNodes' logs could not all be collected, or eks_openwhisk_kept_logs_mb is 0",
    "unlisted": "the log keeper was of an earlier release, which site.yml updates",
    "deleted": "logs were deleted during the run, because of eks_openwhisk_kept_logs_mb, or the log keeper restarted",
    "lost": "the log of a NameNode that ran was lost",
    "truncated": "a NameNode logged more than a run collects",
    "suppressed": "a NameNode exceeded the rate limit of journald",
    "restarted": "a NameNode restarted during the run",
    "missing": "the NameNodes' logs are missing, or differ from those that the run collected",
    "not_numeric": "the expression's group matched something other than a number of 0 or more",
    "decreased": "the number decreased, so it is not a running total",
    "no_baseline": "a NameNode's total before the measurement is not in the collected part of its log",
    "unmatched": "no line that a NameNode logged since the start of the measurement matches the expression",
}
# How long after the highest total another thread may still log a lower one
_DISORDER_SECONDS = 5


@dataclass
class _Total:
    """One counter of one NameNode, fed with its matching lines in their order."""

    start: float
    end: float
    before: float | None = None
    last: float | None = None
    highest: float = 0
    highest_time: float = -math.inf
    is_final: bool = False
    gap: str = ""

    def add(self, time: float, text: str | None) -> None:
        """Take the text that the expression's group matched in a line."""
        if self.is_final:
            return
        if (number := read_number(text or "")) is None or number < 0:
            self.gap = "not_numeric"
        elif number >= self.highest:
            self.highest, self.highest_time = number, time
        elif time - self.highest_time > _DISORDER_SECONDS:
            self.gap = "decreased"
        if time < self.start:
            self.before = self.highest
        else:
            self.last = self.highest
        self.is_final = bool(self.gap) or time >= self.end


def expression_sha256(expression: str) -> str:
    """What identifies an expression in a summary. The expression itself may name something private."""
    return hashlib.sha256(expression.encode()).hexdigest()


def reduce_counters(run: Path, manifest: Mapping[str, Any], expressions: Sequence[str]) -> list[dict[str, Any]]:
    """For each expression, its `sha256`, the `value` or None, and the `gaps` that explain None."""
    totals: list[list[tuple[_Total, bool]]] = [[] for _expression in expressions]
    record, measured = manifest.get(COLLECTED), manifest["outcome"].get("measured") or []
    if not record or len(measured) != 2:
        gaps = {"untimed" if record else "unrecorded": 1}
    elif not (gaps := record["namenode_gaps"]):
        try:
            totals = _read_totals(run, manifest, [re.compile(one) for one in expressions])
        except (OSError, IncompleteError):
            gaps = {"missing": 1}
    return [
        {"sha256": expression_sha256(expression), **({"value": None, "gaps": gaps} if gaps else _sum(own))}
        for expression, own in zip(expressions, totals, strict=True)
    ]


def _read_totals(
    run: Path, manifest: Mapping[str, Any], patterns: Sequence[re.Pattern[str]]
) -> list[list[tuple[_Total, bool]]]:
    """For each pattern, the total of each NameNode, and whether its log begins with its first line."""
    recorded, logs = manifest[COLLECTED]["namenodes"], namenode_files(run).values()
    if len(logs) != len(recorded):
        raise IncompleteError(GAPS["missing"])
    unread = Counter(one["sha256"] for one in recorded)
    without_start = {one["sha256"] for one in recorded if not one["has_start"]}
    start, end = manifest["outcome"]["measured"]
    # A line has its time, and in a journal then the host and the program
    separator = " " if manifest["labels"]["system"] == LAMBDAFS else ": "
    found: list[list[tuple[_Total, bool]]] = [[] for _pattern in patterns]
    for files in logs:
        reader, totals = Reader(*files), [_Total(start, end) for _pattern in patterns]
        for index, time, text in _matches(reader.blocks(), separator, patterns):
            totals[index].add(time, text)
        if not unread[reader.sha256]:
            raise IncompleteError(GAPS["missing"])
        unread[reader.sha256] -= 1
        for own, total in zip(found, totals, strict=True):
            own.append((total, reader.sha256 not in without_start))
    return found


def _matches(
    blocks: Iterable[bytes], separator: str, patterns: Sequence[re.Pattern[str]]
) -> Iterator[tuple[int, float, str | None]]:
    """The index of a pattern, and the time and the group of each line that it matches."""
    for block in blocks:
        lines = block.decode(errors="replace").split("\n")
        messages = [line.partition(separator)[2] for line in lines]
        for index, pattern in enumerate(patterns):
            for line, match in zip(lines, map(pattern.search, messages), strict=True):
                if match:
                    with suppress(ValueError):  # the note that earlier lines were omitted has no time
                        yield index, seconds_of(line.partition(" ")[0]), match[1]


def _sum(totals: Sequence[tuple[_Total, bool]]) -> dict[str, Any]:
    gaps = Counter(total.gap for total, _has_start in totals if total.gap)
    counted = [(total.last, total.before, has_start) for total, has_start in totals if total.last is not None]
    gaps["no_baseline"] = sum(before is None and not has_start for _last, before, has_start in counted)
    gaps["unmatched"] = int(not counted and not +gaps)
    if +gaps:
        return {"value": None, "gaps": dict(+gaps)}
    value = round(sum(last - (before or 0) for last, before, _has_start in counted), 6)
    return {"value": int(value) if value.is_integer() else value, "gaps": {}}
