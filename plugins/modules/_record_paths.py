#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _record_paths
short_description: Internal. Record paths that the next tasks create
description:
  - C(teardown.yml) deletes them from the user's own machines. Existing paths are not recorded, and neither is anything
    on a host without a deployment's mark.
options:
  paths:
    description: Files, links and directories.
    type: list
    elements: path
    required: true
  checksum:
    description:
      - The content that the files are about to get, as C(sha256:DIGITS). Another content is the user's.
      - With it, the module fails if one of the files exists and is not recorded.
    type: str
    default: ""
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   are_ours: Whether none of the paths belongs to the owner of the host, because each is recorded or does not exist.

import os
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.vms.installed import is_users_file, read_installed, real_path, remember, remember_checksum


@reports_errors
def main() -> None:
    """Run the module."""
    paths = {"type": "list", "elements": "path", "required": True}
    module = AnsibleModule(
        argument_spec={"paths": paths, "checksum": {"type": "str", "default": ""}}, supports_check_mode=True
    )
    files = [Path(path) for path in module.params["paths"] if module.params["checksum"]]
    for file in filter(is_users_file, files):
        module.fail_json(
            msg=f"{file} differs from the deployment's software, and the deployment has not installed it; expected no "
            "file there, or an equal one: move it away, and run the playbook again"
        )
    if not module.check_mode:
        remember(map(Path, module.params["paths"]))
        for file in files:
            remember_checksum(file, module.params["checksum"])
    existing = {real_path(Path(path)) for path in module.params["paths"] if os.path.lexists(path)}
    module.exit_json(changed=False, are_ours=existing <= read_installed().paths)


if __name__ == "__main__":
    main()
