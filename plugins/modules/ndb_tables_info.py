#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_tables_info
version_added: 0.2.0
short_description: Get the row counts of the tables in an NDB cluster
description:
  - Counts the rows of all user tables in NDB, and optionally computes their checksums.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  databases:
    description: The databases whose tables are counted. Defaults to all databases.
    type: list
    elements: str
    default: []
  checksums:
    description: Whether to compute a checksum of each table. This reads all rows.
    type: bool
    default: false
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
"""

EXAMPLES = r"""
- name: Count the rows
  lambdafs.cluster.ndb_tables_info:
    login_socket: /run/lambdafs-mysqld/mysqld.sock
    databases: [vanilla_hopsfs]
"""

RETURN = r"""
tables:
  description: >-
    Row count and checksum of each table, by database and table name. The checksum is null if it was not requested.
  returned: success
  type: dict
  sample: {"vanilla_hopsfs.hdfs_users": {"rows": 2, "checksum": null}}
filled:
  description: Non-empty tables, except the schema's history and lock tables.
  returned: success
  type: list
  elements: str
restoring:
  description: Whether a restore is running or was interrupted.
  returned: success
  type: bool
"""

from dataclasses import asdict

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.sql_connection import SqlError, SqlServer, login_of, require_pymysql, sql_module
from ..module_utils.ndb.tables import is_being_restored, is_own, read_content, read_tables


@reports_errors
def main() -> None:
    """Count and report."""
    module = sql_module(
        {
            "databases": {"type": "list", "elements": "str", "default": []},
            "checksums": {"type": "bool", "default": False},
        }
    )
    values = module.params
    require_pymysql(module)
    try:
        server = SqlServer(login_of(values))
        tables = read_tables(server, values["databases"])
        content = read_content(server, tables, values["checksums"])
        restoring = is_being_restored(server)
    except SqlError as error:
        module.fail_json(msg=str(error))
    module.exit_json(
        changed=False,
        tables={name: asdict(found) for name, found in content.items()},
        filled=[table.full_name for table in tables if content[table.full_name].rows and not is_own(table)],
        restoring=restoring,
    )


if __name__ == "__main__":
    main()
