"""Atomic file writes, and locks that are released when their holder exits."""

from __future__ import annotations

import fcntl
import hashlib
import os
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path


def write_atomically(path: Path, text: str, mode: int = 0o600) -> None:
    """Replace `path` with a file that contains `text` (UTF-8) and has the given mode."""
    descriptor, name = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)
    temporary = Path(name)
    try:
        with os.fdopen(descriptor, "w", encoding="utf-8") as stream:
            stream.write(text)
            os.fchmod(stream.fileno(), mode)
        temporary.replace(path)
    except BaseException:
        temporary.unlink()
        raise


@contextmanager
def exclusive(directory: Path) -> Iterator[int]:
    """Hold the lock on a directory, created if missing (0700); waits for another holder.

    The directory itself is locked, so that no lock file is left behind. A holder that removed
    the directory has removed the lock too: then it is created and locked again.

    Yields:
        The descriptor that holds the lock; a child that inherits it holds the lock as well until it closes it.
    """
    while True:
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            if _is_still(descriptor, directory):
                yield descriptor
                return
        finally:
            os.close(descriptor)


def _is_still(descriptor: int, directory: Path) -> bool:
    """Whether the path still refers to the open directory."""
    try:
        return os.path.samestat(os.fstat(descriptor), directory.stat())
    except FileNotFoundError:
        return False


def sha256_of(path: Path) -> str:
    """Return the SHA-256 of a file, in hexadecimal."""
    with path.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()
