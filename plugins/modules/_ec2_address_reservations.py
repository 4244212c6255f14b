#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reserve private IP addresses in subnets."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_address_reservations
short_description: Internal. Reserve private IP addresses for specific EC2 instances
description:
  - Creates an explicit subnet CIDR reservation for each address, so that AWS assigns it only to an instance that
    requests it.
  - An address that is in use can be reserved. Its current owner keeps it.
  - An address that is already covered by an explicit reservation is skipped.
  - C(amazon.aws) and C(community.aws) have no module for subnet CIDR reservations.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  addresses:
    description: The addresses to reserve.
    type: list
    elements: dict
    required: true
    suboptions:
      address:
        description: The IPv4 address.
        type: str
        required: true
      subnet_id:
        description: ID of the subnet that contains the address.
        type: str
        required: true
      name:
        description: Name of the intended instance. It is used as the reservation's description and C(Name) tag.
        type: str
        required: true
  tags:
    description: Tags for new reservations.
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   reserved: The addresses that were reserved, or would be in check mode.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.network.address_reservations import run
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={
            "addresses": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": {
                    "address": {"type": "str", "required": True},
                    "subnet_id": {"type": "str", "required": True},
                    "name": {"type": "str", "required": True},
                },
            },
            "tags": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    exit_with(module, run)


if __name__ == "__main__":
    main()
