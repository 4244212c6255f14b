"""The decisions of the role aws_eks about IAM roles and node groups."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster_plan import node_group_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.role_checks import (
    eks_role_binding_problems,
    eks_role_ownership_problems,
)

from tests.unit.problems import assert_names


def test_a_role_outside_the_path_is_foreign():
    roles = [{"arn": "arn:ours", "path": "/ours/"}, {"arn": "arn:theirs", "path": "/"}]
    assert_names(eks_role_ownership_problems(roles[:1], "/ours/"))
    assert_names(eks_role_ownership_problems(roles, "/ours/"), "arn:theirs")


def test_the_service_account_needs_the_deployments_role():
    bound = [{"metadata": {"annotations": {"eks.amazonaws.com/role-arn": "arn:role/ours/csi"}}}]
    assert_names(eks_role_binding_problems(bound, "ebs", "/ours/", "csi"))
    for accounts in (bound, [{"metadata": {}}], []):
        assert_names(eks_role_binding_problems(accounts, "ebs", "/other/", "csi"), "kube-system/ebs")


@pytest.mark.parametrize(
    ("status", "size", "new", "stopped"), [("ACTIVE", 1, 0, 0), ("DEGRADED", 0, 0, 1), ("CREATE_FAILED", 1, 2, 0)]
)
def test_node_groups_that_are_replaced_or_started_first(status, size, new, stopped):
    groups = [{"name": label, "label": label} for label in ("core", "invoker")]
    existing = [
        {"nodegroup_name": one["name"], "status": status, "scaling_config": {"desired_size": size}} for one in groups
    ]
    assert node_group_plan(groups, existing) == {"new": groups[:new], "stopped_core": groups[:stopped]}
