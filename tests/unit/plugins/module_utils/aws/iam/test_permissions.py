# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.permissions import (
    Simulation,
    are_allowed,
    missing_permissions,
    permissions_problem,
    permissions_warning,
    request,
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


def test_the_simulator_is_queried_once_per_resource_with_the_condition_keys() -> None:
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


def test_resources_are_simulated_together_each_with_its_own_actions() -> None:
    log, role = Simulation("arn:log", ["logs:Delete", "x:Tag"]), Simulation("arn:role", ["x:Tag"], {"key": "value"})
    sent = request(ME, log, role)
    assert (sent["ActionNames"], sent["ResourceArns"]) == (["logs:Delete", "x:Tag"], ["arn:log", "arn:role"])
    assert [entry["ContextKeyName"] for entry in sent["ContextEntries"]] == ["key"]

    def reported(action: str, **decisions: str) -> dict[str, Any]:
        each = [{"EvalResourceName": f"arn:{name}", "EvalResourceDecision": one} for name, one in decisions.items()]
        return {"EvalActionName": action, "EvalDecision": max(decisions.values()), "ResourceSpecificResults": each}

    deletes = reported("logs:Delete", log="allowed", role="implicitDeny")
    assert are_allowed([log, role], [deletes, reported("x:Tag", log="allowed", role="allowed")])
    assert not are_allowed([log, role], [deletes, reported("x:Tag", log="allowed", role="explicitDeny")])
    assert not are_allowed([log, role], [deletes])


def test_fewer_permissions_are_needed_without_eks() -> None:
    assert [one.resource for one in simulations(POLICY, "1", "eu-west-1", with_eks=False)] == ["*"]
    assert simulations({}, "1", "eu-west-1", with_eks=True) == []


def test_missing_permissions() -> None:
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
    denied, undecided = missing_permissions(results)
    assert (denied, undecided) == (["ec2:RunInstances", "ec2:DeleteVpc"], ["ec2:CreateSubnet", "iam:PassRole"])
    problem, warning = permissions_problem(ME, denied), permissions_warning(ME, denied, undecided)
    assert problem is not None
    assert problem.startswith(
        f"{ME} is not allowed to call ec2:RunInstances; expected all permissions of the operator policy; attach"
    )
    assert warning is not None
    assert "is not allowed to call ec2:DeleteVpc" in warning
    assert "a teardown cannot finish" in warning


def test_granted_or_unverifiable_permissions() -> None:
    assert (permissions_problem(ME, []), permissions_warning(ME, [], [])) == (None, None)
    assert "simulator cannot determine" in str(permissions_warning(ME, [], ["ec2:CreateSubnet"]))
