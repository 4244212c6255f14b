# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the files and the mounts of one of the user's own machines."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from ..common.mounts import mount_rows


@dataclass(frozen=True)
class Host:
    """The host to tear down. `run` returns the standard output of a command, and fails if the command does."""

    run: Callable[[Sequence[str]], str]
    root: Path = Path("/")

    def path(self, name: str) -> Path:
        """Return an absolute path as a path below `root`."""
        return self.root / name.lstrip("/")

    def mount_points(self) -> list[Path]:
        """Return the mount points, including those of bind mounts."""
        return [Path(row[1]) for row in mount_rows(text_of(self.path("/proc/self/mounts")))]


def is_there(path: Path) -> bool:
    """Whether a path exists, even as a dangling link."""
    return os.path.lexists(path)


def entries(directory: Path) -> list[Path]:
    """What a directory holds, if it exists, apart from the file system's own lost+found."""
    return sorted(path for path in directory.iterdir() if path.name != "lost+found") if directory.is_dir() else []


def text_of(path: Path) -> str:
    """Return a file's text, or "" for anything else. Encoding it with surrogateescape restores every byte."""
    return path.read_bytes().decode(errors="surrogateescape") if path.is_file() else ""
