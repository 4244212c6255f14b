# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Defines the interface of a backup store, and implements it for a directory of the control node."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Protocol

from ..ndb.part_files import remove_tree
from .earlier_formats import UNNAMED_ORIGIN

SUMS = "SHA256SUMS"
UNFINISHED = ".unfinished"
TIMED_NAME = re.compile(r"\d{8}T\d{6}Z")
"""The name of a backup that was not named explicitly."""
_REMOVED = ".removed"


class BackupError(Exception):
    """A backup cannot be written or used; the message says why and what to do."""


class Store(Protocol):
    """The backups of one deployment.

    Every directory that is not hidden is listed as a backup, even if files are missing, unless the store has marked it
    as being written or removed. `clean` deletes only marked directories of this origin.

    Attributes:
        url: the directory or S3 prefix, for messages.
        origin: account, region and project of the deployment. Deployments with the same name can share a store.
        work: directory of the control node for the files of the backup that is being written.
    """

    url: str
    origin: str
    work: Path

    def list(self) -> dict[str, dict[str, int]]:
        """For each backup, the size of each of its files."""

    def open(self, name: str, file: str) -> IO[bytes]:
        """A file of a backup, to be read once.

        Raises:
            BackupError, OSError: this file cannot be read; others may still be.
        """

    def local(self, name: str, files: Iterable[str]) -> Path:
        """A directory on the control node that contains at least these files of a backup."""

    def begin(self, name: str) -> None:
        """Prepare for a new backup."""

    def written(self, name: str) -> dict[str, int]:
        """The size of each file that the new backup has so far."""

    def publish(self, name: str) -> None:
        """Publish the new backup, whose checksums are in `work`, so that it is listed."""

    def remove(self, name: str) -> None:
        """Remove a backup. If the removal is interrupted, the remaining files are not listed as a backup."""

    def clean(self) -> bool:
        """Remove temporary files and unfinished backups; returns whether there were any."""


def timed_name(time: int) -> str:
    """The name of a backup that begins at this time, in seconds since 1970."""
    return datetime.fromtimestamp(time, UTC).strftime("%Y%m%dT%H%M%SZ")


def is_hidden(name: str) -> bool:
    """Whether a directory of a store cannot be a backup."""
    return name.startswith(".")


def short_hash(text: str) -> str:
    """Return a hash of 16 hexadecimal digits, for use in a file name."""
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def file_sizes(directory: Path) -> dict[str, int]:
    """The size of each file below a directory, by its relative path."""
    files = (path for path in directory.rglob("*") if path.is_file())
    return {path.relative_to(directory).as_posix(): path.stat().st_size for path in files}


def create_private(directory: Path) -> None:
    """Create a directory and its missing parents, for their owner only."""
    for path in (*reversed(directory.parents), directory):
        if not path.is_dir():
            path.mkdir(mode=0o700)


class DirectoryStore:
    """A `Store` in a directory of the control node."""

    def __init__(self, directory: Path, origin: str = "") -> None:
        self._directory = directory
        self.url = str(directory)
        self.origin = origin
        self._suffix = f"-{short_hash(origin)}" if origin else ""
        self.work = directory / f"{UNFINISHED}{self._suffix}"

    def list(self) -> dict[str, dict[str, int]]:
        """See `Store`. A link counts only if it leads to a backup that was moved out of the store."""
        found = self._directory.iterdir() if self._directory.exists() else ()
        paths: dict[Path, Path] = {}
        for path in sorted((path for path in found if path.is_dir() and not is_hidden(path.name)), key=_precedence):
            paths.setdefault(path.resolve(), path)
        return {path.name: _readable_sizes(path) for path in paths.values()}

    def open(self, name: str, file: str) -> IO[bytes]:
        """See `Store`."""
        return (self._directory / name / file).open("rb")

    def local(self, name: str, files: Iterable[str]) -> Path:
        """See `Store`."""
        return self._directory / name

    def begin(self, name: str) -> None:
        """See `Store`."""
        if os.path.lexists(self._directory / name):
            raise BackupError(f"{self._directory / name} exists, expected a new name: choose another backup_name")
        create_private(self.work)

    def written(self, name: str) -> dict[str, int]:
        """See `Store`."""
        return file_sizes(self.work)

    def publish(self, name: str) -> None:
        """See `Store`. The files are synced to disk first, because retention removes older backups next."""
        for path in (*self.work.rglob("*"), self.work):
            path.chmod(0o700 if path.is_dir() else 0o600)
            _sync(path)
        self.work.rename(self._directory / name)
        _sync(self._directory)

    def remove(self, name: str) -> None:
        """See `Store`. If the backup is a symbolic link, only the link is removed."""
        path = self._directory / name
        if path.is_symlink():
            path.unlink()
        else:
            shutil.rmtree(path.rename(self._directory / f"{_REMOVED}{self._suffix}"))

    def clean(self) -> bool:
        """See `Store`."""
        names = {f"{name}{suffix}" for name in (UNFINISHED, _REMOVED) for suffix in (UNNAMED_ORIGIN, self._suffix)}
        removed = [remove_tree(self._directory / name) for name in names]
        return any(removed)


def _precedence(path: Path) -> tuple[bool, bool, bool, str]:
    """Order the entries that lead to one directory: the directory itself, then links that name no other link."""
    is_link = path.is_symlink()
    is_indirect = is_link and (path.parent / path.readlink()).is_symlink()
    return is_link, is_indirect, not TIMED_NAME.fullmatch(path.name), path.name


def _readable_sizes(backup: Path) -> dict[str, int]:
    """Return the sizes of a backup's files, or none if it cannot be listed. `load` then reports the cause."""
    try:
        return file_sizes(backup)
    except OSError:
        return {}


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
