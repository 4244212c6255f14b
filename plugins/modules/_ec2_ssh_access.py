#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_ssh_access
short_description: Internal. Allow SSH access to a deployment from the control node
description:
  - Adds a rule for the current address of this machine to the deployment's security group, and removes such rules 30
    days after their last use. M(amazon.aws.ec2_security_group) cannot remove individual rules.
  - If the address or the group cannot be read or changed, the module warns and succeeds.
options:
  group_name:
    description: Name of the security group.
    type: str
    required: true
  cidrs:
    description: CIDR blocks to allow instead of this machine's address. If set, no rule is removed.
    type: list
    elements: str
    default: []
  address_url:
    description: URL that returns the caller's public IP address.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.own_group import GROUP_SPEC
from ..module_utils.aws.network.ssh_access import allow_ssh
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    **GROUP_SPEC,
    "cidrs": {"type": "list", "elements": "str", "default": []},
    "address_url": {"type": "str", "required": True, "no_log": True},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    module.exit_json(**allow_ssh(module, module.warn))


if __name__ == "__main__":
    main()
