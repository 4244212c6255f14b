#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_tags
short_description: Internal. Update the tags of all resources of a deployment
description:
  - Sets O(tags), and removes the other tags whose names the security group's tags C(UserTags:N) list. All others stay.
  - Does nothing if the group does not exist.
options:
  group_name:
    description: Name of the security group.
    type: str
    required: true
  tags:
    description: The tags of the deployment.
    type: dict
    required: true
  parameter_path:
    description: The path of the deployment's parameters in Parameter Store, if it has any.
    type: str
    default: ''
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._deployment.eks_cluster
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.kinds import EKS_SPEC
from ..module_utils.aws.deployment.own_group import GROUP_SPEC
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.retagging.sync import sync_tags

ARGUMENT_SPEC = {
    **GROUP_SPEC,
    **EKS_SPEC,
    "tags": {"type": "dict", "required": True},
    "parameter_path": {"type": "str", "default": ""},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, sync_tags)


if __name__ == "__main__":
    main()
