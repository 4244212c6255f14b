# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The IAM policies of the deadline. They are separate from the operator's policy, which is near IAM's size limit."""

from __future__ import annotations

from collections.abc import Mapping

from ..aws.iam.policies import Policy, Scope, allow, document
from ..scaling.plan import STOPPED_TAG
from .definition import NODE_GROUP_TAG
from .target import Target

_SERVICE = "states.amazonaws.com"


def deadline_policies(settings: Mapping[str, str], cluster: str) -> dict[str, Policy]:
    """The operator's additional `managed` policy, and the `boundary` of the role, for any region and account.

    Args:
        settings: the attributes of Scope.
        cluster: the name of the deployment.
    """
    scope = Scope(**settings)
    target = Target(scope.project, cluster, scope.eks_cluster, scope.partition)
    return {"managed": _operator_policy(target), "boundary": role_policy(target)}


def trust_policy(target: Target) -> Policy:
    """Only the deployment's state machine may assume the role."""
    source = {"ArnLike": {"aws:SourceArn": target.machine_arn}, "StringEquals": {"aws:SourceAccount": target.account}}
    return document(
        [{"Effect": "Allow", "Principal": {"Service": _SERVICE}, "Action": "sts:AssumeRole", "Condition": source}]
    )


def role_policy(target: Target) -> Policy:
    """What the state machine may do."""
    own = {"StringEquals": _resource_tags(target)}
    # As in stop.yml, a node group that somebody added to the cluster is scaled too
    not_foreign = {"StringEqualsIfExists": _resource_tags(target)}
    groups = target.arn("autoscaling", "autoScalingGroup:*")
    node_groups = target.arn("eks", f"nodegroup/{target.eks_cluster}/*")
    return document(
        [
            allow("autoscaling:DescribeAutoScalingGroups ec2:DescribeInstances DescribeInstanceTypes"),
            allow("states:ListExecutions", target.machine_arn),
            allow("ec2:StopInstances", target.arn("ec2", "instance/*"), when=own),
            allow("autoscaling:CreateOrUpdateTags", groups, when={**own, **_only_tag(STOPPED_TAG)}),
            allow(
                "autoscaling:UpdateAutoScalingGroup",
                groups,
                when={**own, "NumericEquals": {"autoscaling:MaxSize": "0"}},
            ),
            allow("eks:DescribeCluster ListNodegroups", target.arn("eks", f"cluster/{target.eks_cluster}")),
            allow("eks:DescribeNodegroup UpdateNodegroupConfig", node_groups, when=not_foreign),
            allow("eks:DeleteNodegroup", node_groups, when=own),
            allow("eks:TagResource", node_groups, when={**not_foreign, **_only_tag(NODE_GROUP_TAG)}),
        ]
    )


def _operator_policy(target: Target) -> Policy:
    """The operator's main policy already allows to tag and delete the role."""
    return document(
        [
            allow("states:ListStateMachines"),
            allow("states:DescribeStateMachine ListExecutions ListTagsForResource", target.machine_arn),
            allow(
                """states:CreateStateMachine DeleteStateMachine StartExecution TagResource UntagResource
                UpdateStateMachine""",
                target.machine_arn,
                when={"StringEqualsIfExists": _resource_tags(target)},
            ),
            allow("states:DescribeExecution StopExecution", target.arn("states", f"execution:{target.machine_name}:*")),
            allow(
                "iam:CreateRole PutRolePermissionsBoundary PutRolePolicy UpdateAssumeRolePolicy",
                target.role_arn,
                when={"ArnLike": {"iam:PermissionsBoundary": target.arn("iam", f"policy{target.boundary}")}},
            ),
            allow("iam:GetRolePolicy", target.role_arn),
            allow("iam:PassRole", target.role_arn, when={"StringEquals": {"iam:PassedToService": _SERVICE}}),
        ]
    )


def _resource_tags(target: Target) -> dict[str, str]:
    return {f"aws:ResourceTag/{key}": value for key, value in target.tags.items()}


def _only_tag(key: str) -> dict[str, dict[str, str]]:
    return {"ForAllValues:StringEquals": {"aws:TagKeys": key}}
