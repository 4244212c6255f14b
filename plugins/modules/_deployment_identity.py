#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_identity
short_description: Internal. Check that a state directory belongs to a deployment
description:
  - Compares the account, region, project and name with those recorded in the directory, and fails if they differ.
  - Records them in a directory without a record if the deployment exists. Fails if it does not exist, but the
    directory holds the state of a deployment. Writing the record is not reported as a change.
options:
  directory:
    description: The state directory on the control node.
    type: path
    required: true
  claim:
    description: Whether to write the record although the deployment does not exist yet.
    type: bool
    default: false
  earlier:
    description: The previous result in this run. If it is for the same deployment and directory, AWS is not queried.
    type: dict
    default: {}
  on_aws:
    description: V(false) for the user's own machines, whose identity has no account and no region.
    type: bool
    default: true
  offline:
    description: Whether to compare an existing record without the account, which needs no credentials.
    type: bool
    default: false
  region_from_config:
    description:
      - Whether only AWS's configuration file selects the region. The module then fails if the deployment exists in
        C(us-east-1) instead. The action plugin determines this from the variable C(lambdafs_region).
    type: bool
    default: false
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

# The result:
#   identity (unless `offline=true`): The `account`, `region`, `project` and `cluster_name`.
#   text (unless `offline=true`): The same for a message.
#   directory (unless `offline=true`): The state directory.
#   origin (unless `offline=true`): Account, region and project, which distinguish deployments of one name.
#   is_first (unless `offline=true`): Whether AWS was queried.
#   is_rejected (if the directory or the environment is rejected): Distinguishes a mismatch from a failure to query AWS.
#   was_seen (unless `offline=true`): Whether the directory had a record, or the deployment was found.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.deployment.kinds import OWNER_SPEC
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.state.identity_check import check_identity

ARGUMENT_SPEC = {
    **OWNER_SPEC,
    "directory": {"type": "path", "required": True},
    "claim": {"type": "bool", "default": False},
    "earlier": {"type": "dict", "default": {}},
    "on_aws": {"type": "bool", "default": True},
    "offline": {"type": "bool", "default": False},
    "region_from_config": {"type": "bool", "default": False},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, check_identity)


if __name__ == "__main__":
    main()
