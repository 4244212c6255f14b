# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The on-disk state of data nodes, which distinguishes a first start, a recovery, a new node and data loss."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path


def file_system_dir(data_dir: Path, node_id: int) -> Path:
    """Where a data node keeps its data, in its DataDir."""
    return data_dir / f"ndb_{node_id}_fs"


def has_file_system(data_dir: Path, node_id: int) -> bool:
    """Whether a data node has data on disk. Without a copy of its system file, it discards all other files."""
    return any(file_system_dir(data_dir, node_id).glob("D[12]/DBDIH/P0.sysfile"))


def known_ids(file: Path) -> list[int]:
    """The data nodes that have been started before, according to the file; empty if it does not exist.

    Raises:
        ValueError: the file is malformed.
    """
    if not file.exists():
        return []
    try:
        return sorted({int(node_id) for node_id in json.loads(file.read_text(encoding="ascii"))})
    except (ValueError, TypeError) as error:
        raise ValueError(f"{file} is damaged ({error}), expected a list of node ids: restore or remove it") from error


def node_groups(node_ids: Collection[int], replicas: int) -> list[list[int]]:
    """The node groups of established data nodes: NDB fills them in the order of the ids."""
    ordered = sorted(node_ids)
    return [ordered[start : start + replicas] for start in range(0, len(ordered), replicas)]


def lost_groups(
    known: Collection[int], replicas: int, present: Mapping[int, bool], started: Collection[int]
) -> list[list[int]]:
    """The node groups that have been started before and in which no node has data any more.

    Args:
        known: IDs of the data nodes that have been started before.
        replicas: number of data nodes per node group.
        present: for each inspected data node, whether it has data on disk.
        started: ids of the data nodes that are started now.
    """
    return [
        group
        for group in node_groups(known, replicas)
        if all(present.get(node_id) is False and node_id not in started for node_id in group)
    ]


def restart_rounds(pending: Collection[int], groups: Mapping[str, Sequence[int]]) -> list[list[int]]:
    """The rounds of a rolling restart, each with at most one node per node group.

    Args:
        pending: ids of the data nodes that need a restart.
        groups: ids by node group; those below `none` have no group and no data.
    """
    queues = [[node_id for node_id in ids if node_id in pending] for name, ids in groups.items() if name != "none"]
    rounds = [
        [queue[turn] for queue in queues if turn < len(queue)] for turn in range(max(map(len, queues), default=0))
    ]
    ungrouped = [node_id for node_id in groups.get("none", []) if node_id in pending]
    if ungrouped:
        rounds[:1] = [[*ungrouped, *(rounds[0] if rounds else [])]]
    return rounds
