# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files that a data node's part of a backup must have. NDB puts the backup's ID and the node's into their names."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

_FILE = re.compile(r"(?:.*/)?BACKUP-\d+(?:-\d+)?\.(\d+)\.(?:Data|ctl|log)")
# A data node with several LDM threads writes one directory for each
_THREADS = re.compile(r"-PART-\d+-OF-(\d{1,4})/")


def owner_problem(names: Iterable[str], node_id: int) -> str:
    """Return a problem if another data node wrote one of these files, or else an empty string."""
    others = {int(found[1]) for found in map(_FILE.fullmatch, names) if found} - {node_id}
    return f"the part of data node {node_id} has the files of data node {min(others)}" if others else ""


def part_problem(names: Collection[str], backup_id: int, node_id: int) -> str:
    """Return why these files are not the whole part of this data node, or an empty string.

    Args:
        names: the paths, beginning with the directory `BACKUP-ID`.
        backup_id: NDB's number of the backup.
        node_id: the data node that the part must be from.
    """
    backup = f"BACKUP-{backup_id}"
    threads = max((int(found[1]) for found in map(_THREADS.search, names) if found), default=0)
    directories = [f"{backup}/{backup}-PART-{n}-OF-{threads}" for n in range(1, threads + 1)] or [backup]
    files = (f"{backup}-0.{node_id}.Data", f"{backup}.{node_id}.ctl", f"{backup}.{node_id}.log")
    absent = [path for directory in directories for file in files if (path := f"{directory}/{file}") not in names]
    return owner_problem(names, node_id) or (f"the part of data node {node_id} lacks {absent[0]}" if absent else "")
