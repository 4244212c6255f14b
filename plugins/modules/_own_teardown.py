#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _own_teardown
short_description: Internal. Remove a deployment from one of the user's own machines
description:
  - Changes only a host that has the deployment's mark, and deletes only what the deployment has recorded, and what
    its servers have written.
options:
  mark:
    description: The content of the deployment's mark.
    type: str
    required: true
  state:
    description: V(stopped) stops and disables the services. V(absent) also deletes the files, and the mark last.
    type: str
    choices: [stopped, absent]
    required: true
  hadoop_home:
    description: What an earlier call has returned, if the shell profile that names it was deleted since.
    type: str
    default: ""
  checksums:
    description: Checksums of the deployment's software, which identify a single file that the host has not recorded.
    type: list
    elements: str
    default: []
  settings:
    description: The host's settings that name directories and archives. The action plugin sets it.
    type: dict
    default: {}
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   owner: The host's mark before the call, or an empty string.
#   is_ours: Whether that is `mark`.
#   hadoop_home (if the host is the deployment's): The Hadoop that the host was configured to use, or an empty string.
#   removed: The services and paths that were removed.
#   remaining: What stays, and why.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.own_teardown.host import Host
from ..module_utils.own_teardown.teardown import tear_down


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "mark": {"type": "str", "required": True},
            "state": {"type": "str", "choices": ["stopped", "absent"], "required": True},
            "hadoop_home": {"type": "str", "default": ""},
            "checksums": {"type": "list", "elements": "str", "default": []},
            "settings": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    host = Host(
        lambda command: module.run_command(list(command), check_rc=True, expand_user_and_vars=False, cwd="/")[1]
    )
    try:
        result = tear_down(host, module.params, module.check_mode)
    except OSError as error:
        module.fail_json(msg=f"{error}; expected root to read and delete it: correct that, and run teardown.yml again")
    module.exit_json(**result, diff={"before": "".join(f"{line}\n" for line in result["removed"]), "after": ""})


if __name__ == "__main__":
    main()
