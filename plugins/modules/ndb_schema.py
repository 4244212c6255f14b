#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_schema
version_added: 0.1.0
short_description: Create and upgrade the metadata schema in NDB
description:
  - Creates the database with all λFS and HopsFS tables, including the tables of each NameNode deployment.
  - Upgrades an older database one version at a time, and adopts a database that was created by HopsFS's own scripts,
    which it recognizes by its structure. Rows are preserved.
  - The scripts are read on the control node. Versions are recorded in the Flyway history table, so the database is
    compatible with Flyway.
  - A lock in the database serializes concurrent runs across all SQL nodes. To finish an interrupted run, run the module
    again.
  - In check mode, the module lists the statements. If no SQL node responds, it lists those for an empty database.
  - C(ansible.mysql.mysql_db) can import scripts, but does not track schema versions, resume an interrupted import or
    detect drift.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  database: {}
  deployments: {}
  scripts: {}
  files:
    description: Names and contents of the scripts. The action plugin sets this option from O(scripts).
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the file.
        type: str
        required: true
      content:
        description: Content of the file.
        type: str
        required: true
  prune:
    description:
      - Whether to drop the tables of deployments whose number is O(deployments) or higher.
      - A table that contains rows is dropped only if it is listed in O(confirm_loss).
    type: bool
    default: false
  confirm_loss:
    description:
      - Tables whose rows may be deleted. Like the HopsFS upgrades, some upgrades drop or truncate tables.
      - If such a table contains rows and is not listed here, the module fails without making changes.
    type: list
    elements: str
    default: []
  on_drift:
    description:
      - What to do if tables differ from the definition for the database's version, for example if an index is missing.
      - V(fail) lists the differences and makes no changes. V(warn) lists them and continues.
    type: str
    choices: [fail, warn]
    default: fail
  before_format:
    description:
      - Whether the file system is about to be formatted. If so, the statements in RV(deferred) are also executed.
      - NameNodes that are running must be restarted afterwards.
    type: bool
    default: false
    version_added: 0.2.0
  patience:
    description: Seconds to keep retrying a statement after transient errors, such as those during a node restart.
    type: float
    default: 300
  lock_timeout:
    description: Seconds to wait for another run that is changing the same schema.
    type: float
    default: 600
  lock_expiry:
    description: Seconds without a heartbeat after which the lock of another run expires.
    type: float
    default: 30
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._ndb_login
  - lambdafs.cluster._ndb_database
  - lambdafs.cluster._ndb_database.schema
"""

EXAMPLES = r"""
- name: Create the schema for twenty deployments
  lambdafs.cluster.ndb_schema:
    login_socket: /run/mysqld/mysqld.sock
    database: vanilla_hopsfs
    deployments: 20

- name: Scale down to ten deployments
  lambdafs.cluster.ndb_schema:
    login_host: 10.0.1.10
    login_user: admin
    login_password: "{{ vault_ndb_password }}"
    login_ca: /etc/ssl/ndb-ca.pem
    database: vanilla_hopsfs
    deployments: 10
    prune: true
"""

RETURN = r"""
statements:
  description: Statements that were executed, or would be executed in check mode, in order.
  returned: success
  type: list
  elements: str
version:
  description: Version of the database after the run, or in check mode the version it would have.
  returned: success
  type: str
  sample: 3.2.0.0.1
version_before:
  description: Version before the run. Empty if the database was empty or its creation was interrupted.
  returned: success
  type: str
adopted:
  description: Whether a database that was created by other means was adopted.
  returned: success
  type: bool
drift:
  description: Tables that differ from their definition, with one line per difference.
  returned: success
  type: dict
deferred:
  description: Statements that are deferred until the next format, because they would disrupt running NameNodes.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
surplus:
  description: Tables of deployments whose number is O(deployments) or higher, as found before the run.
  returned: success
  type: list
  elements: str
"""

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.schema.module import run_schema
from ..module_utils.ndb.schema.spec import SCRIPT_SPEC
from ..module_utils.ndb.sql_connection import sql_module


@reports_errors
def main() -> None:
    """Run and report."""
    module = sql_module(
        {
            **SCRIPT_SPEC,
            "prune": {"type": "bool", "default": False},
            "confirm_loss": {"type": "list", "elements": "str", "default": []},
            "on_drift": {"type": "str", "choices": ["fail", "warn"], "default": "fail"},
            "before_format": {"type": "bool", "default": False},
            "patience": {"type": "float", "default": 300},
            "lock_timeout": {"type": "float", "default": 600},
            "lock_expiry": {"type": "float", "default": 30},
        }
    )
    module.exit_json(**run_schema(module))


if __name__ == "__main__":
    main()
