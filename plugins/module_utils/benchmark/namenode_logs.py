# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stores the NameNodes' logs of a run, and finds out whether they are complete.

The last lines before the run are stored apart, because they have the values at which a NameNode's counters began it.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from time import monotonic
from typing import Any

from ..common.kubernetes import Release, seconds_of
from ..common.redaction import Redactor
from ..diagnostics.cluster import read_secrets
from ..diagnostics.evidence import TRUNCATED, Evidence, last_lines
from ..diagnostics.namenode_logs import Part, kept_logs, read_end, read_limits, timed_lines
from ..state.directory import write

# Directories of a run, with a file for each NameNode
DURING, BEFORE = "namenodes", "namenodes-before"
_BYTES, _SECONDS = 100 << 20, 120
# For the lines before the run: of one NameNode, and of all
_BEFORE_BYTES, _ALL_BEFORE_BYTES = 4 << 20, 32 << 20
_UNIT_START = re.compile(r"\S+ \S+ systemd\[1\]: Started ")
_SUPPRESSED = re.compile(r"\S+ \S+ systemd-journald\[\d+\]: Suppressed ")
# The default rate limit of journald, which reports dropped lines only with the next one
_BURST_LINES, _BURST_SECONDS = 10_000, 30


@dataclass(frozen=True)
class Log:
    """What was read of a NameNode's log.

    Attributes:
        before: its last lines before the run.
        during: its lines since then.
        has_start: whether these begin with the NameNode's first line.
        gap: why it lacks lines of the run, as a key of `GAPS` in experiment/counters.py; empty if it has all.
    """

    before: str
    during: str
    has_start: bool
    gap: str

    def save(self, run: Path, name: str, redact: Callable[[str], str]) -> None:
        """Write its files. The lines before the run are of no use without lines during it."""
        write(run / DURING, f"{name}.log", redact(self.during).encode(errors="replace"))
        if self.before and self.during:
            write(run / BEFORE, f"{name}.log", redact(self.before).encode(errors="replace"))


def save_pod_logs(release: Release, run: Path, since: float) -> dict[str, Any]:
    """Store the logs of λFS's NameNodes. Returns the query `logs` of the module _openwhisk_benchmark."""
    evidence, deadline = Evidence(), monotonic() + _SECONDS
    if read_secrets(release, evidence, deadline) is None:
        return {"problems": evidence.problems}
    kept = kept_logs(release, evidence, deadline)
    limits = read_limits(kept.by_pod(since, evidence), _BYTES)
    room = min(_BEFORE_BYTES, _ALL_BEFORE_BYTES // max(len(limits), 1))
    jobs = {
        pod: partial(_pod_log, release, [part for part in kept.parts if part.pod == pod], limit + room, room, since)
        for pod, limit in limits.items()
    }
    logs = {pod: log for pod, log in evidence.gather(jobs, deadline).items() if log.during}
    redactor = Redactor(evidence.secrets)
    for pod, log in logs.items():
        log.save(run, pod, redactor.text)
    return {
        "problems": evidence.problems,
        "complete_since": kept.complete_since,
        "kept": sorted({part.pod for part in kept.parts}),
        "stored": {pod: {"has_start": log.has_start, "gap": log.gap} for pod, log in logs.items()},
    }


def _pod_log(release: Release, parts: Sequence[Part], limit: int, room: int, since: float) -> Log:
    content = read_end(release, parts, limit)
    before: list[str] = []
    during: list[str] = []
    for time, line in timed_lines(content.decode(errors="replace")):
        (before if time < since else during).append(line)
    is_cut, earlier = len(content) >= limit, "".join(before).encode()
    if is_cut and not before:
        return Log("", TRUNCATED + "".join(during), has_start=False, gap="truncated")
    return Log(last_lines(earlier, room), "".join(during), has_start=not is_cut and len(earlier) <= room, gap="")


def pod_findings(
    query: Mapping[str, Any], pods: Sequence[Mapping[str, Any]], since: float, cold_starts: int
) -> tuple[Counter[str], set[str]]:
    """How often each gap occurs in the logs of λFS's NameNodes, and the pods whose logs begin with their first line.

    Args:
        query: the result of `save_pod_logs`, or of the task that failed to get it.
        pods: the query `created` before and after the run.
        cold_starts: the NameNodes that joined ZooKeeper during the measurement.
    """
    if "stored" not in query or query["problems"] or not all("pods" in one for one in pods):
        return Counter(unread=1), set()
    if query["complete_since"] is None:
        return Counter(unlisted=1), set()
    created = {pod: time for one in pods for pod, time in one["pods"].items()}
    stored, complete_since = query["stored"], query["complete_since"]
    gaps = Counter(log["gap"] for log in stored.values() if log["gap"])
    gaps["lost"] = len(created.keys() - set(query["kept"])) + max(cold_starts - len(stored), 0)
    gaps["deleted"] = int(complete_since > since)
    return +gaps, {pod for pod, log in stored.items() if log["has_start"] and created.get(pod, since) >= complete_since}


def journal_log(newest_first: Iterable[str], since: float) -> Log:
    """The log of a NameNode of HopsFS, from the end of its unit's journal."""
    before: list[str] = []
    during: list[str] = []
    times: list[float] = []
    has_start, time = False, since
    for line in newest_first:
        with suppress(ValueError):
            time = seconds_of(line.partition(" ")[0])
        if time >= since:
            during.append(line)
            times.append(time)
        else:
            before.append(line)
            if has_start := bool(_UNIT_START.match(line)):
                break
    is_burst = len(times) >= _BURST_LINES and times[0] - times[_BURST_LINES - 1] <= _BURST_SECONDS
    gaps = {
        "truncated": not before,
        "restarted": any(map(_UNIT_START.match, during)),
        "suppressed": is_burst or any(map(_SUPPRESSED.match, during)),
    }
    earlier, own = ("".join(f"{line}\n" for line in reversed(lines)) for lines in (before, during))
    is_whole = has_start and not any(map(_SUPPRESSED.match, before))
    return Log(earlier, own, is_whole, next((name for name, is_found in gaps.items() if is_found), ""))
