"""Runs a command as a user types it, or copies it from the documentation or from a message."""

from __future__ import annotations

import os
import shlex
import signal
import subprocess
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.e2e.harness.polling import polling
from tests.e2e.harness.result import Result

TASK_RECORDER = {name: value for name, value in os.environ.items() if name == "ANSIBLE_CALLBACK_PLUGINS"}
"""What an environment needs so that the shard records the tasks of its runs."""


def run(command: Sequence[str], directory: Path, environment: Mapping[str, str]) -> Result:
    """Run a program to its end, without a terminal."""
    done = subprocess.run(
        command,
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return Result(done.returncode, done.stdout)


@contextmanager
def terminal(directory: Path, environment: Mapping[str, str]) -> Iterator[Callable[[str], None]]:
    """An interactive shell in a terminal that is closed at the end. Yields a function that types a command."""
    window, device = os.openpty()
    with subprocess.Popen(
        ["setsid", "--ctty", "bash", "--norc", "--noediting", "+o", "history", "-i"],
        cwd=directory,
        env=environment,
        stdin=device,
        stdout=device,
        stderr=device,
        # The tests themselves may run under nohup, or as a background job
        preexec_fn=lambda: [signal.signal(number, signal.SIG_DFL) for number in (signal.SIGHUP, signal.SIGINT)],
    ):
        os.close(device)
        os.set_blocking(window, False)
        try:
            with polling(lambda: _discard_output(window), 0.05):
                yield lambda command: os.write(window, f"{command}\n".encode())
        finally:
            os.close(window)


def _discard_output(window: int) -> None:
    with suppress(BlockingIOError):
        os.read(window, 65536)


def as_typed(command: str, before: Sequence[str] = (), after: Sequence[str] = ()) -> list[str]:
    """The shell that runs an ansible-playbook command. The command's -e options override `before`, but not `after`."""
    start, program, arguments = command.partition("ansible-playbook ")
    return ["bash", "-c", f"{start}{program}{shlex.join(before)} {arguments} {shlex.join(after)}"]


def extra_vars(*settings: str) -> list[str]:
    return [part for setting in settings for part in ("-e", setting)]
