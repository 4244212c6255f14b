#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: eks_addon
version_added: 0.1.0
short_description: Manage an EKS add-on
description:
  - Creates, updates or deletes an add-on of an EKS cluster.
  - Settings that are not specified are left unchanged. An add-on is upgraded only if O(version) requests it.
  - C(amazon.aws) and C(community.aws) have no module for add-ons.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  name:
    description: Name of the add-on, such as V(vpc-cni).
    type: str
    required: true
  state:
    description: Whether the add-on should exist.
  version:
    description: Version of the add-on. If omitted, a new add-on gets the EKS default version for the cluster.
    type: str
  resolve_conflicts:
    description:
      - How to handle settings that were changed directly in the cluster.
      - V(none) fails, V(overwrite) applies the EKS values, and V(preserve) keeps the changes.
    type: str
    choices: [none, overwrite, preserve]
    default: none
  service_account_role_arn:
    description: ARN of the IAM role that the add-on's service account assumes.
    type: str
  configuration_values:
    description: Configuration of the add-on, in the add-on's own schema.
    type: dict
  preserve:
    description: Whether to keep the add-on's Kubernetes objects when the add-on is deleted.
    type: bool
    default: false
extends_documentation_fragment:
  - lambdafs.cluster._eks.state
  - lambdafs.cluster._eks.replace_failed
  - lambdafs.cluster._eks
  - lambdafs.cluster._eks.wait
  - lambdafs.cluster._attributes
  - amazon.aws.tags
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
seealso:
  - module: lambdafs.cluster.eks_addon_info
  - module: lambdafs.cluster.eks_cluster
"""

EXAMPLES = r"""
- name: Install the EBS CSI driver with its own IAM role
  lambdafs.cluster.eks_addon:
    region: us-east-1
    cluster_name: lambda-fs-eks-cluster
    name: aws-ebs-csi-driver
    resolve_conflicts: overwrite
    service_account_role_arn: arn:aws:iam::123456789012:role/lambdafs-us-east-1-eks-csi
    configuration_values:
      controller:
        extraVolumeTags:
          Project: LambdaFS
"""

RETURN = r"""
addon:
  description: >-
    The add-on, with the keys of RV(lambdafs.cluster.eks_addon_info#module:addons). Null after deletion, and in check
    mode if it does not exist yet.
  returned: success
  type: dict
"""

from ..module_utils.common.aws_modules import run
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.eks.addon import ensure_addon
from ..module_utils.eks.common import wait_spec

ARGUMENT_SPEC = {
    "cluster_name": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
    "version": {"type": "str"},
    "resolve_conflicts": {"type": "str", "choices": ["none", "overwrite", "preserve"], "default": "none"},
    "service_account_role_arn": {"type": "str"},
    "configuration_values": {"type": "dict"},
    "preserve": {"type": "bool", "default": False},
    "replace_failed": {"type": "dict"},
    **wait_spec(1800),
}


@reports_errors
def main() -> None:
    """Run the module."""
    run("eks", "addon", ARGUMENT_SPEC, ensure_addon)


if __name__ == "__main__":
    main()
