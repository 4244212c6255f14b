# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The problems that the verify entry points of the NDB roles report."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def ndb_node_problems(data_nodes: Mapping[str, Any], others: Mapping[str, Any]) -> list[str]:
    """What is wrong with the nodes, by two results of ndb_cluster_info, of which the second may have been skipped."""
    return [
        *(result["msg"] for result in (data_nodes, others) if not result.get("skipped") and not result.get("met")),
        *(f"data node {one} has no node group yet, expected one" for one in data_nodes.get("newcomer_ids", [])),
        *(
            f"data node {one} runs with an old configuration, expected the newest"
            for one in data_nodes.get("outdated_ids", [])
        ),
    ]


def ndb_schema_problems(schema: Mapping[str, Any]) -> list[str]:
    """What is wrong with a database, by the result of ndb_schema_info."""
    tables = schema["tables"]
    problems = [
        *(f"{name} is missing" for name in schema["missing"]),
        *(f"{name} differs from its version" for name in schema["drift"]),
        *(f"{table['name']} is not in NDB" for table in tables if str(table["engine"]).lower() != "ndbcluster"),
        *(f"{table['name']} has no fragment" for table in tables if table["fragments"] < 1),
    ]
    if schema["version"] != schema["version_wanted"]:
        problems.append(f"the version is {schema['version'] or 'none'}")
    return problems
