# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The executions of the deadline's state machine. Each waits once, so a new one replaces it to move the deadline.

The heartbeat runs this outside Ansible, so it uses only boto3, and raises botocore's errors.
"""

from __future__ import annotations

import json
import uuid
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

HEARTBEAT_SECONDS = 60
"""How often a run moves the deadline. It is added to each wait, so the stop is never early, however the run ends."""


@dataclass(frozen=True)
class Timer:
    """An execution."""

    arn: str
    status: str
    started: datetime
    deadline: datetime
    cause: str = ""


def read_timer(client: Any, arn: str) -> Timer:
    """Return an execution."""
    found = client.describe_execution(executionArn=arn)
    wait = timedelta(seconds=json.loads(found["input"]).get("seconds", 0))
    return Timer(arn, found["status"], found["startDate"], found["startDate"] + wait, found.get("cause", ""))


def running_timers(client: Any, machine: str) -> list[Timer]:
    """Return the executions that are waiting or stopping the deployment, newest first."""
    pages = client.get_paginator("list_executions").paginate(stateMachineArn=machine, statusFilter="RUNNING")
    found = [read_timer(client, one["executionArn"]) for page in pages for one in page["executions"]]
    return [timer for timer in found if timer.status == "RUNNING"]  # the listing is eventually consistent


def current_timer(client: Any, machine: str) -> Timer | None:
    """Return the newest running execution, or else the last one that has ended."""
    if running := running_timers(client, machine):
        return running[0]
    ended = client.list_executions(stateMachineArn=machine, maxResults=1)["executions"]
    return read_timer(client, ended[0]["executionArn"]) if ended else None


def move_deadline(client: Any, machine: str, seconds: int) -> list[Timer]:
    """Start a new timer, and then abort the older ones. Return those that are already stopping the deployment."""
    wait = json.dumps({"seconds": seconds + HEARTBEAT_SECONDS})
    new = client.start_execution(stateMachineArn=machine, name=uuid.uuid4().hex, input=wait)
    # Of two concurrent runs, neither aborts the newest timer
    older = [
        timer
        for timer in running_timers(client, machine)
        if timer.arn != new["executionArn"] and timer.started < new["startDate"]
    ]
    stopping = [timer for timer in older if timer.deadline <= new["startDate"]]
    for timer in older:
        if timer not in stopping:
            client.stop_execution(executionArn=timer.arn, cause="A playbook has moved the deadline")
    return stopping
