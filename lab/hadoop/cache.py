"""The metadata cache of a NameNode, which is as incoherent as those of λFS and HopsFS+Cache.

A NameNode caches what it resolves, and clients select it by the hash of the parent's path. λFS sends an invalidation to
the deployments that inode IDs hash to, which are mostly others. HopsFS+Cache sends none. Only reads use the cache.
"""

from __future__ import annotations

import json
import sqlite3
import threading
from collections.abc import Iterable
from typing import Any

from lab.hadoop.inodes import Inode, of_row

IN_MEMORY = ":memory:"


class Cache:
    """The inodes that one NameNode holds, by path.

    Args:
        file: an SQLite database, which the NameNodes share because any worker process can act as any of them.
        namenode: identifies the NameNode.
        deployment: its λFS deployment.
        deployments: how many there are; 0 for HopsFS+Cache.
    """

    def __init__(self, file: str = IN_MEMORY, namenode: str = "", deployment: int = 0, deployments: int = 0) -> None:
        self._owner, self._deployments = (deployment, namenode), deployments
        self._lock = threading.Lock()
        self._database = sqlite3.connect(file, timeout=60, isolation_level=None, check_same_thread=False)
        self._run("PRAGMA synchronous = OFF")
        key = "deployment, namenode, path"
        self._run(f"CREATE TABLE IF NOT EXISTS inodes ({key}, inode, PRIMARY KEY ({key}))")

    def get(self, path: str, parent_id: int) -> Inode | None:
        """The cached entry of a directory."""
        rows = self._run("SELECT inode FROM inodes WHERE (deployment, namenode, path) = (?, ?, ?)", *self._owner, path)
        found = of_row(json.loads(rows[0][0])) if rows else None
        return found if found and found.parent_id == parent_id else None

    def put(self, path: str, inode: Inode) -> None:
        """Store an inode that was read from NDB, unless it is being written."""
        if not inode.under_construction:
            self._run("REPLACE INTO inodes VALUES (?, ?, ?, ?)", *self._owner, path, json.dumps(inode.values()))

    def invalidate(self, prefix: str, inode_ids: Iterable[int]) -> None:
        """Drop a subtree from the caches of the deployments that these IDs select."""
        for deployment in {one % self._deployments for one in inode_ids} if self._deployments else ():
            self._run("DELETE FROM inodes WHERE deployment = ? AND instr(path, ?) = 1", deployment, prefix)

    def close(self) -> None:
        """Close the database."""
        self._database.close()

    def _run(self, statement: str, *values: Any) -> list[Any]:
        with self._lock:
            return self._database.execute(statement, values).fetchall()
