# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves an unpacked archive to its installation directory."""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._edits import is_directory
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms._installed import remember, stamp_of

_TRAVERSABLE = 0o055


def install_tree(source: Path, destination: Path, root: Path = Path("/")) -> bool:
    """Move what the destination lacks, and record it first. Nothing is replaced. Return whether anything moved."""
    moves = list(_moves(source, destination))
    members = [(one, target / one.relative_to(top)) for top, target in moves for one in _tree(top)]
    for member, _target in members:
        if is_directory(member):  # tar applies the umask to directories that the archive does not list
            member.chmod(stat.S_IMODE(member.stat().st_mode) | _TRAVERSABLE)
    stamps = {target: stamp_of(member) for member, target in members if not is_directory(member)}
    remember((target for _member, target in members), root=root, stamps=stamps)
    for top, target in moves:
        top.rename(target)
    return bool(moves)


def _moves(source: Path, destination: Path) -> Iterator[tuple[Path, Path]]:
    if not os.path.lexists(destination):
        yield source, destination
    elif is_directory(source) and is_directory(destination):
        for entry in sorted(source.iterdir()):
            yield from _moves(entry, destination / entry.name)


def _tree(path: Path) -> Iterator[Path]:
    yield path
    if is_directory(path):
        for entry in path.iterdir():
            yield from _tree(entry)
