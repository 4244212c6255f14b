# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Decides whether a customer managed default EBS key keeps instances from launching. Makes no AWS calls.

Every volume of a deployment is encrypted with the region's default key. Conditions and denials in the key policy are
not evaluated, so a principal is reported only if nothing could give it access.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

from ..iam.policies import listed

Answer = Mapping[str, Any]

AWS_MANAGED_KEY = "alias/aws/ebs"
# Without either of them, no instance launches
LAUNCH_ACTIONS = ("kms:CreateGrant", "kms:GenerateDataKeyWithoutPlaintext")
_ALL_ACTIONS = "kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt*"


@dataclass(frozen=True)
class KeyUsers:
    """The principals that create the deployment's volumes.

    Attributes:
        caller: ARN of the caller, which launches instances itself.
        with_groups: whether Auto Scaling launches instances, for a tier or for an EKS node group.
        with_eks: whether the EBS CSI driver creates volumes.
    """

    partition: str
    account_id: str
    caller: str
    with_groups: bool
    with_eks: bool

    @property
    def root(self) -> str:
        """The principal by which a key policy delegates to the account's IAM policies."""
        return f"arn:{self.partition}:iam::{self.account_id}:root"

    @property
    def auto_scaling(self) -> str:
        """The service-linked role of Auto Scaling, whose IAM policy has no KMS permissions and cannot be changed."""
        path = "aws-service-role/autoscaling.amazonaws.com"
        return f"arn:{self.partition}:iam::{self.account_id}:role/{path}/AWSServiceRoleForAutoScaling"


@dataclass(frozen=True)
class KeyAccess:
    """Who may use a key.

    Attributes:
        policy: the key policy.
        grants: ``Grants`` of ListGrants.
    """

    policy: Answer
    grants: Sequence[Answer]

    def locked_out(self, users: KeyUsers, principal: str, denied_by_iam: Collection[str]) -> list[str]:
        """The ARNs of the users that cannot launch an instance.

        Args:
            users: the principals to check.
            principal: the caller's IAM user or role.
            denied_by_iam: those of LAUNCH_ACTIONS that the caller's IAM policies do not allow on the key.
        """
        found = []
        own, account = {users.caller, principal}, {users.root, users.account_id}
        if not all(self._allows(one, own if one in denied_by_iam else own | account) for one in LAUNCH_ACTIONS):
            found.append(principal)
        if users.with_groups and not all(self._allows(one, {users.auto_scaling}) for one in LAUNCH_ACTIONS):
            found.append(users.auto_scaling)
        return found

    def _allows(self, action: str, names: set[str]) -> bool:
        statements = self.policy["Statement"]
        return any(
            _may_allow(one, action, names) for one in (statements if isinstance(statements, list) else [statements])
        ) or any(
            grant.get("GranteePrincipal") in names and action.removeprefix("kms:") in grant["Operations"]
            for grant in self.grants
        )


def _may_allow(statement: Answer, action: str, names: set[str]) -> bool:
    """NotPrincipal and NotAction count as matching everything."""
    principal = statement.get("Principal", "*")
    principals = listed(principal.get("AWS", []) if isinstance(principal, Mapping) else principal)
    return (
        statement["Effect"] == "Allow"
        and not {"*", *names}.isdisjoint(principals)
        and any(fnmatchcase(action.lower(), pattern.lower()) for pattern in listed(statement.get("Action", "*")))
    )


def key_state_problem(key: Answer) -> str | None:
    """The message for a key that nobody can use, or None.

    Args:
        key: ``KeyMetadata`` of DescribeKey.
    """
    if key["KeyState"] in ("Enabled", "Updating"):
        return None
    return (
        f"the region's default EBS key {key['Arn']} is in state {key['KeyState']}, so instances would fail to launch; "
        "expected Enabled; have the key enabled or another default key set; to skip this check, set "
        "preflight_check_rights to false"
    )


def key_access_problem(key: str, users: KeyUsers, locked_out: Sequence[str]) -> str:
    """The message for a key that some of its users may not use."""
    return (
        f"the region's default EBS key {key} is customer managed and cannot be used by {' or '.join(locked_out)}, so "
        f"instances would fail to launch; expected {_needs(users)}; have the key policy extended; to skip this check, "
        "set preflight_check_rights to false"
    )


def key_warning(key: str, users: KeyUsers, unread: str = "") -> str:
    """The warning for a key whose users may or may not have access.

    Args:
        key: ARN of the key.
        users: the principals that need access.
        unread: why the key could not be checked, if so.
    """
    return (
        f"the region's default EBS key is {key}; a customer managed key needs {_needs(users)}, or instances fail to "
        f"launch; {f'the key was not checked: {unread}' if unread else 'preflight cannot confirm all of them'}"
    )


def _needs(users: KeyUsers) -> str:
    names = [users.caller, users.auto_scaling, *(["the IAM role of the EBS CSI driver"] if users.with_eks else [])]
    return f"the permissions {_ALL_ACTIONS} for {', '.join(names[:-1])} and {names[-1]}"
