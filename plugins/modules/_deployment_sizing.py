#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_sizing
short_description: Internal. Record the sizing of a deployment in AWS
description:
  - Writes counts, instance types and volume sizes to the tags C(Sizing:PART) of the deployment's security group.
    P(lambdafs.cluster.deployment#inventory) reads them and uses them in place of the defaults.
  - Does nothing if the group does not exist, or would get more than the 50 tags that EC2 allows.
options:
  group_name:
    description: Name of the security group.
    type: str
    required: true
  stage:
    description:
      - The stage that has accepted the settings. The parts of other stages are written only if they have no tag yet.
    type: str
    choices: [compute, scaling, eks, metadata]
    required: true
  settings:
    description: The values of the settings by name. Settings that are not part of the sizing are ignored.
    type: dict
    required: true
  known_tags:
    description: The tags as this run has read them. If they are up to date, AWS is not queried.
    type: dict
    default: {}
  pending:
    description:
      - Settings whose new values are not accepted yet, with the values that the resources have.
      - They keep their recorded value. If there is none, the value given here is recorded.
    type: dict
    default: {}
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
from ..module_utils.aws.sizing.record import record_sizing
from ..module_utils.aws.sizing.tags import STAGES
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors

ARGUMENT_SPEC = {
    **GROUP_SPEC,
    "stage": {"type": "str", "choices": list(STAGES), "required": True},
    "settings": {"type": "dict", "required": True},
    "known_tags": {"type": "dict", "default": {}},
    "pending": {"type": "dict", "default": {}},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, record_sizing)


if __name__ == "__main__":
    main()
