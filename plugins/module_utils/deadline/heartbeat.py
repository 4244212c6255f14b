# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A program that keeps moving the deadline while a playbook runs, also during a single long task."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from ..state.lock import exit_waiter, print_in_run, print_line
from .timer import HEARTBEAT_SECONDS, move_deadline

with suppress(ImportError):  # preflight reports it
    import boto3
    from botocore.config import Config

READY = "ready"
"""What the program prints once it has reached the state machine."""


def keep_moving(move: Callable[[], object], has_ended: Callable[[float], bool], warn: Callable[[str], None]) -> None:
    """Move the deadline until the run ends. Warn once for each series of failures."""
    is_failing = False
    while not has_ended(HEARTBEAT_SECONDS):
        try:
            move()
            is_failing = False
        except Exception as error:  # botocore reports some expired credentials with a RuntimeError
            if not is_failing:
                warn(
                    f"\n[WARNING]: Could not move the deadline of lambdafs_stop_after: {error}. If this lasts, the "
                    "deployment is stopped during this run. Check the credentials and the connection to AWS.\n"
                )
            is_failing = True


def main() -> None:
    """Print READY, and continue in the background."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--pid", type=int, required=True)
    parser.add_argument("--machine", required=True)
    parser.add_argument("--seconds", type=int, required=True)
    parser.add_argument("--profile", default="")
    given = parser.parse_args()
    has_ended = exit_waiter(given.pid)

    def connect() -> Any:
        """A new session each time reads credentials that were renewed during the run."""
        session = boto3.Session(profile_name=given.profile or None, region_name=given.machine.split(":")[3])
        config = Config(connect_timeout=10, read_timeout=30, retries={"mode": "standard"})
        return session.client("stepfunctions", config=config)

    connect().list_executions(stateMachineArn=given.machine, maxResults=1)
    print_line(READY)
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stderr.fileno())
    keep_moving(
        lambda: move_deadline(connect(), given.machine, given.seconds),
        has_ended,
        lambda message: print_in_run(given.pid, message),
    )


if __name__ == "__main__":
    main()
