# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deletes from a host, or in check mode only records what it would delete."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from ..common.advice import abridged
from ..common.replacement import replace_file
from ..vms.edits import is_directory
from ..vms.installed import real_path
from ..vms.state import parse_properties
from .host import Host, entries, is_there
from .servers import Content

_SHOWN = 10
_LISTABLE = 0o055


class Remover:
    """Changes a host and records the changes. `removed` has a phrase for each change other than a deletion."""

    def __init__(self, host: Host, check_mode: bool) -> None:
        self.removed: list[str] = []
        self._host = host
        self._check_mode = check_mode
        self._gone: set[Path] = set()
        # The directories that the deployment has created or filled
        self._directories: set[Path] = set()
        self._mounts = host.mount_points()
        self._unmounted: set[Path] = set()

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
        """Delete a file, a link, or an empty directory that is no mount point. Skip a path below a symbolic link."""
        if not is_there(path) or path in self._gone or real_path(path) != path:
            return
        if is_directory(path):
            self._directories.add(path)
            # Check mode has not really unmounted the directory, so it still shows the volume's lost+found
            is_hidden = self._check_mode and path in self._unmounted
            if path in self._mounts or not (is_hidden or self._gone.issuperset(path.iterdir())):
                return
        if not self._check_mode:
            (path.rmdir if is_directory(path) else path.unlink)()
        self._gone.add(path)

    def delete_all(self, paths: Iterable[Path]) -> None:
        """Delete the paths, children before their parents."""
        for path in sorted(paths, reverse=True):
            self.delete(path)

    def clear(self, content: Content) -> None:
        """Delete the paths below a directory that have its program's names. The directory may be a link."""
        top = content.directory.resolve()
        if not top.is_dir():
            return
        if content.is_dedicated:
            self._directories.add(top)

        def own(directory: Path) -> Iterator[Path]:
            for path in entries(directory):
                name = path.relative_to(top).as_posix() + "/" * is_directory(path)
                if not re.fullmatch(content.names, name) or path.is_symlink():
                    continue
                if not content.has_one_owner or path.stat().st_uid == top.stat().st_uid:
                    yield from (path, *own(path))

        self.delete_all(own(top))

    def open_if_empty(self, directory: Path) -> None:
        """Let everyone list a directory that stays empty, because site.yml inspects it without root."""
        top = directory.resolve()
        if top.is_dir() and not self._check_mode and not self.left_in(top):
            top.chmod(top.stat().st_mode | _LISTABLE)

    def unmount(self, directory: Path) -> None:
        """Unmount a directory if it is a mount point. Fails while the file system is in use."""
        if directory.resolve() in self._mounts:
            self.run("umount", "--", str(directory))
            self._mounts.remove(directory.resolve())
            self._unmounted.add(directory.resolve())

    def rewrite(self, file: Path, text: str, phrase: str) -> None:
        """Replace the text of a file that the deployment does not own. `phrase` reports what that removes."""
        if not self._check_mode:
            replace_file(file.resolve(), text.encode(errors="surrogateescape"))
        self.removed.append(phrase)

    def left_in(self, directory: Path) -> list[Path]:
        """Return the entries of a directory that this run does not delete."""
        return [path for path in entries(directory.resolve()) if path not in self._gone]

    def is_gone(self, path: Path) -> bool:
        """Whether this run deletes the path, by whatever links it is reached."""
        return real_path(path) in self._gone

    def deleted(self) -> list[str]:
        """Return the deleted paths. Those below a directory of the deployment are reported as one entry."""
        tops = {self._top_of(path) for path in self._gone}
        return [str(path) if path in self._gone else f"the deployment's files in {path}" for path in sorted(tops)]

    def staying(self) -> Iterator[str]:
        """A phrase for each directory of the deployment that stays, with the other files in it."""
        others: dict[Path, list[str]] = {}
        for directory in sorted(self._directories - self._gone):
            names = [str(path) for path in self.left_in(directory) if path not in self._directories]
            others.setdefault(self._top_of(directory), []).extend(names)
        for top, names in others.items():
            if names:
                yield f"{abridged(names, _SHOWN)}, which the deployment has not recorded as its own"
            elif not self.left_in(top):
                yield f"the empty directory {top}, which is a mount point or may have existed before"

    def _top_of(self, path: Path) -> Path:
        """Return the deployment's highest directory above a path, or else the path itself.

        A top-level directory such as /data does not count, because it only holds the directories of several tiers.
        """
        above = (one for one in reversed(path.parents) if one in self._directories and one.parent != self._host.root)
        return next(above, path)

    def _state(self, unit: str) -> dict[str, str]:
        return parse_properties(self._host.run(["systemctl", "show", "--property=ActiveState,UnitFileState", unit]))
