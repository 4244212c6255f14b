# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replaces a file atomically."""

from __future__ import annotations

import os
import stat
import tempfile
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path


def replace_file(path: Path, content: bytes | Iterable[bytes], new_mode: int = 0o600) -> None:
    """An existing file keeps its owner, mode and extended attributes. A link is replaced, and not written through.

    A new file gets `new_mode`, and the owner of its directory.
    """
    is_new = path.is_symlink() or not path.exists()
    model = (path.parent if is_new else path).stat()
    handle, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    try:
        with os.fdopen(handle, "wb") as stream:
            stream.writelines([content] if isinstance(content, bytes) else content)
            stream.flush()
            os.fsync(handle)
            _give(handle, model)
            os.fchmod(handle, new_mode if is_new else stat.S_IMODE(model.st_mode))
            if not is_new:
                _copy_attributes(path, handle)
        Path(name).replace(path)
    finally:
        Path(name).unlink(missing_ok=True)


def create_private_directory(path: Path) -> None:
    """Create a directory for the owner of its parent, unless it exists."""
    with suppress(FileExistsError):
        path.mkdir(mode=0o700)
        _give(path, path.parent.stat())


def _give(target: int | Path, model: os.stat_result) -> None:
    with suppress(PermissionError):  # only root may, and a user's own files need no change
        os.chown(target, model.st_uid, model.st_gid)


def _copy_attributes(source: Path, handle: int) -> None:
    """Access control lists and security labels."""
    with suppress(AttributeError, OSError):  # macOS, and file systems without them
        for name in os.listxattr(source):
            os.setxattr(handle, name, os.getxattr(source, name))
