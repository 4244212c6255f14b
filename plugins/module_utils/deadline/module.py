# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The operations of the module _deadline."""

from __future__ import annotations

from contextlib import suppress
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ..aws.iam.permissions import Simulation, request
from ..aws.request_advice import request_advice
from ..common.polling import poll
from ..settings.duration import parse_duration
from .plan import plan
from .report import report
from .resources import Resources
from .timer import current_timer, move_deadline, read_timer, running_timers

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.exceptions import BotoCoreError, ClientError

# The longest stop, as a multiple of the timeout
_WAITS = 15


def perform(task: Any) -> dict[str, Any]:
    """Return the result for the module.

    Raises:
        AnsibleAWSError: the task fails with this message.
    """
    operation = {"plan": plan, "move": _move, "report": _report, "remove": _remove}[task.params["operation"]]
    try:
        return {"changed": False, **operation(task, Resources(task))}
    except ValueError as error:
        raise AnsibleAWSError(str(error)) from None
    except (AnsibleAWSError, BotoCoreError, ClientError) as error:
        advice = request_advice(
            error, "attach the deadline's policy, which playbooks/iam_policy.yml generates with this setting"
        )
        found = f"A request for the deadline of lambdafs_stop_after failed: {error}"
        raise AnsibleAWSError(f"{found}; expected it to succeed: {advice}") from None


def _move(task: Any, found: Resources) -> dict[str, Any]:
    seconds = parse_duration(task.params["stop_after"])
    if task.check_mode or not seconds:
        return {}
    machine = found.target.machine_arn
    kept = [] if task.params["extend"] else running_timers(found.states, machine)
    if kept:
        stopping = [timer for timer in kept if timer.deadline <= datetime.now(UTC)]
    else:
        stopping = move_deadline(found.states, machine, seconds)
    if stopping and task.params["wait"]:
        # The new timer must not expire meanwhile
        timeout = _WAITS * task.params["timeout"]
        move_deadline(found.states, machine, seconds + timeout)
        arn = stopping[0].arn
        poll(lambda: read_timer(found.states, arn), lambda timer: timer.status != "RUNNING", timeout, 5)
        stopping = move_deadline(found.states, machine, seconds)
    if stopping:
        raise ValueError(
            "The deadline of lambdafs_stop_after has passed, and the deployment is being stopped; expected a running "
            "deployment: run playbooks/start.yml, which waits for the stop to finish"
        )
    heartbeat = {"heartbeat": {"machine": machine, "seconds": seconds}} if task.params["extend"] else {}
    return heartbeat | _boundary_warnings(found)


def _boundary_warnings(found: Resources) -> dict[str, list[str]]:
    """The boundary of release 0.3.0 lacks a permission. The operator may not read it, but may simulate the role."""
    target, action = found.target, "eks:DeleteNodegroup"
    group = target.arn("eks", f"nodegroup/{target.eks_cluster}/example/{UUID(int=0)}")
    query = Simulation(group, [action], {f"aws:ResourceTag/{key}": value for key, value in target.tags.items()})
    with suppress(AnsibleAWSError, BotoCoreError, ClientError):  # the deadline works without this answer
        if found.role and found.role["boundary"]:
            (result,) = found.iam.simulate_principal_policy(**request(target.role_arn, query))["EvaluationResults"]
            detail = result.get("PermissionsBoundaryDecisionDetail", {})
            if not detail.get("AllowedByPermissionsBoundary", result["EvalDecision"] == "allowed"):
                warning = (
                    f"{found.role['boundary']} does not allow {action}, so the deadline cannot end the bill of a node "
                    "group whose creation has failed; update it with the file that playbooks/iam_policy.yml generates"
                )
                return {"warnings": [warning]}
    return {}


def _report(task: Any, found: Resources) -> dict[str, Any]:
    has_timer = found.remembered and found.has_own_machine()
    timer = current_timer(found.states, found.target.machine_arn) if has_timer else None
    return {"report": report(found.remembered, timer, datetime.now(UTC))}


def _remove(task: Any, found: Resources) -> dict[str, Any]:
    """AWS would keep a deleted state machine until its executions have finished waiting."""
    if not found.has_own_machine():
        return {}
    machine = found.target.machine_arn
    if not task.check_mode:
        for timer in running_timers(found.states, machine):
            found.states.stop_execution(executionArn=timer.arn, cause="The deadline was removed")
        found.states.delete_state_machine(stateMachineArn=machine)
    return {"changed": True, "diff": {"before": f"state machine {found.target.machine_name}\n", "after": ""}}
