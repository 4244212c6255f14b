#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_addon_info
version_added: 0.1.0
short_description: List the add-ons of an EKS cluster
description:
  - Lists all add-ons of an EKS cluster, or only the specified ones.
  - C(amazon.aws) and C(community.aws) have no module for add-ons.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  names:
    description: Names of the add-ons. Defaults to all add-ons of the cluster.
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
- name: List the add-ons of an EKS cluster
  lambdafs.cluster.eks_addon_info:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
  register: found
"""

RETURN = r"""
addons:
  description: The add-ons.
  returned: success
  type: list
  elements: dict
  contains:
    addon_name:
      description: Name of the add-on.
      type: str
      sample: coredns
    addon_version:
      description: Version of the add-on.
      type: str
      sample: v1.13.1-eksbuild.1
    addon_arn:
      description: ARN of the add-on.
      type: str
    status:
      description: V(CREATING), V(ACTIVE), V(UPDATING), V(DELETING), V(DEGRADED) or a failure status.
      type: str
      sample: ACTIVE
    service_account_role_arn:
      description: IAM role of the add-on's service account, if it has one.
      type: str
    configuration_values:
      description: Configuration of the add-on, as JSON or YAML.
      type: str
    health:
      description: Health issues reported by EKS, under C(issues).
      type: dict
    tags:
      description: Tags of the add-on.
      type: dict
"""

from ..module_utils.common.aws_modules import run_info
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.addon import list_addons

ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "default": []},
}


@reports_errors
def main() -> None:
    """Run the module."""
    run_info("eks", "addons", ARGUMENT_SPEC, list_addons)


if __name__ == "__main__":
    main()
