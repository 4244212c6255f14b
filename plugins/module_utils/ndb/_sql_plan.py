# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_sql has to do, given the state of each host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

PENDING = "__ndb_sql_restart_pending"


def _is_settled(variables: Mapping[str, Any]) -> bool:
    """Whether the server has reported that the NDB engine is available, and its unit is enabled and running."""
    engines = variables.get("__ndb_sql_running", {}).get("query_result", [[]])[0]
    return any(row["SUPPORT"] in ("YES", "DEFAULT") for row in engines) and bool(
        variables["_ndb_common_server"]["units"]["ndb-sql.service"]["settled"]
    )


def sql_plan(hosts: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The plan for the hosts of a play. It has `pending` only after each has recorded whether it needs a restart."""
    variables = {host: hostvars[host] for host in hosts}
    if not all(PENDING in variables[host] for host in hosts):
        return {"steady": False}
    pending = [host for host in hosts if variables[host][PENDING]]
    return {"steady": not pending and all(_is_settled(variables[host]) for host in hosts), "pending": pending}
