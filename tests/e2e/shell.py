"""Runs a command as a user types it, or copies it from the documentation or from a message."""

from __future__ import annotations

import os
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from tests.e2e.result import Result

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


def as_typed(command: str, before: Sequence[str] = (), after: Sequence[str] = ()) -> list[str]:
    """The shell that runs an ansible-playbook command. The command's -e options override `before`, but not `after`."""
    start, program, arguments = command.partition("ansible-playbook ")
    return ["bash", "-c", f"{start}{program}{shlex.join(before)} {arguments} {shlex.join(after)}"]


def extra_vars(*settings: str) -> list[str]:
    return [part for setting in settings for part in ("-e", setting)]
