# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Samples the CPU use of a VM ten times a second, in a transient unit."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from ..vms import transient_unit

_UNIT = "lambdafs-benchmark-cpu"
_FILE = Path(f"/run/{_UNIT}.log")
PROGRAM = """
import sys, time
for _sample in range(10 * int(sys.argv[1])):
    with open("/proc/stat") as counters:
        print(time.time(), *counters.readline().split()[1:9], flush=True)
    time.sleep(0.1)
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


def cpu_use_in(text: str, periods: Sequence[Sequence[float]]) -> dict[str, float | None]:
    """The `percent` and the `sampled_seconds` of the samples that are wholly between a start and an end."""
    rows = [line.split() for line in text.splitlines()]
    samples = [[float(field) for field in row] for row in rows if len(row) == _FIELDS and "".join(row[1:]).isdecimal()]
    seconds = total = idle = 0.0
    for index in range(1, len(samples)):
        before, after = samples[index - 1], samples[index]
        if any(start <= before[0] < after[0] <= end for start, end in periods):
            seconds += after[0] - before[0]
            total += sum(after[1:]) - sum(before[1:])
            idle += sum(after[4:6]) - sum(before[4:6])
    if total <= 0:
        return {"percent": None, "sampled_seconds": 0}
    return {"percent": round(100 * (1 - idle / total)), "sampled_seconds": round(seconds, 2)}
