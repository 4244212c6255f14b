#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_config_rollback
short_description: Internal. Restore the previous parameters of NDB data nodes
description:
  - Takes the parameters from the copy that M(lambdafs.cluster._ndb_config) saved, and reloads the management server.
    Does nothing without a copy.
options:
  path:
    description: Path of C(config.ini).
    type: path
    required: true
  host:
    description: Address of this VM's management server.
    type: str
    required: true
  port:
    description: Its port.
    type: int
    required: true
  owner:
    description: Owner of the file.
    type: str
    required: true
  group:
    description: Group of the file.
    type: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   content: The content of the file.
#   undone: The changes that were undone.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.config_earlier import Refused
from ..module_utils.ndb.config_rollback import roll_back


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "host": {"type": "str", "required": True},
            "port": {"type": "int", "required": True},
            "owner": {"type": "str", "required": True},
            "group": {"type": "str", "required": True},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**roll_back(module))
    except Refused as failure:
        module.fail_json(msg=f"could not restore the previous configuration: {failure}")


if __name__ == "__main__":
    main()
