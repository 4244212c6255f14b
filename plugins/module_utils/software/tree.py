# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves an unpacked archive to its installation directory, and tells whether that has finished."""

from __future__ import annotations

import filecmp
import os
import re
import stat
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from ..vms.edits import is_directory
from ..vms.installed import is_marked, read_installed, real_path, remember, remember_unpacked, stamp_of

_TRAVERSABLE = 0o055
# The roles rewrite these files of Hadoop and of the benchmark utility
_CONFIGURED = re.compile(
    r"etc/hadoop/((core|hdfs)-site\.xml|ndb-config\.properties|hadoop-env\.sh)|(config|workload)\.yaml"
)
_CODE = re.compile(r"\.(jar|class|so(\.\d+)*)$", re.IGNORECASE)


@dataclass(frozen=True)
class Leftovers:
    """What an installation directory has apart from its archive.

    Attributes:
        conflicting: the paths that differ from the archive's, and further code, which a program may load.
        others: the remaining files, such as results and notes.
    """

    conflicting: list[Path]
    others: list[Path]


def find_leftovers(source: Path, destination: Path) -> Leftovers:
    """Compare an installation directory, which need not exist, with the unpacked archive."""
    found = Leftovers([], [])

    def compare(ours: Path, theirs: Path) -> None:
        if _CONFIGURED.fullmatch(theirs.relative_to(destination).as_posix()):
            return
        if not os.path.lexists(ours):
            for path in (path for path in _tree(theirs) if not is_directory(path)):
                (found.conflicting if _CODE.search(path.name) else found.others).append(path)
        # No file is moved through a link, so the directory behind one must lack nothing
        elif is_directory(ours) and theirs.is_dir() and (is_directory(theirs) or _has_all(ours, theirs)):
            for entry in sorted(theirs.iterdir()):
                compare(ours / entry.name, entry)
        elif not _is_same(ours, theirs):
            found.conflicting.append(theirs)

    if os.path.lexists(destination):
        compare(source, destination)
    return found


def install_tree(source: Path, destination: Path, root: Path = Path("/")) -> bool:
    """Move what the destination lacks, and record it first. Nothing is replaced. Return whether anything moved."""
    moves = list(_moves(source, destination))
    members = [(one, target / one.relative_to(top)) for top, target in moves for one in _tree(top)]
    for member, _target in members:
        if is_directory(member):  # tar applies the umask to directories that the archive does not list
            member.chmod(stat.S_IMODE(member.stat().st_mode) | _TRAVERSABLE)
    stamps = {target: stamp_of(member) for member, target in members if not is_directory(member)}
    remember_unpacked([destination], False, root)
    remember((target for _member, target in members), root=root, stamps=stamps)
    for top, target in moves:
        top.rename(target)
    remember_unpacked([destination], True, root)
    return bool(moves)


def is_unpacked(directory: Path, root: Path = Path("/")) -> bool:
    """Whether the record of one of the user's own machines has an archive as completely installed there.

    A teardown leaves the files that the user has changed, so a file proves nothing.
    """
    if not is_marked(root):
        return False
    installed, names = read_installed(root), (real_path(directory), directory)
    for name in names:
        if name in installed.unpacked:
            return installed.unpacked[name]
    # 0.7.0 renamed only a complete directory and recorded nothing, and 0.8.0 recorded only the files
    prefixes = tuple(f"{name}/" for name in names)
    return not installed.is_complete or any(str(path).startswith(prefixes) for path in installed.stamps)


def unfinished_links(links: Mapping[str, str], root: Path = Path("/")) -> list[str]:
    """The links whose target the record has as incomplete. Otherwise a link is proof, because it is created last."""
    unpacked = read_installed(root).unpacked
    return [link for link, target in links.items() if unpacked.get(real_path(Path(target))) is False]


def _has_all(ours: Path, theirs: Path) -> bool:
    return all(os.path.lexists(theirs / path.relative_to(ours)) for path in _tree(ours))


def _is_same(ours: Path, theirs: Path) -> bool:
    if ours.is_symlink() and theirs.is_symlink():
        return ours.readlink() == theirs.readlink()
    return ours.is_file() and theirs.is_file() and filecmp.cmp(ours, theirs, shallow=False)


def _moves(source: Path, destination: Path) -> Iterator[tuple[Path, Path]]:
    if not os.path.lexists(destination):
        yield source, destination
    elif is_directory(source) and is_directory(destination):
        for entry in sorted(source.iterdir()):
            yield from _moves(entry, destination / entry.name)


def _tree(path: Path) -> Iterator[Path]:
    yield path
    if is_directory(path):
        for entry in sorted(path.iterdir()):
            yield from _tree(entry)
