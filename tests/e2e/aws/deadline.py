"""A deployment's deadline, as an administrator sees it."""

from __future__ import annotations

import json
import re
import uuid
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.timer import Timer, read_timer, running_timers

from lab.aws.moto_fixes.identities import OPERATOR

ADMINISTRATOR = {"AWS_ACCESS_KEY_ID": "administrator"}


def create_policies(iam: Any, output: str) -> None:
    """Create the policies as the output of iam_policy.yml says, and attach those that are no boundary."""
    iam.create_user(UserName=OPERATOR)
    commands = re.findall(
        r"create-policy\s+(?:--path\s+(\S+)\s+)?--policy-name\s+(\S+)\s+\S+\s+file://(\S+\.json)", output
    )
    assert len(commands) == 4, output
    # The lab creates the boundary of EKS itself for an operator without policies
    existing = {policy["PolicyName"] for policy in iam.list_policies(Scope="Local")["Policies"]}
    for path, name, file in (command for command in commands if command[1] not in existing):
        document = Path(file).read_text(encoding="utf-8")
        arn = iam.create_policy(Path=path or "/", PolicyName=name, PolicyDocument=document)["Policy"]["Arn"]
        if not path:
            iam.attach_user_policy(UserName=OPERATOR, PolicyArn=arn)


@dataclass(frozen=True)
class Deadline:
    """The only state machine of an account."""

    client: Any

    def machines(self) -> list[str]:
        return [one["stateMachineArn"] for one in self.client.list_state_machines()["stateMachines"]]

    def timer(self) -> Timer:
        """The only running execution, once the others have been aborted."""
        (machine,) = self.machines()
        (timer,) = poll(lambda: running_timers(self.client, machine), lambda found: len(found) == 1, 60)
        return timer

    def start(self, seconds: int = 0) -> str:
        """Start an execution that waits less than the setting allows."""
        (machine,) = self.machines()
        wait = json.dumps({"seconds": seconds})
        return str(
            self.client.start_execution(stateMachineArn=machine, name=uuid.uuid4().hex, input=wait)["executionArn"]
        )

    def expire(self) -> str:
        """Replace the running execution with one that does not wait."""
        self.client.stop_execution(executionArn=self.timer().arn)
        return self.start()

    def outcome(self, arn: str, seconds: float = 300) -> Timer:
        """An execution, once it has ended."""
        return poll(lambda: read_timer(self.client, arn), lambda timer: timer.status != "RUNNING", seconds)
