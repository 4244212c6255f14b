# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fingerprints of a VM's files, from which the control node determines what to write without another round trip."""

from __future__ import annotations

import hashlib
import stat
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any


def fingerprints(paths: Iterable[str]) -> dict[str, dict[str, str]]:
    """The `state`, `sha256`, `owner`, `group` and `mode` of each file and directory.

    A path is omitted if it is missing, is a link to a file, is unreadable, or has an owner or group without a name.
    """
    found = {}
    for name in paths:
        path = Path(name)
        with suppress(OSError, KeyError):
            mode = (path.stat() if path.is_dir() else path.lstat()).st_mode
            if stat.S_ISDIR(mode) or stat.S_ISREG(mode):
                content = None if stat.S_ISDIR(mode) else path.read_bytes()
                found[name] = _fingerprint(content, path.owner(), path.group(), f"{stat.S_IMODE(mode):04o}")
    return found


def differing_files(files: Iterable[Mapping[str, Any]], seen: Mapping[str, dict[str, str]]) -> list[str]:
    """Paths of the files, in the format of `_vm_files` run as root, that do not match their fingerprints."""
    return [file["path"] for file in files if seen.get(file["path"]) != _wanted(file)]


def _wanted(file: Mapping[str, Any]) -> dict[str, str]:
    content = None if file.get("state") == "directory" else str(file.get("content", "")).encode()
    return _fingerprint(content, file.get("owner") or "root", file.get("group") or "root", str(file["mode"]))


def _fingerprint(content: bytes | None, owner: str, group: str, mode: str) -> dict[str, str]:
    return {
        "state": "directory" if content is None else "file",
        "sha256": "" if content is None else hashlib.sha256(content).hexdigest(),
        "owner": owner,
        "group": group,
        "mode": mode,
    }
