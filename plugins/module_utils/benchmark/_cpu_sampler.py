# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Samples the CPU use of a VM once a second, in a transient unit."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils import transient_unit

_UNIT = "lambdafs-benchmark-cpu"
_FILE = Path(f"/run/{_UNIT}.log")
PROGRAM = """
import sys, threading, time
for _second in range(int(sys.argv[1])):
    with open("/proc/stat") as counters:
        print(time.time(), *counters.readline().split()[1:9], flush=True)
    threading.Event().wait(1)
"""
# A line has the time, and the ticks of user, nice, system, idle, iowait, irq, softirq and steal
_FIELDS = 9


def start(python: str, seconds: int, run: transient_unit.Run) -> None:
    """Start the sampler, which ends by itself after that many seconds."""
    stop(run)
    argv = (python, "-I", "-S", "-c", PROGRAM, str(seconds))
    transient_unit.start(_UNIT, transient_unit.Program(argv, "nobody", "/", str(_FILE), 2 * seconds + 60), run)


def stop(run: transient_unit.Run) -> str:
    """Stop the sampler, and return what it has printed."""
    transient_unit.stop(_UNIT, run)
    if not _FILE.exists():
        return ""
    text = _FILE.read_text(encoding="utf-8", errors="replace")
    _FILE.unlink()
    return text


def busy_percent(text: str, period: Sequence[float]) -> list[int]:
    """The CPU use in each second that overlaps a period, given by its start and end; none without both."""
    rows = [line.split() for line in text.splitlines()]
    samples = [[float(field) for field in row] for row in rows if len(row) == _FIELDS and "".join(row[1:]).isdecimal()]
    found = []
    for index in range(1, len(samples) if len(period) == 2 else 0):
        before, after = samples[index - 1], samples[index]
        total, idle = sum(after[1:]) - sum(before[1:]), sum(after[4:6]) - sum(before[4:6])
        if after[0] > period[0] and before[0] < period[1] and total > 0:
            found.append(round(100 * (1 - idle / total)))
    return found
