"""NDB's own programs, compiled from MySQL's sources.

They are built in a root file system of Debian 12, the oldest system that a VM of the lab runs, so that every VM can run
them, whatever this machine is.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from lab import commands
from lab.report import Report

PROGRAMS = ("ndbmtd", "ndb_mgmd", "ndb_mgm", "ndb_restore", "ndb_waiter")
SUITE = "bookworm"
MOST_GLIBC = 36
"""The version of that system's C library, 2.36."""
PACKAGES = (
    "bison",
    "cmake",
    "g++",
    "libcurl4-openssl-dev",
    "libldap-dev",
    "libncurses-dev",
    "libsasl2-dev",
    "libssl-dev",
    "libtirpc-dev",
    "ninja-build",
    "pkg-config",
    "rpcsvc-proto",
)
# Optimised little: that halves the time of the build, and the lab does not measure speed
_FLAGS = "-O1 -g0 -DNDEBUG"
_OPTIONS = {
    "CMAKE_BUILD_TYPE": "None",
    "CMAKE_EXE_LINKER_FLAGS": "-s",
    "WITH_NDB": "ON",
    "WITH_NDBCLUSTER": "ON",
    "WITH_NDB_JAVA": "OFF",
    "WITH_NDB_TEST": "OFF",
    "WITH_UNIT_TESTS": "OFF",
    "WITH_ROUTER": "OFF",
    "WITH_MYSQLX": "OFF",
    "WITH_AUTHENTICATION_CLIENT_PLUGINS": "OFF",
    "WITH_AUTHENTICATION_WEBAUTHN": "OFF",
    "WITH_FIDO": "none",
    "WITH_SSL": "system",
    "WITH_ZLIB": "bundled",
}
_STEP = re.compile(r"\[(\d+)/(\d+)\] (.*)")
_GLIBC = re.compile(rb"\0GLIBC_2\.(\d+)")


def percent(line: str) -> tuple[int, str] | None:
    """How far the build is, and its step, by a line of ninja's output; None for other lines."""
    found = _STEP.match(line)
    return (int(found[1]) * 100 // int(found[2]), found[3]) if found else None


def needed_glibc(program: bytes) -> int:
    """The version of the C library that a program needs, without its "2."; 0 where it names none."""
    return max((int(version) for version in _GLIBC.findall(program)), default=0)


def runs_on_vms(program: bytes) -> bool:
    """Whether the C library of a VM is new enough for a program, by the versions that it names."""
    return 0 < needed_glibc(program) <= MOST_GLIBC


def build(root: Path, source: str, objects: str, report: Report) -> list[Path]:
    """Compile the programs; a build that was cut off goes on where it was.

    Args:
        root: the root file system with `PACKAGES` in it.
        source: MySQL's sources, as a path in there.
        objects: the directory to build in, as a path in there.
        report: called with each step as a detail, and with each tenth of the way.
    """
    environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "CFLAGS": _FLAGS, "CXXFLAGS": _FLAGS}

    def run(command: list[str], show: Report, remedy: str) -> None:
        commands.stream(["chroot", str(root), *command], show, remedy, environment=environment)

    report("compiling NDB, which takes 5 to 16 minutes on 2 idle cores")
    run(
        ["cmake", "-S", source, "-B", objects, "-G", "Ninja", *(f"-D{k}={v}" for k, v in _OPTIONS.items())],
        lambda line: report(line, detail=True),
        f"read the lines above, and {root}{objects}/CMakeFiles/CMakeError.log",
    )
    tenths: set[int] = set()

    def show(line: str) -> None:
        if step := percent(line):
            tenth = step[0] // 10
            report(f"compiling NDB: {step[0]} % {step[1]}", detail=tenth in tenths)
            tenths.add(tenth)

    # ninja would look for the number of processors in /proc, which is not there
    jobs = len(os.sched_getaffinity(0)) + 2
    run(["ninja", "-C", objects, f"-j{jobs}", *PROGRAMS], show, "read the lines above, then run again")
    return [root / objects.lstrip("/") / "runtime_output_directory" / program for program in PROGRAMS]
