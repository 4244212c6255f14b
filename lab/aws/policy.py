"""Evaluates an IAM policy; supports only the features that the operator's policy and the tests use."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from lab.aws.moto_fixes.eks_roles import listed
from lab.errors import LabError
from lab.settings import CHECKOUT

OPERATOR_POLICY = CHECKOUT / "roles" / "preflight" / "files" / "operator-policy.json"
ROLE_BOUNDARY = OPERATOR_POLICY.with_name("role-boundary.json")
Policy = Mapping[str, Any]


@dataclass(frozen=True)
class Permission:
    """One permission that a request needs.

    Attributes:
        action: such as `ec2:RunInstances`.
        resource: ARN, or an asterisk for an action without resource-level permissions.
        context: condition key → value, for the keys that the request has. Several values are one per line.
    """

    action: str
    resource: str = "*"
    context: Mapping[str, str] = field(default_factory=dict)


def resource_tags(tags: Mapping[str, str]) -> dict[str, str]:
    """The condition keys for the tags that a resource has."""
    return {f"aws:ResourceTag/{key}": value for key, value in tags.items()}


def request_tags(tags: Mapping[str, str]) -> dict[str, str]:
    """The condition keys for the tags that a request sets."""
    keys = {"aws:TagKeys": "\n".join(tags)} if tags else {}
    return {f"aws:RequestTag/{key}": value for key, value in tags.items()} | keys


def shipped() -> Policy:
    """The policy for operators that the project ships."""
    document: Policy = json.loads(OPERATOR_POLICY.read_text(encoding="utf-8"))
    return document


def allows(policy: Policy, permission: Permission) -> bool:
    """Whether one of the policy's statements allows it, and none denies it."""
    return {statement["Effect"] for statement in policy["Statement"] if _applies(statement, permission)} == {"Allow"}


def matches_resource(pattern: str, arn: str) -> bool:
    """As in IAM's manual, a wildcard stays between two colons, except for an asterisk that ends its segment."""
    segments = (_glob(one[:-1]) + ".*" if one.endswith("*") else _glob(one) for one in pattern.split(":"))
    return bool(re.fullmatch(":".join(segments), arn))


def _glob(text: str) -> str:
    return re.escape(text).replace(r"\*", "[^:]*").replace(r"\?", "[^:]")


def _is_arn_like(pattern: str, arn: str) -> bool:
    """The condition compares each of the six components separately."""
    wanted, found = pattern.split(":", 5), arn.split(":", 5)
    return len(wanted) == len(found) and all(map(fnmatchcase, found, wanted))


def _applies(statement: Mapping[str, Any], permission: Permission) -> bool:
    return (
        any(fnmatchcase(permission.action.lower(), action.lower()) for action in listed(statement["Action"]))
        and any(matches_resource(resource, permission.resource) for resource in listed(statement["Resource"]))
        and all(
            _condition_matches(operator, listed(wanted), permission.context.get(key))
            for operator, pairs in statement.get("Condition", {}).items()
            for key, wanted in pairs.items()
        )
    )


def _condition_matches(operator: str, wanted: list[str], value: str | None) -> bool:
    if operator == "Null":
        return (value is None) == (wanted[0] == "true")
    if operator == "ForAllValues:StringEquals":
        return set((value or "").splitlines()) <= set(wanted)
    if value is None:
        return operator.endswith("IfExists")
    operator = operator.removesuffix("IfExists")
    if operator in ("StringEquals", "Bool"):
        return value in wanted
    if operator == "NumericEquals":
        return float(value) in map(float, wanted)
    if operator == "ArnLike":
        return any(_is_arn_like(pattern, value) for pattern in wanted)
    if operator == "StringLike":
        return any(fnmatchcase(value, pattern) for pattern in wanted)
    raise LabError(f"the lab does not know a policy's condition {operator}; extend lab/aws/policy.py")
