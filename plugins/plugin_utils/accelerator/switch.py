# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks all patches, and has them in place only while tasks of this collection run."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack
from importlib import import_module

from ansible import release

from .patch import Patch, Unavailable
from .scope import TESTED, is_own_file, is_tested_core

__all__ = ["Accelerator", "Unavailable"]

# Imported by name, after the version check: they import private parts of ansible-core
_PATCHES = ("templates", "variables", "local_modules", "packing", "preloading")


class Accelerator:
    """All patches, which are applied and removed together."""

    def __init__(self) -> None:
        """Run the self-check; nothing is patched yet.

        Raises:
            Unavailable: the version of ansible-core is untested, or the self-check failed.
        """
        if not is_tested_core():
            raise Unavailable(f"found ansible-core {release.__version__}, expected one of {', '.join(TESTED)}")
        self._patches = _checked_patches()
        self._applied: ExitStack | None = None

    def follow(self, file: str) -> None:
        """Apply the patches if the task that starts is from a file of this collection, else remove them."""
        if not (file and is_own_file(file)):
            self.remove()
        elif self._applied is None:
            self._applied = _apply(self._patches)

    def before_fork(self, action: str) -> None:
        """Do in the main process what the task's process would have to repeat.

        Raises:
            Unavailable: that failed, and all patches are removed.
        """
        try:
            for patch in self._patches if self._applied else ():
                patch.before_fork(action)
        except Exception as error:  # private interfaces can fail in any way
            self.remove()
            raise Unavailable(f"preparing for {action} failed ({error!r})") from error

    def remove(self) -> None:
        """Restore all that was replaced."""
        if self._applied:
            self._applied.close()
        self._applied = None


def _checked_patches() -> list[Patch]:
    try:
        patches = [import_module(f"{__package__}.{name}").patch() for name in _PATCHES]
        _apply(patches).close()
    except Unavailable:
        raise
    except Exception as error:  # private interfaces can fail in any way
        raise Unavailable(f"its self-check failed ({error!r})") from error
    return patches


def _apply(patches: Sequence[Patch]) -> ExitStack:
    """Make all replacements or none; closing the result undoes them."""
    with ExitStack() as undo:
        for one in (one for patch in patches for one in patch.replacements):
            original, is_inherited = getattr(one.owner, one.name), one.name not in vars(one.owner)
            setattr(one.owner, one.name, one.value)
            if is_inherited:
                undo.callback(delattr, one.owner, one.name)
            else:
                undo.callback(setattr, one.owner, one.name, original)
        return undo.pop_all()
