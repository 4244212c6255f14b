# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A deployment's state directory on the control node. Only its owner can read it, and writes are atomic."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path

from ..common.replacement import replace_file
from .sync import SYNCED, is_shared


def read(directory: Path) -> dict[str, bytes]:
    """Content of the files that belong to the deployment, by their path below the directory."""
    names = [path.relative_to(directory).as_posix() for path in sorted(directory.rglob("*")) if path.is_file()]
    return {name: (directory / name).read_bytes() for name in names if is_shared(name)}


def write(directory: Path, name: str, content: bytes) -> None:
    """Write one file atomically, replacing any existing one."""
    target = directory / name
    if (directory != target.parent and directory not in target.parent.parents) or ".." in Path(name).parts:
        raise ValueError(f"{name} is not below {directory}")
    target.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    replace_file(target, content)


def agreed(directory: Path) -> dict[str, str]:
    """The digests from the last sync of the directory and the store."""
    try:
        found: dict[str, str] = json.loads((directory / SYNCED).read_text(encoding="ascii"))
    except (FileNotFoundError, ValueError):
        return {}
    return found


def agree(directory: Path, digests: Mapping[str, str]) -> None:
    """Record the digests of the files that are in sync."""
    write(directory, SYNCED, json.dumps(digests, indent=2, sort_keys=True).encode("ascii"))
