from __future__ import annotations

import json
from datetime import UTC, datetime
from urllib.parse import quote

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.roles import list_roles

from tests.unit.plugins.eks_responses import ACCOUNT, recorded

ARN = f"arn:aws:iam::{ACCOUNT}:role/ours/node"
POLICY = "arn:aws:iam::aws:policy/AmazonEKSWorkerNodePolicy"
TRUST = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}}]}
ROLE = {
    "RoleName": "node",
    "RoleId": "AROA0123456789ABCDEF",
    "Arn": ARN,
    "Path": "/ours/",
    "CreateDate": datetime(2026, 1, 1, tzinfo=UTC),
    "AssumeRolePolicyDocument": quote(json.dumps(TRUST)),
    "Tags": [{"Key": "CostCentre", "Value": "7"}],
}


def test_a_role_is_read_by_two_requests() -> None:
    named = {"RoleName": "node"}
    policies = ("list_attached_role_policies", named, {"AttachedPolicies": [{"PolicyArn": POLICY}]})
    with recorded("iam", ("get_role", named, {"Role": ROLE}), policies) as client:
        (found,) = list_roles(client, {"names": ["node"]})
    assert json.loads(found.pop("trust")) == TRUST
    assert found == {
        "boundary": "",
        "name": "node",
        "arn": ARN,
        "path": "/ours/",
        "description": "",
        "policies": [POLICY],
        "tags": {"CostCentre": "7"},
    }


def test_a_role_that_does_not_exist_is_skipped() -> None:
    with recorded("iam", ("get_role", {"RoleName": "node"}, "NoSuchEntity")) as client:
        assert list_roles(client, {"names": ["node"]}) == []
