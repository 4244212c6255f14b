#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Collect the SSH host keys of EC2 instances."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_host_keys
short_description: Internal. Collect the SSH host keys of a deployment's instances without trusting the network
author:
  - lambdafs.cluster developers (@lambdafs)
description:
  - Reads the host key of each instance from its console output, where cloud-init prints it on first boot, and writes a
    known_hosts file that uses the instance ID as the host name. Pass C(HostKeyAlias=<instance id>) to ssh.
  - Each key is saved in the instance's C(SshHostKey) tag, so that other control nodes and later runs do not depend on
    the console output, which may no longer contain it.
  - C(amazon.aws) and C(community.aws) have no module that reads console output.
options:
  path:
    description: >-
      The known_hosts file. Its directory is created if needed, and entries for instances that no longer exist are
      removed.
    type: path
    required: true
  instances:
    description:
      - The deployment's instances, if M(lambdafs.cluster.aws_deployment_info) has just listed them.
      - By default, the module queries EC2.
    type: list
    elements: dict
  timeout:
    description: Seconds to wait for the keys to appear in the console output.
    type: int
    default: 600
extends_documentation_fragment:
  - lambdafs.cluster._deployment
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   learnt: IDs of the instances whose key was read from the console output, or would be in check mode.
#   path: The known_hosts file.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.compute.host_keys import run
from ..module_utils.aws.deployment.kinds import OWNER_SPEC
from ..module_utils.common.failure_message import reports_errors


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={
            **OWNER_SPEC,
            "path": {"type": "path", "required": True},
            "instances": {"type": "list", "elements": "dict"},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    module.exit_json(**run(module))


if __name__ == "__main__":
    main()
