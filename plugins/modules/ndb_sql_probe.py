#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_sql_probe
version_added: 0.1.0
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
    version_added: 0.8.0
  patience:
    description: Seconds to keep retrying after transient errors, such as those during a node restart.
    type: float
    default: 60
extends_documentation_fragment:
  - lambdafs.cluster.attributes.info
  - lambdafs.cluster.ndb_login
  - lambdafs.cluster.ndb_database
"""

EXAMPLES = r"""
- name: Verify that the file system account can use the database
  lambdafs.cluster.ndb_sql_probe:
    login_host: 10.0.1.10
    login_user: hops
    login_password: "{{ vault_hops_password }}"
    database: vanilla_hopsfs
"""

RETURN = r"""
cipher:
  description: TLS cipher of the connection. Empty for the Unix socket and in check mode.
  returned: success
  type: str
milliseconds:
  description: Time taken to write, read and delete the row. It is 0 in check mode.
  returned: success
  type: float
"""

from dataclasses import asdict

from ansible_collections.lambdafs.cluster.plugins.module_utils._failure_message import reports_errors
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._sql_directory import sql_data_dir
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import (
    SqlError,
    login_of,
    require_database_name,
    require_pymysql,
    sql_module,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_probe import ProbeFailed, ProbeResult, probe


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
