#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_backup
version_added: 0.2.0
short_description: Take an online backup of an NDB cluster
description:
  - Starts a native NDB backup while the tables remain in use. The backup contains all rows as of its end. Each data
    node writes its part to C(BACKUP/BACKUP-ID) in its data directory.
  - Returns the tables with their definitions, row counts and checksums, so that a restore can be verified.
  - One started data node per node group is enough. The module fails while the schema is being changed or tables are
    being restored.
  - First drops the databases that an interrupted drill left behind.
  - Runs on any host that can reach a management server and an SQL node.
  - C(ansible.mysql.mysql_db) takes logical dumps with C(mysqldump), and cannot start a native NDB backup.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  connectstring:
    description: Management servers as C(host:port), separated by commas.
    type: str
    required: true
  id:
    description: NDB backup ID. The data nodes must not already have a backup with this ID.
    type: int
    required: true
  state:
    description:
      - V(taken) starts the backup and waits for it to finish.
      - V(aborted) aborts an abandoned backup if it is still running. The data nodes remove what they wrote.
    type: str
    choices: [taken, aborted]
    default: taken
  checksums:
    description: Whether to compute a checksum of each table. This reads all rows.
    type: bool
    default: true
  timeout:
    description: Timeout for the backup, in seconds.
    type: float
    default: 7200
  free_bytes:
    description:
      - Free disk space by node ID, for the data nodes whose parts can be collected.
      - If set, the module fails when a started data node is not listed or has too little space.
    type: dict
  checkpoint_bytes:
    description:
      - Current size of the checkpoints by node ID. The space that they can still grow by does not count as free.
    type: dict
    default: {}
extends_documentation_fragment:
  - lambdafs.cluster._detached_job
  - lambdafs.cluster._attributes
  - lambdafs.cluster._ndb_login
attributes:
  diff_mode:
    support: none
    details:
      - Each backup is new, so there is nothing to compare.
  idempotent:
    support: none
    details:
      - Each run creates a backup.
"""

EXAMPLES = r"""
- name: Take a backup
  lambdafs.cluster.ndb_backup:
    connectstring: 10.0.6.227:1186
    login_socket: /run/lambdafs-mysqld/mysqld.sock
    id: 7
"""

RETURN = r"""
version:
  description: NDB version.
  returned: with O(state=taken), not in check mode
  type: str
  sample: 8.4.8
node_ids:
  description: IDs of the data nodes that wrote a part.
  returned: with O(state=taken), not in check mode
  type: list
  elements: int
databases:
  description: The C(CREATE DATABASE) statement of each database.
  returned: with O(state=taken), not in check mode
  type: dict
tables:
  description:
    - All user tables in NDB. C(rows) and C(checksum) are as of the start of the backup.
    - The checksum does not depend on the order of the rows. C(checksum_version) identifies its formula.
    - If C(changed) is true, the table was written to during the backup, and the backup contains between C(min_rows) and
      C(max_rows) of its rows.
  returned: with O(state=taken), not in check mode
  type: list
  elements: dict
  sample:
    - {database: vanilla_hopsfs, name: hdfs_users, create: "CREATE TABLE …", rows: 2, checksum: 4117, changed: false}
memory:
  description: Bytes of data memory in use, summed over all replicas.
  returned: with O(state=taken), not in check mode
  type: int
tablespaces:
  description: Bytes in use in each tablespace, summed over all replicas.
  returned: with O(state=taken), not in check mode
  type: dict
replicas:
  description: Number of replicas.
  returned: with O(state=taken), not in check mode
  type: int
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.detached_job import JOB_SPEC, run_job
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.backup import Refused, abort, as_result, require_whole, take
from ..module_utils.ndb.cluster_view import query_cluster, unmet_conditions
from ..module_utils.ndb.management import ManagementError, parse_connectstring
from ..module_utils.ndb.sql_connection import LOGIN_CHOICE, LOGIN_SPEC, SqlError, SqlServer, login_of, require_pymysql
from ..module_utils.ndb.usage import read_local_objects

_ANSWER_SECONDS = 10.0


def _by_node(sizes: Mapping[str, Any]) -> dict[int, int]:
    return {int(node_id): int(size) for node_id, size in sizes.items()}


def _work(module: AnsibleModule, progress: Callable[[str], None]) -> dict[str, Any]:
    values = module.params
    read = partial(query_cluster, parse_connectstring(values["connectstring"]), _ANSWER_SECONDS)
    if values["state"] == "aborted":
        if not module.check_mode:
            abort(read(), values["id"], _ANSWER_SECONDS)
        return {"changed": True}
    if module.check_mode:
        require_whole(read())
        return {"changed": True}
    free = None if values["free_bytes"] is None else _by_node(values["free_bytes"])
    checkpoints = _by_node(values["checkpoint_bytes"])
    server = SqlServer(login_of(values))
    backup = take(server, read, values["id"], values["checksums"], values["timeout"], free, progress, checkpoints)
    notes = [f"{line}; the backup is complete without it" for line in unmet_conditions(read(), "started", [])]
    unsaved = read_local_objects(server, backup.databases)
    if unsaved:
        notes.append(f"The backup contains NDB tables only, and not {', '.join(unsaved)}: save these with mysqldump")
    return {"changed": True, "notes": notes, **as_result(backup)}


@reports_errors
def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "connectstring": {"type": "str", "required": True},
            "id": {"type": "int", "required": True},
            "state": {"type": "str", "choices": ["taken", "aborted"], "default": "taken"},
            "checksums": {"type": "bool", "default": True},
            "timeout": {"type": "float", "default": 7200},
            "free_bytes": {"type": "dict"},
            "checkpoint_bytes": {"type": "dict", "default": {}},
            **JOB_SPEC,
            **LOGIN_SPEC,
        },
        required_if=[("state", "taken", LOGIN_CHOICE[0], True)],
        mutually_exclusive=LOGIN_CHOICE,
        supports_check_mode=True,
    )
    if module.params["state"] == "taken" and not module.check_mode:
        require_pymysql(module)
    run_job(module, partial(_work, module), (Refused, SqlError, ManagementError, OSError, ValueError))


if __name__ == "__main__":
    main()
