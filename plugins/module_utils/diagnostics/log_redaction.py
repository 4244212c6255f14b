# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes the secrets from a log file of any size."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from ..common.redaction import Redactor
from ..common.replacement import replace_file

_BLOCK_BYTES = 1 << 20


def redact_log(log: Path, redactor: Redactor) -> None:
    """Replace the file if it has a secret."""
    if any(redactor.values(block) != block for block in _blocks(log)):
        replace_file(log, (redactor.values(block).encode(errors="surrogateescape") for block in _blocks(log)))


def _blocks(log: Path) -> Iterator[str]:
    """The text in blocks of whole lines. A redactor finds each line of a secret by itself."""
    with log.open("rb") as stream:
        while block := stream.read(_BLOCK_BYTES) + stream.readline():
            yield block.decode(errors="surrogateescape")
