#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _hopsfs_namespace_info
short_description: Internal. Get the format state and inode count of a file system's database
description:
  - Reads the λFS or HopsFS namespace in NDB through an SQL node.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  database: {}
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
  - lambdafs.cluster._ndb_database
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   exists: Whether the database has the tables that the module queries.
#   missing: The required tables that are missing.
#   formatted: Whether the database is formatted, that is, contains a file system ID or a root inode.
#   root: Whether the root inode exists. The first NameNode creates it.
#   inodes: Number of inodes, including the root.
#   entries: Number of inodes in the root directory.
#   unfinished: The run that started a format and did not record its completion. Empty if there is none.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.file_system.hopsfs_namespace import as_result, read_namespace
from ..module_utils.ndb.sql_connection import (
    SqlError,
    SqlServer,
    login_of,
    require_database_name,
    require_pymysql,
    sql_module,
)


@reports_errors
def main() -> None:
    """Run and report."""
    module = sql_module({"database": {"type": "str", "required": True}})
    require_database_name(module, module.params["database"])
    require_pymysql(module)
    server = SqlServer(login_of(module.params))
    try:
        namespace = read_namespace(server, module.params["database"])
    except SqlError as error:
        module.fail_json(msg=str(error))
    finally:
        server.close()
    module.exit_json(changed=False, **as_result(namespace))


if __name__ == "__main__":
    main()
