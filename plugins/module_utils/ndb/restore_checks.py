# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a backup can be restored into a cluster, or drilled in it: one line for each problem."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .part_files import mib
from .tables import Table
from .usage import Space, checkpoints_of, schema_objects
from .versions import numbers

_DEPLOYMENT_TABLE = re.compile(r"write_acks_deployment(\d+)")
_TABLESPACE = re.compile(r"TABLESPACE `([^`]+)`")
_OBJECT_LIMITS = ("MaxNoOfTables", "MaxNoOfOrderedIndexes", "MaxNoOfUniqueHashIndexes")
_SYSTEM_DATABASES = ("mysql", "sys")


@dataclass(frozen=True)
class Target:
    """The cluster that gets the rows.

    Attributes:
        version: the oldest that a data node runs.
        memory: of each data node that is in a node group.
        memory_of_databases: summed over the data nodes.
        tablespaces: by name.
        configuration: parameters of the data nodes.
        tables: all of NDB's tables.
        local_objects: views, routines and the like in the databases of the backup.
    """

    version: str
    memory: Mapping[int, Space]
    memory_of_databases: Mapping[str, int]
    tablespaces: Mapping[str, Space]
    configuration: Mapping[str, int]
    tables: Sequence[Table]
    local_objects: Sequence[str]


def capacity_problems(backup: Mapping[str, Any], target: Target, is_drill: bool) -> list[str]:
    """Why the backup does not fit in the cluster: alongside its databases in a drill, otherwise replacing them."""
    problems = [*_memory(backup, target, is_drill), *_tablespaces(backup, target, is_drill)]
    problems += _schema_limits(backup, target, is_drill)
    if (numbers(backup["version"]) or ()) > (numbers(target.version) or ()):
        problems.append(
            f"The backup is from NDB {backup['version']}, expected the cluster's version {target.version} or older: "
            "upgrade the cluster first"
        )
    return problems


def replacement_problems(
    backup: Mapping[str, Any], target: Target, databases: Sequence[str], deployments: int
) -> list[str]:
    """What a restore would destroy unsaved, or leave unusable for a deployment with these settings."""
    problems = []
    absent = sorted(set(databases) - set(backup["databases"]))
    if absent:
        problems.append(
            f"The backup contains the databases {', '.join(backup['databases'])}, expected {', '.join(absent)}, which "
            "the SQL nodes serve: set ndb_sql_database and ndb_sql_further_databases to those of the backup"
        )
    matches = [_DEPLOYMENT_TABLE.fullmatch(one["name"]) for one in backup["tables"] if one["database"] in databases]
    saved = max((int(found[1]) + 1 for found in matches if found), default=0)
    if saved > deployments:
        problems.append(
            f"The backup has tables for {saved} NameNode deployments, expected at most {deployments}: set"
            f" lambdafs_namenode_deployments to {saved} and run site.yml first"
        )
    if target.local_objects:
        problems.append(
            f"Found {', '.join(target.local_objects)}, which no backup contains and the restore would drop; expected "
            "NDB tables only: move them to another database, or save them with mysqldump and drop them"
        )
    return problems


def largest_checkpoints(backup: Mapping[str, Any], target: Target, is_drill: bool) -> int:
    """The size that a data node's checkpoints can reach before or after the backup is loaded."""
    used, loaded = max(memory.used for memory in target.memory.values()), _per_node(backup["memory"], backup, target)
    memory = used + loaded if is_drill else max(used, _kept(backup, target) + loaded)
    return checkpoints_of(memory, target.configuration)


def _kept(backup: Mapping[str, Any], target: Target) -> int:
    """The memory per data node of the databases that a restore does not replace."""
    replaced = (*_SYSTEM_DATABASES, *backup["databases"])
    return sum(size for name, size in target.memory_of_databases.items() if name not in replaced) // len(target.memory)


def _per_node(size: int, backup: Mapping[str, Any], target: Target) -> int:
    """Convert bytes summed over the backup's replicas to bytes per data node of the target."""
    replicas = target.configuration["NoOfReplicas"]
    return size * replicas // int(backup.get("replicas", replicas)) // len(target.memory)


def _memory(backup: Mapping[str, Any], target: Target, is_drill: bool) -> Iterator[str]:
    needed, kept = _per_node(backup["memory"], backup, target), _kept(backup, target)
    reserve = target.configuration["MinFreePct"]
    for node_id, memory in sorted(target.memory.items()):
        free = max(memory.total * (100 - reserve) // 100 - (memory.used if is_drill else kept), 0)
        if free < needed:
            yield (
                f"Data node {node_id} has {mib(free)} of DataMemory available after NDB's reserve of {reserve} %,"
                f" expected {mib(needed)}: raise ndb_mgmd_data_memory, or use a larger deployment"
            )


def _tablespaces(backup: Mapping[str, Any], target: Target, is_drill: bool) -> Iterator[str]:
    for name in sorted({name for table in backup["tables"] for name in _TABLESPACE.findall(table["create"])}):
        space = target.tablespaces.get(name)
        if space is None:
            yield f"The cluster has no tablespace {name}, expected it for the tables on disk: run site.yml first"
            continue
        needed = _per_node(backup.get("tablespaces", {}).get(name, 0), backup, target)
        free = space.total - (space.used if is_drill else 0)
        if free < needed:
            yield (
                f"The tablespace {name} has {mib(free)} available, expected {mib(needed)}: enlarge it with ALTER"
                f" TABLESPACE {name} ADD DATAFILE"
            )


def _schema_limits(backup: Mapping[str, Any], target: Target, is_drill: bool) -> Iterator[str]:
    kept = [table.create for table in target.tables if is_drill or table.database not in backup["databases"]]
    objects, attributes = schema_objects([*kept, *(table["create"] for table in backup["tables"])])
    limit = sum(target.configuration[name] for name in _OBJECT_LIMITS)
    if objects > limit:
        yield (
            f"NDB allows {limit} tables and indexes, expected {objects}: raise ndb_mgmd_max_tables and"
            " ndb_mgmd_max_ordered_indexes, and run site.yml"
        )
    if attributes > target.configuration["MaxNoOfAttributes"]:
        yield (
            f"NDB allows {target.configuration['MaxNoOfAttributes']} attributes, expected {attributes}: raise"
            " ndb_mgmd_max_attributes, and run site.yml"
        )
