#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_public_access
short_description: Internal. Check that VPC Block Public Access lets new instances reach the internet
description:
  - It fails if instances with public addresses would be blocked, and warns if others might be.
options:
  vpc_id:
    description: The ID of the VPC. Empty if it does not exist yet.
    type: str
    default: ''
  public_subnet_ids:
    description:
      - The subnets in which instances get public addresses. One that does not exist yet has a placeholder.
      - Empty if no instance gets one.
    type: list
    elements: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.checks.public_access import check_public_access
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    "vpc_id": {"type": "str", "default": ""},
    "public_subnet_ids": {"type": "list", "elements": "str", "required": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    result = check_public_access(module.client("ec2"), {**module.params, "region": module.region})
    if result.get("failed"):
        module.fail_json(msg=result["msg"])
    for warning in result.get("warnings", []):
        module.warn(warning)
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
