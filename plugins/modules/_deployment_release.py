#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_release
short_description: Internal. Check and record the release that configures a deployment
description:
  - Fails if the tag C(Release:lambdafs.cluster) of the deployment's security group names a newer release.
  - Updates that tag if the run configures the deployment.
options:
  release:
    description: Version of the collection.
    type: str
    required: true
  scope:
    description: The result of M(lambdafs.cluster._validate_scope) for the playbook.
    type: dict
    required: true
  confirm_downgrade:
    description: The name of the deployment, to accept the record of a newer release.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._deployment._records
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   resources: The `security_groups` of the deployment, as `aws_deployment_info` lists them.
#   pending_tags (if the group does not exist): The record to create the security group with.
#   default_databases (on AWS): The databases that take the place of the roles' defaults.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.state.records import RECORDS_SPEC
from ..module_utils.state.release import check_release

ARGUMENT_SPEC = {
    **RECORDS_SPEC,
    "release": {"type": "str", "required": True},
    "scope": {"type": "dict", "required": True},
    "confirm_downgrade": {"type": "str", "default": ""},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, check_release)


if __name__ == "__main__":
    main()
