# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The backup steps on a data node's VM. A marker file records each backup until its files are removed."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from .disk_usage import free_bytes
from .part_files import below, pack, remove_tree
from .part_http import upload

_MARK = "ndb-backup-"


def parts_directory(data_dir: Path) -> Path:
    """The directory that the data node writes its backups to, created with the owner of its data."""
    directory = data_dir / "BACKUP"
    directory.mkdir(mode=0o750, exist_ok=True)
    owner = data_dir.stat()
    os.chown(directory, owner.st_uid, owner.st_gid)
    return directory


class SavedPart:
    """The part of one backup on this VM.

    Args:
        data_dir: of the data node.
        marks: directory of the marks.
        backup_id: NDB's number of the backup.
    """

    def __init__(self, data_dir: Path, marks: Path, backup_id: int) -> None:
        self._data_dir, self._marks = data_dir, marks
        self._mark = marks / f"{_MARK}{backup_id}"
        self._written = data_dir / "BACKUP" / f"BACKUP-{backup_id}"
        self._packed = self._written.with_suffix(".packed")

    def reserve(self, abort: Callable[[int], None]) -> int:
        """Abort and remove the backups of interrupted runs, and mark this one; returns the free bytes."""
        self._marks.mkdir(parents=True, exist_ok=True)
        for mark in sorted(self._marks.glob(f"{_MARK}[0-9]*")):
            earlier = int(mark.name[len(_MARK) :])
            abort(earlier)
            SavedPart(self._data_dir, self._marks, earlier).remove()
        directory = parts_directory(self._data_dir)
        self._mark.touch()
        return free_bytes(self._data_dir, directory)

    def pack(self, progress: Callable[[str], None]) -> dict[str, Any]:
        """Replace what the data node wrote with compressed pieces, once; returns its size and the pieces."""
        record = self._packed / "pieces.json"
        if not record.exists():
            record.write_text(json.dumps(pack(self._written, self._packed, progress)), encoding="utf-8")
        return dict(json.loads(record.read_text(encoding="utf-8")))

    def upload(self, files: Sequence[Mapping[str, Any]], progress: Callable[[str], None]) -> None:
        """Upload pieces, each with `name`, `url` and `headers`."""
        for number, file in enumerate(files):
            progress(f"uploaded {number} of {len(files)} pieces")
            upload(below(self._packed, file["name"]), file["url"], file["headers"])

    def export(self, name: str, target: Path) -> None:
        """Copy a piece to where the SSH user can read it: the copy gets the owner of its directory."""
        shutil.copyfile(below(self._packed, name), target)
        owner = target.parent.stat()
        os.chown(target, owner.st_uid, owner.st_gid)

    def remove(self) -> bool:
        """Remove the files, then the mark; returns whether there were any."""
        existed = [remove_tree(self._written), remove_tree(self._packed), self._mark.exists()]
        self._mark.unlink(missing_ok=True)
        return any(existed)
