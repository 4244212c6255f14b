# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The restore steps on a data node's VM: stage its share of the parts, then load them with ndb_restore."""

from __future__ import annotations

import re
import shutil
import subprocess
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from time import sleep
from typing import Any

from ..common.checksums import BLOCK_BYTES
from .disk_usage import checkpoint_bytes, free_bytes
from .part_contents import part_problem
from .part_files import ARCHIVE, SPARE_BYTES, PartError, below, is_intact, mib, remove_tree, unpack
from .part_http import download
from .part_saving import parts_directory
from .sql_errors import TEMPORARY_NDB
from .tables import MARK

# Parallel transactions, and seconds to wait before the attempt; the first is the default of ndb_restore
_ATTEMPTS = ((128, 0.0), (64, 5.0), (32, 10.0), (16, 20.0), (8, 40.0))
_TRANSIENT = re.compile(
    rf"Temporary error|Retried transaction|Failed to initialize consumers|\b(?:{'|'.join(map(str, TEMPORARY_NDB))}): "
)
_SHOWN_LINES = 8
_BACKUPS = "BACKUP-[0-9]*"


class StagedParts:
    """The parts of one backup that this VM loads.

    Args:
        data_dir: of the data node.
        backup_id: NDB's number of the backup.
        files: of the parts, each with `name` (`ndb/NODE_ID/...`), `size` and `sha256`.
    """

    def __init__(self, data_dir: Path, backup_id: int, files: Sequence[Mapping[str, Any]]) -> None:
        self._data_dir, self._id, self._files = data_dir, backup_id, files
        self._root = data_dir / "BACKUP" / "restore"
        self._directory = self._root / f"BACKUP-{backup_id}"
        self._node_ids = sorted({int(file["name"].split("/")[1]) for file in files})

    def prepare(self, unpacked_bytes: int, largest_checkpoints: int = 0) -> dict[str, int]:
        """Keep what an interrupted run has copied, and check the disk for the rest and for the data node's own growth.

        Returns:
            For each file that is not complete, the number of bytes that it has.

        Raises:
            PartError: the disk is too full.
        """
        parts = parts_directory(self._data_dir)
        wanted = {below(self._directory, file["name"]): file for file in self._files}
        staged = [path for directory in self._staged() for path in directory.rglob("*") if path.is_file()]
        for path in set(staged) - wanted.keys():
            path.unlink()
        present: dict[str, int] = {}
        for path, file in wanted.items():
            if not is_intact(path, file["size"], file["sha256"]):
                if path.exists() and path.stat().st_size >= file["size"]:
                    path.unlink()
                present[file["name"]] = path.stat().st_size if path.exists() else 0
        missing = sum(file["size"] - present[file["name"]] for file in self._files if file["name"] in present)
        needed, free = missing + unpacked_bytes + SPARE_BYTES, free_bytes(self._data_dir, parts)
        growth = max(largest_checkpoints - checkpoint_bytes(self._data_dir), 0)
        if free < needed + growth:
            raise PartError(
                f"{parts} has {mib(free)} free besides the redo log, expected {mib(needed)} for this node's share of"
                f" the backup and {mib(growth)} for the growth of its checkpoints: free space or enlarge the volume,"
                " then run again"
            )
        self._root.mkdir(mode=0o700, exist_ok=True)
        for path in wanted:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch()
        return present

    def receive(self, name: str, source: Path, offset: int) -> None:
        """Write a slice that the control node has sent, at its offset in a file."""
        with source.open("rb") as piece, below(self._directory, name).open("r+b") as file:
            file.seek(offset)
            shutil.copyfileobj(piece, file, BLOCK_BYTES)

    def stage(self, progress: Callable[[str], None]) -> None:
        """Download the files that have a `url`, verify all, and unpack them.

        Raises:
            PartError: a file does not match the backup's checksums, or a part is not the whole one of its data node.
        """
        for number, file in enumerate(self._files):
            progress(f"received and verified {number} of {len(self._files)} files")
            path = below(self._directory, file["name"])
            if file.get("url"):
                download(file["url"], path, file["size"])
            if not is_intact(path, file["size"], file["sha256"]):
                path.unlink(missing_ok=True)
                raise PartError(
                    f"{file['name']} does not match SHA256SUMS, expected an intact file: run again, and choose "
                    "another backup_name if it still differs"
                )
        for node_id in self._node_ids:
            part = self._directory / "ndb" / str(node_id)
            pieces = sorted(part.glob(f"*{ARCHIVE}*"))
            if pieces:
                unpack(pieces, part, progress)
            problem = part_problem({str(path.relative_to(part)) for path in part.rglob("*")}, self._id, node_id)
            if problem:
                raise PartError(
                    f"The backup is damaged ({problem}), expected each data node's own files: choose another with -e"
                    " backup_name=NAME"
                )

    def load(self, command: Sequence[str], progress: Callable[[str], None]) -> None:
        """Load each part. Rows are overwritten, so a part can be loaded again after a transient error.

        Args:
            command: ndb_restore with the options that all parts share.
            progress: gets the lines that ndb_restore prints.

        Raises:
            PartError: a part could not be loaded.
        """
        for node_id in self._node_ids:
            path = self._directory / "ndb" / str(node_id) / f"BACKUP-{self._id}"
            own = [*command, f"--nodeid={node_id}", f"--backupid={self._id}", f"--backup-path={path}"]
            for parallelism, pause in _ATTEMPTS:
                sleep(pause)
                code, lines = _run([*own, f"--parallelism={parallelism}"], f"part {node_id}", progress)
                if code == 0 or not any(_TRANSIENT.search(line) for line in lines):
                    break
            if code != 0:
                raise PartError(
                    f"ndb_restore exited with {code} for part {node_id}, expected 0:"
                    f" {' | '.join(lines[-_SHOWN_LINES:])}"
                )

    def dry_run(self, program: str, connectstring: str, progress: Callable[[str], None]) -> None:
        """Run ndb_restore as for loading, but for a database that no backup contains, so that it writes no row.

        Raises:
            PartError: it cannot start, read a part, or connect to the cluster.
        """
        try:
            self.load(restore_command(program, connectstring, [MARK], ""), progress)
        except (PartError, OSError) as error:
            raise PartError(
                f"{program} failed in a trial run ({error}), expected it to read the backup and connect to"
                f" {connectstring}: repair its installation on this VM, or free an API slot, then run again"
            ) from error

    def remove(self) -> bool:
        """Remove all staged parts; returns whether there were any."""
        removed = [remove_tree(directory) for directory in self._staged()]
        for directory in (*self._root.glob(_BACKUPS), self._root):
            with suppress(OSError):  # a directory that holds someone else's files is kept
                directory.rmdir()
        return any(removed)

    def _staged(self) -> list[Path]:
        """The parts of all backups. Somebody who restores by hand may use the directories around them."""
        return list(self._root.glob(f"{_BACKUPS}/ndb"))


def restore_command(program: str, connectstring: str, databases: Sequence[str], prefix: str) -> list[str]:
    """The command that loads the rows of these databases into those with the prefix."""
    return [
        program,
        "--no-defaults",
        f"--ndb-connectstring={connectstring}",
        f"--include-databases={','.join(databases)}",
        "--restore-data",
        "--progress-frequency=10",
        *(f"--rewrite-database={name},{prefix}{name}" for name in databases if prefix),
    ]


def _run(command: Sequence[str], label: str, progress: Callable[[str], None]) -> tuple[int, list[str]]:
    """The exit code of a program, and its last lines."""
    lines: deque[str] = deque(maxlen=200)
    with subprocess.Popen(  # pylint: disable=ansible-bad-function
        command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    ) as run:
        for raw in run.stdout or ():
            line = raw.decode("utf-8", "replace").strip()[:300]
            if line.strip("_"):
                lines.append(line)
                progress(f"{label}: {line}")
    return run.returncode, list(lines)
