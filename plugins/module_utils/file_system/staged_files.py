# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory of a driver or client that has the software of an experiment's variants, beside the deployed one."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..common.checksums import sha256_of

STAGE = "/var/tmp/lambdafs-variants"  # noqa: S108 - used only if root has created and marked it
_MARK = "created-by-lambdafs.cluster"
_UPLOADED = ".uploaded"


class StageError(Exception):
    """The directory is not the experiment's."""


def _is_ours(stage: Path) -> bool:
    return not stage.is_symlink() and (stage / _MARK).is_file() and stage.stat().st_uid == os.geteuid()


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
        stage.mkdir()
        (stage / _MARK).touch()
        stage.chmod(0o755)
    if not _is_ours(stage):
        raise StageError(f"{stage} exists, expected only the directory that an experiment creates there: move it away")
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
            partial = path.with_suffix(".partial")
            partial.mkdir(exist_ok=True)
            run(["tar", "-xf", str(uploaded), "-C", str(partial), "--strip-components=1", "--no-same-owner"])
            partial.chmod(0o755)
            partial.rename(path)
            uploaded.unlink()
        else:
            uploaded.rename(path)
    return missing


def remove(stage: Path, check_mode: bool) -> bool:
    """Delete the directory if an experiment has created it, and return whether it has."""
    if not _is_ours(stage):
        return False
    if not check_mode:
        # The mark goes last, so that the next run finishes an interrupted removal
        for path in sorted(stage.iterdir(), key=lambda path: path.name == _MARK):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()
        stage.rmdir()
    return True
