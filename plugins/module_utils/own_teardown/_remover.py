# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deletes from a host, or in check mode only records what it would delete."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils._advice import abridged
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import Host, entries, is_there
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._servers import Content
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.state import parse_properties

# A container's overlay gives a directory a new age when the first file is written to it
_OF_THE_SYSTEM = ("/home", "/media", "/mnt", "/opt", "/srv", "/tmp", "/usr/local/lib", "/var/opt", "/var/tmp")  # noqa: S108
_SHOWN = 3


class Remover:
    """`removed` has a phrase for each change."""

    def __init__(self, host: Host, check_mode: bool) -> None:
        self.removed: list[str] = []
        self._host = host
        self._check_mode = check_mode
        self._gone: dict[Path, None] = {}
        self._parents: set[Path] = set()
        self._cleared: set[Path] = set()
        self._blocked: list[str] = []
        self._mounts = host.mount_points()

    @property
    def deleted(self) -> list[str]:
        """The paths, without the content of the deployment's own directories."""
        own = self._gone.keys() - self._parents
        shown = (path for path in self._gone if own.isdisjoint(path.parents))
        return [str(path) if path in own else f"{path} (then empty)" for path in shown]

    def run(self, *command: str) -> None:
        """Run a command that changes the host."""
        if not self._check_mode:
            self._host.run(command)

    def stop(self, units: Sequence[str]) -> None:
        """Stop units in one transaction, which keeps their order, and disable them."""
        states = {unit: self._state(unit) for unit in units}
        active = [unit for unit, state in states.items() if state["ActiveState"] not in ("inactive", "failed")]
        enabled = [unit for unit, state in states.items() if state.get("UnitFileState") == "enabled"]
        if active:
            self.run("systemctl", "stop", "--", *active)
        if failed := [unit for unit in units if self._state(unit)["ActiveState"] == "failed"]:
            self.run("systemctl", "reset-failed", "--", *failed)
        if enabled:
            self.run("systemctl", "disable", "--", *enabled)
        self.removed += [f"the service {unit}" for unit in units if unit in (*active, *failed, *enabled)]

    def delete(self, path: Path) -> None:
        """Delete a file, a link or a tree, unless something is mounted there."""
        if not is_there(path) or path in self._gone:
            return
        is_tree = path.is_dir() and not path.is_symlink()
        if is_tree and any(path.resolve() in (mount, *mount.parents) for mount in self._mounts):
            self._blocked.append(f"{path}, because a file system is mounted there")
            return
        if not self._check_mode:
            (shutil.rmtree if is_tree else Path.unlink)(path)
        self._gone[path] = None

    def clear(self, contents: Iterable[Content], since: float) -> None:
        """Delete the entries, and then the directories that did not exist before that moment and are now empty."""
        directories = set()
        for content in contents:
            directories.add(content.directory)
            self._cleared |= {content.directory} if content.names else set()
            self.delete_entries(content, since)
        for directory in sorted(directories, reverse=True):
            self.prune(directory, since)

    def delete_entries(self, content: Content, since: float) -> None:
        """Delete those that are not older than that moment."""
        for path in entries(content.directory):
            if re.fullmatch(content.names, path.name) and not self._host.is_older(path, since):
                self.delete(path)

    def prune(self, directory: Path, since: float) -> None:
        """Delete a directory and its parents, as far as they are empty and were created since that moment."""
        for path in (directory, *directory.parents):
            if not is_there(path) or path in self._gone:
                continue
            is_fixed = (
                path.is_symlink() or path.resolve() in self._mounts or path in map(self._host.path, _OF_THE_SYSTEM)
            )
            if is_fixed or not path.is_dir() or self.left_in(path) or not self._host.is_newer(path, since):
                return
            if not self._check_mode:
                if any(path.iterdir()):  # lost+found
                    return
                path.rmdir()
            self._gone[path] = None
            if path != directory:
                self._parents.add(path)

    def unmount(self, directory: Path) -> None:
        """Fails while the file system is in use."""
        if directory.resolve() in self._mounts:
            self.run("umount", "--", str(directory))
            self._mounts.remove(directory.resolve())

    def rewrite(self, file: Path, text: str, phrase: str) -> None:
        """Replace a file of the owner atomically, to remove what the phrase names."""
        if not self._check_mode:
            file = file.resolve()
            new = file.with_name(f".{file.name}.lambdafs")
            self.run("cp", "--archive", "--", str(file), str(new))
            new.write_text(text, encoding="utf-8", errors="surrogateescape")
            self.run("sync", "--", str(new))
            new.replace(file)
        self.removed.append(phrase)

    def left_in(self, directory: Path) -> list[str]:
        """The names of the entries that are not deleted."""
        return [path.name for path in entries(directory) if path not in self._gone]

    def staying(self) -> Iterator[str]:
        """A phrase for each directory that the deployment has used, and that is not deleted."""
        yield from self._blocked
        for directory in sorted(one for one in self._cleared if one.is_dir() and one not in self._gone):
            names = self.left_in(directory)
            shown = abridged(names, _SHOWN)
            yield (
                f"{directory} with {shown}, which may not be the deployment's"
                if names
                else f"the empty directory {directory}, which is a mount point or may have existed before"
            )

    def _state(self, unit: str) -> dict[str, str]:
        return parse_properties(self._host.run(["systemctl", "show", "--property=ActiveState,UnitFileState", unit]))
