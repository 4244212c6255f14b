#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_sql_password
short_description: Internal. Rotate the password of a MySQL account without downtime
description:
  - Sets a new password for an account on an SQL node. The old password remains valid until a run with O(discard_old).
  - Does nothing if the account does not exist.
  - C(ansible.mysql.mysql_user) does not support MySQL's dual passwords, so a change there invalidates the old
    password immediately.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  name:
    description: Name of the account.
    type: str
    required: true
  host:
    description: Host part of the account.
    type: str
    default: '%'
  password:
    description: The new password. If empty, the password is not changed.
    type: str
    default: ''
  salt:
    description: >-
      A 20-character salt that is used to compare the password with the stored hash. It must be the same on every run.
    type: str
    default: ''
  discard_old:
    description: Whether to discard the old password. Enable it once every client has the new one.
    type: bool
    default: false
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._ndb_login
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   exists: Whether the account exists.
#   is_current (when `password` is given and the account exists): Whether the account already had the given password
#     before the module ran.
#   old_valid: Whether an old password was also valid before the module ran.
#   age_days: Age of the password in days before the module ran.

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb import sql_password as passwords
from ..module_utils.ndb.sql_connection import SqlError, SqlServer, login_of, require_pymysql, sql_module

_SALT_LENGTH = 20


@reports_errors
def main() -> None:
    """Run and report."""
    module = sql_module(
        {
            "name": {"type": "str", "required": True},
            "host": {"type": "str", "default": "%"},
            "password": {"type": "str", "default": "", "no_log": True},
            "salt": {"type": "str", "default": ""},
            "discard_old": {"type": "bool", "default": False, "no_log": False},
        }
    )
    require_pymysql(module)
    values = module.params
    if values["password"] and len(values["salt"]) != _SALT_LENGTH:
        module.fail_json(msg=f"salt has {len(values['salt'])} characters, expected {_SALT_LENGTH}: correct it")
    server = SqlServer(login_of(values))
    change = ""
    reported: dict[str, bool] = {}
    try:
        found = passwords.read(server, values["name"], values["host"])
        if found and values["password"]:
            reported["is_current"] = passwords.is_current(found, values["password"], values["salt"])
        if found:
            change = passwords.statement(found, values["password"], values["salt"], values["discard_old"])
        if change and not module.check_mode:
            server.execute(change, [values["name"], values["host"]])
    except SqlError as error:
        module.fail_json(msg=str(error))
    finally:
        server.close()
    does = "discard the old password" if "DISCARD" in change else "set a new password and retain the old one"
    module.exit_json(
        changed=bool(change),
        exists=found is not None,
        old_valid=bool(found and found.old_valid),
        age_days=found.age_days if found else 0,
        **reported,
        diff={"prepared": f"{values['name']}@{values['host']}: {does}\n"} if change else {},
    )


if __name__ == "__main__":
    main()
