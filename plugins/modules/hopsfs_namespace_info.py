#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: hopsfs_namespace_info
version_added: 0.1.0
short_description: Internal. Get the format state and inode count of a file system's database
description:
  - Reads the λFS or HopsFS namespace in NDB through an SQL node.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  database: {}
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
  - lambdafs.cluster.ndb_login
  - lambdafs.cluster.ndb_database
"""

EXAMPLES = r"""
- name: Get the state of the namespace
  lambdafs.cluster.hopsfs_namespace_info:
    login_socket: /run/mysqld/mysqld.sock
    database: vanilla_hopsfs
  register: namespace
"""

RETURN = r"""
exists:
  description: Whether the database has the tables that the module queries.
  returned: success
  type: bool
missing:
  description: The required tables that are missing.
  returned: success
  type: list
  elements: str
formatted:
  description: Whether the database is formatted, that is, contains a file system ID or a root inode.
  returned: success
  type: bool
root:
  description: Whether the root inode exists. The first NameNode creates it.
  returned: success
  type: bool
inodes:
  description: Number of inodes, including the root.
  returned: success
  type: int
entries:
  description: Number of inodes in the root directory.
  returned: success
  type: int
unfinished:
  description: The run that started a format and did not record its completion. Empty if there is none.
  returned: success
  type: str
"""

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_namespace import (
    as_result,
    read_namespace,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import (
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
