# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspects NDB on a VM: its binaries, its units, and the files that they were started with."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from importlib.util import find_spec
from pathlib import Path
from platform import machine
from shutil import which
from typing import Any

from ..vms import libraries as vm_libraries
from ..vms.libraries import is_binary
from ..vms.processes import server_processes
from ..vms.state import describe_unit, memory_mb, read_text, started_command, user_exists
from .foreign_mysql import PACKAGE_DIRS, is_foreign_server, package_conflicts
from .foreign_servers import SERVER_NAMES
from .packages import NO_VERSIONS, is_repository_disabled, package_versions

METHODS = ("auto", "archive", "package", "preinstalled")
PLUGIN_DIRS = ("lib/plugin", "lib/mysql/plugin")
OS_RELEASE = Path("/etc/os-release")
# Debian's name for each Linux architecture
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
APPARMOR_ENABLED = Path("/sys/module/apparmor/parameters/enabled")
APPARMOR_DIR = Path("/etc/apparmor.d")
UNIT_DIR = Path("/etc/systemd/system")
_UNITS = {"ndb_mgmd": "ndb-mgmd.service", "ndbmtd": "ndb-datanode.service", "mysqld": "ndb-sql.service"}
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


@dataclass(frozen=True)
class Layout:
    """The installation method and candidate locations.

    `archive_home` is None if no archive is given, and `is_unpacked` is false if it is incomplete.
    """

    method: str
    preinstalled_bin_dir: Path
    preinstalled_base_dir: Path
    archive_home: Path | None
    is_unpacked: bool = True


@dataclass(frozen=True)
class Installation:
    """A resolved installation: `directories` in search order, MySQL's `base_dir`, and `foreign` binaries to skip."""

    method: str
    directories: tuple[Path, ...]
    base_dir: Path
    foreign: tuple[Path, ...] = ()

    def path_of(self, program: str) -> Path:
        """Where a program is, or will be once it is installed."""
        return (self._found(program) or [self.directories[0] / program])[0]

    def has(self, program: str) -> bool:
        """Whether a binary is installed."""
        return bool(self._found(program))

    def _found(self, program: str) -> list[Path]:
        paths = (directory / program for directory in self.directories)
        return [path for path in paths if path.exists() and path not in self.foreign]

    @property
    def plugin_dir(self) -> Path:
        """Where the SQL node's plugins are."""
        places = [self.base_dir / place for place in PLUGIN_DIRS]
        return next((place for place in places if place.is_dir()), places[0])


def preinstalled(layout: Layout) -> Installation:
    """The installation in the VM's image, including binaries outside MySQL's own directory."""
    directories = (layout.preinstalled_bin_dir, layout.preinstalled_base_dir / "bin")
    return Installation("preinstalled", directories, layout.preinstalled_base_dir)


def find_installation(
    layout: Layout, programs: Sequence[str], is_foreign: Callable[[Path], bool] = lambda _mysqld: False
) -> Installation:
    """Resolve the installation for the method.

    Args:
        layout: where to search; `auto` uses the archive if one is given, otherwise a preinstalled copy that has every
            binary, otherwise the MySQL packages.
        programs: names of programs.
        is_foreign: whether a mysqld did not come with NDB. Only NDB has the other programs.

    Raises:
        ValueError: the method is `archive` and no archive is given.
    """

    def without_foreign(found: Installation) -> Installation:
        servers = [directory / "mysqld" for directory in found.directories if "mysqld" in programs]
        return replace(found, foreign=tuple(filter(is_foreign, servers)))

    method = layout.method
    if method == "auto" and layout.archive_home:
        method = "archive"
    if method in ("auto", "preinstalled"):
        image = without_foreign(preinstalled(layout))
        if method == "preinstalled" or all(image.has(program) for program in programs):
            return image
    if method in ("auto", "package"):
        return without_foreign(Installation("package", PACKAGE_DIRS, Path("/usr")))
    if layout.archive_home is None:
        raise ValueError("method is archive and archive_home is empty, expected the directory of an unpacked archive")
    return Installation(method, (layout.archive_home / "bin",), layout.archive_home)


def unit_binaries(programs: Sequence[str]) -> dict[str, Path]:
    """The binary in the installed unit of each program. An SQL node that was removed leaves a disabled unit."""
    units = {program: unit for program, unit in _UNITS.items() if program in programs}
    commands = {
        program: started_command(UNIT_DIR, unit).split()
        for program, unit in units.items()
        if program != "mysqld" or (UNIT_DIR / "multi-user.target.wants" / unit).is_symlink()
    }
    return {program: Path(words[0]) for program, words in commands.items() if words}


def binary_version(path: Path, run: Callable[[Sequence[str]], str]) -> str:
    """NDB's version according to a binary; empty if it prints none."""
    found = re.search(r"(?:ndb-|Ver )(\d+\.\d+\.\d+)", run([str(path), "--no-defaults", "--version"]))
    return found[1] if found else ""


def distribution(text: str) -> tuple[str, str]:
    """ID and codename of the VM's distribution, from its os-release file."""
    fields = {name: value.strip("\"' ") for name, _equals, value in (line.partition("=") for line in text.splitlines())}
    return fields.get("ID", ""), fields.get("VERSION_CODENAME", "")


def apparmor_profile(program: Path) -> str:
    """The AppArmor profile that confines a binary and accepts local rules; empty if there is none."""
    name = str(program).strip("/").replace("/", ".")
    enabled = (read_text(APPARMOR_ENABLED) or "").startswith("Y") and which("apparmor_parser", path=SYSTEM_PATH)
    return name if enabled and f"local/{name}" in (read_text(APPARMOR_DIR / name) or "") else ""


def keys_of(keyring: str, run: Callable[[Sequence[str]], str]) -> str:
    """The keys in a keyring in GnuPG's colon format; empty if the keyring or GnuPG is missing."""
    known = keyring and Path(keyring).is_file() and which("gpg")
    return run(["gpg", "--show-keys", "--with-colons", keyring]) if known else ""


def describe(
    layout: Layout,
    programs: Sequence[str],
    user: str,
    units: Mapping[str, Sequence[str]],
    run: Callable[[Sequence[str]], str],
    restart_asked_ago: float = 0,
    keyring: str = "",
) -> dict[str, Any]:
    """Gather the facts that the roles need, as a module returns them.

    Args:
        layout: the installation method and locations.
        programs: names of programs that the VM needs.
        user: the user that NDB's processes run as.
        units: the files of each unit, by its name.
        run: returns everything that a command wrote.
        restart_asked_ago: see `describe_unit`.
        keyring: the file with the key of MySQL's packages.

    Raises:
        ValueError: the layout lacks what the method needs.
    """
    installation = find_installation(layout, programs, lambda mysqld: is_foreign_server(mysqld, run))
    if installation.method == "package" and "ndbmtd" in programs:
        # ndb_restore is installed with the data node, because the repository may be unreachable during a restore
        programs = [*programs, "ndb_restore"]
    paths = {program: installation.path_of(program) for program in programs}
    is_partial = installation.method == "archive" and not layout.is_unpacked
    missing = [program for program in programs if is_partial or not installation.has(program)]
    # Symlinks are resolved, because ldd would look for the bundled libraries beside the link
    needs = {
        program: vm_libraries.read_ldd(run(["ldd", str(path.resolve())]))
        for program, path in paths.items()
        if program not in missing and is_binary(path)
    }
    libraries = sorted({library for need in needs.values() for library in need.missing})
    apt = which("apt-get") is not None
    uses_apt = installation.method == "package" and apt
    distribution_id, codename = distribution(read_text(OS_RELEASE) or "")
    first = next(iter(paths.values()), installation.directories[0] / "-")
    installed = unit_binaries(programs)
    # Each role resolves `auto` for its own binary, which an image may have without the others
    replaced = [
        program
        for program, path in installed.items()
        if path.parent not in (*installation.directories, *find_installation(layout, [program]).directories)
    ]
    is_in_image = installation.method == "preinstalled" and not missing and os.access(first, os.X_OK)
    return {
        "method": installation.method,
        "base_dir": str(installation.base_dir),
        "bin_dir": str(first.parent),
        "plugin_dir": str(installation.plugin_dir),
        "paths": {program: str(path) for program, path in paths.items()},
        "missing": missing,
        "unit_binaries": {program: str(path) for program, path in installed.items()},
        "replaced": replaced,
        "preinstalled_version": binary_version(first, run) if is_in_image else "",
        "conflicts": package_conflicts(missing, installation.foreign, run)
        if uses_apt and missing
        else [str(path) for path in installation.foreign if "mysqld" in missing],
        "missing_libraries": libraries,
        "library_packages": vm_libraries.packages(libraries, run) if apt else [],
        "library_links": vm_libraries.links(libraries),
        "unfit": [f"{program} {reason}" for program, need in needs.items() for reason in need.reasons],
        "apparmor_profiles": {program: apparmor_profile(path) for program, path in paths.items()},
        "distribution": distribution_id,
        "codename": codename,
        "architecture": ARCHITECTURES.get(machine(), machine()),
        "units": {
            name: describe_unit(
                name,
                [Path(file) for file in files],
                lambda unit: run(["systemctl", "show", unit]),
                restart_asked_ago,
            )
            for name, files in units.items()
        },
        "processes": server_processes(Path("/proc"), SERVER_NAMES),
        "memory_mb": memory_mb(),
        "cpus": len(os.sched_getaffinity(0)),
        "apt_key": keys_of(keyring, run) if installation.method == "package" and not is_repository_disabled() else "",
        **(package_versions(run) if uses_apt else NO_VERSIONS),
        "user_exists": user_exists(user),
        "pymysql": find_spec("pymysql") is not None,
        "apt": apt,
    }
