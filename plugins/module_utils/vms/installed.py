# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of the paths that a deployment has created on one of the user's own machines, for its teardown.

A path is recorded before it is created. Each line is a JSON value: a path, or `{"file": PATH, "stamp": STAMP}` for a
file or link of an archive. The first is `HEADER`, unless release 0.7.0 or older has set the host up.

`{"unpacked": DIRECTORY, "is_complete": BOOLEAN}` precedes and follows the files of an archive. 0.8.0 wrote none.
Neither did it write `{"copied": PATH, "checksum": CHECKSUM}`, for each version of a single file of software.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

OWNER_FILE = "/etc/lambdafs/deployment"
"""The host's mark: the name and the ID of the deployment that uses it."""
RECORD_FILE = "/etc/lambdafs/installed"
HEADER = '{"format": 1}\n'


@dataclass(frozen=True)
class Installed:
    """The content of the record. Unless it `is_complete`, it began after the first installation.

    `unpacked` says for the directory of each archive whether its installation has finished.
    """

    is_complete: bool
    paths: set[Path] = field(default_factory=set)
    stamps: dict[Path, str] = field(default_factory=dict)
    unpacked: dict[Path, bool] = field(default_factory=dict)
    checksums: dict[Path, set[str]] = field(default_factory=dict)


def real_path(path: Path) -> Path:
    """The path without links, except for its last part."""
    return path.parent.resolve() / path.name


def stamp_of(path: Path) -> str:
    """What changes when a file or a link is edited or replaced."""
    found = path.lstat()
    return f"{found.st_size} {int(found.st_mtime)}"


def is_marked(root: Path = Path("/")) -> bool:
    """Whether a deployment on the user's own machines has claimed the host."""
    return (root / OWNER_FILE[1:]).exists()


def remember(paths: Iterable[Path], root: Path = Path("/"), stamps: Mapping[Path, str] | None = None) -> None:
    """Record those of the paths, and of their parents, that do not exist yet. A host without a mark has no record."""
    if not is_marked(root):
        return
    wanted = {one for path in map(real_path, paths) for one in (path, *path.parents)}
    stamped = {real_path(path): stamp for path, stamp in (stamps or {}).items()}
    new = [
        {"file": str(path), "stamp": stamped[path]} if path in stamped else str(path)
        for path in sorted(wanted)
        if not os.path.lexists(path)
    ]
    _append(new, root)


def remember_unpacked(directories: Iterable[Path], is_complete: bool, root: Path = Path("/")) -> None:
    """Record whether these directories have all files of their archives."""
    _append([{"unpacked": str(real_path(path)), "is_complete": is_complete} for path in directories], root)


def remember_checksum(path: Path, checksum: str, root: Path = Path("/")) -> None:
    """Record the content that a file is about to get."""
    _append([{"copied": str(real_path(path)), "checksum": checksum}], root)


def is_users_file(path: Path, root: Path = Path("/")) -> bool:
    """Whether a file exists although the deployment has not installed it. Only a complete record can show that."""
    installed = read_installed(root)
    return installed.is_complete and os.path.lexists(path) and real_path(path) not in installed.paths


def _append(entries: Sequence[object], root: Path) -> None:
    if entries and is_marked(root):
        with (root / RECORD_FILE[1:]).open("a", encoding="ascii") as stream:
            # A run that was killed may have left half a line
            stream.write("".join(f"\n{json.dumps(entry)}" for entry in entries))
            stream.flush()
            os.fsync(stream.fileno())


def read_installed(root: Path = Path("/")) -> Installed:
    """Read the record. A damaged line proves nothing."""
    file = root / RECORD_FILE[1:]
    text = file.read_text(encoding="ascii", errors="replace") if file.exists() else ""
    found = Installed(text.startswith(HEADER))
    for line in text.splitlines():
        with suppress(ValueError, KeyError, TypeError):
            entry = json.loads(line)
            entry = {"file": entry} if isinstance(entry, str) else entry
            if "unpacked" in entry:
                found.unpacked[Path(entry["unpacked"])] = entry["is_complete"]
            elif "copied" in entry:
                found.checksums.setdefault(Path(entry["copied"]), set()).add(entry["checksum"])
            elif (path := Path(entry["file"])).is_absolute():
                found.paths.add(path)
                found.stamps.pop(path, None)
                if "stamp" in entry:
                    found.stamps[path] = entry["stamp"]
    return found


def is_same_deployment(mark: str, own: str) -> bool:
    """Whether two marks in OWNER_FILE have the same name and ID. The machines' generation may stand between them."""
    return bool(mark) and (mark.split()[0], mark.split()[-1]) == (own.split()[0], own.split()[-1])
