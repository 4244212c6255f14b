# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the shared libraries that binaries from an archive are missing, and the packages that provide them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from platform import machine

LIBRARY_DIR = Path("/usr/lib")
# The Debian and Ubuntu packages that provide a library; if there are several, each release has one of them
PACKAGES = {
    "libaio.so.1": ("libaio1", "libaio1t64"),
    "libatomic.so.1": ("libatomic1",),
    "libncurses.so.6": ("libncurses6",),
    "libnuma.so.1": ("libnuma1",),
    "libtinfo.so.6": ("libtinfo6",),
}


@dataclass(frozen=True)
class Needs:
    """Why a binary cannot start: missing libraries, and any other reasons."""

    missing: tuple[str, ...] = ()
    reasons: tuple[str, ...] = ()


def is_binary(path: Path) -> bool:
    """Whether a file is an ELF program or library, and not a script."""
    with path.open("rb") as stream:
        return stream.read(4) == b"\x7fELF"


def system_dir() -> Path:
    """The directory in which Debian's and Ubuntu's packages install libraries."""
    return LIBRARY_DIR / f"{machine()}-linux-gnu"


def resolved(text: str) -> dict[str, Path]:
    """Parse the libraries that were found, by name, from the output of `ldd`."""
    return {name: Path(path) for name, path in re.findall(r"^\s*([^\s/]+) => (/.*) \(0x\w+\)$", text, re.MULTILINE)}


def read_ldd(text: str) -> Needs:
    """Parse what a binary is missing from the complete output of `ldd`."""
    missing = tuple(line.split()[0] for line in text.splitlines() if line.rstrip().endswith("=> not found"))
    # Only the newest required version of each library is reported
    versions: dict[str, str] = {}
    for library, version in re.findall(r"([^/\s:]+): version `([^']+)' not found", text):
        versions[library] = max(version, versions.get(library, ""), key=_numbers)
    reasons = [f"needs {version}, which the VM's {library} lacks" for library, version in versions.items()]
    if "not a dynamic executable" in text:
        reasons.append("is not built for this processor")
    return Needs(missing, tuple(reasons))


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(int(number) for number in re.findall(r"\d+", version))


def packages(libraries: Iterable[str], run: Callable[[Sequence[str]], str]) -> list[str]:
    """The packages that provide the libraries, if they are in the VM's package index.

    Args:
        libraries: their names, such as `libaio.so.1`.
        run: returns the standard output of a command.
    """
    found = []
    for names in (PACKAGES.get(library, ()) for library in libraries):
        known = run(["apt-cache", "pkgnames", names[0]]).split() if names else []
        found += [name for name in names if name in known][:1]
    return found


def links(libraries: Iterable[str]) -> dict[str, str]:
    """Symbolic links that provide libraries under their old names, as targets by path.

    Debian 13 and Ubuntu 24.04 renamed libraries such as `libaio.so.1` to `libaio.so.1t64`; the two differ only on
    32-bit processors.
    """
    directory = system_dir()
    return {
        str(directory / library): f"{library}t64" for library in libraries if (directory / f"{library}t64").exists()
    }
