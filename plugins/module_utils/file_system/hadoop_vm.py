# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects Hadoop on a VM: the distribution, Java, unpacked archives, units and time synchronization."""

from __future__ import annotations

import re
import shlex
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from platform import machine
from shutil import which
from typing import Any

from ..software.tree import unfinished_links
from ..vms.state import describe_unit, is_running, parse_properties, read_text
from .java import find_java_8, is_offered

METHODS = ("auto", "archive", "preinstalled")
JDK_METHODS = ("auto", "archive", "package", "preinstalled")
TIME_UNITS = (
    "chrony.service",
    "chronyd.service",
    "systemd-timesyncd.service",
    "ntpsec.service",
    "ntp.service",
    "openntpd.service",
)
_CAP_SYS_TIME = 25

ShowUnit = Callable[[str], str]


@dataclass(frozen=True)
class Wanted:
    """The requested installation methods and locations.

    Archive homes are symbolic links. `jdk_archive_home` is None if no archive is given, and `jdk_preinstalled_home` is
    None to search for Java 8. `jdk_package` is the name of a Debian package.
    """

    method: str
    preinstalled_home: Path
    archive_home: Path
    jdk: str
    jdk_preinstalled_home: Path | None
    jdk_archive_home: Path | None
    jdk_package: str


def has_hadoop(home: Path) -> bool:
    """Whether there is a Hadoop distribution."""
    return (home / "bin/hdfs").is_file()


def configured_home(profile: Path = Path("/etc/profile.d/lambdafs.sh")) -> str:
    """The Hadoop that the VM was last configured to use; empty if it was never configured."""
    found = re.search(r"^export HADOOP_HOME=(.+)$", read_text(profile) or "", re.MULTILINE)
    return "".join(shlex.split(found[1])[:1]) if found else ""


def choose_method(wanted: Wanted) -> str:
    """Resolve `auto` for Hadoop: the image's installation if there is one, otherwise the archive."""
    if wanted.method != "auto":
        return wanted.method
    return "preinstalled" if has_hadoop(wanted.preinstalled_home) else "archive"


def hadoop_home(wanted: Wanted) -> Path:
    """Where Hadoop is, or will be once it is installed."""
    return wanted.preinstalled_home if choose_method(wanted) == "preinstalled" else wanted.archive_home


def find_java(given: Path | None, on_path: str | None) -> Path | None:
    """The home of the installed Java.

    Args:
        given: its home, if known.
        on_path: the `java` executable on PATH; links are followed.

    Returns:
        None if Java is not installed.
    """
    if given is not None:
        return given if (given / "bin/java").is_file() else None
    if on_path is None:
        return None
    home = Path(on_path).resolve().parent.parent
    # Java 8 has its JRE in a subdirectory
    return home.parent if home.name == "jre" and (home.parent / "bin/java").exists() else home


def packaged_java(package: str, root: Path = Path("/usr/lib/jvm")) -> Path | None:
    """The home of the Java that a Debian package installs; None where it is not installed.

    Args:
        package: `openjdk-VERSION-…`, or one of the packages of the distribution's default version.
        root: the directory of all versions.
    """
    version = re.match(r"openjdk-(\d+)-", package)
    homes = sorted(root.glob(f"java-{version[1]}-openjdk-*")) if version else [root / "default-java"]
    return next((home.resolve() for home in homes if (home / "bin/java").is_file()), None)


def choose_jdk(wanted: Wanted, found: Path | None) -> str:
    """Resolve `auto` for Java: a given archive, otherwise an existing installation, otherwise a package."""
    if wanted.jdk != "auto":
        return wanted.jdk
    if wanted.jdk_archive_home is not None:
        return "archive"
    return "preinstalled" if found else "package"


def unlinked(links: Mapping[str, str]) -> list[str]:
    """The links that do not point to their target, or whose target is missing.

    Args:
        links: the expected target of each link.
    """

    def leads(link: str, place: str) -> bool:
        return Path(link).is_symlink() and Path(link).readlink() == Path(place) and Path(place).exists()

    return [link for link, place in links.items() if not leads(link, place)]


def outdated(files: Mapping[str, str], sha256: Callable[[str], str]) -> list[str]:
    """The files that are missing or have a different checksum.

    Args:
        files: the checksum of each, as `sha256:` and the hex digest.
        sha256: computes the hex digest of a file.
    """
    return [file for file, wanted in files.items() if not Path(file).is_file() or f"sha256:{sha256(file)}" != wanted]


def missing_packages(packages: Iterable[str], listing: str) -> list[str]:
    """The Debian packages that are not installed.

    Args:
        packages: their names.
        listing: a line for each package that dpkg knows, with its name and the short form of its state.
    """
    installed = {line.split()[0] for line in listing.splitlines() if line.split()[1:] == ["ii"]}
    return [package for package in packages if package not in installed]


def may_set_clock(status: str, container: bool) -> bool:
    """Whether the host is allowed to set its clock.

    Args:
        status: text of /proc/1/status.
        container: whether systemd runs in a container, where it does not set the clock.
    """
    capabilities = re.search(r"^CapEff:\s*([0-9a-f]+)$", status, re.MULTILINE)
    return not container and capabilities is not None and bool(int(capabilities[1], 16) >> _CAP_SYS_TIME & 1)


def time_service(show_unit: ShowUnit) -> str:
    """The time synchronization unit; empty if none is running."""
    running = (name for name in TIME_UNITS if is_running(parse_properties(show_unit(name))))
    return next(running, "")


def describe(
    wanted: Wanted,
    links: Mapping[str, str],
    units: Mapping[str, Sequence[str]],
    show_unit: ShowUnit,
    container: bool,
) -> dict[str, Any]:
    """Gather the facts that the roles need about the VM.

    Args:
        wanted: the requested installation methods and locations.
        links: the expected target of each link.
        units: the files of each unit.
        show_unit: returns `systemctl show` of a unit.
        container: whether the VM is a container.
    """
    java = find_java(wanted.jdk_preinstalled_home, which("java"))
    if wanted.jdk_preinstalled_home is None and choose_jdk(wanted, java) != "archive":
        java = find_java_8(java)
    jdk = choose_jdk(wanted, java)
    homes = {"archive": wanted.jdk_archive_home, "package": packaged_java(wanted.jdk_package), "preinstalled": java}
    java_home = homes[jdk]
    home = hadoop_home(wanted)
    has_apt = which("apt-get") is not None
    return {
        "method": choose_method(wanted),
        "hadoop_home": str(home),
        "installed": has_hadoop(home),
        "jdk": jdk,
        "java_home": str(java_home or ""),
        "java_installed": bool(java_home and (java_home / "bin/java").exists()),
        "java_offered": is_offered(wanted.jdk_package) if jdk == "package" and has_apt and not java_home else None,
        "unlinked": list(dict.fromkeys([*unlinked(links), *unfinished_links(links)])),
        "own_clock": may_set_clock(read_text(Path("/proc/1/status")) or "", container),
        "time_service": time_service(show_unit),
        "units": {
            name: describe_unit(name, [Path(file) for file in files], show_unit) for name, files in units.items()
        },
        "apt": has_apt,
        "architecture": machine(),
    }
