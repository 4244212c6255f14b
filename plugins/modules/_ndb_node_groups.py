#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _ndb_node_groups
short_description: Internal. Create node groups and redistribute data after adding NDB data nodes
description:
  - Creates node groups from started data nodes that have none, and then redistributes the rows of every table across
    all node groups online with C(ALTER TABLE … REORGANIZE PARTITION).
  - The remaining work is determined from the live cluster, so the next run finishes an interrupted one. A run with
    nothing to do sends a single query.
  - Runs on any host that can reach a management server and an SQL node.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  connectstring:
    description: Management servers as C(host:port), separated by commas.
    type: str
    required: true
  replicas:
    description: Number of data nodes per node group.
    type: int
    default: 2
  answer_timeout:
    description: Seconds to wait for each response from a management server.
    type: float
    default: 60
  patience:
    description: Seconds to keep retrying a statement after transient errors, such as those during a data node restart.
    type: float
    default: 300
extends_documentation_fragment:
  - lambdafs.cluster._attributes
  - lambdafs.cluster._ndb_login
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   reason (in check mode, when the cluster is not ready to be expanded): Why check mode could not determine the
#     changes.
#   created_groups: The data node IDs of each node group that was created. In check mode the groups are labeled as new.
#   moved_tables: Tables that were redistributed.
#   fixed_tables: Tables that NDB cannot redistribute because they were created with an explicit number of partitions.
#   unmoved_indexes: Unique indexes that are not distributed across all node groups. Recreate them to redistribute them.

from collections.abc import Callable

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.ndb.cluster_view import Cluster, node_groups, query_cluster, unmet_conditions
from ..module_utils.ndb.management import Management, ManagementError, parse_connectstring
from ..module_utils.ndb.node_groups import (
    SPREAD_QUERY,
    NotReady,
    Place,
    Spread,
    as_result,
    move_all,
    new_groups,
    parse_places,
    sort_out,
)
from ..module_utils.ndb.sql_connection import (
    PYMYSQL_ERROR,
    SqlError,
    SqlServer,
    login_of,
    require_pymysql,
    retry,
    sql_module,
)

# The server's error for a table with an explicit number of partitions
NOT_REORGANIZED = 1511


def create_groups(cluster: Cluster, groups: list[list[int]], timeout: float) -> dict[str, list[int]]:
    """Create the node groups, and return the node IDs by group number."""
    created: dict[str, list[int]] = {}
    if groups and cluster.view:
        with Management(cluster.view.address, timeout) as server:
            for ids in groups:
                created[str(server.create_node_group(ids))] = ids
    return created


def group_count(cluster: Cluster) -> int:
    """The number of node groups that have a connected node."""
    return len(set(node_groups(cluster.nodes)) - {"none"})


def plan(module: AnsibleModule, cluster: Cluster, groups: list[list[int]], read: Callable[[], list[Place]]) -> None:
    """Exit the module with the planned changes."""
    left = sort_out(read(), group_count(cluster) + len(groups))
    moved = [place.name for place in left.to_move]
    planned = {f"new {number}": ids for number, ids in enumerate(groups, start=1)}
    module.exit_json(changed=bool(groups or moved), **as_result(planned, moved, left))


def grow(module: AnsibleModule) -> None:
    """Create node groups, redistribute the tables, and exit the module."""
    values = module.params
    addresses = parse_connectstring(values["connectstring"])
    cluster = query_cluster(addresses, values["answer_timeout"])
    missing = unmet_conditions(cluster, "answering", [])
    if missing:
        raise NotReady(missing[0])
    groups = new_groups(cluster.nodes, values["replicas"])
    server = SqlServer(login_of(values))

    def read() -> list[Place]:
        return parse_places(retry(lambda: server.query(SPREAD_QUERY), values["patience"]))

    if module.check_mode:
        plan(module, cluster, groups, read)
    created = create_groups(cluster, groups, values["answer_timeout"])

    def execute(statement: str) -> bool:
        try:
            retry(lambda: server.execute(statement), values["patience"])
        except SqlError as error:
            if error.number != NOT_REORGANIZED:
                raise
            return False
        return True

    moved, left = move_all(read, execute, group_count(cluster) + len(created))
    module.exit_json(changed=bool(created or moved), **as_result(created, moved, left))


@reports_errors
def main() -> None:
    """Run the module."""
    module = sql_module(
        {
            "connectstring": {"type": "str", "required": True},
            "replicas": {"type": "int", "default": 2},
            "answer_timeout": {"type": "float", "default": 60},
            "patience": {"type": "float", "default": 300},
        }
    )
    if not module.check_mode:
        require_pymysql(module)
    try:
        if PYMYSQL_ERROR:
            raise NotReady("the Python package PyMySQL is not installed yet")
        grow(module)
    except (NotReady, SqlError, ManagementError, OSError, ValueError) as error:
        if not module.check_mode:
            module.fail_json(msg=str(error))
        # Before the first run there is no management server or SQL node, and check mode has not started new nodes
        module.exit_json(changed=False, reason=str(error), **as_result({}, [], Spread([], [], [])))


if __name__ == "__main__":
    main()
