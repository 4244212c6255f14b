#!/usr/bin/python
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: iam_roles_info
version_added: 0.2.0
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
  - lambdafs.cluster.eks.info
  - lambdafs.cluster.attributes.info
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = r"""
- name: Read the control plane and node roles
  lambdafs.cluster.iam_roles_info:
    names: [lambdafs-us-east-1-eks, lambdafs-us-east-1-eks-node]
  register: found
"""

RETURN = r"""
boundary_arn:
  description: ARN of O(boundary). Empty if the policy does not exist or the caller is not allowed to list policies.
  returned: success
  type: str
roles:
  description: The requested roles that exist.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: Name of the role.
      type: str
    arn:
      description: ARN of the role.
      type: str
    path:
      description: Path of the role.
      type: str
    description:
      description: Description of the role.
      type: str
    trust:
      description: Trust policy of the role, as JSON.
      type: str
    policies:
      description: ARNs of the attached managed policies.
      type: list
      elements: str
    boundary:
      description: ARN of the permissions boundary, or empty.
      type: str
    tags:
      description: Tags of the role.
      type: dict
"""

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.roles import roles_info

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
