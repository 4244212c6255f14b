# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The latency of a run's operations. The utility's own mean is not comparable between its two branches.

λFS's client drops samples of 0 ms, and times the two requests of a create separately. HopsFS's times only the first,
and reports the samples of earlier trials and of the warm-up again.
"""

from __future__ import annotations

import math
import re
from collections import Counter
from collections.abc import Mapping
from functools import lru_cache
from itertools import accumulate
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import LAMBDAFS
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import lines_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import CREATING_FILES
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import Result

_PERCENTILES = ("p50", "p95", "p99")
_SAMPLE = re.compile(r"\d+,(\d{1,9})$")
_SECOND_REQUEST = "complete request"
# Name of the utility's file: the operation. λFS's branch has a file for each request, HopsFS's for each operation
_OPERATIONS = {
    **dict.fromkeys(("getBlockLocations", "READ"), "read"),
    **dict.fromkeys(("getFileInfo", "STAT FILE", "STAT DIR"), "stat"),
    **dict.fromkeys(("getListing", "LS FILE", "LS DIR"), "list"),
    **dict.fromkeys(("mkdirs", "MKDIR"), "mkdir"),
    "CREATE FILE": "create",
    "create": "create request",
    "complete": _SECOND_REQUEST,
}
# By how much the numbers of samples and of operations may differ
_TOLERANCE = 0.01


def latency_of(result: Result, throughput: float, operations: float) -> dict[str, float]:
    """The `mean`, `p50`, `p95` and `p99` in milliseconds, as far as the run's data determines them.

    Args:
        operations: the number of successful ones; 0 if it is unknown.
    """
    labels = result.manifest["labels"]
    if labels["benchmark"] == "random_workload":
        return _of_workload(result, operations)
    is_driver_idle = not result.manifest.get("config", {}).get("commanderExecutesToo", True)
    threads = (labels["clients"] + (not is_driver_idle)) * int(labels["settings"]["threads"])
    # Each thread starts an operation when its previous one returns
    mean = {"mean": round(1000 * threads / throughput, 4)}
    # No sample covers a whole create
    if labels["benchmark"] in CREATING_FILES:
        return mean
    return mean | _of_samples(result.outcome, labels["system"], operations)


def _of_samples(outcome: Mapping[str, Any], system: str, operations: float) -> dict[str, float]:
    """The percentiles, if there is one sample for each operation, or the missing ones are known to be 0."""
    reported = outcome.get("latency_ms") or {}
    missing = round(operations) - reported.get("count", 0)
    if system == LAMBDAFS and missing > 0 and (counts := outcome.get("latency_counts")):
        return _percentiles(Counter({float(value): count for value, count in counts.items()}) + Counter({0.0: missing}))
    if reported and abs(missing) <= _TOLERANCE * operations:
        return {name: reported[name] for name in _PERCENTILES}
    return {}


def _of_workload(result: Result, operations: float) -> dict[str, float]:
    """Its threads wait for the rate limiter, but its files have every sample, including those of 0 ms."""
    by_operation = workload_latencies(result.folder)
    counts = sum(by_operation.values(), Counter[int]())
    if count := counts.total() - by_operation.get(_SECOND_REQUEST, Counter()).total():
        return {"mean": round(sum(value * times for value, times in counts.items()) / count, 4), **_percentiles(counts)}
    reported = result.outcome.get("latency_ms")
    if result.manifest["labels"]["system"] == LAMBDAFS and reported and operations:
        # The dropped samples add nothing to the sum
        return {"mean": round(reported["count"] * reported["mean"] / operations, 4)}
    return {}


def _percentiles(counts: Counter[Any]) -> dict[str, float]:
    values = sorted(counts)
    ranked = list(zip(values, accumulate(counts[value] for value in values), strict=True))
    ranks = {name: math.ceil(counts.total() * int(name[1:]) / 100) for name in _PERCENTILES}
    return {name: float(next(value for value, last in ranked if last >= rank)) for name, rank in ranks.items()}


def workload_latencies(directory: Path) -> dict[str, Counter[int]]:
    """For each operation of a run of the Spotify workload, how often each latency occurred."""
    found: dict[str, Counter[int]] = {}
    for file in sorted(directory.glob("random_workload_data/*/*.txt")):
        if counts := _counts(file, file.stat().st_mtime_ns):
            found.setdefault(_OPERATIONS.get(file.stem, file.stem.lower()), Counter()).update(counts)
    return found


# A file has millions of lines, and both the table and the figures need it
@lru_cache(maxsize=4096)
def _counts(file: Path, _modified: int) -> Counter[int]:
    return Counter(int(match[1]) for match in map(_SAMPLE.match, lines_of(file)) if match)
