#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: ndb_schema_info
version_added: 0.1.0
short_description: Get the version, tables and drift of the metadata schema in NDB
description:
  - Reports the version and tables of a database, and how they differ from what M(lambdafs.cluster.ndb_schema) would
    create.
  - The scripts are read on the control node.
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
  count_rows:
    description: Whether to count the rows of each table.
    type: bool
    default: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
  - lambdafs.cluster._ndb_database
  - lambdafs.cluster._ndb_database.schema
"""

EXAMPLES = r"""
- name: Get the state of the schema
  lambdafs.cluster.ndb_schema_info:
    login_socket: /run/mysqld/mysqld.sock
    database: vanilla_hopsfs
    deployments: 20
  register: schema
"""

RETURN = r"""
exists:
  description: Whether the database exists.
  returned: success
  type: bool
version:
  description: Version of the database; empty if it has none yet.
  returned: success
  type: str
version_wanted:
  description: Version that the scripts create.
  returned: success
  type: str
current:
  description: Whether the schema is complete and has no drift.
  returned: success
  type: bool
tables:
  description: Tables of the database, except the history and lock tables.
  returned: success
  type: list
  elements: dict
  contains:
    name:
      description: Name of the table.
      type: str
    engine:
      description: Storage engine.
      type: str
    fragments:
      description: Number of partitions.
      type: int
    rows:
      description: Number of rows, or null if O(count_rows=false).
      type: int
drift:
  description: Tables that differ from their definition, with one line per difference.
  returned: success
  type: dict
missing:
  description: Tables that M(lambdafs.cluster.ndb_schema) would create.
  returned: success
  type: list
  elements: str
deferred:
  description: Statements that are deferred until the next format, because they would disrupt running NameNodes.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
surplus:
  description: Tables of deployments whose number is O(deployments) or higher.
  returned: success
  type: list
  elements: str
lock:
  description: The run that holds the schema lock. Empty if the schema is not locked.
  returned: success
  type: str
"""

from dataclasses import asdict

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.schema.module import run_info
from ..module_utils.ndb.schema.spec import SCRIPT_SPEC
from ..module_utils.ndb.sql_connection import sql_module


@reports_errors
def main() -> None:
    """Run and report."""
    module = sql_module({**SCRIPT_SPEC, "count_rows": {"type": "bool", "default": True}})
    module.exit_json(changed=False, **asdict(run_info(module)))


if __name__ == "__main__":
    main()
