# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Capacity and usage of an NDB cluster: data memory, tablespaces, schema objects, and local objects of SQL nodes."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from .disk import disk_of
from .sql_connection import SqlServer, text

_MEMORY = "SELECT node_id, used, total FROM ndbinfo.memoryusage WHERE memory_type = 'Data memory'"
_MEMORY_OF_DATABASES = """
SELECT SUBSTRING_INDEX(COALESCE(parent_fq_name, fq_name), '/', 1),
  SUM(fixed_elem_alloc_bytes + var_elem_alloc_bytes + hash_index_alloc_bytes)
FROM ndbinfo.memory_per_fragment GROUP BY 1
"""
_PRIMARY_ROWS = """
SELECT m.node_id, SUM(m.fixed_elem_alloc_bytes - m.fixed_elem_free_bytes + m.var_elem_alloc_bytes)
FROM ndbinfo.memory_per_fragment AS m JOIN (
  SELECT DISTINCT table_id, fragment_id, current_primary FROM ndbinfo.table_fragments
) AS f ON (f.table_id, f.fragment_id, f.current_primary) = (m.table_id, m.fragment_num, m.node_id)
WHERE m.type IN ('User table', 'System table') GROUP BY 1
"""
_TABLESPACES = """
SELECT TABLESPACE_NAME, SUM((TOTAL_EXTENTS - FREE_EXTENTS) * EXTENT_SIZE), SUM(TOTAL_EXTENTS * EXTENT_SIZE)
FROM information_schema.FILES WHERE ENGINE = 'ndbcluster' AND FILE_TYPE = 'DATAFILE' GROUP BY 1
"""
_CONFIGURATION = """
SELECT p.param_name, MIN(CAST(v.config_value AS UNSIGNED))
FROM ndbinfo.config_values AS v JOIN ndbinfo.config_params AS p ON p.param_number = v.config_param
WHERE p.param_name IN ('MaxNoOfTables', 'MaxNoOfOrderedIndexes', 'MaxNoOfUniqueHashIndexes', 'MaxNoOfAttributes',
  'MinFreePct', 'NoOfReplicas', 'RecoveryWork')
GROUP BY 1
"""
_LOCAL_OBJECTS = """
SELECT TABLE_SCHEMA, TABLE_NAME, IF(TABLE_TYPE = 'VIEW', 'view', CONCAT(ENGINE, ' table'))
  FROM information_schema.TABLES WHERE ENGINE IS NULL OR ENGINE <> 'ndbcluster'
UNION ALL SELECT ROUTINE_SCHEMA, ROUTINE_NAME, LOWER(ROUTINE_TYPE) FROM information_schema.ROUTINES
UNION ALL SELECT TRIGGER_SCHEMA, TRIGGER_NAME, 'trigger' FROM information_schema.TRIGGERS
UNION ALL SELECT EVENT_SCHEMA, EVENT_NAME, 'event' FROM information_schema.EVENTS
"""


@dataclass(frozen=True)
class Space:
    """Used and total bytes."""

    used: int
    total: int


def read_memory(server: SqlServer) -> dict[int, Space]:
    """The data memory of each started data node."""
    return {int(node_id): Space(int(used), int(total)) for node_id, used, total in server.query(_MEMORY)}


def read_free_memory(server: SqlServer) -> int:
    """The data memory that one replica of new rows can use, if they are spread evenly over the node groups."""
    nodes, configuration = read_memory(server).values(), read_configuration(server)
    free = min((node.total * (100 - configuration["MinFreePct"]) // 100 - node.used for node in nodes), default=0)
    return max(free, 0) * -(-len(nodes) // configuration["NoOfReplicas"])


def read_memory_of_databases(server: SqlServer) -> dict[str, int]:
    """The data memory of each database, summed over the data nodes."""
    return {text(name): int(size) for name, size in server.query(_MEMORY_OF_DATABASES)}


def read_primary_rows(server: SqlServer) -> dict[int, int]:
    """The memory of the rows that each data node writes to a backup: those of its primary replicas, without indexes."""
    return {int(node_id): int(size) for node_id, size in server.query(_PRIMARY_ROWS)}


def read_tablespaces(server: SqlServer) -> dict[str, Space]:
    """The tablespaces of tables that are stored on disk, for one data node."""
    return {text(name): Space(int(used), int(total)) for name, used, total in server.query(_TABLESPACES)}


def read_configuration(server: SqlServer) -> dict[str, int]:
    """The parameters of the data nodes that limit a restore."""
    return {text(name): int(value) for name, value in server.query(_CONFIGURATION)}


def checkpoints_of(memory: int, configuration: Mapping[str, int]) -> int:
    """The size that the checkpoints of a data node can reach with this much data memory in use."""
    return disk_of({"DataMemory": str(memory), "RecoveryWork": str(configuration["RecoveryWork"])}).checkpoints


def read_local_objects(server: SqlServer, databases: Collection[str]) -> list[str]:
    """The objects other than NDB tables that this SQL node has in the databases; an NDB backup omits them."""
    rows = [tuple(map(text, row)) for row in server.query(_LOCAL_OBJECTS)]
    return sorted(f"{kind} {database}.{name}" for database, name, kind in rows if database in databases)


def schema_objects(creates: Iterable[str]) -> tuple[int, int]:
    """How many tables and indexes, and how many attributes, NDB needs at least for these CREATE TABLE statements."""
    objects = attributes = 0
    for create in creates:
        objects += 1
        for line in create.split("\n")[1:]:
            key = re.match(r"  (PRIMARY |UNIQUE )?KEY (?:`(?:[^`]|``)*` )?\((.*)\)", line)
            if key:
                indexes = ("USING HASH" not in line) + (key[1] == "UNIQUE ")
                objects += indexes
                attributes += indexes * (key[2].count("`,`") + 2)
            attributes += line.startswith("  `")
    return objects, attributes
