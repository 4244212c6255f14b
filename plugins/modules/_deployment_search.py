#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_search
short_description: Internal. Report a deployment that does not exist, with the others in its region
description:
  - Does nothing if any resource has the tags of the deployment.
options:
  required:
    description: Whether to fail if the deployment does not exist. Otherwise the module warns if there are others.
    type: bool
    default: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._deployment.eks_cluster
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.kinds import EKS_SPEC, OWNER_SPEC
from ..module_utils.aws.deployment.search import search_deployment
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {**OWNER_SPEC, **EKS_SPEC, "required": {"type": "bool", "default": True}}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, search_deployment)


if __name__ == "__main__":
    main()
