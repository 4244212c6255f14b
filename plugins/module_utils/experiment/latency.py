# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The latency of a run's operations. The utility's own mean is not comparable between its two branches."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Any

from ..benchmark.latency import PERCENTILES, corrected_latencies, percentiles
from .results import Result
from .samples import SECOND_REQUEST


def latency_of(result: Result, throughput: float, operations: float) -> dict[str, float]:
    """The `mean`, `p50`, `p95` and `p99` in milliseconds, as far as the run's data determines them.

    Args:
        operations: the number of successful ones; 0 if it is unknown.
    """
    labels = result.manifest["labels"]
    if labels["benchmark"] == "random_workload":
        return _of_workload(result.summary.latencies() or {})
    is_driver_idle = not result.manifest.get("config", {}).get("commanderExecutesToo", True)
    threads = (labels["clients"] + (not is_driver_idle)) * int(labels["settings"]["threads"])
    # Each thread starts an operation when its previous one returns
    mean = {"mean": round(1000 * threads / throughput, 4)}
    latency = _corrected(result, operations).get("latency_ms") or {}
    return mean | {name: value for name, value in latency.items() if name in PERCENTILES}


def latency_counts(result: Result, operations: float) -> Counter[float]:
    """How often each latency occurred in a run of a single operation; empty unless its samples are unbiased."""
    if result.manifest["labels"]["benchmark"] == "random_workload":
        return Counter()
    outcome = _corrected(result, operations)
    counts = Counter({float(value): count for value, count in (outcome.get("latency_counts") or {}).items()})
    latency = outcome.get("latency_ms") or {}
    return counts if "p99" in latency and counts.total() == latency["count"] else Counter()


def _corrected(result: Result, operations: float) -> dict[str, Any]:
    labels = result.manifest["labels"]
    return {
        **result.outcome,
        **corrected_latencies(result.outcome, labels["system"], labels["benchmark"], round(operations)),
    }


def _of_workload(by_operation: Mapping[str, Counter[int]]) -> dict[str, float]:
    """Its threads wait for the rate limiter, but its files have every sample, including those of 0 ms."""
    counts = sum(by_operation.values(), Counter[int]())
    if count := counts.total() - by_operation.get(SECOND_REQUEST, Counter()).total():
        return {"mean": round(sum(value * times for value, times in counts.items()) / count, 4), **percentiles(counts)}
    return {}
