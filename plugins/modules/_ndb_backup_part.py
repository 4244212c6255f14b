#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_backup_part
short_description: Internal. Manage a data node's part of a backup
description:
  - Runs on the VM of a data node, before and after M(lambdafs.cluster.ndb_backup).
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  state:
    description:
      - V(reserved) aborts and removes the backups of interrupted runs, and records this one.
      - V(packed) replaces the part with compressed pieces of 256 MiB, and frees its disk space as it proceeds.
      - V(uploaded) and V(exported) are the steps of M(lambdafs.cluster._backup_transfer) to S3 and to the control node.
      - V(absent) removes the part.
    type: str
    choices: [reserved, packed, uploaded, exported, absent]
    required: true
  id:
    description: NDB backup ID.
    type: int
    required: true
  data_dir:
    description: Data directory of the data node.
    type: path
    required: true
  marks_dir:
    description: Directory in which backups are recorded until they are removed.
    type: path
    default: /var/lib/lambdafs
  connectstring:
    description: Management servers as C(host:port), separated by commas. Required with O(state=reserved).
    type: str
  files:
    description: The pieces to upload, or the one to export.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the piece.
        type: str
        required: true
      url:
        description: Presigned URL of its object.
        type: str
      headers:
        description: Headers that the URL was signed with.
        type: dict
        default: {}
  dest:
    description: Path of the copy that O(state=exported) writes. The copy gets the same owner as its directory.
    type: path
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
#   free_bytes (with `state=reserved`, not in check mode): Free disk space, less what the redo log has yet to allocate.
#   checkpoint_bytes (with `state=reserved`, not in check mode): Current size of the data node's checkpoints.
#   bytes (with `state=packed`, not in check mode): Size of the part before compression.
#   contents (with `state=packed`, not in check mode): Paths of the files that the data node wrote.
#   files (with `state=packed`, not in check mode): The pieces, each with `name`, `size` and `sha256`.

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.detached_job import JOB_SPEC, run_job
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.backup import abort
from ..module_utils.ndb.cluster_view import query_cluster
from ..module_utils.ndb.disk_usage import checkpoint_bytes
from ..module_utils.ndb.management import ManagementError, parse_connectstring
from ..module_utils.ndb.part_files import PartError
from ..module_utils.ndb.part_saving import SavedPart

_ANSWER_SECONDS = 10.0


def _abort(connectstring: str, backup_id: int) -> None:
    abort(query_cluster(parse_connectstring(connectstring), _ANSWER_SECONDS), backup_id, _ANSWER_SECONDS)


def _work(module: AnsibleModule, progress: Callable[[str], None]) -> dict[str, Any]:
    values, state = module.params, module.params["state"]
    part = SavedPart(Path(values["data_dir"]), Path(values["marks_dir"]), values["id"])
    if module.check_mode:
        return {"changed": True}
    if state == "absent":
        return {"changed": part.remove()}
    if state == "reserved":
        free = part.reserve(partial(_abort, values["connectstring"]))
        return {"changed": True, "free_bytes": free, "checkpoint_bytes": checkpoint_bytes(Path(values["data_dir"]))}
    if state == "packed":
        return {"changed": True, **part.pack(progress)}
    if state == "uploaded":
        part.upload(values["files"], progress)
    else:
        part.export(values["files"][0]["name"], Path(values["dest"]))
    return {"changed": True}


@reports_errors
def main() -> None:
    """Run the module."""
    file = {
        "name": {"type": "str", "required": True},
        "url": {"type": "str", "no_log": True},
        "headers": {"type": "dict", "default": {}},
    }
    states = ["reserved", "packed", "uploaded", "exported", "absent"]
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": states, "required": True},
            "id": {"type": "int", "required": True},
            "data_dir": {"type": "path", "required": True},
            "marks_dir": {"type": "path", "default": "/var/lib/lambdafs"},
            "connectstring": {"type": "str"},
            "files": {"type": "list", "elements": "dict", "default": [], "options": file},
            "dest": {"type": "path"},
            **JOB_SPEC,
        },
        required_if=[("state", "reserved", ["connectstring"]), ("state", "exported", ["dest"])],
        supports_check_mode=True,
    )
    run_job(module, partial(_work, module), (PartError, ManagementError, OSError, ValueError))


if __name__ == "__main__":
    main()
