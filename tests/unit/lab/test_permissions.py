"""Which permissions a request needs, and whether a policy grants them."""

from __future__ import annotations

import json
from typing import Any

import pytest

from lab.aws.api import read_request
from lab.aws.policy import Permission, allows, shipped
from lab.aws.required_permissions import parameters_of, required_permissions
from lab.aws.simulator import fits

ROLE = "arn:aws:iam::123456789012:role/LambdaFS/lambdafs/us-east-1/lambdafs-us-east-1-eks"
SIGNED = {"authorization": "AWS4-HMAC-SHA256 Credential=any/20260101/us-east-1/eks/aws4_request, SignedHeaders=x"}
CLUSTER = "/clusters/lambda-fs-eks-cluster"


def required(method: str, path: str, body: str = "") -> list[Permission]:
    request = read_request(method, path, SIGNED, "", body.encode())
    return required_permissions(request, parameters_of("", body.encode()))


@pytest.mark.parametrize(
    ("method", "path", "action"),
    [
        ("GET", "/clusters", "eks:ListClusters"),
        ("GET", CLUSTER, "eks:DescribeCluster"),
        ("POST", f"{CLUSTER}/updates", "eks:UpdateClusterVersion"),
        ("GET", f"{CLUSTER}/access-entries/{ROLE}", "eks:DescribeAccessEntry"),
        ("GET", f"{CLUSTER}/access-entries/{ROLE}/access-policies", "eks:ListAssociatedAccessPolicies"),
        ("POST", "/tags/arn:aws:eks:us-east-1:123456789012:cluster/one", "eks:TagResource"),
    ],
)
def test_eks_operations_are_identified_by_their_paths(method: str, path: str, action: str) -> None:
    assert [permission.action for permission in required(method, path)] == [action]


def test_creating_a_cluster_needs_dependent_permissions() -> None:
    found = required(
        "POST",
        "/clusters",
        json.dumps({"name": "lambda-fs-eks-cluster", "roleArn": ROLE, "tags": {"Project": "LambdaFS"}}),
    )
    wanted = ["eks:CreateCluster", "eks:TagResource", "iam:PassRole", "iam:CreateServiceLinkedRole"]
    assert [permission.action for permission in found] == wanted
    assert all(allows(shipped(), permission) for permission in found)


@pytest.mark.parametrize(
    ("resource", "context", "expected"),
    [
        (ROLE, {"iam:PassedToService": "eks.amazonaws.com"}, True),
        (ROLE, {"iam:PassedToService": "lambda.amazonaws.com"}, False),
        (ROLE, {}, False),
        ("arn:aws:iam::123456789012:role/Admin", {"iam:PassedToService": "eks.amazonaws.com"}, False),
    ],
)
def test_a_role_can_be_passed_only_to_eks(resource: str, context: dict[str, Any], expected: bool) -> None:
    assert allows(shipped(), Permission("iam:PassRole", resource, context)) is expected


@pytest.mark.parametrize(
    ("action", "resource", "expected"),
    [
        ("eks:UpdateAddon", "*", True),
        ("eks:UpdateAddon", "arn:aws:eks:us-east-1:123456789012:addon/cluster/name/uuid", True),
        ("eks:UpdateAddon", "arn:aws:eks:us-east-1:123456789012:addon/cluster/name", False),
        ("eks:UpdateAddon", "arn:aws:eks:us-east-1:123456789012:nodegroup/cluster/name/uuid", False),
        ("ec2:RunInstances", "arn:aws:ec2:us-east-1::image/ami-1", True),
        ("ec2:RunInstances", "arn:aws:ec2:us-east-1:123456789012:image/ami-1", False),
        ("ec2:DescribeInstances", ROLE, False),
    ],
)
def test_the_simulator_accepts_only_arns_of_an_actions_own_types(action: str, resource: str, expected: bool) -> None:
    assert fits(action, resource) is expected
