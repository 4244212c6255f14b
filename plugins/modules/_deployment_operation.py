#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_operation
short_description: Internal. Record in AWS that an operation has started or finished
description:
  - Writes the tags C(Unfinished:OPERATION) of the deployment's security group, which is not reported as a change.
  - Does nothing if the group does not exist, and only warns if it would get more than the 50 tags that EC2 allows.
options:
  state:
    description: Whether the parts are about to begin, or are done.
    type: str
    choices: [started, finished]
    required: true
  operations:
    description: A list of parts for each operation. An operation is finished when all of its parts are.
    type: dict
    required: true
  note:
    description: With O(state=started), the values that are needed to finish the operation. They must not be secret.
    type: dict
    default: {}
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

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.state.operation_record import record_operations
from ..module_utils.state.records import RECORDS_SPEC

ARGUMENT_SPEC = {
    **RECORDS_SPEC,
    "state": {"type": "str", "choices": ["started", "finished"], "required": True},
    "operations": {"type": "dict", "required": True},
    "note": {"type": "dict", "default": {}},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, record_operations)


if __name__ == "__main__":
    main()
