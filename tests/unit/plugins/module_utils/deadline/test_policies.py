"""The deadline's role can only stop its deployment, and its operator cannot give it more."""

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.policies import deadline_policies, role_policy
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.target import Target

from lab.aws.policy import Permission, allows, request_tags, resource_tags

TARGET = Target("LambdaFS", "mine", "my-eks", "aws", "us-east-1", "123456789012")
GROUP = "autoScalingGroup:1:autoScalingGroupName/clients"
CHANGES = [
    ("ec2:StopInstances", "instance/i-1", {}),
    ("autoscaling:UpdateAutoScalingGroup", GROUP, {"autoscaling:MaxSize": "0"}),
    ("autoscaling:CreateOrUpdateTags", GROUP, request_tags({"SizeBeforeStop": "0 1"})),
    ("eks:DeleteNodegroup", "nodegroup/my-eks/core/1", {}),
    ("eks:UpdateNodegroupConfig", "nodegroup/my-eks/core/1", {}),
    ("eks:TagResource", "nodegroup/my-eks/core/1", request_tags({"DesiredSize": "0"})),
]


def may(owner, action, resource, context):
    arn = owner.arn(action.partition(":")[0], resource)
    return allows(role_policy(TARGET), Permission(action, arn, resource_tags(owner.tags) | context))


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("field", ["project", "cluster", "region"])
def test_the_role_changes_only_its_own_deployment(change, field):
    assert may(TARGET, *change)
    assert not may(replace(TARGET, **{field: "other"}), *change)


def test_the_role_neither_grows_a_group_nor_edits_its_owner():
    assert not may(TARGET, "autoscaling:UpdateAutoScalingGroup", GROUP, {"autoscaling:MaxSize": "1"})
    assert not may(
        TARGET, "autoscaling:CreateOrUpdateTags", GROUP, request_tags({"SizeBeforeStop": "", "Cluster": "x"})
    )


@pytest.mark.parametrize("action", ["iam:CreateRole", "iam:PutRolePolicy"])
def test_the_operator_needs_the_boundary(action):
    policy = deadline_policies({"project": "LambdaFS", "region": "us-east-1", "eks_cluster": "my-eks"}, "mine")[
        "managed"
    ]
    bounded = {"iam:PermissionsBoundary": TARGET.arn("iam", f"policy{TARGET.boundary}")}
    assert allows(policy, Permission(action, TARGET.role_arn, bounded))
    assert not allows(policy, Permission(action, TARGET.role_arn))
