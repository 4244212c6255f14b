# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes a published copy to its directory. A record of checksums proves which files an earlier copy has written."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from ..common.advice import abridged
from ..common.checksums import sha256_of
from .directory import RUNS, write_result
from .file import ExperimentError

_RECORD, _FILES = "published.json", "published_files"
_SHOWN_FILES = 5


def check_apart(source: Path, target: Path) -> None:
    """Raise ExperimentError if one directory contains the other. Both paths are resolved."""
    if source.is_relative_to(target) or target.is_relative_to(source):
        raise ExperimentError(
            [
                f"The copy in {target} would overlap the results in {source}, expected a directory that neither is in"
                " them nor contains them: name another one"
            ]
        )


def update_directory(target: Path, files: Mapping[str, bytes]) -> None:
    """Write the files that differ, and delete those that only an earlier copy had. Other files stay.

    Raises:
        ExperimentError: that would replace a user's file or another copy, or follow a link. Nothing has changed then.
    """
    recorded = _recorded(target / _RECORD)
    checksums = {name: hashlib.sha256(content).hexdigest() for name, content in sorted(files.items())}
    existing = (name for name in (*checksums, *recorded) if _is_direct(target, name) and (target / name).is_file())
    found = {name: sha256_of(target / name) for name in existing}
    own = {name for name, checksum in found.items() if checksum in (recorded.get(name), checksums.get(name))}
    own |= {_RECORD} if recorded else set()
    foreign = [
        name
        for name in (*checksums, _RECORD)
        if not _is_direct(target, name) or (name not in own and (target / name).exists())
    ]
    if foreign:
        raise ExperimentError(
            [
                f"{target} has its own or an edited {abridged(foreign, _SHOWN_FILES)}, expected only files of a"
                " published copy under these names: move them away, or name another directory"
            ]
        )
    runs = {name for name in own if name.startswith(f"{RUNS}/")}
    if runs and runs.isdisjoint(files):
        raise ExperimentError(
            [f"{target} is the copy of other runs, expected to update a copy: name another directory"]
        )
    for name in sorted(own - {*checksums, _RECORD}):
        (target / name).unlink()
        with suppress(OSError):  # it has other files
            (target / name).parent.rmdir()
    for name, content in files.items():
        if found.get(name) != checksums[name]:
            write_result(target / name, content)
    if recorded != checksums:
        write_result(target / _RECORD, f"{json.dumps({_FILES: checksums}, indent=4)}\n".encode())


def _is_direct(target: Path, name: str) -> bool:
    """Whether the path stays in the directory, and has no link."""
    return (target / name).resolve() == target / name and (target / name).is_relative_to(target)


def _recorded(file: Path) -> dict[str, str]:
    """The checksums of the last copy's files, by path; none if the file is not such a record."""
    with suppress(FileNotFoundError, IsADirectoryError, ValueError, TypeError, KeyError):
        return dict(json.loads(file.read_bytes())[_FILES])
    return {}
