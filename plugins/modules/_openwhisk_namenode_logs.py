#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_namenode_logs
short_description: Internal. Save the NameNodes' logs
description:
  - Writes one file without secrets for each pod, also for pods that are gone.
options:
  max_bytes:
    description: Maximum size of all files together.
    type: int
    required: true
  path:
    description: The directory for the files.
    type: path
    required: true
  since:
    description: Time of the first line, in ISO 8601 with a time zone.
    type: str
    required: true
attributes:
  check_mode:
    support: none
  diff_mode:
    support: none
  idempotent:
    support: none
author:
  - lambdafs.cluster developers (@lambdafs)
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._openwhisk_release
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problems: What could not be read, and why.

from datetime import datetime
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import Release
from ..module_utils.diagnostics.cluster import save_namenode_logs
from ..module_utils.openwhisk.release_module import RELEASE_OPTIONS, run_on_release


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **RELEASE_OPTIONS,
            "max_bytes": {"type": "int", "required": True},
            "path": {"type": "path", "required": True},
            "since": {"type": "str", "required": True},
        },
    )
    given = module.params

    def work(release: Release) -> dict[str, Any]:
        since = datetime.fromisoformat(given["since"]).timestamp()
        saved = save_namenode_logs(release, Path(given["path"]), since, given["max_bytes"], given["timeout"])
        silence = [] if saved.files else [f"no NameNode has logged a line since {given['since']}"]
        return {"changed": bool(saved.files), "problems": saved.problems or silence}

    run_on_release(module, work)


if __name__ == "__main__":
    main()
