#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_create
short_description: Internal. Create exactly one VPC, internet gateway or Elastic IP
description:
  - After a server error or a lost response, it looks for the resource by its tags before it repeats the request.
  - C(lambdafs.cluster._aws_retry) runs it for a resource that does not exist yet.
options:
  type:
    description: The type of the resource.
    type: str
    choices: [vpc, internet-gateway, elastic-ip]
    required: true
  tags:
    description: Its tags, of which C(Cluster), C(Project) and C(Name) identify it.
    type: dict
    required: true
  cidr_block:
    description: The address range of a VPC.
    type: str
  vpc_id:
    description: The VPC to attach a gateway to. If it already has one, nothing is created.
    type: str
author:
  - lambdafs.cluster developers (@lambdafs)
attributes:
  check_mode:
    description: Can run in check mode.
    support: none
  diff_mode:
    description: Returns details on what has changed.
    support: none
extends_documentation_fragment:
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   id: The ID of the new resource. Empty if none was created.

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.request_advice import request_advice
from ..module_utils.aws.single_creation import KINDS, create
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    "type": {"type": "str", "choices": list(KINDS), "required": True},
    "tags": {"type": "dict", "required": True},
    "cidr_block": {"type": "str"},
    "vpc_id": {"type": "str"},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec=ARGUMENT_SPEC,
        required_if=[("type", "vpc", ["cidr_block"]), ("type", "internet-gateway", ["vpc_id"])],
    )
    try:
        created = create(module)
    except AnsibleAWSError as error:
        advice = request_advice(error, "allow this action for these credentials")
        module.fail_json(msg=f"{error}; expected a new {module.params['type']}: {advice}")
    module.exit_json(changed=bool(created), id=created)


if __name__ == "__main__":
    main()
