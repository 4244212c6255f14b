#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_tables
short_description: Internal. Create the tables that a backup is restored into
description:
  - Creates the databases and tables of a backup with SQL, so that the target cluster may have a different number of
    data nodes or threads than the source cluster.
  - Rows are loaded one part at a time, and may violate unique keys and foreign keys until the last part is loaded. The
    tables are therefore created without these keys, which are added afterwards.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  state:
    description:
      - V(bare) drops the databases with all their data, and recreates them with empty tables that have no unique keys
        or foreign keys. It sets a marker that flags the restore as incomplete.
      - V(verified) adds the keys, and fails unless each table has the row count and checksum given in O(tables).
        A different checksum is only a warning for a table without C(checksum_version), as in backups of earlier
        releases.
      - V(finished) removes the marker.
      - V(whole) adds the keys and removes the marker without verifying the tables.
      - V(absent) drops the databases.
    type: str
    choices: [bare, verified, finished, whole, absent]
    required: true
  databases:
    description: The C(CREATE DATABASE) statements by database name, as returned by M(lambdafs.cluster.ndb_backup).
    type: dict
    required: true
  tables:
    description: The tables, as returned by M(lambdafs.cluster.ndb_backup).
    type: list
    elements: dict
    default: []
  prefix:
    description:
      - Prefix for the database names, to create a copy alongside the live databases.
      - With a prefix, no marker is set and no keys are added.
      - With V(drill_), the module records the databases that it creates, and drops or replaces no others.
    type: str
    default: ""
  note:
    description: Text to store in the marker with O(state=bare). M(lambdafs.cluster._ndb_restore_info) returns it.
    type: str
    default: ""
  patience:
    description: Seconds to keep retrying a statement after transient errors, such as those during a data node restart.
    type: float
    default: 300
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._detached_job
  - lambdafs.cluster._ndb_login
attributes:
  diff_mode:
    support: none
    details:
      - Use M(lambdafs.cluster.ndb_tables_info) to see what would be dropped.
  idempotent:
    support: partial
    details:
      - O(state=bare) always recreates the tables.
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   summary (with `state=verified`, not in check mode): Summary of the verification.

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.detached_job import JOB_SPEC, run_job
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.drill_marks import NameTaken
from ..module_utils.ndb.row_bounds import checksum_version, compare
from ..module_utils.ndb.sql_connection import SqlError, SqlServer, login_of, require_pymysql, sql_module
from ..module_utils.ndb.tables import Table, TableCreator, read_content, read_tables


def _verify(server: SqlServer, values: Mapping[str, Any], progress: Callable[[str], None]) -> dict[str, Any]:
    saved, prefix = values["tables"], values["prefix"]
    present = read_tables(server, [prefix + name for name in values["databases"]])
    has_checksums = any(table["checksum"] is not None for table in saved)
    found = read_content(server, present, has_checksums, progress, checksum_version(saved))
    result = compare(saved, found, prefix)
    if result.differences:
        lines = "; ".join(result.differences[:5])
        return {"failed": True, "msg": f"{len(result.differences)} tables differ from the backup: {lines}"}
    changed = sum(table["changed"] for table in saved)
    others = f"; {changed} tables were written to during it and are compared by row count" if changed else ""
    doubts = f"; see the warnings for {len(result.doubts)} tables" if result.doubts else ""
    rows = sum(content.rows for content in found.values())
    return {
        "summary": f"{rows} rows in {len(saved)} tables match the backup{others}{doubts}",
        "notes": result.doubts,
    }


def _work(module: AnsibleModule, progress: Callable[[str], None]) -> dict[str, Any]:
    values, state = module.params, module.params["state"]
    tables = [Table(table["database"], table["name"], table["create"]) for table in values["tables"]]
    server = SqlServer(login_of(values))
    creator = TableCreator(server, values["prefix"], values["patience"], module.check_mode, progress)
    if state == "absent":
        creator.remove(values["databases"])
    elif state == "bare":
        creator.create_without_keys(values["databases"], tables, values["note"])
    elif state == "whole":
        creator.finish(tables)
    elif state == "finished":
        creator.remove_mark()
    elif not values["prefix"]:
        creator.add_keys(tables)
    compared = _verify(server, values, progress) if state == "verified" and not module.check_mode else {}
    return {"changed": creator.changed, **compared}


@reports_errors
def main() -> None:
    """Run the module."""
    module = sql_module(
        {
            "state": {"type": "str", "choices": ["bare", "verified", "finished", "whole", "absent"], "required": True},
            "databases": {"type": "dict", "required": True},
            "tables": {"type": "list", "elements": "dict", "default": []},
            "prefix": {"type": "str", "default": ""},
            "note": {"type": "str", "default": ""},
            "patience": {"type": "float", "default": 300},
            **JOB_SPEC,
        }
    )
    require_pymysql(module)
    run_job(module, partial(_work, module), (NameTaken, SqlError))


if __name__ == "__main__":
    main()
