# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.ebs_key import (
    LAUNCH_ACTIONS,
    KeyAccess,
    KeyUsers,
)

ROLE = "arn:aws:iam::123456789012:role/ops/boss"
USERS = KeyUsers("aws", "123456789012", "arn:aws:sts::123456789012:assumed-role/boss/me", True, True)
BOTH = [ROLE, USERS.auto_scaling]


def allow(principal: Any, action: Any = "kms:*") -> dict[str, Any]:
    return {"Effect": "Allow", "Principal": principal, "Action": action}


@pytest.mark.parametrize(
    ("statements", "expected"),
    [
        ([allow({"AWS": USERS.root})], BOTH),
        ([allow({"AWS": BOTH})], []),
        ([allow({"AWS": USERS.caller})], [USERS.auto_scaling]),
        ([allow({"AWS": "*"}, ["kms:creategrant", "kms:GenerateDataKey*"])], []),
        ([allow({"AWS": BOTH}, "kms:CreateGrant"), allow({"AWS": ROLE}, "kms:Generate*")], [USERS.auto_scaling]),
        ([allow({"AWS": BOTH}, ["kms:CreateGrant", "kms:GenerateDataKey"])], BOTH),
        ([allow({"Service": "logs.amazonaws.com"})], BOTH),
        ([allow("*") | {"Effect": "Deny"}], BOTH),
        (allow("*"), []),
        ([{"Effect": "Allow", "NotPrincipal": {"AWS": "other"}, "NotAction": "kms:Sign"}], []),
    ],
)
def test_the_key_policy_decides_for_principals_without_iam_permissions(statements: Any, expected: list[str]) -> None:
    assert KeyAccess({"Statement": statements}, []).locked_out(USERS, ROLE, LAUNCH_ACTIONS) == expected


@pytest.mark.parametrize(
    ("delegate", "expected"),
    [(USERS.root, [USERS.auto_scaling]), (USERS.account_id, [USERS.auto_scaling]), ("210987654321", BOTH)],
)
def test_iam_permissions_count_only_if_the_key_policy_delegates(delegate: str, expected: list[str]) -> None:
    assert KeyAccess({"Statement": [allow({"AWS": delegate})]}, []).locked_out(USERS, ROLE, []) == expected


def test_a_grant_needs_both_operations() -> None:
    grants = [
        {"GranteePrincipal": ROLE, "Operations": ["CreateGrant", "GenerateDataKeyWithoutPlaintext"]},
        {"GranteePrincipal": USERS.auto_scaling, "Operations": ["CreateGrant", "Decrypt"]},
    ]
    assert KeyAccess({"Statement": []}, grants).locked_out(USERS, ROLE, LAUNCH_ACTIONS) == [USERS.auto_scaling]
