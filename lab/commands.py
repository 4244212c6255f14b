"""Runs external commands; a failure is reported with the command's output."""

from __future__ import annotations

import subprocess
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from lab.errors import LabError

_SHOWN_LINES = 15


def output(*command: str) -> str:
    """Run a short command and return its standard output.

    Raises:
        LabError: its exit status is not 0.
    """
    done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)
    require_success(done, " ".join(command))
    return done.stdout


def require_success(done: subprocess.CompletedProcess[str], shown: str) -> None:
    """Raise LabError with what a command wrote to standard error, unless its exit status is 0."""
    if done.returncode != 0:
        reason = " ".join(done.stderr.split()) or "no message"
        raise LabError(f"`{shown}` ended with status {done.returncode}, expected 0: {reason}")


def stream(
    command: Sequence[str],
    on_line: Callable[[str], None],
    remedy: str,
    *,
    cwd: Path | None = None,
    environment: Mapping[str, str] | None = None,
) -> None:
    """Run a long command and stream its output.

    Args:
        command: the program and its arguments.
        on_line: called with each line that it prints, without the newline.
        remedy: what to do when it fails.
        cwd: the directory to run it in.
        environment: all of its environment variables.

    Raises:
        LabError: its exit status is not 0; the message contains its last lines.
    """
    last: deque[str] = deque(maxlen=_SHOWN_LINES)
    with subprocess.Popen(
        command,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        stdin=subprocess.DEVNULL,
        text=True,
        errors="replace",
        cwd=cwd,
        env=environment,
    ) as process:
        for line in process.stdout or ():
            last.append(line.rstrip())
            on_line(line.rstrip())
    if process.returncode != 0:
        tail = "\n".join(last)
        raise LabError(
            f"{command[0]} ended with status {process.returncode}, expected 0; {remedy}. Its last lines:\n{tail}"
        )
