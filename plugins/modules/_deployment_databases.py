#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Record the databases of a deployment's file systems."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _deployment_databases
short_description: Internal. Record the databases of a deployment's file systems
description:
  - Writes the tag C(Databases:lambdafs.cluster) of the deployment's security group, and does nothing if there is no
    such group.
options:
  databases:
    description: The name of the database, for C(lambdafs) and for C(hopsfs).
    type: dict
    required: true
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
from ..module_utils.state.databases import record_databases
from ..module_utils.state.records import RECORDS_SPEC

ARGUMENT_SPEC = {**RECORDS_SPEC, "databases": {"type": "dict", "required": True}}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleAWSModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    exit_with(module, record_databases)


if __name__ == "__main__":
    main()
