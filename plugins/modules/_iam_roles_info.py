#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _iam_roles_info
short_description: Internal. Get information about several IAM roles at once
description:
  - Returns the settings that show whether M(amazon.aws.iam_role) needs to run. It reads all roles in parallel, with two
    requests per role.
  - M(amazon.aws.iam_role_info) does not take a list of names, and makes four sequential requests per role.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  names:
    description: Names of the roles.
    type: list
    elements: str
    required: true
  boundary:
    description: Path and name of a customer managed policy to look up, such as V(/LambdaFS/my-boundary).
    type: str
    default: ''
extends_documentation_fragment:
  - lambdafs.cluster._eks.info
  - lambdafs.cluster._attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   boundary_arn: ARN of `boundary`. Empty if the policy does not exist or the caller is not allowed to list policies.
#   roles: The requested roles that exist.
#   roles.name: Name of the role.
#   roles.arn: ARN of the role.
#   roles.path: Path of the role.
#   roles.description: Description of the role.
#   roles.trust: Trust policy of the role, as JSON.
#   roles.policies: ARNs of the attached managed policies.
#   roles.boundary: ARN of the permissions boundary, or empty.
#   roles.tags: Tags of the role.

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.iam.roles import roles_info
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    "names": {"type": "list", "elements": "str", "required": True},
    "boundary": {"type": "str", "default": ""},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=dict(ARGUMENT_SPEC), supports_check_mode=True)
    try:
        result = roles_info(module.client("iam"), module.params)
    except AnsibleAWSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
