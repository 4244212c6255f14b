# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the offered and the completed load of the Spotify workload from the logs of its rate limiters."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise
from pathlib import Path

from .logs import lines_of, log_files

# The utility accepts these distributions, but has no rate limiter for them
UNTHROTTLED = ("UNIFORM", "ZIPF")
# The utility's Logback prints the time without a date (16:46:05.741); a build that uses Log4j prints
# 2026-11-29 16:46:05,741
_LINE = re.compile(r"(\d\d:\d\d:\d\d[.,]\d{3}) .* Completed: (\d+) Released: (\d+)")
# A longer gap between two lines is a step of the VM's clock
_MAX_GAP_SECONDS = 3600
_DAY_SECONDS = 86400


@dataclass
class Load:
    """The operations of one second."""

    offered: float = 0.0
    completed: float = 0.0


def load_of_vm(lines: Iterable[str]) -> list[Load]:
    """The load of one VM in each whole second since the first line of its rate limiter.

    A line has the operations completed since the previous one, and those released until the next. The lines are not
    exactly a second apart, so each count is spread over that time.
    """
    samples = [
        (datetime.strptime(match[1].replace(",", "."), "%H:%M:%S.%f"), int(match[2]), int(match[3]))
        for match in map(_LINE.search, (line for line in lines if " Completed: " in line))
        if match
    ]
    seconds: list[Load] = []
    start = 0  # milliseconds
    for (before, _completed, released), (after, completed, _released) in pairwise(samples):
        gap = (after - before).total_seconds() % _DAY_SECONDS
        end = start + (round(gap * 1000) if 0 < gap <= _MAX_GAP_SECONDS else 1000)
        seconds += [Load() for _second in range(len(seconds), math.ceil(end / 1000))]
        for second in range(start // 1000, math.ceil(end / 1000)):
            overlap = min(end, (second + 1) * 1000) - max(start, second * 1000)
            seconds[second].offered += released * overlap / (end - start)
            seconds[second].completed += completed * overlap / (end - start)
        start = end
    return seconds[: start // 1000]


def load_of_run(directory: Path) -> list[Load]:
    """The load of all VMs, only while all of them report: the sum of some would look like a drop."""
    vms = filter(None, (load_of_vm(lines_of(file)) for file in log_files(directory)))
    return [
        Load(sum(vm.offered for vm in second), sum(vm.completed for vm in second)) for second in zip(*vms, strict=False)
    ]
