#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_access_entry
version_added: 0.1.0
short_description: Manage an EKS access entry
description:
  - Grants an IAM principal access to the Kubernetes API of a cluster, through Kubernetes groups or EKS access policies.
  - Settings that are not specified are left unchanged.
  - C(amazon.aws) and C(community.aws) have no module for access entries.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  principal_arn:
    description: ARN of the IAM role or user.
    type: str
    required: true
  state:
    description: Whether the access entry should exist.
  type:
    description: Type of the entry. Cannot be changed after creation.
    type: str
    choices: [STANDARD, EC2_LINUX, EC2_WINDOWS, FARGATE_LINUX, EC2, HYBRID_LINUX, HYPERPOD_LINUX]
    default: STANDARD
  kubernetes_groups:
    description: Kubernetes groups of the principal. It is removed from all other groups.
    type: list
    elements: str
  username:
    description: Kubernetes username of the principal. If omitted, EKS derives one from the ARN.
    type: str
  policies:
    description: EKS access policies to associate with the principal.
    type: list
    elements: dict
    suboptions:
      policy_arn:
        description: ARN of the policy, such as V(arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy).
        type: str
        required: true
      scope:
        description: Access scope of the policy.
        type: str
        choices: [cluster, namespace]
        default: cluster
      namespaces:
        description: Namespaces that the policy applies to, if O(policies[].scope=namespace).
        type: list
        elements: str
        default: []
  purge_policies:
    description: Whether to disassociate policies that are not listed in O(policies).
    type: bool
    default: true
extends_documentation_fragment:
  - lambdafs.cluster._eks.state
  - lambdafs.cluster._eks
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster.eks_access_entry_info
  - module: lambdafs.cluster.eks_cluster
"""

EXAMPLES = r"""
- name: Grant a role administrator access to the cluster
  lambdafs.cluster.eks_access_entry:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
    principal_arn: arn:aws:iam::123456789012:role/operator
    policies:
      - policy_arn: arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy
"""

RETURN = r"""
access_entry:
  description: >-
    The access entry, with the keys of RV(lambdafs.cluster.eks_access_entry_info#module:access_entries). Null after
    deletion, and in check mode if it does not exist yet.
  returned: success
  type: dict
"""

from ..module_utils.common.aws_modules import run
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.access_entry import TYPES, ensure_entry

POLICY_SPEC = {
    "policy_arn": {"type": "str", "required": True},
    "scope": {"type": "str", "choices": ["cluster", "namespace"], "default": "cluster"},
    "namespaces": {"type": "list", "elements": "str", "default": []},
}
ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "principal_arn": {"type": "str", "required": True},
    "type": {"type": "str", "choices": list(TYPES), "default": "STANDARD"},
    "kubernetes_groups": {"type": "list", "elements": "str"},
    "username": {"type": "str"},
    "policies": {"type": "list", "elements": "dict", "options": POLICY_SPEC},
    "purge_policies": {"type": "bool", "default": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run("eks", "access_entry", ARGUMENT_SPEC, ensure_entry)


if __name__ == "__main__":
    main()
