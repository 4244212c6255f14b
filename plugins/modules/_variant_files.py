#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _variant_files
short_description: Internal. Install or delete the software of an experiment's variants on a host
description:
  - Manages C(/var/tmp/lambdafs-variants). A directory of that name that this module has not created is never changed.
options:
  state:
    description: V(present) installs those of O(files) that were uploaded, and does not support check mode.
    type: str
    choices: [present, absent]
    required: true
  files:
    description: The jars and archives, each with C(checksum), C(path) and C(is_archive).
    type: list
    elements: dict
    default: []
attributes:
  check_mode:
    support: partial
    details: Only with O(state=absent).
  diff_mode:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   missing (if `state=present`): The `files` that are neither installed nor uploaded with their checksum. Each has the
#     `dest` to upload it to.

from functools import partial
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.staged_files import STAGE, StageError, install, remove


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "required": True},
            "files": {"type": "list", "elements": "dict", "default": []},
        },
        supports_check_mode=True,
    )
    if module.params["state"] == "absent":
        module.exit_json(changed=remove(Path(STAGE), module.check_mode))
    if module.check_mode:
        module.exit_json(skipped=True, msg="Check mode installs no variant")
    try:
        missing = install(Path(STAGE), module.params["files"], partial(module.run_command, check_rc=True))
    except StageError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, missing=missing)


if __name__ == "__main__":
    main()
