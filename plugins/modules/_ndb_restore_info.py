#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_restore_info
short_description: Internal. Check that a backup can be restored into an NDB cluster
description:
  - Fails with every reason why the restore would not succeed, or would drop something that no backup contains.
  - Checks the data nodes, the NDB version, data memory per node, tablespaces, schema limits, database names, the number
    of NameNode deployments, and views, routines, triggers, events and tables of other engines.
  - Run it on every SQL node, since each has its own views and routines.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  connectstring:
    description: Management servers as C(host:port), separated by commas.
    type: str
    required: true
  backup:
    description: The key C(ndb) of the backup's manifest.
    type: dict
    required: true
  drill:
    description: Whether the backup is restored alongside the live databases instead of replacing them.
    type: bool
    default: false
  databases:
    description: The databases that the file systems use.
    type: list
    elements: str
    required: true
  deployments:
    description: Number of NameNode deployments.
    type: int
    required: true
extends_documentation_fragment:
  - lambdafs.cluster._attributes.info
  - lambdafs.cluster._ndb_login
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   filled: Non-empty tables that the restore would replace.
#   checkpoint_bytes: The size that the checkpoints of a data node can reach during the restore or drill.
#   restoring: Whether an earlier restore was interrupted.
#   note: The note that the interrupted restore recorded through `_ndb_tables`, or an empty string.

from collections.abc import Mapping
from typing import Any

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb import usage
from ..module_utils.ndb.cluster_view import query_cluster, unmet_conditions
from ..module_utils.ndb.drill_marks import name_problems
from ..module_utils.ndb.management import parse_connectstring
from ..module_utils.ndb.restore_checks import Target, capacity_problems, largest_checkpoints, replacement_problems
from ..module_utils.ndb.sql_connection import SqlError, SqlServer, login_of, require_pymysql, sql_module
from ..module_utils.ndb.tables import (
    DRILL_PREFIX,
    is_being_restored,
    is_own,
    read_content,
    read_names,
    read_note,
    read_tables,
)
from ..module_utils.ndb.versions import numbers

_ANSWER_SECONDS = 10.0


def _inspect(values: Mapping[str, Any]) -> tuple[list[str], dict[str, Any]]:
    """The problems, and the result."""
    cluster = query_cluster(parse_connectstring(values["connectstring"]), _ANSWER_SECONDS)
    down = unmet_conditions(cluster, "started", [])
    if down:
        return [f"{'; '.join(down)}: start the data nodes with playbooks/start.yml"], {}
    server, backup = SqlServer(login_of(values)), values["backup"]
    grouped = {node.id: node.version for node in cluster.nodes if node.node_group is not None}
    target = Target(
        min(grouped.values(), key=lambda version: numbers(version) or ()),
        {node_id: space for node_id, space in usage.read_memory(server).items() if node_id in grouped},
        usage.read_memory_of_databases(server),
        usage.read_tablespaces(server),
        usage.read_configuration(server),
        read_tables(server),
        usage.read_local_objects(server, backup["databases"]),
    )
    problems = capacity_problems(backup, target, values["drill"])
    if values["drill"]:
        problems += name_problems((DRILL_PREFIX + name for name in backup["databases"]), read_names(server))
    else:
        problems += replacement_problems(backup, target, values["databases"], values["deployments"])
    replaced = [table for table in target.tables if table.database in backup["databases"] and not is_own(table)]
    restoring = is_being_restored(server)
    return problems, {
        "filled": [name for name, content in read_content(server, replaced, False).items() if content.rows],
        "checkpoint_bytes": largest_checkpoints(backup, target, values["drill"]),
        "restoring": restoring,
        "note": read_note(server) if restoring else "",
    }


@reports_errors
def main() -> None:
    """Check and report."""
    module = sql_module(
        {
            "connectstring": {"type": "str", "required": True},
            "backup": {"type": "dict", "required": True},
            "drill": {"type": "bool", "default": False},
            "databases": {"type": "list", "elements": "str", "required": True},
            "deployments": {"type": "int", "required": True},
        }
    )
    require_pymysql(module)
    try:
        problems, result = _inspect(module.params)
    except (SqlError, ValueError) as error:
        problems, result = [str(error)], {}
    if problems:
        module.fail_json(msg="\n".join(problems))
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
