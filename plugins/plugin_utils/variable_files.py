# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files in ``group_vars`` and ``host_vars``, and which of them Ansible reads."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError

SUFFIXES = ("", ".yml", ".yaml", ".json")
"""Ansible reads only the first file or directory that it finds for a group or host, in this order."""


@dataclass(frozen=True)
class VariablesFile:
    """One file in ``group_vars`` or ``host_vars``."""

    path: Path
    entry: Path
    """The file itself, or the directory of a group or host that contains it."""
    is_read: bool
    """Whether Ansible reads the file if it looks for variables in that place."""

    @property
    def entity(self) -> str:
        """The group or host that the file is for."""
        return _entity(self.entry)


def variables_files(loader: Any, directory: Path) -> Iterator[VariablesFile]:
    """Each file in ``group_vars`` and ``host_vars`` of a directory, except dotfiles and editors' backups."""
    for kind in (directory / "group_vars", directory / "host_vars"):
        for entry in sorted(kind.glob("[!.]*")):
            read = set(map(Path, loader.find_vars_files(str(kind), _entity(entry))))
            yield from (VariablesFile(path, entry, path in read) for path in _files(entry))


def preferred_entry(kind: Path, entity: str) -> Path | None:
    """The file or directory that Ansible reads for a group or host, which hides all others."""
    return next((path for suffix in SUFFIXES if (path := kind / f"{entity}{suffix}").exists()), None)


def variables_in(loader: Any, path: Path) -> dict[str, Any] | None:
    """The variables of a file, or None if it cannot be read, such as a Vault file without its password."""
    try:
        content = loader.load_from_file(str(path), trusted_as_template=True)  # shares the run's cache
    except AnsibleError:
        return None
    return content if isinstance(content, dict) else {}


def _entity(entry: Path) -> str:
    return entry.stem if entry.suffix in SUFFIXES else entry.name


def _files(path: Path) -> Iterator[Path]:
    if path.name.endswith("~"):
        return
    if path.is_file():
        yield path
    for child in sorted(path.glob("[!.]*")):
        yield from _files(child)
