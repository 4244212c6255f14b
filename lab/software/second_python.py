"""A Python of another minor version than the running one, from Debian's packages.

Its packages are the other half of the lock: ansible-core and amazon.aws in the newest versions that the collection
supports if this Python has the oldest, and the other way round. It is started by its own distribution's loader, with
the libraries beside it, so it runs from any directory, and nothing is installed.
"""

from __future__ import annotations

import sys
from pathlib import Path

from lab.files import exclusive, write_atomically
from lab.report import Report
from lab.settings import cache_root
from lab.software import mmdebstrap
from lab.software.ndb_bundle import LOADER

_NEWER_LOCK = (3, 12)
_WRAPPER = """\
#!/bin/sh
exec {loader} --argv0 "$0" {root}/usr/bin/python3 "$@"
"""


def suite(version: tuple[int, int]) -> str:
    """The Debian release whose Python has the other half of the lock from this Python version."""
    return "trixie" if version < _NEWER_LOCK else "bookworm"


def ensure(report: Report) -> Path:
    """Unpack it if the cache does not have it; returns the program.

    Args:
        report: called with one line for each step, and whether it is a detail.

    Raises:
        LabError: the packages could not be downloaded.
    """
    chosen = suite(sys.version_info[:2])
    directory = cache_root() / "python"
    program = directory / chosen / "usr/bin/python"
    with exclusive(directory):
        root = mmdebstrap.once(chosen, directory / chosen, ["python3", "libstdc++6"], report, *mmdebstrap.EXTRACT)
        write_atomically(program, wrapper(root), mode=0o755)
    return program


def wrapper(root: Path) -> str:
    """The script that starts the Python below `root`."""
    return _WRAPPER.format(loader=" ".join(loader_command(root)), root=root)


def loader_command(root: Path) -> list[str]:
    """The command that starts a program with the libraries below `root`."""
    # Debian 12 has libraries in both places
    directories = [root / "lib/x86_64-linux-gnu", root / "usr/lib/x86_64-linux-gnu"]
    loader = next(directory / LOADER for directory in directories if (directory / LOADER).exists())
    return [str(loader), "--library-path", ":".join(map(str, directories))]
