# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turns the results of the status role's tasks into the input of the status report."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any


def status_schema(
    schema: Mapping[str, Any], namespaces: Iterable[Mapping[str, Any]], settings: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the state of the schema and of the file systems in it; empty if the schema was not queried.

    Args:
        schema: the result of ndb_schema_info.
        namespaces: the results of _hopsfs_namespace_info, in a loop over the databases.
        settings: the schema's `database`, the number of `deployments`, the database of each of the `file_systems`,
            and the `drivers` of each.
    """
    if "version" not in schema:
        return {}
    # Only a driver formats a database, so that of a file system which the deployment omits stays empty
    used = {settings["file_systems"][name] for name, hosts in settings["drivers"].items() if hosts}
    return {
        "database": settings["database"],
        "version": schema["version"],
        "tables": len(schema["tables"]),
        "deployments": settings["deployments"],
        "problems": [
            *(f"{table} is missing" for table in schema["missing"]),
            *(f"{table} differs" for table in schema["drift"]),
        ],
        "file_systems": [
            {
                "database": result["item"],
                "systems": [name for name, database in settings["file_systems"].items() if database == result["item"]],
                **{key: result[key] for key in ("formatted", "inodes", "unfinished")},
            }
            for result in namespaces
            if "formatted" in result
            and (result["formatted"] or result["unfinished"] or result["item"] in used or not used)
        ],
    }
