# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the directories that the settings of a service name."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _directories_check
short_description: Internal. Check the directories that the settings of a service name
description:
  - Fails if the service cannot reach a directory, would take over one that others use, or would leave its data behind.
  - Changes nothing.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  directories:
    description: The directories.
    type: list
    elements: dict
    required: true
    suboptions:
      setting:
        description: The setting that names it.
        type: str
        required: true
      path:
        description: The directory.
        type: str
        required: true
      kind:
        description:
          - V(owned) is given to O(user), and V(new) must also have a marker, unless it is that user's and empty.
          - V(parent) keeps its owner and mode. So does V(configuration), which gets a C(my.cnf).
          - V(runtime) is a C(RuntimeDirectory) of O(unit_file).
        type: str
        choices: [owned, new, parent, configuration, runtime]
        default: owned
      markers:
        description: Patterns of the entries that show that the directory is already this service's.
        type: list
        elements: str
        default: []
  user:
    description: The user of the service. It need not exist yet.
    type: str
    required: true
  group:
    description: Its group.
    type: str
    required: true
  unit_file:
    description: Its systemd unit.
    type: str
    default: ''
  others:
    description: The directories of a service of another user.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   owned: The directories that are given to `user`.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.abandoned_data import abandoned_data_problems
from ..module_utils.vms.directories import KINDS, Directory, Service, directory_problems


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "directories": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": {
                    "setting": {"type": "str", "required": True},
                    "path": {"type": "str", "required": True},
                    "kind": {"type": "str", "choices": list(KINDS), "default": "owned"},
                    "markers": {"type": "list", "elements": "str", "default": []},
                },
            },
            "user": {"type": "str", "required": True},
            "group": {"type": "str", "required": True},
            "unit_file": {"type": "str", "default": ""},
            "others": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    values = module.params
    directories = [Directory(**one) for one in values["directories"]]
    service = Service.named(values["user"], values["group"], values["unit_file"])
    if problems := [*abandoned_data_problems(directories), *directory_problems(directories, service, values["others"])]:
        module.fail_json(msg="\n".join(problems))
    module.exit_json(owned=[one.path for one in directories if one.kind == "owned"])


if __name__ == "__main__":
    main()
