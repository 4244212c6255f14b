# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the table of results that the benchmark utility's leader prints.

Its branch for λFS has eight columns: throughput, cache hits, cache misses, cache hit rate, latency over TCP, over HTTP,
of both, duration. That for HopsFS has three to six, which begin with throughput, latency, duration. Both print λFS's
heading above the Spotify workload, so the number of columns identifies them.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from math import isfinite

HEADINGS = ("throughput (ops/sec), cache hits", "Throughput, Average Latency (ms)")
LAMBDAFS_COLUMNS = 8
# Where throughput, latency and duration are
LAMBDAFS_PLACES, HOPSFS_PLACES = (0, 6, 7), (0, 1, 2)


@dataclass(frozen=True)
class Trial:
    """One trial of a benchmark: operations a second, mean latency in milliseconds, duration in seconds.

    Values that the utility did not report are None. Only λFS's branch counts cache hits and misses.
    """

    throughput: float
    latency_ms: float | None = None
    seconds: float | None = None
    cache_hits: int = field(default=0, compare=False)
    cache_misses: int = field(default=0, compare=False)


def read_trials(lines: Iterable[str]) -> list[Trial]:
    """The trials in the leader's output; none where it printed no table."""
    found = []
    inside = False
    for line in lines:
        text = line.strip().removeprefix("> ")
        if text.startswith(HEADINGS):
            inside = True
        elif not text:
            inside = False
        elif inside and (trial := read_trial(text.split())):
            found.append(trial)
    return found


def read_trial(fields: Sequence[str]) -> Trial | None:
    """A row of the table; None where it is none, such as a line of the log in between."""
    if not len(HOPSFS_PLACES) <= len(fields) <= LAMBDAFS_COLUMNS:
        return None
    places = LAMBDAFS_PLACES if len(fields) == LAMBDAFS_COLUMNS else HOPSFS_PLACES
    throughput, latency, seconds = (read_number(fields[place]) for place in places)
    cache = [int(read_number(text) or 0) for text in fields[1:3] if len(fields) == LAMBDAFS_COLUMNS]
    # The utility prints 0 as the mean of no latencies
    return None if throughput is None else Trial(throughput, latency or None, seconds, *cache)


def read_number(text: str) -> float | None:
    """A finite number; None for what Java prints where there is none, which differs by its version."""
    try:
        number = float(text)
    except ValueError:
        return None
    return number if isfinite(number) else None
