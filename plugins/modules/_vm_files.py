#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _vm_files
short_description: Internal. Write all files of a service in one call
description:
  - Creates directories and writes small files in the given order.
  - M(ansible.builtin.file) and M(ansible.builtin.copy) do the same, but need a round trip and a Python start for each
    path.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  record:
    description:
      - Whether C(teardown.yml) deletes the paths that this task creates, if the host is one of the user's own machines
        of a deployment. This needs root.
    type: bool
    default: false
  files:
    description: The files and directories.
    type: list
    elements: dict
    required: true
    suboptions:
      path:
        description: Destination path. Missing parent directories are created.
        type: path
        required: true
      state:
        description: Whether the path is a directory or a file.
        type: str
        choices: [directory, file]
        default: file
      content:
        description: Content of the file.
        type: str
        default: ''
      secret:
        description: Whether to hide the content in diffs, results and logs.
        type: bool
        default: false
      force:
        description: Whether to update an existing path. If V(false), it keeps its content, owner and mode.
        type: bool
        default: true
      owner:
        description: Owner of the path. Defaults to the user that runs the module.
        type: str
      group:
        description: Group of the path. Defaults to the group of the user that runs the module.
        type: str
      mode:
        description: Permissions of the path.
        type: raw
        required: true
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   changed_paths: Paths that were created or changed.

from pathlib import Path

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.mixed_secrets import MixedSecretsModule, hide
from ..module_utils.vms.files import ensure
from ..module_utils.vms.installed import remember


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "record": {"type": "bool", "default": False},
            "files": {
                "type": "list",
                "elements": "dict",
                "required": True,
                "options": {
                    "path": {"type": "path", "required": True},
                    "state": {"type": "str", "choices": ["directory", "file"], "default": "file"},
                    "content": {"type": "str", "default": ""},
                    "secret": {"type": "bool", "default": False, "no_log": False},
                    "force": {"type": "bool", "default": True},
                    "owner": {"type": "str"},
                    "group": {"type": "str"},
                    "mode": {"type": "raw", "required": True},
                },
            },
        },
        supports_check_mode=True,
    )
    # Hide only the secrets in results
    hide(module, {one["content"] for one in module.params["files"] if one["secret"] and one["content"]})
    differences = {}
    for wanted in module.params["files"]:
        try:
            if module.params["record"] and not module.check_mode:
                remember([Path(wanted["path"])])
            found = ensure(module, wanted)
        except OSError as error:
            module.fail_json(msg=f"{wanted['path']} cannot be written: {error.strerror}")
        except ValueError as error:
            module.fail_json(msg=str(error))
        if found:
            differences[wanted["path"]] = found
    module.exit_json(
        changed=bool(differences),
        changed_paths=list(differences),
        diff=[difference for found in differences.values() for difference in found],
    )


if __name__ == "__main__":
    main()
