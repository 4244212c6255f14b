# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a service can have the directories that its settings name, without a change to what the host's owner has."""

from __future__ import annotations

import grp
import os
import pwd
import re
import stat
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .edits import holds_no_file
from .state import read_text

KINDS = ("owned", "new", "parent", "configuration", "runtime")
_SHARED = stat.S_ISVTX | stat.S_ISGID | stat.S_IWOTH


@dataclass(frozen=True)
class Directory:
    """An entry of the option `directories` of the module _directories_check."""

    setting: str
    path: str
    kind: str = "owned"
    markers: Sequence[str] = ()


@dataclass(frozen=True)
class Service:
    """The user and groups of a service, which have no ID until they are created, and its unit file."""

    user: str
    uid: int | None = None
    gids: Sequence[int] = ()
    unit_file: str = ""

    @classmethod
    def named(cls, user: str, group: str, unit_file: str) -> Service:
        """Look up the IDs."""
        uid, gids = None, []
        with suppress(KeyError):
            gids = [grp.getgrnam(group).gr_gid]
            uid = pwd.getpwnam(user).pw_uid
            gids = os.getgrouplist(user, gids[0])
        return cls(user, uid, gids, unit_file)

    def can_enter(self, directory: Path) -> bool:
        """By the mode. A directory with an access control list passes, since that may admit the user."""
        found = directory.stat()
        others = stat.S_IXGRP if found.st_gid in self.gids else stat.S_IXOTH
        if self.uid == 0 or found.st_mode & (stat.S_IXUSR if found.st_uid == self.uid else others):
            return True
        with suppress(OSError):
            return "system.posix_acl_access" in os.listxattr(directory)
        return False


def directory_problems(directories: Sequence[Directory], service: Service, others: Sequence[str] = ()) -> Iterator[str]:
    """One message for each directory that the service must not or cannot use.

    Args:
        directories: those of the service.
        service: its user.
        others: the directories of a service of another user, which may not exist yet.
    """
    for wanted in directories:
        try:
            problem = _problem(wanted, service, others)
        except OSError as error:
            problem = f"which root cannot inspect ({error.strerror}), expected a local directory: choose another"
        if problem:
            yield f"{wanted.setting} names {wanted.path}, {problem}"


def _problem(wanted: Directory, service: Service, others: Sequence[str]) -> str:
    if not wanted.path.startswith("/"):
        return "expected an absolute path"
    for link in (Path(wanted.path), *Path(wanted.path).parents):
        if link.is_symlink() and not link.exists():
            return (
                f"but {link} is a link to the missing {os.path.realpath(link)}, expected a directory: mount its disk, "
                "or create it"
            )
    path = Path(wanted.path).resolve()
    if wanted.kind == "runtime":
        return _runtime_problem(path, service)
    is_ours = wanted.kind in ("owned", "new")
    entered = {*Path(wanted.path).parents, *path.parents, *([] if is_ours else [path])}
    for parent in sorted(entered):
        if parent.exists() and not parent.is_dir():
            return f"but {parent} is a file, expected a directory: choose another"
        if parent.exists() and not service.can_enter(parent):
            return (
                f"but the user {service.user} cannot enter {parent} (mode {stat.S_IMODE(parent.stat().st_mode):04o}), "
                f"expected a path that it can reach: choose another, or grant that user access to {parent}"
            )
    for other in (Path(one).resolve() for one in others if is_ours):
        if path in (other, *other.parents) or other in path.parents:
            return f"which overlaps with {other} of another service, expected separate directories: choose another"
    if wanted.kind == "parent" or not path.exists():
        return ""
    if reason := _why_not_ours(path, wanted, service):
        return f"which {reason}, expected a directory for this service alone: name a new one, such as {path}/lambdafs"
    return ""


def _why_not_ours(path: Path, wanted: Directory, service: Service) -> str:
    entries = sorted(entry.name for entry in path.iterdir() if entry.name != "lost+found")
    if any(any(path.glob(marker)) for marker in wanted.markers):
        return ""
    if wanted.kind == "new":
        # A teardown leaves it for the user's files. It is replaced by a rename, which a mount point does not allow
        is_left = path.stat().st_uid == service.uid and not (os.path.ismount(path) or (path / "lost+found").exists())
        return "" if is_left and holds_no_file(path) else "exists without the data of this service"
    if wanted.kind == "configuration":
        return "has the my.cnf of another server" if "my.cnf" in entries else ""
    found = path.stat()
    if found.st_uid == service.uid:
        return ""
    if entries:
        return f"contains {', '.join(entries[:3])}{' and more' if entries[3:] else ''}"
    return "is shared" if found.st_mode & _SHARED or len(path.parents) <= 1 else ""


def _runtime_problem(path: Path, service: Service) -> str:
    """A runtime directory gets the owner of its unit, and is deleted when the unit stops."""
    declared = " ".join(re.findall(r"^RuntimeDirectory=(.*)", read_text(Path(service.unit_file)) or "", re.MULTILINE))
    if path.name in declared.split() or not path.is_dir() or not any(path.iterdir()):
        return ""
    return "which another program uses, expected a directory that systemd may delete: choose another"
