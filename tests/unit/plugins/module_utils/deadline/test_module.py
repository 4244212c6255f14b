"""Whether a run moves the deadline, against moto in this process."""

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.module import _move
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.target import Target
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.timer import running_timers
from moto import mock_aws
from moto.stepfunctions import responses
from moto.stepfunctions.models import stepfunctions_backends

TARGET = Target("LambdaFS", "ours", "eks", "aws", "us-east-1", "123456789012")


@pytest.fixture
def states(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    # Executions only stay RUNNING, also if an earlier test in this process has switched to the lab's interpreter
    monkeypatch.setattr(responses, "get_backend", lambda account, region: stepfunctions_backends[account][region])
    with mock_aws():
        client = boto3.client("stepfunctions", region_name="us-east-1")
        client.create_state_machine(name=TARGET.machine_name, definition="{}", roleArn=TARGET.role_arn)
        yield client


def move(states, extend):
    task = SimpleNamespace(params={"stop_after": "2d", "extend": extend, "wait": False}, check_mode=False)
    return _move(task, SimpleNamespace(target=TARGET, states=states, role=None))


def test_a_run_that_does_not_extend_only_starts_the_first_timer(states):
    assert "heartbeat" not in move(states, extend=False)
    (first,) = running_timers(states, TARGET.machine_arn)
    move(states, extend=False)
    assert running_timers(states, TARGET.machine_arn) == [first]
    assert "heartbeat" in move(states, extend=True)
    assert running_timers(states, TARGET.machine_arn) != [first]


def test_it_is_still_rejected_during_the_stop(states):
    states.start_execution(stateMachineArn=TARGET.machine_arn, input='{"seconds": 0}')
    with pytest.raises(ValueError, match="is being stopped"):
        move(states, extend=False)
