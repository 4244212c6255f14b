# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detects settings that were pushed to AWX's repository after awx.yml ran, which jobs would ignore.

awx.yml stores a record of the settings files in the inventory, and a job compares its own checkout with that.
"""

from __future__ import annotations

import hashlib
import json
import subprocess
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

with suppress(ImportError):  # a control node has it
    import yaml

RECORD = "__lambdafs_repository"
"""The inventory variable that holds the record."""
_PLACES = ("group_vars/all.yml", "group_vars/all", "inventory/group_vars/all")
_LINK = b"120000"


def record_of(checkout: Path, names: Collection[str], overridden: Collection[str]) -> dict[str, list[str]]:
    """The record of an operator's checkout.

    Args:
        checkout: the collection's directory, which need not be a Git repository.
        names: the settings to compare.
        overridden: the names in `awx_settings`, whose values in files do not matter.
    """
    local, pushed = _fingerprints(_working_files(checkout), names), _fingerprints(_pushed_files(checkout), names)
    return {
        "seen": sorted(local | pushed),
        "pushed": sorted(_names(local) & _names(pushed)),
        "overridden": sorted(overridden),
    }


def pushed_settings_problems(checkout: Path, names: Collection[str], record: Mapping[str, Any]) -> list[str]:
    """A message if a job's checkout has gained, changed or lost settings since the record."""
    found = _fingerprints(_working_files(checkout), names)
    changed = _names(found - set(record["seen"])) | (set(record["pushed"]) - _names(found))
    if not (changed := changed - set(record["overridden"])):
        return []
    return [
        f"{', '.join(sorted(changed))} changed in the repository after awx.yml copied the settings, expected the jobs "
        "to have the current ones: run awx.yml again, in an up-to-date checkout of the project's branch"
    ]


def _names(fingerprints: Iterable[str]) -> set[str]:
    return {one.partition("=")[0] for one in fingerprints}


def _fingerprints(files: Iterable[bytes], names: Collection[str]) -> set[str]:
    """`name=digest` for each setting in the files. Encrypted and invalid files have none."""
    found = set()
    for content in files:
        with suppress(yaml.YAMLError):
            variables = yaml.load(content, Loader=yaml.BaseLoader)  # noqa: S506 - only strings, under any tag
            for name, value in variables.items() if isinstance(variables, dict) else ():
                if name in names:
                    found.add(f"{name}={hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:12]}")
    return found


def _working_files(checkout: Path) -> Iterator[bytes]:
    for place in _PLACES:
        for path in (checkout / place, *(checkout / place).rglob("*")):
            if path.is_file() and not path.is_symlink():
                yield path.read_bytes()


def _pushed_files(checkout: Path) -> Iterator[bytes]:
    """The files of the upstream branch, or of the last commit without one."""
    revision = "@{upstream}" if _git(checkout, "rev-parse", "--verify", "@{upstream}") else "HEAD"
    entries = _git(checkout, "ls-tree", "-r", "-z", revision, "--", *_PLACES).split(b"\0")
    for mode, _kind, blob, _path in (entry.split(None, 3) for entry in entries if entry):
        if mode != _LINK:
            yield _git(checkout, "cat-file", "blob", blob.decode())


def _git(checkout: Path, *arguments: str) -> bytes:
    """The output, which is empty outside a repository."""
    with suppress(OSError, subprocess.CalledProcessError):
        command = ["git", "-C", str(checkout), *arguments]
        return subprocess.run(command, capture_output=True, check=True).stdout  # pylint: disable=ansible-bad-function
    return b""
