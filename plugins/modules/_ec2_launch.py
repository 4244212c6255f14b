#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_launch
short_description: Launch the instances that a plan lacks (internal)
version_added: 0.3.0
description:
  - This module is internal to the collection's roles and may change in any release.
  - It stops at the first instance that EC2 rejects, and does not wait for the others.
options:
  instances:
    description: The list C(create) of a current instance plan.
    type: list
    elements: dict
    required: true
  key_name:
    description: Their key pair.
    type: str
    required: true
  security_group_id:
    description: Their security group.
    type: str
    required: true
  tags:
    description: Tags in addition to their own.
    type: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster.attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: Create the missing VMs
  lambdafs.cluster._ec2_launch:
    instances: "{{ plan.create }}"
    key_name: lambdafs
    security_group_id: sg-0123456789abcdef0
    tags: {Project: LambdaFS}
"""

RETURN = r""" # """

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute._launch import launch_missing

ARGUMENT_SPEC = {
    "instances": {"type": "list", "elements": "dict", "required": True},
    "key_name": {"type": "str", "required": True},
    "security_group_id": {"type": "str", "required": True},
    "tags": {"type": "dict", "required": True},
}


def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    result = launch_missing(module)
    (module.fail_json if result.get("failed") else module.exit_json)(**result)


if __name__ == "__main__":
    main()
