#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_marks_info
version_added: 0.3.0
short_description: Internal. Check an SQL node for an unfinished restore or password rotation
description:
  - This module is internal to the collection's roles and may change in any release.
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
  - lambdafs.cluster.attributes.info
"""

EXAMPLES = r"""
- name: Check for an unfinished restore
  lambdafs.cluster._ndb_marks_info:
    account: user
"""

RETURN = r"""
problem:
  description: Why the host could not be inspected. The other values are then missing.
  returned: if the host is unreachable, or the module cannot run there
  type: str
serves:
  description: Whether the SQL node responded.
  returned: success
  type: bool
restoring:
  description: Whether a restore is running or was interrupted.
  returned: success
  type: bool
note:
  description: The note of that restore, which may be empty. It is null if it cannot be read.
  returned: success
  type: str
old_password:
  description: Whether the account also accepts its previous password.
  returned: success
  type: bool
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._marks import read_marks
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_directory import sql_data_dir
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import PYMYSQL_ERROR, Login, SqlServer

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
