# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a running data node occupies on its volume. It crashes if its checkpoints or its redo log cannot grow."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

_BLOCK_BYTES = 512


def free_bytes(data_dir: Path, parts: Path) -> int:
    """The free space in the directory `parts`, less what the redo log's sparse files have not allocated yet."""
    files = _stats(data_dir, "ndb_*_fs/D*/DBLQH/*")
    unallocated = sum(max(file.st_size - file.st_blocks * _BLOCK_BYTES, 0) for file in files)
    return max(shutil.disk_usage(parts).free - unallocated, 0)


def checkpoint_bytes(data_dir: Path) -> int:
    """The current size of the checkpoints."""
    return sum(file.st_blocks * _BLOCK_BYTES for file in _stats(data_dir, "ndb_*_fs/LCP/**/*"))


def room_bytes(data_dir: Path) -> int:
    """What a data node may fill: the free space where its directory is or will be, and what it already uses."""
    existing = next(path for path in (data_dir, *data_dir.parents) if path.exists())
    used = sum(file.st_blocks * _BLOCK_BYTES for file in _stats(data_dir, "ndb_*_fs/**/*"))
    return shutil.disk_usage(existing).free + used


def _stats(data_dir: Path, pattern: str) -> Iterator[os.stat_result]:
    for path in data_dir.glob(pattern):
        with suppress(FileNotFoundError):  # a checkpoint has replaced the file
            yield path.stat()
