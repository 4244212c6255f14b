# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the queue in front of OpenWhisk did during a benchmark, from its counters before and after."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..openwhisk.haproxy import COUNTERS

QUEUE_VALUES = ("requests", "dropped", "wait_mean_ms", "waited_percent")
"""The keys of `queue` in an outcome."""
_ADVICE = "see the log of the queue and those of the NameNodes, and run verify.yml"


def queue_outcome(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Entries of a run's outcome, given the query `queue` of `_openwhisk_benchmark` before and after it.

    Returns:
        `problems`, which make the run invalid, and `queue` if it is known. A queue without counters is no problem: it
        passes error statuses on, so the clients' logs show an outage.
    """
    if after.get("skipped"):
        return {"problems": []}
    if unread := [one for one in (before, after) if "queues" not in one]:
        return {"problems": [f"the queue could not be queried ({unread[0].get('msg')}), expected proof of no outage"]}
    first, last = before["queues"], after["queues"]
    if _starts(first) != _starts(last) or None in _starts(last).values():
        return {"problems": [f"the queue was down or has restarted, expected no outage: {_ADVICE}"]}
    if not last:
        return {"problems": []}
    counts = {name: sum(last[pod][name] - first[pod][name] for pod in last) for name in COUNTERS}
    counts["failed"] += sum(max(_lost(last[pod]) - _lost(first[pod]), 0) for pod in last)
    problem = (
        f"OpenWhisk was unavailable for {counts['refused']} attempts, and {counts['failed']} HTTP requests failed,"
        f" expected no outage: {_ADVICE}"
    )
    return {"problems": [problem] if counts["refused"] or counts["failed"] else [], "queue": _use(counts)}


def _starts(queues: Mapping[str, Mapping[str, int]]) -> dict[str, int | None]:
    return {pod: counters.get("started") for pod, counters in queues.items()}


def _lost(counters: Mapping[str, int]) -> int:
    """Compute how many requests had their connection closed by the controller. No HAProxy rule can count them."""
    return max(counters["entered"] - counters["returned"] - counters["answered"] - counters["open"], 0)


def _use(counts: Mapping[str, int]) -> dict[str, float | None]:
    """Return the queue's statistics. The waits cover only requests that ran, measured in whole milliseconds."""
    answered = counts["answered"]
    return {
        "requests": counts["arrived"],
        "dropped": max(counts["arrived"] - counts["entered"] + counts["returned"], 0),
        "wait_mean_ms": round(max(counts["waited_ms"], 0) / answered, 1) if answered else None,
        "waited_percent": round(100 * counts["waited"] / answered, 1) if answered else None,
    }
