# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Finds the permissions that a principal lacks: builds IAM policy simulator requests and evaluates the results.

Makes no AWS calls.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from .policies import listed

Answer = Mapping[str, Any]

# Services whose permissions only a deployment with an EKS cluster needs
EKS_SERVICES = frozenset({"eks", "elasticloadbalancing", "iam", "logs"})
SERVICES = frozenset({"autoscaling", "ec2"})
# The resource, in a statement and in the simulator, of an action without resource-level permissions
ANY_RESOURCE = "*"
# Prefixes of the actions that only a teardown or a scale-down needs
REMOVING = ("Delete", "Detach", "Disassociate", "Release", "Remove", "Revoke", "Terminate", "Untag")
# Actions that earlier policies for operators lack, and that only the repair of a security group needs
_REPAIRING = ("ec2:UpdateSecurityGroupRuleDescriptionsEgress", "ec2:UpdateSecurityGroupRuleDescriptionsIngress")
# Actions that earlier policies lack, and that the playbooks use only where they are allowed, a volume grows,
# lambdafs_tags changes, or a subnet's route out has a prefix list
_OPTIONAL = frozenset(
    [
        "autoscaling:DeleteTags",
        "ec2:DeleteTags",
        "ec2:GetEbsDefaultKmsKeyId",
        "ec2:GetManagedPrefixListEntries",
        "ec2:ModifyVolume",
        "eks:UntagResource",
        "elasticloadbalancing:AddTags",
        "elasticloadbalancing:RemoveTags",
        "iam:ListPolicies",
        "iam:PutRolePermissionsBoundary",
        "iam:UntagOpenIDConnectProvider",
        "iam:UntagRole",
        "iam:UntagServerCertificate",
    ]
)
# The simulator denies an action on an ARN of another resource type, even to administrators. These actions apply to
# another type than the first one of their statement
_RESOURCE_TYPES = {
    "eks:*Access*": "access-entry",
    "eks:*Addon": "addon",
}
_UUID = "00000000-0000-0000-0000-000000000000"
# The simulator also denies an ARN that lacks a part. In these types, a pattern's first asterisk stands for several
_FIRST_WILDCARD = {
    "access-entry": f"role/{{account}}/example/{_UUID}",
    "addon": f"example/{_UUID}",
    "autoScalingGroup": f"{_UUID}:autoScalingGroupName/",
    "nodegroup": f"example/{_UUID}",
}
_TYPES_WITHOUT_ACCOUNT = frozenset({"image", "snapshot"})
# A simulation has this tag for the deployment's EKS cluster. If it is missing, it is that of another cluster
_CLUSTER_TAG = "aws:ResourceTag/kubernetes.io/cluster/"


@dataclass
class Simulation:
    """One simulation: is the principal allowed to perform the actions on the resource?

    ``context`` holds the values of condition keys that the requests will have.
    """

    resource: str
    actions: list[str] = field(default_factory=list)
    context: dict[str, str] = field(default_factory=dict)


def request(principal: str, *questions: Simulation) -> dict[str, Any]:
    """The arguments of SimulatePrincipalPolicy, which tries each action with each resource."""
    context = {key: value for query in questions for key, value in query.context.items()}
    return {
        "PolicySourceArn": principal,
        "ActionNames": list(dict.fromkeys(action for query in questions for action in query.actions)),
        "ResourceArns": [query.resource for query in questions],
        "ContextEntries": [
            {"ContextKeyName": key, "ContextKeyValues": [value], "ContextKeyType": "string"}
            for key, value in context.items()
        ],
    }


def are_allowed(questions: Iterable[Simulation], results: Iterable[Answer]) -> bool:
    """Whether a combined simulation allows each action on its own resource.

    If not, each simulation must run separately, because a condition can need a different value per resource.

    Args:
        questions: the simulations that were combined.
        results: ``EvaluationResults`` of SimulatePrincipalPolicy.
    """
    allowed = {
        (result["EvalActionName"], one["EvalResourceName"])
        for result in results
        for one in result.get("ResourceSpecificResults", [])
        if one["EvalResourceDecision"] == "allowed"
    }
    return all((action, query.resource) in allowed for query in questions for action in query.actions)


def simulations(policy: Answer, account: str, region: str, with_eks: bool) -> list[Simulation]:
    """The simulations that cover a policy's statements, one per resource.

    The simulator does not accept patterns. Wildcard actions are skipped, and resources and condition values are
    replaced by examples that match their patterns. Every simulation has all condition keys of the policy, because the
    simulator reports a key as missing even if only an unrelated statement tests it.

    Args:
        policy: an IAM policy whose statements allow.
        account: id of the AWS account.
        region: the region of the deployment.
        with_eks: whether the deployment has an EKS cluster.
    """
    services = SERVICES | EKS_SERVICES if with_eks else SERVICES
    found: dict[str, Simulation] = {}
    all_keys = {"aws:RequestedRegion": region}
    for statement in policy.get("Statement", []):
        context = _context(statement.get("Condition", {}), account, region)
        all_keys |= context
        for action in listed(statement["Action"]):
            if "*" in action or action.partition(":")[0] not in services or action in _OPTIONAL:
                continue
            resource = _example(_own_resource(action, listed(statement["Resource"])), account, region)
            query = found.setdefault(resource, Simulation(resource))
            query.actions += [] if action in query.actions else [action]
            query.context |= context
    return [Simulation(one.resource, one.actions, all_keys | one.context) for one in found.values()]


def _type_of(arn: str) -> str:
    return re.split("[:/]", arn.split(":", 5)[-1])[0]


def _own_resource(action: str, resources: Sequence[str]) -> str:
    """Of a statement's resources, one that the action applies to."""
    types = [name for pattern, name in _RESOURCE_TYPES.items() if fnmatchcase(action, pattern)]
    return next((resource for resource in resources if _type_of(resource) in types), resources[0])


def _example(resource: str, account: str, region: str) -> str:
    """A well-formed ARN that matches a pattern. A lone asterisk is kept and means any resource."""
    parts = resource.split(":", 5)
    if len(parts) < 6:
        return resource
    *head, place, owner, name = parts
    kind = _type_of(resource)
    name = name.replace("autoScalingGroup:*:*", "autoScalingGroup:*")
    name = name.replace("*", _FIRST_WILDCARD.get(kind, "*").format(account=account), 1).replace("*", "example")
    owner = owner.replace("*", "" if kind in _TYPES_WITHOUT_ACCOUNT else account)
    return ":".join([*head, place.replace("*", region), owner, name])


def _context(conditions: Mapping[str, Mapping[str, Any]], account: str, region: str) -> dict[str, str]:
    """A value for each condition key that satisfies the conditions. Null accepts any value."""
    return {
        key: "any" if operator == "Null" else _example(listed(values)[0], account, region).replace("*", "example")
        for operator, pairs in conditions.items()
        for key, values in pairs.items()
    }


def missing_permissions(results: Iterable[Answer]) -> tuple[list[str], list[str]]:
    """The actions that are denied, and those that the simulator cannot evaluate without more context values.

    Args:
        results: ``EvaluationResults`` of SimulatePrincipalPolicy.
    """
    denied: list[str] = []
    undecided: list[str] = []
    for result in results:
        if result["EvalDecision"] != "allowed":
            # For a specific resource, the missing values are in its own result
            missing = any(
                not key.startswith(_CLUSTER_TAG)
                for one in (result, *result.get("ResourceSpecificResults", []))
                for key in one.get("MissingContextValues", [])
            )
            (undecided if missing else denied).append(result["EvalActionName"])
    return denied, undecided


def permissions_problem(principal: str, denied: Sequence[str], missing_boundary: str = "") -> str | None:
    """The message for a principal that could not create the deployment, or None.

    Args:
        principal: ARN of the user or role.
        denied: the actions that it may not call.
        missing_boundary: ARN of the permissions boundary, if some of them are denied because it was not found.
    """
    missing = [action for action in denied if not _removes(action) and action not in _REPAIRING]
    if not missing:
        return None
    cause = f"the permissions boundary {missing_boundary} was not found, and " if missing_boundary else ""
    return (
        f"{cause}{_denial(principal, missing)}; if the IAM policy simulator is wrong, set preflight_check_rights to "
        "false"
    )


def permissions_warning(principal: str, denied: Sequence[str], unsure: Sequence[str]) -> str | None:
    """The warning for a principal that could not delete the deployment or that IAM cannot evaluate, or None."""
    missing = [action for action in denied if _removes(action)]
    if missing:
        return f"{_denial(principal, missing)}; without them a teardown cannot finish"
    if missing := [action for action in denied if action in _REPAIRING]:
        return (
            f"{_denial(principal, missing)}; without them a security group that was edited by hand cannot be repaired"
        )
    if unsure:
        return (
            f"the IAM policy simulator cannot determine whether {principal} is allowed to call "
            f"{', '.join(sorted(unsure))}, because its policies have conditions"
        )
    return None


def _removes(action: str) -> bool:
    return action.partition(":")[2].startswith(REMOVING)


def _denial(principal: str, actions: Iterable[str]) -> str:
    return (
        f"{principal} is not allowed to call {', '.join(sorted({*actions}))}; expected all permissions of the "
        "operator policy; attach the policy that playbooks/iam_policy.yml generates for these settings and create "
        "its permissions boundary, or run as a principal that has the permissions"
    )
