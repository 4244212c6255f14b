# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds Java 8 on a host. Later versions reject the way in which λFS and HopsFS load classes."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

from ..vms.state import read_text

NEEDED = 8
_VERSION = re.compile(r'(?:^JAVA_VERSION=| version )"(?:1\.)?(\d+)(?:\.0_(\d+))?', re.MULTILINE)
# These updates throw a NullPointerException when they start the MBean server, as each NameNode does, if /proc/cgroups
# lists no memory controller (JDK-8287073). 8u372 added the code, and 8u412 is the first that was seen to work
_CRASHING_UPDATES = range(372, 412)
_SECONDS = 30


def version_of(home: Path) -> tuple[int, int]:
    """The major version of the Java in a directory, and Java 8's update; 0 if there is none, or it does not run."""
    if not (program := home / "bin/java").is_file():
        return 0, 0
    found = _VERSION.search(read_text(home / "release") or "") or _VERSION.search(_output(program, "-version"))
    return (int(found[1]), int(found[2] or 0)) if found else (0, 0)


def needed_options(major: int, update: int) -> list[str]:
    """The options without which a Java may crash. They do not depend on the kernel, which a reboot can replace."""
    return ["-XX:-UseContainerSupport"] if major == NEEDED and update in _CRASHING_UPDATES else []


def find_java_8(default: Path | None, root: Path = Path("/usr/lib/jvm")) -> Path | None:
    """The home of the host's default Java if that is version 8, otherwise of another Java 8 in `root`."""
    homes: Iterable[Path] = [*([default] if default else []), *sorted({home.resolve() for home in root.glob("*")})]
    return next((home for home in homes if version_of(home)[0] == NEEDED), None)


def is_offered(package: str, lists: Path = Path("/var/lib/apt/lists")) -> bool | None:
    """Whether APT can install a package; None while it has no package lists."""
    if not any(lists.glob("*_Packages*")):
        return None
    return bool(re.search(r"^ +Candidate: (?!\(none\))", _output("apt-cache", "policy", package), re.MULTILINE))


def _output(*command: str | Path) -> str:
    try:
        return subprocess.run(  # pylint: disable=ansible-bad-function
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
            env={"LC_ALL": "C", "PATH": "/usr/bin:/bin"},
            cwd="/",
            timeout=_SECONDS,
            check=False,
        ).stdout
    except (OSError, subprocess.TimeoutExpired):
        return ""
