# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Expands a cluster online: creates node groups from new data nodes, and redistributes the tables.

The remaining work is read from the live cluster each time, so a run can be interrupted at any step.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .management import Node
from .sql_connection import quoted

# Node groups by table (type 2) and unique index (type 3), as reported by the data nodes
SPREAD_QUERY = """
SELECT o.fq_name, p.fq_name, MAX(i.partition_balance), COUNT(DISTINCT m.group_id)
FROM (SELECT DISTINCT type, id, parent_obj_id, fq_name FROM ndbinfo.dict_obj_info WHERE type IN (2, 3)) o
LEFT JOIN (SELECT DISTINCT id, fq_name FROM ndbinfo.dict_obj_info WHERE type = 2) p
  ON p.id = o.parent_obj_id AND o.type = 3
JOIN (SELECT DISTINCT table_id, partition_balance FROM ndbinfo.table_info) i ON i.table_id = o.id
JOIN (SELECT DISTINCT table_id, current_primary FROM ndbinfo.table_fragments) f ON f.table_id = o.id
JOIN (SELECT DISTINCT node_id, group_id FROM ndbinfo.membership) m ON m.node_id = f.current_primary
GROUP BY o.type, o.id, o.fq_name, p.fq_name
"""
# MySQL's and NDB's own tables stay where they are
_OWN_DATABASES = frozenset({"mysql", "sys", "ndbinfo"})
_BLOB_PARTS = "NDB$"
_FIXED = "SPECIFIC"


class NotReady(Exception):
    """The cluster cannot grow now; the message says why and what to do."""


@dataclass(frozen=True, order=True)
class Place:
    """The distribution of a table, or of one of its unique indexes.

    `index` is empty for the table itself. `movable` is whether NDB can redistribute it. `node_groups` is the number of
    node groups that store a part of it.
    """

    database: str
    table: str
    index: str
    movable: bool
    node_groups: int

    @property
    def name(self) -> str:
        """Database and table, and the index where there is one."""
        return f"{self.database}.{self.table}" + (f" index {self.index}" if self.index else "")


def parse_places(rows: Sequence[Sequence[Any]]) -> list[Place]:
    """Parse the rows of `SPREAD_QUERY`, except MySQL's own tables and blob parts, which move with their table.

    NDB names a table database/schema/table, and a unique index sys/schema/number/index$unique. A table with an explicit
    number of partitions cannot be moved.
    """

    def text(value: object) -> str:
        return value.decode() if isinstance(value, bytes) else str(value or "")

    places: list[Place] = []
    for name, table_name, balance, groups in rows:
        index = re.sub(r"\$unique$", "", text(name).rsplit("/", 1)[-1]) if table_name else ""
        database, _schema, table = text(table_name or name).split("/", 2)
        if database not in _OWN_DATABASES and not table.startswith(_BLOB_PARTS):
            movable = not index and text(balance) != _FIXED
            places.append(Place(database, table, index, movable, int(groups)))
    return sorted(places, key=lambda place: place.name)


@dataclass(frozen=True)
class Spread:
    """Tables to move, and what stays on fewer node groups: fixed tables, and unique indexes."""

    to_move: list[Place]
    fixed: list[Place]
    indexes: list[Place]


def sort_out(places: Sequence[Place], node_groups: int) -> Spread:
    """Classify the tables and indexes that are not on all node groups."""
    behind = [place for place in places if place.node_groups < node_groups]
    return Spread(
        [place for place in behind if place.movable and not place.index],
        [place for place in behind if not place.movable and not place.index],
        [place for place in behind if place.index],
    )


def new_groups(nodes: Sequence[Node], replicas: int) -> list[list[int]]:
    """The node groups to create, as lists of IDs of the data nodes that have none.

    Args:
        nodes: all nodes as the management server sees them.
        replicas: number of data nodes per node group.

    Raises:
        NotReady: a node without a known group is not started, or there are too few nodes to fill the last group.
    """
    data_nodes = [node for node in nodes if node.kind == "datanode"]
    without = [node.id for node in data_nodes if node.node_group is None]
    if not without:
        return []
    waiting = [node for node in data_nodes if node.id in without and not node.started]
    if waiting:
        raise NotReady(
            "; ".join(f"data node {node.id} is {node.state}, expected started" for node in waiting)
            + ": start it, then run again"
        )
    if len(without) % replicas:
        ids = ", ".join(str(node_id) for node_id in without)
        raise NotReady(
            f"data nodes {ids} have no node group, expected a multiple of {replicas} of them: add the missing ones"
        )
    return [without[start : start + replicas] for start in range(0, len(without), replicas)]


def statement(place: Place) -> str:
    """The statement that redistributes a table's rows across all node groups online."""
    return f"ALTER TABLE {quoted(place.database, place.table)} ALGORITHM=INPLACE, REORGANIZE PARTITION"


def move_all(
    read: Callable[[], list[Place]], execute: Callable[[str], bool], node_groups: int
) -> tuple[list[str], Spread]:
    """Move every table that is not on all node groups.

    Args:
        read: reads where the tables are.
        execute: sends a statement; returns whether NDB can move the table at all.
        node_groups: the number of node groups.

    Returns:
        The tables that were moved, and what is left.

    Raises:
        NotReady: a table is still not on all node groups after it was moved.
    """
    left = sort_out(read(), node_groups)
    if not left.to_move:
        return [], left
    refused = {place for place in left.to_move if not execute(statement(place))}
    moved = [place.name for place in left.to_move if place not in refused]
    after = sort_out(read(), node_groups)
    left = Spread(
        [place for place in after.to_move if place not in refused], [*after.fixed, *sorted(refused)], after.indexes
    )
    if left.to_move:
        names = ", ".join(place.name for place in left.to_move)
        raise NotReady(f"{names} still not on all {node_groups} node groups after redistribution: run again")
    return moved, left


def as_result(created: Mapping[str, Sequence[int]], moved: Sequence[str], left: Spread) -> dict[str, Any]:
    """What the module returns."""
    return {
        "created_groups": {group: list(ids) for group, ids in created.items()},
        "moved_tables": list(moved),
        "fixed_tables": [place.name for place in left.fixed],
        "unmoved_indexes": [place.name for place in left.indexes],
    }
