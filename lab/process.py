"""The lab's background process, tracked by a pid file that cannot match an unrelated process."""

from __future__ import annotations

import os
import signal
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from time import monotonic, sleep

from lab.errors import LabError
from lab.files import write_atomically

_POLL_SECONDS = 0.02


@dataclass(frozen=True)
class ProcessId:
    """A pid with its start time in clock ticks since boot: together they are unique."""

    pid: int
    start_ticks: int


def start_ticks(stat: str) -> int:
    """The start time (field 22) from /proc/<pid>/stat; the command may contain spaces and brackets."""
    return int(stat.rpartition(")")[2].split()[19])


def parse(text: str) -> ProcessId | None:
    """The content of a pid file, or None if it is invalid."""
    words = text.split()
    if len(words) == 2 and all(word.isdigit() for word in words):
        return ProcessId(int(words[0]), int(words[1]))
    return None


def identify(pid: int) -> ProcessId | None:
    """The identity of a process that runs now, or None."""
    try:
        text = Path(f"/proc/{pid}/stat").read_text(encoding="ascii", errors="replace")
    except (FileNotFoundError, ProcessLookupError):
        return None
    if text.rpartition(")")[2].split()[0] == "Z":
        return None
    return ProcessId(pid, start_ticks(text))


def recorded(pid_file: Path) -> ProcessId | None:
    """The process that the pid file names, if the same process is still running."""
    try:
        wanted = parse(pid_file.read_text(encoding="ascii"))
    except (FileNotFoundError, UnicodeDecodeError):
        return None
    if wanted is None or identify(wanted.pid) != wanted:
        return None
    return wanted


def record_self(pid_file: Path) -> None:
    """Write the pid file of the calling process."""
    own = identify(os.getpid())
    if own is None:
        raise LabError("/proc does not show this process; expected a mounted /proc: mount it and run again")
    write_atomically(pid_file, f"{own.pid} {own.start_ticks}\n")


def end(pid_file: Path, grace_seconds: float = 10.0) -> bool:
    """Stop the recorded process with SIGTERM, then SIGKILL after the grace period; returns whether it existed."""
    process = recorded(pid_file)
    if process is None:
        return False
    for number in (signal.SIGTERM, signal.SIGKILL):
        if _signal_all([process], number, grace_seconds):
            return True
    raise LabError(f"process {process.pid} did not end within {grace_seconds} s of SIGKILL; inspect it with ps")


def marked(variable: str, value: str) -> list[ProcessId]:
    """Every process whose environment was started with `variable` set to `value` or to a path below it."""
    exact, below = f"{variable}={value}".encode(), f"{variable}={value}/".encode()
    found = []
    for entry in Path("/proc").iterdir():
        if not entry.name.isdigit() or int(entry.name) == os.getpid():
            continue
        try:
            words = (entry / "environ").read_bytes().split(b"\0")
        except OSError:
            continue
        if any(word == exact or word.startswith(below) for word in words):
            identity = identify(int(entry.name))
            if identity is not None:
                found.append(identity)
    return found


def end_marked(variable: str, value: str, grace_seconds: float = 3.0) -> int:
    """Stop those processes with SIGTERM, then SIGKILL after the grace period; returns their number."""
    number = len(marked(variable, value))
    for sent in (signal.SIGTERM, signal.SIGKILL):
        found = marked(variable, value)
        _signal_all(found, sent, grace_seconds)
        if not found:
            break
    if left := marked(variable, value):
        raise LabError(f"process {left[0].pid} did not end within {grace_seconds} s of SIGKILL; inspect it with ps")
    return number


def _signal_all(processes: list[ProcessId], number: signal.Signals, grace_seconds: float) -> bool:
    """Send a signal to each process, and wait up to the grace period for them to exit; returns whether all have."""
    for one in processes:
        if identify(one.pid) == one:
            with suppress(ProcessLookupError):
                os.kill(one.pid, number)
    deadline = monotonic() + grace_seconds
    while any(identify(one.pid) == one for one in processes):
        if monotonic() >= deadline:
            return False
        sleep(_POLL_SECONDS)
    return True
