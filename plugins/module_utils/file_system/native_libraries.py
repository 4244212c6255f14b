# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The native libraries of Hadoop and Java on a host: where they are, and what they link to.

An exported bundle has what they link to in the archive of NDB's client library, as `dependencies/NAME/NAME`. With a
directory for each library, a host's library path gets only those that it lacks, and none replaces a newer one.
"""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from ..vms import libraries

NDB_CLIENT = "libndbclient.so"
DEPENDENCIES = "dependencies"
# Where an image may have NDB's client library, if its Hadoop does not
IMAGE_DIRS = ("/native", "/usr/local/mysql/lib", "/usr/local/lib", "/usr/lib", "/usr/lib/x86_64-linux-gnu")
# What Hadoop loads of a JDK. The other libraries, such as those for graphics, link to packages that a server lacks
_OF_JAVA = ("libjvm.so", "libjava.so", "libmanagement.so", "libnet.so", "libnio.so", "libsunec.so", "libzip.so")
_JAVA_DIRS = ("jre/lib/*/server", "jre/lib/*", "lib/*/server", "lib/*")
# glibc, and what APT itself links to
_ON_EVERY_HOST = re.compile(r"(ld-linux.*|lib(c|anl|dl|m|pthread|resolv|rt|util|gcc_s|stdc\+\+|z))\.so\.")
_SECONDS = 60


def find_client(directories: Iterable[Path]) -> Path | None:
    """The copy of NDB's client library that Java loads with this library path."""
    return next((place / NDB_CLIENT for place in directories if (place / NDB_CLIENT).is_file()), None)


def added_directories(hadoop_home: Path, client_home: Path | None) -> list[Path]:
    """What this host needs in its library path, beside Hadoop's `lib/native` and the client archive's `lib`.

    Args:
        hadoop_home: the Hadoop distribution.
        client_home: the unpacked archive of NDB's client library; None if the host gets none.
    """
    if client_home:
        bundled = sorted(client_home.glob(f"{DEPENDENCIES}/*"))
        return [place for place in bundled if not (libraries.system_dir() / place.name).exists()]
    if find_client([hadoop_home / "lib/native"]):
        return []
    found = find_client(map(Path, IMAGE_DIRS))
    return [found.parent] if found else []


@dataclass(frozen=True)
class Linked:
    """A native library, and what the dynamic loader finds for it."""

    path: Path
    is_required: bool  # Hadoop runs without the other libraries of its lib/native
    needs: libraries.Needs
    dependencies: Mapping[str, Path]  # by name, those that are part of neither Hadoop, Java nor every host

    @property
    def problem(self) -> str:
        """Why the library cannot be loaded; empty if it can."""
        missing = ", ".join(dict.fromkeys(self.needs.missing))
        reasons = [*([f"needs {missing}, which the host lacks"] if missing else []), *self.needs.reasons]
        return f"{self.path} {' and '.join(reasons)}" if reasons else ""


def inspect(hadoop_home: Path, java_home: Path | None, library_path: Sequence[Path]) -> list[Linked]:
    """Run `ldd` on NDB's client library, on the libraries of Java that Hadoop loads, and on those in `lib/native`."""
    native = hadoop_home / "lib/native"
    places = [place for pattern in _JAVA_DIRS for place in sorted(java_home.glob(pattern))] if java_home else []
    of_java = [place / name for place in places for name in _OF_JAVA if (place / name).is_file()]
    java_dirs = list(dict.fromkeys(path.parent for path in of_java))
    included = {path.name for place in (native, *java_dirs) for path in place.glob("*")}
    required = [*filter(None, [find_client(library_path)]), *of_java]
    optional = [path for path in sorted(native.glob("*.so")) if path.name != NDB_CLIENT and path.is_file()]
    found = []
    for path in filter(libraries.is_binary, [*required, *optional]):
        output = _ldd(path, [*library_path, *java_dirs])
        dependencies = {
            name: file
            for name, file in libraries.resolved(output).items()
            if name not in included and not _ON_EVERY_HOST.match(name)
        }
        found.append(Linked(path, path in required, libraries.read_ldd(output), dependencies))
    return found


def behind_links(path: Path, links: Mapping[str, str]) -> Path:
    """What a path leads to once each of the symlinks has its new target."""
    for link, target in links.items():
        if Path(link) in (path, *path.parents):
            return target / path.relative_to(link)
    return path


def _ldd(library: Path, search: Sequence[Path]) -> str:
    # Java resolves symlinks before it loads a library, which matters for a search path relative to the file
    return subprocess.run(  # pylint: disable=ansible-bad-function
        ["ldd", str(library.resolve())],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
        env={"LC_ALL": "C", "PATH": "/usr/bin:/bin", "LD_LIBRARY_PATH": ":".join(map(str, search))},
        cwd="/",
        timeout=_SECONDS,
        check=False,
    ).stdout
