#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_nodegroup_info
version_added: 0.1.0
short_description: List the node groups of an EKS cluster
description:
  - Lists all node groups of an EKS cluster, or only the specified ones.
  - C(amazon.aws) and C(community.aws) have no info module for node groups.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  names:
    description: Names of the node groups. Defaults to all node groups of the cluster.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - lambdafs.cluster._eks.info
  - lambdafs.cluster._eks
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: List the node groups of an EKS cluster
  lambdafs.cluster.eks_nodegroup_info:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
  register: found
"""

RETURN = r"""
nodegroups:
  description: The node groups.
  returned: success
  type: list
  elements: dict
  contains:
    nodegroup_name:
      description: Name of the node group.
      type: str
      sample: core-nodes
    nodegroup_arn:
      description: ARN of the node group.
      type: str
    status:
      description: V(CREATING), V(ACTIVE), V(UPDATING), V(DELETING), V(DEGRADED) or a failure status.
      type: str
      sample: ACTIVE
    scaling_config:
      description: C(min_size), C(max_size) and C(desired_size).
      type: dict
    labels:
      description: Labels of the nodes.
      type: dict
    taints:
      description: Taints of the nodes.
      type: list
      elements: dict
    health:
      description: Health issues reported by EKS, under C(issues).
      type: dict
    tags:
      description: Tags of the node group.
      type: dict
"""

from ..module_utils.common.aws_modules import run_info
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.nodegroup import list_nodegroups

ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run_info("eks", "nodegroups", ARGUMENT_SPEC, list_nodegroups)


if __name__ == "__main__":
    main()
