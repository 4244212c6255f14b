# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A data node's part of a backup as a compressed tar archive, split into pieces that are transferred separately."""

from __future__ import annotations

import gzip
import io
import mmap
import os
import shutil
import tarfile
import zlib
from collections.abc import Callable, Generator, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Any, BinaryIO, cast

from ..common.checksums import BLOCK_BYTES, sha256_of

PIECE_BYTES = 256 * 2**20
SPARE_BYTES = 256 * 2**20
"""Disk space that parts leave free, for logs and for the changes made during a backup."""
ARCHIVE = ".tar.gz."
"""Separates the name of a part from the number of its piece."""
ARCHIVE_ERRORS = (tarfile.TarError, gzip.BadGzipFile, zlib.error, EOFError)


class PartError(Exception):
    """A part cannot be written, transferred or loaded; the message says why and what to do."""


def mib(size: float) -> str:
    """Format bytes for messages."""
    return f"{size / 2**20:,.0f} MiB"


def is_intact(path: Path, size: int, sha256: str) -> bool:
    """Whether the file exists with this size and checksum."""
    return path.is_file() and path.stat().st_size == size and sha256_of(path) == sha256


def remove_tree(path: Path) -> bool:
    """Remove a directory with its content; returns whether it existed."""
    exists = path.exists()
    if exists:
        shutil.rmtree(path)
    return exists


class _Splitter:
    """A writable file object that starts a new piece whenever one is full."""

    def __init__(self, prefix: Path, piece_bytes: int, progress: Callable[[str], None]) -> None:
        self._prefix, self._piece_bytes, self._progress = prefix, piece_bytes, progress
        self._left = 0
        self.paths: list[Path] = []

    def write(self, data: bytes) -> int:
        rest = memoryview(data)
        while rest:
            if not self._left:
                self._progress(f"compressed {mib(len(self.paths) * self._piece_bytes)}")
                self.paths.append(Path(f"{self._prefix}{len(self.paths):05d}"))
                self._left = self._piece_bytes
            with self.paths[-1].open("ab") as piece:
                written = piece.write(rest[: self._left])
            self._left -= written
            rest = rest[written:]
        return len(data)


class _Consumer:
    """A readable file object that frees the disk space of each block once it has been read."""

    def __init__(self, file: BinaryIO) -> None:
        self._file = file

    def read(self, size: int = -1) -> bytes:
        offset = self._file.tell()
        data = self._file.read(size)
        if len(data) == BLOCK_BYTES:
            # Punches a hole; the standard library has no fallocate(2). A file system without holes needs more space
            with suppress(OSError), mmap.mmap(self._file.fileno(), BLOCK_BYTES, offset=offset) as block:
                block.madvise(mmap.MADV_REMOVE)
        return data


class _Joiner:
    """A readable file object that concatenates blocks."""

    def __init__(self, blocks: Iterator[bytes]) -> None:
        self._blocks, self._block = blocks, io.BytesIO()

    def read(self, size: int) -> bytes:
        data = self._block.read(size)
        if not data:
            self._block = io.BytesIO(next(self._blocks, b""))
            data = self._block.read(size)
        return data


def pack(source: Path, target: Path, progress: Callable[[str], None], piece_bytes: int = PIECE_BYTES) -> dict[str, Any]:
    """Move the directory that a data node wrote into pieces in `target`, so that the disk never holds both.

    Returns:
        `bytes`, the unpacked size; `contents`, the paths in the archive; and the pieces in `files`, each with `name`,
        `size` and `sha256`.

    Raises:
        PartError: the data node wrote nothing.
    """
    if not any(source.rglob("*.ctl")):
        raise PartError(
            f"{source} contains no backup, expected the files of the data node: check whether BackupDataDir is set"
        )
    remove_tree(target)
    target.mkdir(mode=0o700)
    # Moved first, so that a second attempt cannot pack the holes that an interrupted one has left
    moved = source.rename(target / source.name)
    members = sorted(path for path in moved.rglob("*") if path.is_file())
    size = sum(path.stat().st_size for path in members)
    splitter = _Splitter(target / f"{source.name}{ARCHIVE}", piece_bytes, progress)
    # Before Python 3.12, a tar stream has a fixed level, which is several times slower
    compressed = gzip.GzipFile("", "wb", 1, cast(BinaryIO, splitter), mtime=0)
    with compressed, tarfile.open(fileobj=compressed, mode="w|", bufsize=BLOCK_BYTES) as archive:
        archive.copybufsize = BLOCK_BYTES  # type: ignore[attr-defined] # not in the type stubs
        for path in members:
            with path.open("r+b") as file:
                archive.addfile(archive.gettarinfo(path, str(path.relative_to(target))), _Consumer(file))
    remove_tree(moved)
    files = [{"name": path.name, "size": path.stat().st_size, "sha256": sha256_of(path)} for path in splitter.paths]
    return {"bytes": size, "contents": [str(path.relative_to(target)) for path in members], "files": files}


@contextmanager
def open_archive(blocks: Iterator[bytes], buffer_bytes: int = BLOCK_BYTES) -> Iterator[tarfile.TarFile]:
    """Read a part once, from the non-empty blocks of its pieces. Raises one of `ARCHIVE_ERRORS` if it is corrupt."""
    compressed = gzip.GzipFile("", "rb", fileobj=cast(BinaryIO, _Joiner(blocks)))
    with compressed, tarfile.open(fileobj=compressed, mode="r|", bufsize=buffer_bytes) as archive:
        yield archive


def unpack(pieces: Sequence[Path], target: Path, progress: Callable[[str], None]) -> None:
    """Unpack the pieces of one part, in their order, below `target`.

    Raises:
        PartError: they are not an archive of plain files.
    """

    def read() -> Generator[bytes, None, None]:
        for number, piece in enumerate(pieces, 1):
            with piece.open("rb") as stream:
                yield from iter(partial(stream.read, BLOCK_BYTES), b"")
            progress(f"unpacked {number} of {len(pieces)} pieces")

    try:
        with closing(read()) as blocks, open_archive(blocks) as archive:
            for member in archive:
                content = archive.extractfile(member) if member.isfile() else None
                if content is None:
                    raise tarfile.TarError(f"{member.name} is not a plain file")
                path = below(target, member.name)
                path.parent.mkdir(parents=True, exist_ok=True)
                with path.open("wb") as file:
                    shutil.copyfileobj(content, file, BLOCK_BYTES)
    except ARCHIVE_ERRORS as error:
        raise PartError(
            f"{pieces[0].name} cannot be unpacked ({error}), expected a part of a backup: choose another backup_name"
        ) from error


def below(directory: Path, name: str) -> Path:
    """The path of a file named in a backup.

    Raises:
        PartError: the name points outside the directory.
    """
    relative = PurePosixPath(name)
    if relative.is_absolute() or os.pardir in relative.parts:
        raise PartError(f"the backup names the file {name}, expected a relative path: choose another backup_name")
    return directory / relative
