# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Step Functions state machine that waits, and then does what playbooks/stop.yml does. Makes no AWS calls.

It finds the resources by their tags when the wait ends, so it can be created before them. Its input is the `seconds`
to wait. As in the playbook, a failed step does not keep the later ones from running.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from itertools import pairwise
from math import ceil
from typing import Any

from ..common.tiers import COMPONENTS, SCALED, components
from ..scaling.plan import STOPPED_TAG
from .target import Target

State = dict[str, Any]
States = dict[str, State]
Filters = Mapping[str, Sequence[str]]

NODE_GROUP_TAG = "DesiredSize"

# Per wait. The history of an execution is limited to 25,000 events
_POLLS = 120
# EKS takes up to 30 minutes to finish an update, or to give up the drain of a node
_EKS_PAUSE = 20
# The step that waits for no node group. The step EKS, at the end, repeats it and reports what fails
_FIRST_ATTEMPT = "NameNodes"
_ANY = "States.ALL"
# A response above 256 KiB. States.ALL does not match this error
_TOO_LARGE = "States.DataLimitExceeded"
_NOT_FOUND, _IN_USE = "Eks.ResourceNotFoundException", "Eks.ResourceInUseException"
_RETRY = {"ErrorEquals": [_ANY], "IntervalSeconds": 2, "MaxAttempts": 5, "BackoffRate": 2}
_RUNNING = ("pending", "running")
_DONE = {"Type": "Pass", "End": True}


def definition(target: Target, timeout: int) -> str:
    """Return the definition as JSON. Each step waits up to `timeout` seconds for its instances."""
    own = {f"tag:{key}": [value] for key, value in target.tags.items()}
    pause = max(1, ceil(timeout / _POLLS))

    def tier(*names: str) -> Filters:
        return {**own, "tag:Component": names}

    clients = {**tier(*(one.component for one in SCALED)), "tag-key": ["aws:autoscaling:groupName"]}
    nodes = {"tag:eks:cluster-name": [target.eks_cluster], "tag-key": ["eks:nodegroup-name"]}

    def stop_nodes(step: str, what: str, *, is_last: bool) -> States:
        """PodDisruptionBudgets block the drain of the last nodes, so those are stopped until EKS terminates them."""
        draining = _wait(f"draining {what}s", nodes, pause, _POLLS // 5, required=False)
        return (
            _scale_node_groups(target, step, f"{what} group", is_last)
            | draining
            | _stop(f"{what}s", nodes | own, pause)
        )

    steps = {
        "Clients": _scale_groups(own) | _wait("clients", clients, pause),
        _FIRST_ATTEMPT: stop_nodes(_FIRST_ATTEMPT, "node", is_last=False),
        # EC2 rejects a whole request if it names a Spot Instance, which a detached client may be
        "Drivers": _stop("drivers", tier(*components("driver", scaled=False)), pause)
        | _stop("detached clients", tier(*(one.component for one in SCALED)), pause),
        "NDB": _require_ebs("data nodes", tier(COMPONENTS["ndb_datanode"]))
        | _require_no_writers(
            tier(COMPONENTS["ndb_datanode"]),
            tier(COMPONENTS["ndb_mgmd"]),
            {"drivers and clients": tier(*components("driver")), "EKS nodes": nodes | own},
        )
        | _stop("SQL nodes", tier(COMPONENTS["ndb_sql"]), pause)
        | _stop("NDB nodes", tier(*components("ndb")), pause),
        "ZooKeeper": _stop("ZooKeeper servers", tier(*components("zookeeper")), pause),
    }
    # Instances with an edited Component tag. After a failure, these would include what a step has left on purpose
    others = _require_ebs("other instances", own) | _stop("other instances", own, pause)
    states = {
        **_timer(target),
        **{name: _step(name, content) for name, content in steps.items()},
        "Has a step failed?": _choice(_present("$.failed"), "EKS"),
        "Others": _step("Others", others),
        "EKS": _step("EKS", stop_nodes("EKS", "remaining node", is_last=True) | _wait("last nodes", nodes, _EKS_PAUSE)),
        "Is everything stopped?": _choice(_present("$.failed", False), "Stopped"),
        "Describe the failures": {"Type": "Pass", "Parameters": {"cause.$": "States.JsonToString($.failed)"}},
        "Failed": {"Type": "Fail", "Error": "StillRunning", "CausePath": "$.cause"},
        "Stopped": {"Type": "Succeed"},
        "Superseded": {"Type": "Succeed"},
    }
    text = json.dumps({"Comment": f"Stops the deployment {target.cluster} at its deadline", **_chain(states)})
    return text.replace("arn:aws:states:::", f"arn:{target.partition}:states:::")


def _timer(target: Target) -> States:
    """A run aborts the execution that it replaces, but may be killed first, or not find it in the listing yet."""
    query = {"StateMachineArn": target.machine_arn, "StatusFilter": "RUNNING", "MaxResults": 1}
    newest = "$.timers.Executions[0].ExecutionArn"
    is_other = {"Not": {"Variable": newest, "StringEqualsPath": "$.own"}}
    return {
        "Wait for the deadline": {"Type": "Wait", "SecondsPath": "$.seconds"},
        "Identify this timer": {"Type": "Pass", "Parameters": {"own.$": "$$.Execution.Id"}},
        "Find the newest timer": _call("sfn:listExecutions", query, ResultPath="$.timers", Catch=[_catch(_ANY)]),
        "Was the deadline moved?": _choice({"And": [_present(newest), is_other]}, "Superseded"),
    }


def _scale_groups(own: Filters) -> States:
    tag = {
        "ResourceId.$": "$.AutoScalingGroupName",
        "ResourceType": "auto-scaling-group",
        "Key": STOPPED_TAG,
        "Value.$": "States.Format('{} {}', $.MinSize, $.DesiredCapacity)",
        "PropagateAtLaunch": False,
    }
    zero = {"AutoScalingGroupName.$": "$.AutoScalingGroupName", "MinSize": 0, "MaxSize": 0, "DesiredCapacity": 0}
    skip = [_catch(_ANY, Next="Group done")]
    each = {
        "Is the group empty?": _choice({"Variable": "$.DesiredCapacity", "NumericEquals": 0}, "Group done"),
        "Record the group's size": _call("autoscaling:createOrUpdateTags", {"Tags": [tag]}, Catch=skip),
        "Scale the group to zero": _call("autoscaling:updateAutoScalingGroup", zero, Catch=skip),
        "Group done": _DONE,
    }
    return {
        "List the groups": _call("autoscaling:describeAutoScalingGroups", _filters(own), ResultPath="$"),
        "Scale the groups": _for_each("$.AutoScalingGroups", each),
    }


def _scale_node_groups(target: Target, step: str, what: str, is_last: bool) -> States:
    is_own = [
        rule
        for key, value in target.tags.items()
        for rule in (_present(f"$.Cluster.Tags.{key}"), {"Variable": f"$.Cluster.Tags.{key}", "StringEquals": value})
    ]
    cluster = {"ClusterName": target.eks_cluster}
    return {
        f"Read the cluster of the {what}s": _call(
            "eks:describeCluster",
            {"Name": target.eks_cluster},
            ResultPath="$",
            **_unless(_NOT_FOUND, f"{step} done"),
        ),
        f"Are the {what}s foreign?": _choice({"Not": {"And": is_own}}, f"{step} done"),
        f"List the {what}s": _call("eks:listNodegroups", cluster, ResultPath="$"),
        f"Scale the {what}s": _for_each("$.Nodegroups", _scale_node_group(cluster, what, is_last)),
    }


def _scale_node_group(cluster: Mapping[str, str], what: str, is_last: bool) -> States:
    """EKS rejects an update while it creates or updates the group, and forever if the creation has failed."""
    read, delete, busy, done = f"Read the {what}", f"Delete the {what}", f"The {what} is busy", f"The {what} is done"
    group, named = "$.found.Nodegroup", {**cluster, "NodegroupName.$": "$.name"}
    tag = {"ResourceArn.$": f"{group}.NodegroupArn", "Tags": {NODE_GROUP_TAG: "0"}}
    zero = {**named, "ScalingConfig": {"MinSize": 0, "DesiredSize": 0, "MaxSize.$": f"{group}.ScalingConfig.MaxSize"}}
    skip = [] if is_last else [_catch(_ANY, Next=done)]
    retry: States = {
        busy: {"Type": "Pass", "Parameters": {"name.$": "$.name", "polls.$": "States.MathAdd($.polls, 1)"}},
        f"Pause for the {what}": {"Type": "Wait", "Seconds": _EKS_PAUSE},
        f"Is there time for the {what}?": _choice({"Variable": "$.polls", "NumericLessThan": _POLLS}, read),
        f"Give up on the {what}": _fail("Timeout", f"a node group accepted no update for {_EKS_PAUSE * _POLLS} s"),
    }
    return {
        f"Name the {what}": {"Type": "Pass", "Parameters": {"name.$": "$", "polls": 0}},
        read: _call("eks:describeNodegroup", named, ResultPath="$.found", **_unless(_NOT_FOUND, done, *skip)),
        f"Has the {what} failed?": _choice({"Variable": f"{group}.Status", "StringEquals": "CREATE_FAILED"}, delete),
        f"Is the {what} deleted?": _choice({"Variable": f"{group}.Status", "StringMatches": "DELET*"}, done),
        f"Tag the {what}": _call("eks:tagResource", tag, Catch=[_catch(_ANY)]),
        f"Is the {what} empty?": _choice({"Variable": f"{group}.ScalingConfig.DesiredSize", "NumericEquals": 0}, done),
        f"Scale the {what} to zero": _call(
            "eks:updateNodegroupConfig", zero, Next=done, **_unless(_IN_USE, busy if is_last else done, *skip)
        ),
        delete: _call("eks:deleteNodegroup", named, Next=done, **_unless(_NOT_FOUND, done, *skip)),
        **(retry if is_last else {}),
        done: _DONE,
    }


def _unless(error: str, then: str, *handlers: State) -> State:
    """The fields of a call that continues with another state after an expected error, without a retry."""
    return {
        "Retry": [{"ErrorEquals": [error], "MaxAttempts": 0}, _RETRY],
        "Catch": [_catch(error, Next=then), *handlers],
    }


def _require_ebs(what: str, filters: Filters) -> States:
    """A type may have been changed by hand since the last playbook checked it."""
    passed = f"The {what} use only EBS"
    return {
        f"List the types of the {what}": _list(filters, _RUNNING, "InstanceType"),
        f"Are there no {what}?": _choice(_present("$.found.values[0]", False), passed),
        f"Read the types of the {what}": _call(
            "ec2:describeInstanceTypes",
            {"InstanceTypes.$": "States.ArrayUnique($.found.values)"},
            ResultSelector={"stores.$": "$.InstanceTypes[*].InstanceStorageSupported"},
            ResultPath="$",
        ),
        f"Find instance stores of the {what}": {
            "Type": "Pass",
            "Parameters": {"unsafe.$": "States.ArrayContains($.stores, true)"},
        },
        f"Can the {what} be stopped?": _choice({"Variable": "$.unsafe", "BooleanEquals": False}, passed),
        f"Keep the {what} running": _fail("InstanceStore", f"a stop would erase an instance store of the {what}"),
        passed: {"Type": "Pass"},
    }


def _require_no_writers(data_nodes: Filters, managers: Filters, writers: Mapping[str, Filters]) -> States:
    """Without a management server, data nodes that stop would lose the last writes of the instances that still run."""
    passed, failed = "NDB loses no write", "Keep NDB running for its writers"
    found, none = _present("$.found.values[0]"), _present("$.found.values[0]", False)
    states = {
        "Find running data nodes": _list(data_nodes, _RUNNING),
        "Does no data node run?": _choice(none, passed),
        "Find running management servers": _list(managers, _RUNNING),
        "Does a management server run?": _choice(found, passed),
    }
    for what, filters in writers.items():
        states |= {f"Find running {what}": _list(filters, _RUNNING), f"Do {what} run?": _choice(found, failed)}
    return states | {
        "No writer runs": {"Type": "Pass", "Next": passed},
        failed: _fail("Writers", "no management server runs to end the writes of the NameNodes that still run"),
        passed: {"Type": "Pass"},
    }


def _stop(what: str, filters: Filters, pause: int) -> States:
    waiting = _wait(what, filters, pause)
    return {
        f"List the {what}": _list(filters, _RUNNING),
        f"Are no {what} running?": _choice(_present("$.found.values[0]", False), next(iter(waiting))),
        f"Stop the {what}": _call("ec2:stopInstances", {"InstanceIds.$": "$.found.values"}),
        **waiting,
    }


def _wait(what: str, filters: Filters, pause: int, polls: int = _POLLS, *, required: bool = True) -> States:
    poll, count, done = f"Poll the {what}", f"Count the polls of the {what}", f"The {what} are down"
    timed_out = f"Give up on the {what}"
    return {
        f"Wait for the {what}": {"Type": "Pass", "Result": {"polls": 0}},
        poll: _list(filters, (*_RUNNING, "stopping")) | {"Catch": [_catch(_TOO_LARGE, Next=count)]},
        f"Are the {what} down?": _choice(_present("$.found.values[0]", False), done),
        count: {"Type": "Pass", "Parameters": {"polls.$": "States.MathAdd($.polls, 1)"}},
        f"Have the {what} timed out?": _choice({"Variable": "$.polls", "NumericGreaterThan": polls}, timed_out),
        f"Pause for the {what}": {"Type": "Wait", "Seconds": pause, "Next": poll},
        timed_out: _fail("Timeout", f"the {what} were still running after {pause * polls} s")
        if required
        else {"Type": "Pass"},
        done: {"Type": "Pass"},
    }


def _list(filters: Filters, states: Sequence[str], field: str = "InstanceId") -> State:
    return _call(
        "ec2:describeInstances",
        _filters({**filters, "instance-state-name": states}),
        ResultSelector={"values.$": f"$.Reservations[*].Instances[*].{field}"},
        ResultPath="$.found",
    )


def _filters(filters: Filters) -> dict[str, Any]:
    return {"Filters": [{"Name": name, "Values": list(values)} for name, values in filters.items()]}


def _step(name: str, states: States) -> State:
    """A single branch, which gives its states one error handler."""
    record = {} if name == _FIRST_ATTEMPT else {"ResultPath": f"$.failed.{name}"}
    return {
        "Type": "Parallel",
        "Branches": [_chain({**states, f"{name} done": _DONE})],
        "ResultPath": None,
        "Catch": [_catch(error, **record) for error in (_TOO_LARGE, _ANY)],
    }


def _for_each(path: str, states: States) -> State:
    return {"Type": "Map", "ItemsPath": path, "MaxConcurrency": 1, "ItemProcessor": _chain(states), "ResultPath": None}


def _call(action: str, parameters: Mapping[str, Any], **fields: Any) -> State:
    resource = f"arn:aws:states:::aws-sdk:{action}"
    return {
        "Type": "Task",
        "Resource": resource,
        "Parameters": parameters,
        "ResultPath": None,
        "Retry": [_RETRY],
    } | fields


def _catch(error: str, **fields: str) -> State:
    return {"ErrorEquals": [error], "ResultPath": None, **fields}


def _choice(rule: State, then: str) -> State:
    return {"Type": "Choice", "Choices": [{**rule, "Next": then}]}


def _present(path: str, is_present: bool = True) -> State:
    return {"Variable": path, "IsPresent": is_present}


def _fail(error: str, cause: str) -> State:
    return {"Type": "Fail", "Error": error, "Cause": cause}


def _chain(states: States) -> dict[str, Any]:
    """Link the states. A state or error handler that names no successor continues with the next state."""
    linked = {name: dict(state) for name, state in states.items()}
    for name, following in pairwise(states):
        state = linked[name]
        if state["Type"] not in ("Fail", "Succeed"):
            state.setdefault("Default" if state["Type"] == "Choice" else "Next", following)
        if "Catch" in state:
            state["Catch"] = [{"Next": following, **handler} for handler in state["Catch"]]
    return {"StartAt": next(iter(states)), "States": linked}
