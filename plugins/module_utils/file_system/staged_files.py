# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory of a driver or client that has the software of an experiment's variants, beside the deployed one."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.checksums import sha256_of

STAGE = "/var/tmp/lambdafs-variants"  # noqa: S108 - used only if root has created and marked it
_MARK = "created-by-lambdafs.cluster"
_UPLOADED = ".uploaded"
_PARTIAL = ".partial"
# The mode identifies the empty directory before it gets the mark, and after it has lost it
_UNMARKED_MODE = 0o1700
# An interrupted ansible.builtin.copy leaves a file with the prefix
_OWN_NAME = re.compile(r"(\.ansible_tmp\w+)?[0-9a-f]{64}(\.jar)?(\.uploaded|\.partial)?")


class StageError(Exception):
    """The directory is not the experiment's."""


def _is_ours(stage: Path) -> bool:
    if stage.is_symlink() or not stage.is_dir() or stage.stat().st_uid != os.geteuid():
        return False
    return (stage / _MARK).is_file() or (stage.stat().st_mode & 0o1777 == _UNMARKED_MODE and not any(stage.iterdir()))


def install(
    stage: Path, files: Sequence[Mapping[str, Any]], run: Callable[[list[str]], object]
) -> list[dict[str, Any]]:
    """Install the files that were uploaded, and return the others, each with the `dest` to upload it to.

    Args:
        files: each has a `checksum`, the `path` in `stage` that it gets, and whether it `is_archive`.
        run: runs a command, and fails if that does.

    Raises:
        StageError: somebody else has created the directory.
    """
    if not os.path.lexists(stage):
        stage.mkdir(_UNMARKED_MODE)
    if not _is_ours(stage):
        raise StageError(f"{stage} exists, expected only the directory that an experiment creates there: move it away")
    (stage / _MARK).touch()
    stage.chmod(0o755)
    missing = []
    for file in files:
        path = stage / Path(file["path"]).name
        uploaded = path.with_name(path.name + _UPLOADED)
        if path.exists():
            continue
        if not uploaded.is_file() or sha256_of(uploaded) != file["checksum"]:
            missing.append({**file, "dest": str(uploaded)})
        elif file["is_archive"]:
            # A directory gets its name only when it is complete
            partial = path.with_suffix(_PARTIAL)
            partial.mkdir(exist_ok=True)
            run(["tar", "-xf", str(uploaded), "-C", str(partial), "--strip-components=1", "--no-same-owner"])
            partial.chmod(0o755)
            partial.rename(path)
            uploaded.unlink()
        else:
            uploaded.rename(path)
    return missing


def _software(stage: Path) -> set[Path]:
    return {path for path in stage.iterdir() if _OWN_NAME.fullmatch(path.name) and not path.is_symlink()}


def staged_paths(stage: Path) -> list[Path]:
    """The paths that experiments have created, each before its directory. The mark stays beside other entries."""
    if not _is_ours(stage):
        return []
    own = _software(stage)
    paths = sorted({*own, *(path for top in own for path in top.rglob("*"))}, reverse=True)
    return [*paths, stage / _MARK, stage] if {*stage.iterdir()} <= {*own, stage / _MARK} else paths


def remove(stage: Path, check_mode: bool) -> bool:
    """Delete the variants' software, and the directory unless it has other entries. Return whether anything changes."""
    if not _is_ours(stage):
        return False
    entries, own = {*stage.iterdir()} - {stage / _MARK}, _software(stage)
    if not check_mode:
        for path in sorted(own, key=lambda path: path.suffix != _PARTIAL):
            if path.is_dir():
                # Renamed first, because `install` takes a directory with its final name for complete
                shutil.rmtree(path.rename(path.with_suffix(_PARTIAL)))
            else:
                path.unlink()
        if own == entries:
            # The mark goes last, so that the next run finishes an interrupted removal
            stage.chmod(_UNMARKED_MODE)
            (stage / _MARK).unlink(missing_ok=True)
            stage.rmdir()
    return bool(own) or not entries
