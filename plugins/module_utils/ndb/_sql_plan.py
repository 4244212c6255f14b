# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_sql has to do, given the state of each host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._steps import hosts_by_step

UNIT = "ndb-sql.service"


def _host_steps(host: Mapping[str, Any], data_nodes: int) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    unit = host["state"]["units"][UNIT]
    engines, counts = (host["status"] or {}).get("query_result", ([], []))
    # An SQL node learns of new data nodes only when it starts
    restart = unit["restart_reasons"] or any(int(row["Value"]) < data_nodes for row in counts)
    return {
        "start": not unit["settled"],
        "restart": restart,
        "wait": not any(row["SUPPORT"] in ("YES", "DEFAULT") for row in engines),
    }


def sql_plan(hosts: Mapping[str, Mapping[str, Any]], data_nodes: int) -> dict[str, Any]:
    """Plan the work on the hosts of a play. It fails if one of them was not inspected.

    Args:
        hosts: by host of the play: `state`, the result of ndb_server_info, and `status`, that of the queries for the
            NDB engine and the number of data nodes. `status` is None until the server was queried.
        data_nodes: the number of data nodes in the inventory.

    Returns:
        `steps`, with the hosts on which each step is pending, and `outdated`, the hosts that do not run with the files
        on disk.
    """
    return {
        "steps": hosts_by_step({name: _host_steps(host, int(data_nodes)) for name, host in hosts.items()}),
        "outdated": [name for name, host in hosts.items() if host["state"]["units"][UNIT]["restart_reasons"]],
    }
