#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _install_tree
short_description: Internal. Move an unpacked archive into place, and record its files
description:
  - If O(dest) exists, as after a teardown that has left a user's files there, it gets only the files that it lacks.
  - Nothing is moved if a file there differs from the archive's, or is further code. Other files cause a warning.
options:
  src:
    description: The unpacked directory.
    type: path
    required: true
  dest:
    description: The installation directory.
    type: path
    required: true
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problem: Why nothing was moved, with the remedy; otherwise empty.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.advice import abridged
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.software.tree import find_leftovers, install_tree


@reports_errors
def main() -> None:
    """Run the module."""
    path = {"type": "path", "required": True}
    module = AnsibleModule(argument_spec={"src": path, "dest": path}, supports_check_mode=True)
    source, destination = Path(module.params["src"]), Path(module.params["dest"])
    if module.check_mode:
        module.exit_json(changed=True, problem="")
    if not source.is_dir():
        module.fail_json(msg=f"the archive has no directory {source.name}, expected that as its top one: replace it")
    leftovers = find_leftovers(source, destination)
    if names := [str(path) for path in leftovers.conflicting]:
        problem = (
            f"found {abridged(names, 10)}, which the archive has with other content or not at all; expected "
            f"{destination} to equal the archive: move these out of that directory, and run again"
        )
        module.exit_json(changed=False, problem=problem)
    if names := [str(path) for path in leftovers.others]:
        module.warn(f"{destination} already has files that are not in its archive, which stay: {abridged(names, 5)}")
    module.exit_json(changed=install_tree(source, destination), problem="")


if __name__ == "__main__":
    main()
