# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _key_logins_info
short_description: Internal. Find the logins for which the deployment has authorized its SSH key
description:
  - Run it as root. It reads the C(authorized_keys) of each local account as that account.
options:
  recorded:
    description: The logins that the deployment is known to have used.
    type: list
    elements: str
    required: true
  public_keys:
    description: The deployment's public keys.
    type: list
    elements: str
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   logins: Those of `recorded` that exist, and the local accounts that have the deployment's line for a key.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.key_logins import key_logins


@reports_errors
def main() -> None:
    """Run the module."""
    names = {"type": "list", "elements": "str", "required": True}
    spec = {"recorded": names, "public_keys": {**names, "no_log": False}}
    module = AnsibleModule(argument_spec=spec, supports_check_mode=True)
    module.exit_json(changed=False, logins=key_logins(module.params["recorded"], module.params["public_keys"]))


if __name__ == "__main__":
    main()
