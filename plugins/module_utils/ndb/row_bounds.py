# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bounds on the row count of a table that is written to during a backup, and verification of restored tables."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from operator import sub
from typing import Any

from .sql_connection import SqlServer, text
from .table_checksums import LEGACY_VERSION
from .tables import Content

_COUNTERS = """
SELECT fq_name, table_id, fragment_num, node_id, tot_key_inserts + tot_key_writes, tot_key_deletes, tot_key_updates
FROM ndbinfo.operations_per_fragment WHERE type = 'User table'
"""
_UNCOMMITTED = """
SELECT tableid, COUNT(*) FROM ndbinfo.cluster_operations
WHERE operation_type IN ('INSERT', 'WRITE', 'UPDATE', 'DELETE') GROUP BY tableid
"""


@dataclass(frozen=True)
class Writes:
    """Upper bounds on the rows that were added to a table, deleted from it, and updated."""

    added: int = 0
    deleted: int = 0
    updated: int = 0


@dataclass(frozen=True)
class Counters:
    """NDB's counts of operations at one time.

    Attributes:
        replicas: by table name, table id, fragment and node.
        uncommitted: by table id, operations that are counted already and take effect later.
    """

    replicas: Mapping[tuple[str, int, int, int], tuple[int, ...]]
    uncommitted: Mapping[int, int]


def read_counters(server: SqlServer) -> Counters:
    """The counters of all tables."""
    replicas = {}
    for name, table_id, fragment, node_id, *counts in server.query(_COUNTERS):
        database, _schema, table = text(name).split("/", 2)
        replicas[f"{database}.{table}", int(table_id), int(fragment), int(node_id)] = tuple(map(int, counts))
    return Counters(replicas, {int(table_id): int(count) for table_id, count in server.query(_UNCOMMITTED)})


def writes_between(before: Counters, after: Counters) -> dict[str, Writes] | None:
    """The writes to each table that had any; None if counters were reset, as by TRUNCATE or a node's restart."""
    if before.replicas.keys() != after.replicas.keys():
        return None
    # Every replica of a fragment counts the same write
    fragments: dict[tuple[str, int, int], list[int]] = {}
    for key, counts in after.replicas.items():
        grown = list(map(sub, counts, before.replicas[key]))
        if min(grown) < 0:
            return None
        fragments[key[:3]] = list(map(max, grown, fragments.get(key[:3], grown)))
    totals: dict[str, Counter[int]] = {}
    for (name, table_id, _fragment), grown in fragments.items():
        total = totals.setdefault(name, Counter(dict.fromkeys(range(3), before.uncommitted.get(table_id, 0))))
        total.update(dict(enumerate(grown)))
    return {name: Writes(total[0], total[1], total[2]) for name, total in totals.items() if any(total.values())}


def bounds(rows: int, writes: Writes) -> tuple[int, int]:
    """The minimum and maximum row count of a table that had `rows` at some time during these writes."""
    return max(rows - writes.deleted, 0), rows + writes.added


@dataclass(frozen=True)
class Comparison:
    """One line for each table that is wrong, and one for each that a backup of an earlier release leaves in doubt."""

    differences: list[str]
    doubts: list[str]


def checksum_version(tables: Sequence[Mapping[str, Any]]) -> int:
    """The version of the checksums in a manifest's tables; formats 1 and 2 do not state it."""
    return int(tables[0].get("checksum_version", LEGACY_VERSION)) if tables else LEGACY_VERSION


def compare(tables: Sequence[Mapping[str, Any]], found: Mapping[str, Content], prefix: str) -> Comparison:
    """Compare restored tables with those of a manifest."""
    result = Comparison([], [])
    for table in tables:
        name = f"{table['database']}.{table['name']}"
        content, rows = found.get(prefix + name), table["rows"]
        if content is None:
            result.differences.append(f"{name} is missing")
        elif not table["changed"]:
            if content.rows != rows:
                result.differences.append(f"{name} has {content.rows} rows instead of {rows}")
            elif table["checksum"] in (None, content.checksum):
                continue
            elif checksum_version(tables) == LEGACY_VERSION:
                result.doubts.append(
                    f"{name} has the expected {rows} rows but a different checksum; in backups of earlier releases,"
                    " the checksum of a table with NULL values can differ although the rows are equal"
                )
            else:
                result.differences.append(f"{name} has a different checksum")
        elif "min_rows" in table:
            if not table["min_rows"] <= content.rows <= table["max_rows"]:
                expected = f"{table['min_rows']} to {table['max_rows']}"
                result.differences.append(f"{name} has {content.rows} rows instead of {expected}")
        elif content.rows * 2 < rows:
            result.doubts.append(
                f"{name} has {content.rows} rows, and had {rows} when the backup began; backups of earlier releases do"
                " not record how many were deleted meanwhile"
            )
    return result
