# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory in which an experiment works, and which it alone may delete.

It holds a marker of ownership, the prepared files, and a tree that writing runs fill. λFS and HopsFS+Cache keep
deleted directories in their caches, so a reset empties that tree and never recreates it.
"""

from __future__ import annotations

import posixpath
import uuid
from collections.abc import Callable, Collection, Mapping, Sequence
from itertools import product

from ..common.polling import poll
from .inodes import Inode, Inodes

MARKER, PREPARED, SCRATCH = "created-by-lambdafs.cluster", "prepared", "scratch"
# An entry of the marker, followed by the number of parent directories that the experiment created
_PARENTS = "parents-"
_PATHS_PER_COMMAND = 1000
# NameNodes may still be executing the last requests of a killed run
_DELETE_ATTEMPTS = 5
# A HopsFS NameNode listens before it accepts requests
_STARTING, _START_SECONDS = "still not started", 180


class WorkspaceError(Exception):
    """The directory is not as an experiment leaves it."""


def tree_of(root: str, levels: int, width: int) -> list[str]:
    """The directories below the root, parents first, named as the benchmark utility names them."""
    names = [f"dir{number}" for number in range(width)]
    return ["/".join((root, *path)) for level in range(levels) for path in product(names, repeat=level + 1)]


class Workspace:
    """Creates, resets and removes the directory.

    Args:
        path: of the directory.
        levels: depth of the tree for writing runs.
        width: directories in each directory of that tree.
        inodes: the file system's tree.
    """

    def __init__(self, path: str, levels: int, width: int, inodes: Inodes) -> None:
        self._path, self._inodes = path, inodes
        self._marker, self._prepared, self._scratch = (f"{path}/{name}" for name in (MARKER, PREPARED, SCRATCH))
        self._counted = (f"{self._scratch}/dir", self._prepared)
        self.tree = tree_of(self._scratch, levels, width)
        self._kept: dict[str, list[str]] = {}
        for parent, name in map(posixpath.split, self.tree):
            self._kept.setdefault(parent, []).append(name)

    def unused_path(self) -> str:
        """A path that no cache has seen, and that the next reset deletes."""
        return f"{self._scratch}/{uuid.uuid4().hex[:12]}"

    def exists(self) -> bool:
        """Whether an experiment has created the directory.

        Raises:
            WorkspaceError: it holds something that no experiment created.
        """
        own = {self._marker, self._prepared, self._scratch}
        entries = {entry.path for entry in self._inodes.entries(self._path, len(own) + 1)}
        if foreign := sorted(entries - own if self._marker in entries else entries):
            raise self._foreign(foreign[0])
        return bool(entries)

    def create(self, shell: Callable[[Sequence[str]], str]) -> None:
        """Create the directory. The NameNodes must have restarted since it was last removed.

        Args:
            shell: runs `hdfs dfs` with some arguments, and returns why it failed, or an empty string.
        """
        self.remove()
        parents = max(self._path.count("/") - len(self._inodes.resolve(self._path)), 0)
        marker = f"{self._marker}/{_PARENTS}{parents}"
        # The marker is created by a command of its own, because -mkdir continues after an error, and a directory
        # without the marker is never deleted
        errors = [poll(lambda: shell(["-mkdir", "-p", marker]), lambda error: _STARTING not in error, _START_SECONDS)]
        missing = marker
        if self._inodes.find(marker):
            paths = [path for path in (self._scratch, *self.tree) if path not in self._kept]
            starts = range(0, len(paths), _PATHS_PER_COMMAND)
            errors = [shell(["-mkdir", "-p", *paths[start : start + _PATHS_PER_COMMAND]]) for start in starts]
            missing = self._missing(self._scan(self._scratch, self._kept))
        if missing:
            cause = next(filter(None, errors), "")
            raise WorkspaceError(
                f"hdfs dfs did not create {missing} ({cause}), expected a working file system: run playbooks/verify.yml"
                if cause
                else f"hdfs dfs skipped {missing}, expected NameNodes that do not have it in their caches: restart them"
            )

    def reset(self, *, check_mode: bool = False) -> bool:
        """Discard what runs have written, and return whether there was anything. The prepared files stay."""
        levels = self._scan(self._scratch, self._kept) if self.exists() else []
        if missing := self._missing(levels):
            raise WorkspaceError(
                f"{missing} is missing, expected nothing but the experiment to change {self._path}: run it again"
            )
        if not check_mode:
            self._empty(self._scratch, levels, self._kept)
            self._inodes.release(self._scratch)
        return any(inode.entries != len(self._kept.get(inode.path, ())) for level in levels for inode in level)

    def remove(self) -> None:
        """Delete the directory, and the empty parents that were created for it. The marker goes last."""
        if not self.exists():
            return
        trees = {path: self._scan(path, {}) for path in (self._scratch, self._prepared)}
        for path, levels in trees.items():
            self._empty(path, levels, {})
        self._inodes.release(self._path)
        paths = [self._marker, self._path]
        for count in range(self._path.count("/")):
            if record := self._inodes.find(f"{self._marker}/{_PARENTS}{count}"):
                paths = [record.path, *paths, *(self._path.rsplit("/", up + 1)[0] for up in range(count))]
        self._inodes.remove_empty([*trees, *paths])
        if left := [entry.path for entry in self._inodes.entries(self._path, 2)]:
            path = next((path for path in left if path != self._marker), self._marker)
            raise WorkspaceError(f"{path} is not empty, expected only the experiment's files: move its entries")

    def _empty(self, path: str, levels: Sequence[Sequence[Inode]], kept: Mapping[str, Collection[str]]) -> None:
        for _attempt in range(_DELETE_ATTEMPTS):
            if self._inodes.empty(levels, kept, self._counted):
                return
            levels = self._scan(path, kept) if self.exists() else []
        raise WorkspaceError(
            f"{path} kept changing while it was deleted, expected no client to use it: stop the programs that write"
            " there, and run the experiment again"
        )

    def _scan(self, path: str, kept: Mapping[str, Collection[str]]) -> list[list[Inode]]:
        levels = self._inodes.scan(path, kept, self._counted)
        if foreign := [inode.path for level in levels for inode in level if inode.has_data]:
            raise self._foreign(f"{foreign[0]} has content, a quota, an ACL or extended attributes, so it")
        return levels

    def _missing(self, levels: Sequence[Sequence[Inode]]) -> str:
        found = {inode.path for level in levels for inode in level}
        return next((path for path in (self._scratch, *self.tree) if path not in found), "")

    def _foreign(self, subject: str) -> WorkspaceError:
        return WorkspaceError(
            f"{subject} was not created by an experiment, expected {self._path} to be unused: move it, or set"
            " prepare.subtree_root in the experiment's file; it was not deleted"
        )
