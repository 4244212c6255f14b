# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Corrects the latency samples that the utility saves, which are not one for each operation.

λFS's client drops samples of 0 ms, and times the two requests of a create separately. HopsFS's times only the first,
and reports the samples of earlier trials and of the warm-up again.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Mapping
from itertools import accumulate
from typing import Any

from .config import LAMBDAFS
from .plan import BENCHMARKS

PERCENTILES = ("p50", "p95", "p99")
# By how much the numbers of samples and of operations may differ
_TOLERANCE = 0.01


def percentiles(counts: Counter[Any]) -> dict[str, float]:
    """The percentiles of a histogram."""
    values = sorted(counts)
    ranked = list(zip(values, accumulate(counts[value] for value in values), strict=True))
    ranks = {name: math.ceil(counts.total() * int(name[1:]) / 100) for name in PERCENTILES}
    return {name: float(next(value for value, last in ranked if last >= rank)) for name, rank in ranks.items()}


def corrected_latencies(outcome: Mapping[str, Any], system: str, benchmark: str, operations: int) -> dict[str, Any]:
    """An outcome's `latency_ms`, and its `latency_counts` if they change.

    There are percentiles only if each of the successful `operations` has a sample, or the missing ones are known to be
    0. `samples` says what the numbers are of.
    """
    reported = outcome.get("latency_ms")
    if not reported:
        return {}
    missing = operations - reported["count"]
    if operations and not BENCHMARKS[benchmark].creates_files:
        if system == LAMBDAFS and missing > 0 and (stored := outcome.get("latency_counts")):
            counts = Counter({float(value): count for value, count in stored.items()}) + Counter({0.0: missing})
            mean = round(sum(value * count for value, count in counts.items()) / counts.total(), 6)
            return {
                "latency_ms": {"count": counts.total(), "mean": mean, **percentiles(counts), "samples": "operations"},
                "latency_counts": {str(value): count for value, count in counts.items()},
            }
        if abs(missing) <= _TOLERANCE * operations:
            return {"latency_ms": {**reported, "samples": "operations"}}
    samples = (
        "requests of 1 ms or more, so the mean is an upper bound of a request's"
        if system == LAMBDAFS
        else "the first request of each operation, with repeats of earlier trials and the warm-up"
    )
    return {"latency_ms": {"count": reported["count"], "mean": reported["mean"], "samples": samples}}
