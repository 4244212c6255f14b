# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads and deletes inodes directly in NDB.

A NameNode deletes each file of a large directory in a transaction of its own, which takes longer than creating it.
The NameNodes do not learn of a deletion here, so a deleted path must not be used until they have restarted.
"""

# ruff: noqa: S608 # identifiers are quoted, and values are parameters

from __future__ import annotations

import posixpath
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from queue import SimpleQueue
from typing import Any, NamedTuple, TypeVar

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hopsfs_namespace import ROOT_ID
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login, SqlServer, quoted, retry

T = TypeVar("T")

_CONNECTIONS = 8
_TRANSACTION_ROWS = 500
_RETRY_SECONDS = 120
# Below the first level, a directory's entries are in the partition of its ID
_ENTRIES = "partition_id = %s AND parent_id = %s"
# Such an inode has rows in other tables
_HAS_DATA = "(size > 0 OR quota_enabled > 0 OR num_aces > 0 OR num_user_xattrs <> 0 OR num_sys_xattrs <> 0)"


class Inode(NamedTuple):
    """A file or directory. `has_data` means content, a quota, an ACL or extended attributes."""

    id: int
    path: str
    entries: int = 0
    has_data: bool = False


class Inodes:
    """The tree of one file system."""

    def __init__(self, login: Login, database: str) -> None:
        self._login, self._database = login, database
        self._table = quoted(database, "hdfs_inodes")
        self._servers = [SqlServer(login) for _number in range(_CONNECTIONS)]
        self.server = self._servers[0]

    def close(self) -> None:
        """Close the connections."""
        for server in self._servers:
            server.close()

    def count(self) -> int:
        """The number of inodes in the file system."""
        return int(self.server.query(f"SELECT COUNT(*) FROM {self._table}")[0][0])

    def resolve(self, path: str) -> list[Inode]:
        """The root, and each component of a path up to the first that is missing."""
        found = [Inode(ROOT_ID, "/")]
        for name in filter(None, path.split("/")):
            if not (entry := self._select(self.server, found[-1], "parent_id = %s AND name = %s", found[-1].id, name)):
                break
            found += entry
        return found

    def find(self, path: str) -> Inode | None:
        """The inode of a path, if it exists."""
        last = self.resolve(path)[-1]
        return last if last.path == path else None

    def entries(self, path: str, limit: int) -> list[Inode]:
        """At most `limit` entries of a directory; none if it is missing."""
        parent = self.find(path)
        return self._select(self.server, parent, "parent_id = %s LIMIT %s", parent.id, limit) if parent else []

    def scan(self, path: str, kept: Mapping[str, Collection[str]], counted: tuple[str, ...]) -> list[list[Inode]]:
        """Level by level: a directory, and what below it may have entries, has data, or is `kept` (names by parent).

        Plain files, of which there can be millions, stay in NDB. So do empty directories under the `counted` path
        prefixes, where nothing is renamed or deleted. Elsewhere, the NameNodes can miscount a directory's entries.
        """

        def below(server: SqlServer, parent: Inode) -> list[Inode]:
            column = "children_num" if parent.path.startswith(counted) else "is_dir"
            clause = f"{_ENTRIES} AND ({column} <> 0 OR {_HAS_DATA} OR name IN %s)"
            return self._select(server, parent, clause, parent.id, parent.id, ["", *kept.get(parent.path, ())])

        levels, level = [], [top] if (top := self.find(path)) else []
        while level:
            levels.append(level)
            level = [inode for found in self._in_parallel(below, level) for inode in found]
        return levels

    def empty(self, levels: Sequence[Sequence[Inode]], kept: Mapping[str, Collection[str]]) -> None:
        """Delete all that is not `kept` from a scanned tree. Parents go last, so an interruption leaves no orphans."""

        def delete_entries(server: SqlServer, parent: Inode) -> None:
            names = kept.get(parent.path, ())
            delete = f"DELETE FROM {self._table} WHERE {_ENTRIES} AND name NOT IN %s LIMIT {_TRANSACTION_ROWS}"
            batch = partial(server.execute, delete, [parent.id, parent.id, ["", *names]])
            while retry(batch, _RETRY_SECONDS) == _TRANSACTION_ROWS:
                continue
            if parent.entries != len(names):
                server.execute(f"UPDATE {self._table} SET children_num = %s WHERE id = %s", [len(names), parent.id])

        for level in reversed(levels):
            self._in_parallel(delete_entries, level)

    def release(self, path: str) -> None:
        """Delete the leases and subtree locks that unfinished operations have left below a directory."""
        leases, paths, locks = (
            quoted(self._database, f"hdfs_{name}") for name in ("leases", "lease_paths", "on_going_sub_tree_ops")
        )
        below, prefix = "LEFT(path, %s) = %s", [len(path) + 1, f"{path}/"]
        for (holder,) in self.server.query(f"SELECT DISTINCT holder_id FROM {paths} WHERE {below}", prefix):
            self.server.execute(f"DELETE FROM {paths} WHERE holder_id = %s AND {below}", [holder, *prefix])
            if not self.server.query(f"SELECT 1 FROM {paths} WHERE holder_id = %s LIMIT 1", [holder]):
                self.server.execute(f"DELETE FROM {leases} WHERE holder_id = %s", [holder])
        self.server.execute(f"DELETE FROM {locks} WHERE {below}", prefix)

    def remove_empty(self, paths: Sequence[str]) -> None:
        """In one transaction, delete each of these directories that is empty when its turn comes."""
        pairs = [found[-2:] for path in paths if (found := self.resolve(path))[-1].path == path]

        def transaction() -> None:
            with closing(SqlServer(self._login)) as server:
                server.execute("BEGIN")
                for parent, directory in pairs:
                    # A NameNode locks a directory to add an entry
                    self._select(server, parent, "id = %s FOR UPDATE", directory.id)
                    if not self._select(server, directory, "parent_id = %s LIMIT 1", directory.id):
                        deleted = server.execute(f"DELETE FROM {self._table} WHERE id = %s", [directory.id])
                        count = f"UPDATE {self._table} SET children_num = GREATEST(children_num - %s, 0) WHERE id = %s"
                        server.execute(count, [deleted, parent.id])
                server.execute("COMMIT")

        retry(transaction, _RETRY_SECONDS)

    def _select(self, server: SqlServer, parent: Inode, clause: str, *values: Any) -> list[Inode]:
        rows = server.query(f"SELECT id, name, children_num, {_HAS_DATA} FROM {self._table} WHERE {clause}", values)
        return [Inode(row[0], posixpath.join(parent.path, row[1]), row[2], bool(row[3])) for row in rows]

    def _in_parallel(self, work: Callable[[SqlServer, Inode], T], inodes: Sequence[Inode]) -> list[T]:
        idle: SimpleQueue[SqlServer] = SimpleQueue()
        for server in self._servers:
            idle.put(server)

        def run(inode: Inode) -> T:
            server = idle.get()
            try:
                return retry(partial(work, server, inode), _RETRY_SECONDS)
            finally:
                idle.put(server)

        with ThreadPoolExecutor(_CONNECTIONS) as pool:
            return list(pool.map(run, inodes))
