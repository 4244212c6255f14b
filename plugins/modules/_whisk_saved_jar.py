#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _whisk_saved_jar
short_description: Internal. Download the jar of a NameNode deployment
description:
  - Writes the jar to a new temporary file, which the caller deletes.
options:
  action:
    description: Name of the action.
    type: str
    required: true
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._whisk
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   jar: Path of the file.
#   checksum: Its SHA-256 checksum, as 64 hexadecimal digits.
#   main_class: Main class of the action.
#   kind: Runtime kind of the action.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.openwhisk.client import WhiskError
from ..module_utils.openwhisk.module import CONNECTION, client_of
from ..module_utils.openwhisk.saved_jar import save_jar


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={**CONNECTION, "action": {"type": "str", "required": True}})
    try:
        saved = save_jar(client_of(module.params), module.params["action"])
    except (WhiskError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True, **saved)


if __name__ == "__main__":
    main()
