# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fingerprints of a VM's files, by which the control node tells without a second question which it has to write."""

from __future__ import annotations

import hashlib
import stat
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any


def fingerprints(paths: Iterable[str]) -> dict[str, dict[str, str]]:
    """Of each file and directory its `state`, `sha256`, `owner`, `group` and `mode`.

    A path is left out where it is missing, a link, cannot be read, or has an owner or group without a name.
    """
    found = {}
    for name in paths:
        path = Path(name)
        with suppress(OSError, KeyError):
            mode = path.lstat().st_mode
            if stat.S_ISDIR(mode) or stat.S_ISREG(mode):
                content = None if stat.S_ISDIR(mode) else path.read_bytes()
                found[name] = _fingerprint(content, path.owner(), path.group(), f"{stat.S_IMODE(mode):04o}")
    return found


def differing_files(files: Iterable[Mapping[str, Any]], seen: Mapping[str, dict[str, str]]) -> list[str]:
    """Paths of those files, given as the module `vm_files` takes them from root, that were not seen to be right."""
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
