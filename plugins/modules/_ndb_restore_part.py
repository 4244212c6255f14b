#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_restore_part
short_description: Internal. Stage and load a data node's share of a backup
description:
  - Runs on the VM of a data node. A share can contain any number of the backup's parts, so the target cluster may have
    a different number of data nodes than the source cluster.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  state:
    description:
      - V(prepared) checks the free disk space. It keeps the files of the same backup that an interrupted run copied,
        and removes other staged files.
      - V(received) and V(staged) are the steps of M(lambdafs.cluster._backup_transfer), after which the parts are
        verified and unpacked.
      - V(rehearsed) runs C(ndb_restore) on each part without loading a row. It fails if the program cannot start, read
        the part, or connect to the cluster.
      - V(loaded) loads each part into existing tables with C(ndb_restore). After a transient error, such as an
        overload, it retries that part with fewer parallel transactions.
      - V(absent) removes all staged files.
    type: str
    choices: [prepared, received, staged, rehearsed, loaded, absent]
    required: true
  id:
    description: NDB backup ID. Required unless O(state=absent).
    type: int
  data_dir:
    description: Data directory of the data node.
    type: path
    required: true
  files:
    description: The files of the share.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Path of the file in the backup.
        type: str
        required: true
      size:
        description: Size of the file in bytes.
        type: int
        required: true
      sha256:
        description: SHA-256 checksum of the file.
        type: str
        required: true
      url:
        description: Presigned URL from which O(state=staged) downloads the file.
        type: str
  unpacked_bytes:
    description: Space that the compressed parts need when unpacked, for O(state=prepared).
    type: int
    default: 0
  checkpoint_bytes:
    description:
      - The size that the data node's checkpoints can reach, as returned by M(lambdafs.cluster._ndb_restore_info).
      - O(state=prepared) leaves room for that, and for the whole redo log.
    type: int
    default: 0
  src:
    description: A slice of the first entry in O(files), for O(state=received).
    type: path
  offset:
    description: Byte offset of that slice.
    type: int
    default: 0
  program:
    description: Path of C(ndb_restore).
    type: path
  connectstring:
    description: Management servers as C(host:port), separated by commas.
    type: str
  databases:
    description: The databases to load.
    type: list
    elements: str
  prefix:
    description: Prefix for the names of the target databases.
    type: str
    default: ""
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._detached_job
attributes:
  diff_mode:
    support: none
    details:
      - The files are temporary.
  idempotent:
    support: partial
    details:
      - Each state is a step of one run.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   incomplete (with `state=prepared`, not in check mode): For each incomplete file, the number of bytes that were
#     already copied.

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.detached_job import JOB_SPEC, run_job
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.part_files import PartError
from ..module_utils.ndb.part_loading import StagedParts, restore_command


def _work(module: AnsibleModule, progress: Callable[[str], None]) -> dict[str, Any]:
    values, state = module.params, module.params["state"]
    parts = StagedParts(Path(values["data_dir"]), values["id"], values["files"])
    if module.check_mode:
        return {"changed": True}
    if state == "absent":
        return {"changed": parts.remove()}
    if state == "prepared":
        return {"changed": True, "incomplete": parts.prepare(values["unpacked_bytes"], values["checkpoint_bytes"])}
    if state == "received":
        parts.receive(values["files"][0]["name"], Path(values["src"]), values["offset"])
    elif state == "staged":
        parts.stage(progress)
    elif state == "rehearsed":
        parts.dry_run(values["program"], values["connectstring"], progress)
        return {"changed": False}
    else:
        command = restore_command(values["program"], values["connectstring"], values["databases"], values["prefix"])
        parts.load(command, progress)
    return {"changed": True}


@reports_errors
def main() -> None:
    """Run the module."""
    file = {
        "name": {"type": "str", "required": True},
        "size": {"type": "int", "required": True},
        "sha256": {"type": "str", "required": True},
        "url": {"type": "str", "no_log": True},
    }
    states = ["prepared", "received", "staged", "rehearsed", "loaded", "absent"]
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": states, "required": True},
            "id": {"type": "int"},
            "data_dir": {"type": "path", "required": True},
            "files": {"type": "list", "elements": "dict", "default": [], "options": file},
            "unpacked_bytes": {"type": "int", "default": 0},
            "checkpoint_bytes": {"type": "int", "default": 0},
            "src": {"type": "path"},
            "offset": {"type": "int", "default": 0},
            "program": {"type": "path"},
            "connectstring": {"type": "str"},
            "databases": {"type": "list", "elements": "str"},
            "prefix": {"type": "str", "default": ""},
            **JOB_SPEC,
        },
        required_if=[
            *(("state", state, ["id"]) for state in states if state != "absent"),
            ("state", "received", ["src"]),
            ("state", "rehearsed", ["program", "connectstring"]),
            ("state", "loaded", ["program", "connectstring", "databases"]),
        ],
        supports_check_mode=True,
    )
    run_job(module, partial(_work, module), (PartError, OSError))


if __name__ == "__main__":
    main()
