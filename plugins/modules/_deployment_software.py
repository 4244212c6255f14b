# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Record the software of a deployment."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_software
short_description: Internal. Record the software of a deployment in AWS
description:
  - Writes the tags C(Software:NAME) of the deployment's security group, and does nothing if there is no such group.
  - A new source with the same checksum is recorded, but not reported as a change.
options:
  files:
    description: The C(source) and C(checksum) of each file, by name. A file with an empty source is forgotten.
    type: dict
    required: true
  known_tags:
    description: The tags as this run has read them. If they are up to date, AWS is not queried.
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
from ..module_utils.software.record import record_software
from ..module_utils.state.records import RECORDS_SPEC

ARGUMENT_SPEC = {
    **RECORDS_SPEC,
    "files": {"type": "dict", "required": True},
    "known_tags": {"type": "dict", "default": {}},
}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, record_software)


if __name__ == "__main__":
    main()
