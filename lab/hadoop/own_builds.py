"""The user's own builds of λFS and HopsFS, which replace the fakes. Environment variables name them."""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from lab.errors import LabError
from lab.files import sha256_of, write_atomically
from lab.hadoop import packing
from lab.settings import cache_root
from lab.software.ndb_programs import MOST_GLIBC, needed_glibc

HADOOP, HOPSFS, JDK = "hadoop-lambdafs.tar.gz", "hadoop-hopsfs.tar.gz", "jdk.tar.gz"
VARIABLES = {
    HADOOP: "LAMBDAFS_LAB_HADOOP",
    HOPSFS: "LAMBDAFS_LAB_HOPSFS",
    JDK: "LAMBDAFS_LAB_JDK",
    "ndb-client.tar.gz": "LAMBDAFS_LAB_NDB_CLIENT",
    "BasicTest.jar": "LAMBDAFS_LAB_BASIC_TEST",
    "benchmark.tar.gz": "LAMBDAFS_LAB_BENCHMARK",
    "benchmark-hopsfs.tar.gz": "LAMBDAFS_LAB_HOPSFS_BENCHMARK",
}
"""Which variable names what comes in the place of an archive."""
_PROGRAMS = {HADOOP: "bin/hdfs", HOPSFS: "bin/hdfs", JDK: "bin/java"}
_INSTALLED_JDKS = ("/usr/lib/jvm/java-8-openjdk-*", "/usr/lib/jvm/java-1.8.0-*", "/usr/lib/jvm/temurin-8-*")
_GLIBC = {"debian12": MOST_GLIBC, "debian13": 41}
"""The version of the C library of each kind of VM."""


@dataclass(frozen=True)
class Build:
    """A directory, an archive or a jar, and the lab's archive that it replaces."""

    archive: str
    path: Path

    @property
    def signature(self) -> str:
        """A hash of the files' names, sizes and modification times."""
        files = sorted(self.path.rglob("*")) if self.path.is_dir() else [self.path]
        digest = hashlib.sha256(str(self.path).encode())
        for file in files:
            stat = file.lstat()
            digest.update(f"\0{file}\0{stat.st_size}\0{stat.st_mtime_ns}".encode())
        return digest.hexdigest()

    def directory(self) -> Path:
        """The build as a directory: itself, or the archive, unpacked into the cache.

        Raises:
            LabError: it is not the kind of build that its variable expects.
        """
        found = self.path if self.path.is_dir() else self._unpacked()
        program = _PROGRAMS.get(self.archive)
        if program and not (found / program).is_file():
            raise LabError(
                f"{VARIABLES[self.archive]} is {self.path}, which has no {program}, expected a directory or archive"
                " with one top directory that contains it: correct the path"
            )
        return found

    def _unpacked(self) -> Path:
        target = cache_root() / "own" / self.signature[:16]
        if not target.exists():
            partial = target.with_name(f".{target.name}")
            shutil.rmtree(partial, ignore_errors=True)
            partial.mkdir(parents=True)
            command = ["tar", "-xf", str(self.path), "--strip-components=1", "--no-same-owner", "-C", str(partial)]
            ended = subprocess.run(command, capture_output=True, text=True, check=False)
            if ended.returncode:
                raise LabError(f"{self.path} cannot be unpacked, expected a tar archive: {ended.stderr.strip()}")
            partial.rename(target)
        return target

    def place(self, directory: Path) -> bool:
        """Put it into the lab's archive directory, with its checksum; returns whether anything changed."""
        target = directory / self.archive
        note = note_of(target)
        if target.exists() and note.exists() and note.read_text(encoding="ascii") == self.signature:
            return False
        note.unlink(missing_ok=True)
        partial = target.with_name(f".{target.name}.partial")
        if self.path.is_dir():
            # Runs once per lab, so speed matters more than size
            command = [
                "tar",
                "-I",
                "gzip -1n",
                "--sort=name",
                "--owner=0",
                "--group=0",
                "--numeric-owner",
                "--dereference",
            ]
            home = self.path.resolve()
            # Debian's JDK has links to files of packages that it does not need
            dangling = (path for path in home.rglob("*") if path.is_symlink() and not path.exists())
            command += ["--no-wildcards", *(f"--exclude={path.relative_to(home.parent)}" for path in dangling)]
            command += ["-cf", str(partial), "-C", str(home.parent), home.name]
            subprocess.run(command, check=True)
        else:
            shutil.copyfile(self.path, partial)
        digest = sha256_of(partial)
        partial.replace(target)
        write_atomically(packing.checksum_file(target), digest, mode=0o644)
        write_atomically(note, self.signature, mode=0o644)
        return True


def note_of(archive: Path) -> Path:
    """The file that records which build an archive was created from; a fake archive has none."""
    return archive.with_name(f".{archive.name}.source")


def remove(archive: Path) -> bool:
    """Remove an archive and its companion files; returns whether it existed."""
    found = archive.exists()
    for path in (archive, packing.checksum_file(archive), note_of(archive)):
        path.unlink(missing_ok=True)
    return found


def find(environment: Mapping[str, str]) -> dict[str, Build]:
    """The builds that variables name, by the archives that they replace; a file system build also adds Java 8.

    Raises:
        LabError: a path does not exist, there is no Java 8, or nothing that needs the rest.
    """
    given = {archive: environment[name] for archive, name in VARIABLES.items() if environment.get(name)}
    for archive, text in given.items():
        if not Path(text).exists():
            raise LabError(f"{VARIABLES[archive]} is {text}, which is not there, expected a path: correct it")
    found = {archive: Build(archive, Path(text).absolute()) for archive, text in given.items()}
    if not found:
        return {}
    if not {HADOOP, HOPSFS} & set(found):
        names = ", ".join(VARIABLES[archive] for archive in found)
        raise LabError(
            f"{names} given without a file system that needs it, expected {VARIABLES[HADOOP]} or {VARIABLES[HOPSFS]}"
        )
    if JDK not in found:
        installed = [path for pattern in _INSTALLED_JDKS for path in sorted(Path("/").glob(pattern[1:]))]
        if not installed:
            raise LabError(
                f"no Java 8 found in /usr/lib/jvm, expected one for {VARIABLES[HADOOP]} and {VARIABLES[HOPSFS]}:"
                f" install openjdk-8-jdk-headless, or set {VARIABLES[JDK]} to the directory or archive of a JDK 8"
            )
        found[JDK] = Build(JDK, installed[0].resolve())
    return found


def of_this_process() -> dict[str, Build]:
    """See `find`."""
    return find(os.environ)


def check(vm: str) -> None:
    """Check the builds of this process before they are used.

    Args:
        vm: what VMs run, as `LAMBDAFS_LAB_VM` names it.

    Raises:
        LabError: see `find` and `Build.directory`; or VMs cannot run a program.
    """
    for archive, build in of_this_process().items():
        if archive not in _PROGRAMS:
            continue
        for file in build.directory().rglob("*"):
            if not file.is_file() or not (file.parent.name == "bin" or ".so" in file.suffixes):
                continue
            needed = needed_glibc(file.read_bytes())
            if needed > _GLIBC[vm]:
                compatible = [name for name, version in _GLIBC.items() if version >= needed]
                remedy = f"set LAMBDAFS_LAB_VM={compatible[0]}, or " if compatible else ""
                raise LabError(
                    f"{VARIABLES[archive]}: {file} needs glibc 2.{needed}, VMs of {vm} have 2.{_GLIBC[vm]}:"
                    f" {remedy}give a build for older systems"
                )
