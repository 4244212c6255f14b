# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether the native code in the archives of λFS and HopsFS runs on a processor.

Upstream builds them for x86-64, so only another processor is worth reading the archives for.
"""

from __future__ import annotations

import tarfile
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

_USUAL = "x86_64"
# The field e_machine of an ELF header, and what Linux and EC2 call the processor
_MACHINES = {62: (_USUAL,), 183: ("aarch64", "arm64")}
_ELF = b"\x7fELF"
_NATIVE_FILES = {"hadoop": "*/libndbclient.so*", "ndb_client": "*/libndbclient.so*", "jdk": "*/bin/java"}


def architecture_problems(architecture: str, archives: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    """Check the archives that a host would get.

    Args:
        architecture: of the host, as Linux or EC2 names it.
        archives: by part, each with its `source` and the `setting` that names it.
    """
    if architecture in ("", _USUAL):
        return
    given = {part: archive for part, archive in archives.items() if part in _NATIVE_FILES and archive["source"]}
    if "ndb_client" in given:  # it precedes Hadoop's own copy in the library path
        given.pop("hadoop", None)
    for part, archive in given.items():
        source = archive["source"]
        try:
            names = _processor(Path(source).expanduser(), _NATIVE_FILES[part])
        except (tarfile.TarError, EOFError, OSError):
            yield (
                f"the processor is {architecture} and the {part} archive cannot be inspected, expected {_USUAL}, for "
                f"which upstream builds: use an x86-64 machine, or set {archive['setting']} to a local copy of your "
                f"build for {architecture}"
            )
            continue
        if names and architecture not in names:
            yield (
                f"the processor is {architecture} and {source} is built for {names[0]}, expected the same: use an "
                f"x86-64 machine, or set {archive['setting']} to a build for {architecture}"
            )


def _processor(path: Path, pattern: str) -> tuple[str, ...]:
    """The names of the processor of the first matching ELF file in an archive; empty if there is none."""
    with tarfile.open(path, "r|*") as archive:
        for member in archive:
            file = archive.extractfile(member) if member.isfile() and fnmatchcase(member.name, pattern) else None
            if file and (header := file.read(20)).startswith(_ELF):
                return _MACHINES.get(int.from_bytes(header[18:], "little"), ("another processor",))
    return ()
