#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _driver_leftovers
short_description: Internal. Delete the files of a driver, client or NameNode outside the deployment's directories
description:
  - With O(home), it deletes the files there, and must run as that user. Otherwise it deletes those that root wrote.
options:
  home:
    description: The login user's home directory.
    type: path
  checksums:
    description: Checksums of the deployment's software, which identify C(BasicTest.jar) in O(home).
    type: list
    elements: str
    default: []
  api_key_id:
    description: The public part of OpenWhisk's system key, which identifies C(.wskprops) in O(home).
    type: str
    default: ''
  links:
    description: Maps each symbolic link to the target that it must have to be deleted.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   paths: The deleted files and directories.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.leftovers import home_leftovers, host_leftovers
from ..module_utils.vms.edits import apply_and_exit


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "home": {"type": "path"},
            "checksums": {"type": "list", "elements": "str", "default": []},
            "api_key_id": {"type": "str", "default": "", "no_log": False},
            "links": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    given = module.params
    if given["home"]:
        apply_and_exit(module, home_leftovers(Path(given["home"]), given["checksums"], given["api_key_id"]))
    apply_and_exit(module, host_leftovers(Path("/"), given["links"]))


if __name__ == "__main__":
    main()
