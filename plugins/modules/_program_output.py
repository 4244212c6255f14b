#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _program_output
short_description: Internal. Return the output of a program that changes nothing
description:
  - Unlike the keyword C(environment), it puts no variable on a command line.
options:
  argv:
    description: The program and its arguments. It runs in the root directory, and must exit with 0.
    type: list
    elements: str
    required: true
  environment:
    description: Additional environment variables.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   stdout: The standard output, without secrets.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.vms.program_output import program_output


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "argv": {"type": "list", "elements": "str", "required": True},
            "environment": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    output, _errors = program_output(module, module.params["argv"], module.params["environment"])
    module.exit_json(changed=False, stdout=output)


if __name__ == "__main__":
    main()
