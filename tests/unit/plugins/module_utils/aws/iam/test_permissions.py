# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.permissions import (
    Simulation,
    are_allowed,
    missing_rights,
    request,
    rights_problem,
    rights_warning,
    simulations,
)

ME = "arn:aws:iam::123456789012:user/me"
POLICY: dict[str, Any] = {
    "Statement": [
        {"Effect": "Allow", "Action": ["ec2:Describe*", "ec2:RunInstances"], "Resource": "*"},
        {
            "Effect": "Allow",
            "Action": "ec2:CreateTags",
            "Resource": "*",
            "Condition": {"Null": {"ec2:CreateAction": "false"}},
        },
        {
            "Effect": "Allow",
            "Action": ["iam:AttachRolePolicy"],
            "Resource": ["arn:aws:iam::*:role/P/*", "arn:aws:iam::*:role/Q/*"],
            "Condition": {"ArnLike": {"iam:PolicyARN": ["arn:aws:iam::aws:policy/A*"]}},
        },
        {"Effect": "Allow", "Action": "ssm:PutParameter", "Resource": "arn:aws:ssm:*:*:parameter/P/*"},
    ]
}


def test_the_simulator_is_asked_once_for_each_resource_with_what_conditions_need() -> None:
    anything, role = simulations(POLICY, "123456789012", "eu-west-1", with_eks=True)
    assert (anything.resource, anything.actions) == ("*", ["ec2:RunInstances", "ec2:CreateTags"])
    assert anything.context == {
        "aws:RequestedRegion": "eu-west-1",
        "ec2:CreateAction": "any",
        "iam:PolicyARN": "arn:aws:iam::aws:policy/Aexample",
    }
    assert (role.resource, role.actions) == ("arn:aws:iam::123456789012:role/P/example", ["iam:AttachRolePolicy"])
    assert role.context == anything.context
    sent = request(ME, role)
    assert sent["PolicySourceArn"] == ME
    assert sent["ContextEntries"][0]["ContextKeyValues"] == ["eu-west-1"]


def test_several_resources_are_asked_for_at_once_and_each_needs_its_own_actions_alone() -> None:
    log, role = Simulation("arn:log", ["logs:Delete", "x:Tag"]), Simulation("arn:role", ["x:Tag"], {"key": "value"})
    sent = request(ME, log, role)
    assert (sent["ActionNames"], sent["ResourceArns"]) == (["logs:Delete", "x:Tag"], ["arn:log", "arn:role"])
    assert [entry["ContextKeyName"] for entry in sent["ContextEntries"]] == ["key"]

    def told(action: str, **decisions: str) -> dict[str, Any]:
        each = [{"EvalResourceName": f"arn:{name}", "EvalResourceDecision": one} for name, one in decisions.items()]
        return {"EvalActionName": action, "EvalDecision": max(decisions.values()), "ResourceSpecificResults": each}

    deletes = told("logs:Delete", log="allowed", role="implicitDeny")
    assert are_allowed([log, role], [deletes, told("x:Tag", log="allowed", role="allowed")])
    assert not are_allowed([log, role], [deletes, told("x:Tag", log="allowed", role="explicitDeny")])
    assert not are_allowed([log, role], [deletes])


def test_without_eks_fewer_rights_are_needed() -> None:
    assert [one.resource for one in simulations(POLICY, "1", "eu-west-1", with_eks=False)] == ["*"]
    assert simulations({}, "1", "eu-west-1", with_eks=True) == []


def test_rights_that_are_missing() -> None:
    results: list[dict[str, Any]] = [
        {"EvalActionName": "ec2:RunInstances", "EvalDecision": "implicitDeny"},
        {"EvalActionName": "ec2:DeleteVpc", "EvalDecision": "explicitDeny"},
        {"EvalActionName": "ec2:CreateVpc", "EvalDecision": "allowed", "MissingContextValues": ["x"]},
        {"EvalActionName": "ec2:CreateSubnet", "EvalDecision": "implicitDeny", "MissingContextValues": ["x"]},
        {
            "EvalActionName": "iam:PassRole",
            "EvalDecision": "implicitDeny",
            "ResourceSpecificResults": [{"MissingContextValues": ["x"]}],
        },
    ]
    denied, unsure = missing_rights(results)
    assert (denied, unsure) == (["ec2:RunInstances", "ec2:DeleteVpc"], ["ec2:CreateSubnet", "iam:PassRole"])
    problem, warning = rights_problem(ME, denied), rights_warning(ME, denied, unsure)
    assert problem is not None
    assert problem.startswith(
        f"{ME} is not allowed to call ec2:RunInstances; expected all permissions of the operator policy; attach"
    )
    assert warning is not None
    assert "is not allowed to call ec2:DeleteVpc" in warning
    assert "a teardown cannot finish" in warning


def test_rights_that_are_there_or_cannot_be_told() -> None:
    assert (rights_problem(ME, []), rights_warning(ME, [], [])) == (None, None)
    assert "simulator cannot determine" in str(rights_warning(ME, [], ["ec2:CreateSubnet"]))
