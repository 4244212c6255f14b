#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_sql_probe
short_description: Internal. Write, read and delete a test row through an SQL node
description:
  - Verifies that an account can use the database through an SQL node in the same way as a file system does.
  - The row is written to C(hdfs_path_memcached), which the file systems do not read, and is then deleted.
  - Also reads C(ndbinfo.memoryusage), as NameNodes do at startup.
  - No queries are sent in check mode.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  database: {}
  data_dir:
    description: The data directory of an SQL node on this host, whose generated CA is the default of O(login_ca).
    type: path
  patience:
    description: Seconds to keep retrying after transient errors, such as those during a node restart.
    type: float
    default: 60
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
  - lambdafs.cluster._ndb_database
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   cipher: TLS cipher of the connection. Empty for the Unix socket and in check mode.
#   milliseconds: Time taken to write, read and delete the row. It is 0 in check mode.

from dataclasses import asdict

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.sql_connection import SqlError, login_of, require_database_name, require_pymysql, sql_module
from ..module_utils.ndb.sql_directory import sql_data_dir
from ..module_utils.ndb.sql_probe import ProbeFailed, ProbeResult, probe


@reports_errors
def main() -> None:
    """Run and report."""
    module = sql_module(
        {
            "database": {"type": "str", "required": True},
            "data_dir": {"type": "path"},
            "patience": {"type": "float", "default": 60},
        }
    )
    require_database_name(module, module.params["database"])
    if module.check_mode:
        module.exit_json(changed=False, **asdict(ProbeResult("", 0)))
    require_pymysql(module)
    if (directory := module.params["data_dir"]) and not module.params["login_ca"]:
        module.params["login_ca"] = f"{sql_data_dir(directory)}/ca.pem"
    try:
        result = probe(login_of(module.params), module.params["database"], module.params["patience"])
    except (ProbeFailed, SqlError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, **asdict(result))


if __name__ == "__main__":
    main()
