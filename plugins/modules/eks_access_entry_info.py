#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_access_entry_info
version_added: 0.1.0
short_description: List the access entries of an EKS cluster
description:
  - Lists all access entries of an EKS cluster, or only the specified ones.
  - C(amazon.aws) and C(community.aws) have no module for access entries.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  principal_arns:
    description: ARNs of the principals. Defaults to all principals of the cluster.
    type: list
    elements: str
    default: []
  exclude:
    description: ARNs of principals whose entries are skipped.
    type: list
    elements: str
    default: []
    version_added: 0.2.0
  policies:
    description: Whether to return the access policies, which takes one additional request per entry.
    type: bool
    default: true
    version_added: 0.2.0
extends_documentation_fragment:
  - lambdafs.cluster._eks.info
  - lambdafs.cluster._eks
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: List the access entries of an EKS cluster
  lambdafs.cluster.eks_access_entry_info:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
  register: found
"""

RETURN = r"""
access_entries:
  description: The access entries.
  returned: success
  type: list
  elements: dict
  contains:
    principal_arn:
      description: ARN of the IAM role or user.
      type: str
      sample: arn:aws:iam::123456789012:role/operator
    access_entry_arn:
      description: ARN of the access entry.
      type: str
    type:
      description: Type of the access entry.
      type: str
      sample: STANDARD
    kubernetes_groups:
      description: Kubernetes groups of the principal.
      type: list
      elements: str
    username:
      description: Kubernetes username of the principal.
      type: str
    associated_access_policies:
      description: EKS access policies, each with C(policy_arn) and C(access_scope).
      type: list
      elements: dict
    tags:
      description: Tags of the access entry.
      type: dict
"""

from ..module_utils.common.aws_modules import run_info
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.access_entry import list_entries

ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "principal_arns": {"type": "list", "elements": "str", "default": []},
    "exclude": {"type": "list", "elements": "str", "default": []},
    "policies": {"type": "bool", "default": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run_info("eks", "access_entries", ARGUMENT_SPEC, list_entries)


if __name__ == "__main__":
    main()
