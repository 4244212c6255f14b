#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _home_ssh
short_description: Internal. Manage the deployment's entries in a user's SSH directory
description:
  - Run it as the user. Unlike M(ansible.posix.authorized_key), it preserves every other byte of the files.
options:
  home:
    description: The user's home directory.
    type: path
    required: true
  authorize:
    description: A line that C(authorized_keys) must have.
    type: str
    default: ''
  revoke:
    description: Public keys whose lines are removed from C(authorized_keys), if they have the form of O(authorize).
    type: list
    elements: str
    default: []
  remove_login:
    description:
      - The deployment's public keys. If given, a driver's private key, its known hosts and its block in C(config) are
        removed, unless that private key belongs to another deployment.
    type: list
    elements: str
    default: []
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   paths: The files that were changed or deleted.

from itertools import chain
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.home_ssh import authorization_edits, login_edits
from ..module_utils.vms.edits import apply_and_exit


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "home": {"type": "path", "required": True},
            "authorize": {"type": "str", "default": ""},
            "revoke": {"type": "list", "elements": "str", "default": []},
            "remove_login": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    given, home = module.params, Path(module.params["home"])
    authorization = authorization_edits(home, given["authorize"], given["revoke"])
    apply_and_exit(module, chain(authorization, login_edits(home, given["remove_login"])))


if __name__ == "__main__":
    main()
