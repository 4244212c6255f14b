# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of the files that a run has collected, which proves later that a copy of them is complete.

It is a part of the manifest, which users publish, so it has checksums instead of the names of hosts and pods.
"""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.checksums import BLOCK_BYTES
from .logs import log_files
from .namenode_logs import BEFORE, DURING

COLLECTED = "collected"
SAMPLES = "random_workload_data"


class IncompleteError(Exception):
    """Names a file of a run that is not as the run left it, and what is wrong with it."""


class Reader:
    """Reads files as one text, and computes its checksum. Git may add carriage returns, so they are removed."""

    def __init__(self, *files: Path) -> None:
        self._files, self._digest = files, hashlib.sha256()

    def blocks(self) -> Iterator[bytes]:
        """The text in blocks of whole lines, unless a line is longer than a block."""
        for file in self._files:
            with file.open("rb") as stream:
                while block := stream.read(BLOCK_BYTES) + stream.readline(BLOCK_BYTES):
                    self._digest.update(text := block.replace(b"\r", b""))
                    yield text

    @property
    def sha256(self) -> str:
        """The checksum of what has been read."""
        return self._digest.hexdigest()


def text_sha256(*files: Path) -> str:
    """The checksum that a `Reader` has at the end of these files."""
    reader = Reader(*files)
    for _block in reader.blocks():
        pass
    return reader.sha256


def check_files(files: Sequence[Path], recorded: Sequence[str], kind: str) -> None:
    """Check that these are the files with the recorded checksums.

    Raises:
        IncompleteError: they are not. `kind` is a plural for its message.
    """
    unseen = Counter(recorded)
    for file in files:
        own = text_sha256(file)
        unseen[own] -= 1
        if unseen[own] < 0:
            raise IncompleteError(f"{file.name} differs from the file that the run collected")
    if unseen.total():
        raise IncompleteError(f"it has {len(files)} of the {len(recorded)} {kind} that it collected")


def sample_files(run: Path) -> list[Path]:
    """The latency samples of the Spotify workload: a file for each operation."""
    return sorted(run.glob(f"{SAMPLES}/*/*.txt"))


def namenode_files(run: Path) -> dict[str, list[Path]]:
    """The files of each NameNode's log, in the order of their lines."""
    logs = sorted(run.glob(f"{DURING}/*.log"))
    return {log.stem: [file for file in (run / BEFORE / log.name, log) if file.exists()] for log in logs}


def collected_record(run: Path, gaps: Mapping[str, int], with_start: Collection[str]) -> dict[str, Any]:
    """The manifest's entry.

    Args:
        gaps: how often each kind of gap occurs in the NameNodes' logs.
        with_start: the NameNodes whose logs begin with their first line.
    """
    namenodes = namenode_files(run).items()
    return {
        "logs_sha256": list(map(text_sha256, log_files(run))),
        "samples_sha256": list(map(text_sha256, sample_files(run))),
        "namenodes": [{"sha256": text_sha256(*files), "has_start": name in with_start} for name, files in namenodes],
        "namenode_gaps": dict(gaps),
    }
