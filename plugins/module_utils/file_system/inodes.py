# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads and deletes inodes directly in NDB.

A NameNode deletes each file of a large directory in a transaction of its own, which takes longer than creating it.
The NameNodes do not learn of a deletion here, so a deleted path must not be used until they have restarted.
"""

# ruff: noqa: S608 # identifiers are quoted, and values are parameters

from __future__ import annotations

import posixpath
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from queue import SimpleQueue
from typing import Any, NamedTuple, TypeVar

from ..ndb.sql_connection import Login, SqlServer, quoted, retry
from .hopsfs_namespace import ROOT_ID

T = TypeVar("T")

_CONNECTIONS = 8
_TRANSACTION_ROWS = 500
_RETRY_SECONDS = 120
# Below the first level, a directory's entries are in the partition of its ID
_ENTRIES = "partition_id = %s AND parent_id = %s"
_KEY = "partition_id = %s AND parent_id = %s AND name = %s"
# The condition for an inode that has rows in other tables
_HAS_DATA = "(size > 0 OR quota_enabled > 0 OR num_aces > 0 OR num_user_xattrs <> 0 OR num_sys_xattrs <> 0)"


class Inode(NamedTuple):
    """A file or directory. `has_data` means content, a quota, an ACL or extended attributes. `key` is the row key."""

    id: int
    path: str
    entries: int = 0
    has_data: bool = False
    key: tuple[Any, ...] = ()
    parent: Inode | None = None


@contextmanager
def _transaction(server: SqlServer) -> Iterator[None]:
    server.execute("BEGIN")
    try:
        yield
        server.execute("COMMIT")
    except BaseException:
        server.close()  # rolls back
        raise


def _is_leaf(parent: Inode, counted: tuple[str, ...]) -> str:
    """The condition for an entry that nothing else refers to."""
    return f"({'children_num' if parent.path.startswith(counted) else 'is_dir'} = 0 AND {_HAS_DATA} IS NOT TRUE)"


class Inodes:
    """The tree of one file system."""

    def __init__(self, login: Login, database: str) -> None:
        self._database = database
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
        """Return, by level, a directory and the inodes below it that may have entries, have data, or are `kept`.

        `kept` has names by parent. Plain files, of which there can be millions, are not read. Nor are empty directories
        under the `counted` path prefixes, where nothing is renamed or deleted. Elsewhere, the NameNodes can miscount a
        directory's entries.
        """

        def below(server: SqlServer, parent: Inode) -> list[Inode]:
            clause = f"{_ENTRIES} AND (NOT {_is_leaf(parent, counted)} OR name IN %s)"
            return self._select(server, parent, clause, parent.id, parent.id, ["", *kept.get(parent.path, ())])

        levels, level = [], [top] if (top := self.find(path)) else []
        while level:
            levels.append(level)
            level = [inode for found in self._in_parallel(below, level) for inode in found]
        return levels

    def empty(
        self, levels: Sequence[Sequence[Inode]], kept: Mapping[str, Collection[str]], counted: tuple[str, ...]
    ) -> bool:
        """Delete all that is not `kept` from a scanned tree. Parents go last, so an interruption leaves no orphans.

        Returns:
            False if the tree has changed since the scan, so that something may be left.
        """

        def delete_batch(server: SqlServer, directory: Inode) -> bool | None:
            names, entries = kept.get(directory.path, ()), [directory.id, directory.id]
            with _transaction(server):
                current = self._lock(server, directory)
                if current is None or current.has_data:
                    return False
                leaves = f"{_ENTRIES} AND {_is_leaf(directory, counted)} AND name NOT IN %s LIMIT {_TRANSACTION_ROWS}"
                deleted = server.execute(f"DELETE FROM {self._table} WHERE {leaves}", [*entries, ["", *names]])
                if deleted == _TRANSACTION_ROWS:
                    return None
                left = int(server.query(f"SELECT COUNT(*) FROM {self._table} WHERE {_ENTRIES}", entries)[0][0])
                parent, name = posixpath.split(directory.path)
                if not left and directory is not levels[0][0] and name not in kept.get(parent, ()):
                    server.execute(f"DELETE FROM {self._table} WHERE {_KEY}", directory.key)
                elif current.entries != left:
                    server.execute(f"UPDATE {self._table} SET children_num = %s WHERE {_KEY}", [left, *directory.key])
                return left == len(names)

        def delete(server: SqlServer, directory: Inode) -> bool:
            while (is_clean := retry(partial(delete_batch, server, directory), _RETRY_SECONDS)) is None:
                continue
            return is_clean

        are_clean = [all(self._in_parallel(delete, level)) for level in reversed(levels)]
        return all(are_clean)

    def release(self, path: str) -> None:
        """Delete the leases and subtree locks that unfinished operations have left below a directory."""
        leases, paths, locks = (
            quoted(self._database, f"hdfs_{name}") for name in ("leases", "lease_paths", "on_going_sub_tree_ops")
        )
        below, prefix = "LEFT(path, %s) = %s", [len(path) + 1, f"{path}/"]
        server = self.server

        def release_paths(holder: int) -> None:
            with _transaction(server):
                server.query(f"SELECT holder FROM {leases} WHERE holder_id = %s FOR UPDATE", [holder])
                server.execute(f"DELETE FROM {paths} WHERE holder_id = %s AND {below}", [holder, *prefix])
                if left := server.query(f"SELECT COUNT(*) FROM {paths} WHERE holder_id = %s", [holder])[0][0]:
                    server.execute(f"UPDATE {leases} SET count = %s WHERE holder_id = %s", [left, holder])
                else:
                    server.execute(f"DELETE FROM {leases} WHERE holder_id = %s", [holder])

        for (holder,) in server.query(f"SELECT DISTINCT holder_id FROM {paths} WHERE {below}", prefix):
            retry(partial(release_paths, holder), _RETRY_SECONDS)
        server.execute(f"DELETE FROM {locks} WHERE {below}", prefix)

    def remove_empty(self, paths: Sequence[str]) -> None:
        """In one transaction, delete these directories, up to the first that has entries or data, or has moved."""
        pairs = [found[-2:] for path in paths if (found := self.resolve(path))[-1].path == path]
        server = self.server

        def remove() -> None:
            with _transaction(server):
                for parent, directory in pairs:
                    current = self._lock(server, directory)
                    if not current or current.has_data:
                        return
                    if self._select(server, directory, "parent_id = %s LIMIT 1", directory.id):
                        return
                    server.execute(f"DELETE FROM {self._table} WHERE {_KEY}", directory.key)
                    count = f"UPDATE {self._table} SET children_num = GREATEST(children_num - 1, 0) WHERE id = %s"
                    server.execute(count, [parent.id])

        retry(remove, _RETRY_SECONDS)

    def _lock(self, server: SqlServer, inode: Inode, mode: str = "UPDATE") -> Inode | None:
        """Lock a path from the top, as a NameNode does, so that nobody can move the directory or add an entry.

        Returns:
            Its current row; None if it or one of its parents is no longer where it was found.
        """
        if inode.parent is None:
            return inode
        if not self._lock(server, inode.parent, "SHARE"):
            return None
        found = self._select(server, inode.parent, f"{_KEY} FOR {mode}", *inode.key)
        return found[0] if found and found[0].id == inode.id else None

    def _select(self, server: SqlServer, parent: Inode, clause: str, *values: Any) -> list[Inode]:
        columns = f"id, children_num, {_HAS_DATA}, partition_id, parent_id, name"
        return [
            Inode(row[0], posixpath.join(parent.path, row[-1]), row[1], bool(row[2]), tuple(row[3:]), parent)
            for row in server.query(f"SELECT {columns} FROM {self._table} WHERE {clause}", values)
        ]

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
