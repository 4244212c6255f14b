from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.preflight import (
    Access,
    access_problem,
    access_warning,
    authentication_problem,
    principal_of,
    version_problem,
    version_warning,
)

VERSIONS = [
    {"clusterVersion": "1.35", "versionStatus": "STANDARD_SUPPORT"},
    {"clusterVersion": "1.9", "versionStatus": "EXTENDED_SUPPORT"},
    {"clusterVersion": "1.24", "versionStatus": "UNSUPPORTED"},
]
SESSION = "arn:aws:sts::1:assumed-role/ops/me@example.com"


def test_a_supported_version_is_accepted() -> None:
    assert version_problem("1.35", VERSIONS, "us-east-1") is None
    assert version_warning("1.35", VERSIONS) is None


@pytest.mark.parametrize("version", ["1.24", "2.0"])
def test_an_unsupported_version_is_reported_with_the_supported_ones(version: str) -> None:
    assert version_problem(version, VERSIONS, "us-east-1") == (
        f"lambdafs_eks_version {version} is not offered by EKS in us-east-1; expected one of 1.35, 1.9; "
        "set lambdafs_eks_version"
    )
    assert version_warning("2.0", VERSIONS) is None


def test_a_version_in_extended_support_is_a_warning() -> None:
    assert "charges a higher hourly price" in (version_warning("1.9", VERSIONS) or "")


def test_a_new_cluster_cannot_use_only_config_map_authentication() -> None:
    assert "nodes cannot join a new cluster" in (authentication_problem("CONFIG_MAP") or "")
    assert authentication_problem("API_AND_CONFIG_MAP") is None


def test_the_role_behind_a_session_is_the_principal() -> None:
    assert principal_of(SESSION) == "arn:aws:iam::1:role/ops"
    assert principal_of("arn:aws:iam::1:user/ann") == "arn:aws:iam::1:user/ann"


def test_a_principal_without_access_is_reported_with_the_eks_message() -> None:
    problem = access_problem("eks", SESSION, Access(401), ["arn:aws:iam::1:role/boss"])
    assert problem == (
        "Your current IAM principal doesn't have access to Kubernetes objects on this cluster: arn:aws:iam::1:role/ops "
        "has no access to EKS cluster eks (HTTP status 401); expected a cluster administrator; run as a principal "
        "with access (arn:aws:iam::1:role/boss), or have one add arn:aws:iam::1:role/ops to lambdafs_eks_admins and "
        "run site.yml"
    )


@pytest.mark.parametrize("access", [Access(201, allowed=False), Access(403)])
def test_a_principal_with_limited_access(access: Access) -> None:
    assert "lacks administrator access" in (access_problem("eks", SESSION, access, []) or "")


def test_an_administrator_passes_and_no_response_is_a_warning() -> None:
    silence = Access(0, words="timed out")
    assert access_problem("eks", SESSION, Access(201, allowed=True), []) is None
    assert access_warning("eks", Access(201, allowed=True)) is None
    assert access_problem("eks", SESSION, silence, []) is None
    assert "did not respond: timed out" in (access_warning("eks", silence) or "")
