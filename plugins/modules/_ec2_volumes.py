#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ec2_volumes
short_description: Internal. Modify EBS volumes
description:
  - A volume that EC2 cannot modify yet, because of its earlier modifications, is returned and is no failure.
  - M(amazon.aws.ec2_vol) fails for such a volume, and amazon.aws has no module that reads the progress of a
    modification, from which this one computes when to retry.
options:
  volumes:
    description: The planned modifications, each with C(id), C(name), C(changes) and C(present).
    type: list
    elements: dict
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - amazon.aws.common.modules
  - amazon.aws.region.modules
  - amazon.aws.boto3
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   deferred: A message with the time to retry, by the ID of each volume that was not modified.

from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule

from ..module_utils.aws.compute.volume_modification import modify_volumes
from ..module_utils.common.aws_modules import exit_with
from ..module_utils.common.failure_message import reports_errors


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(
        argument_spec={"volumes": {"type": "list", "elements": "dict", "required": True}}, supports_check_mode=True
    )
    exit_with(module, modify_volumes)


if __name__ == "__main__":
    main()
