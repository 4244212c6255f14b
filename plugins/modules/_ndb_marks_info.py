#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_marks_info
short_description: Internal. Check an SQL node for an unfinished restore or password rotation
description:
  - Works whether or not the SQL node is installed or running. An unreachable host is a result, not a failure.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  login_socket:
    description: The socket of the SQL node.
    type: path
    default: /run/lambdafs-mysqld/mysqld.sock
  data_dir:
    description: The data directory of the SQL node.
    type: path
    default: /var/lib/ndb-sql/data
  account:
    description: Name of the file systems' account.
    type: str
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   problem (if the host is unreachable, or the module cannot run there): Why the host could not be inspected. The other
#     values are then missing.
#   serves: Whether the SQL node responded.
#   file_systems (if it responded): The databases that have the schema of a file system, without those of a drill.
#   restoring: Whether a restore is running or was interrupted.
#   note: The note of that restore, which may be empty. It is null if it cannot be read.
#   old_password: Whether the account also accepts its previous password.

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.marks import read_marks
from ..module_utils.ndb.sql_connection import PYMYSQL_ERROR, Login, SqlServer
from ..module_utils.ndb.sql_directory import sql_data_dir

ARGUMENT_SPEC = {
    "login_socket": {"type": "path", "default": "/run/lambdafs-mysqld/mysqld.sock"},
    "data_dir": {"type": "path", "default": "/var/lib/ndb-sql/data"},
    "account": {"type": "str", "required": True},
}


@reports_errors
def main() -> None:
    """Inspect and report."""
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    values = module.params
    server = None if PYMYSQL_ERROR else SqlServer(Login(socket=values["login_socket"]))
    module.exit_json(changed=False, **read_marks(server, Path(sql_data_dir(values["data_dir"])), values["account"]))


if __name__ == "__main__":
    main()
