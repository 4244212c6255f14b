"""NDB for the lab: one archive in the layout of Oracle's generic tarball, built once and cached by version.

Debian has the sources of NDB, and `mysqld` with NDB in it, but not NDB's own programs: these are compiled, and `mysqld`
and `mysql` are taken from Debian's packages with the libraries that they need beside them.
"""

from __future__ import annotations

import hashlib
import shutil
import tarfile
from pathlib import Path

from lab.errors import LabError
from lab.files import exclusive, sha256_of, write_atomically
from lab.report import Report
from lab.settings import cache_root
from lab.software import mmdebstrap, ndb_bundle, ndb_debian, ndb_programs, own_ndb

_PATTERN = "mysql-cluster-*-linux-x86_64.tar.gz"


def archive_name(version: str) -> str:
    """File name of the archive of a version."""
    return _PATTERN.replace("*", version)


def version_of(archive: Path) -> tuple[int, ...]:
    """The version in an archive's name, for comparing."""
    start, end = (len(part) for part in _PATTERN.split("*"))
    return tuple(int(number) for number in archive.name[start:-end].split("."))


def cached() -> Path | None:
    """The user's own archive, or else that of the newest version that has all programs and runs on VMs, or None."""
    if own := own_ndb.configured():
        return own.cached()
    archives = sorted(cache_root().glob(_PATTERN), key=version_of, reverse=True)
    return next(filter(_serves_vms, archives), None)


def _serves_vms(archive: Path) -> bool:
    """Whether an archive has all programs, which VMs can run unless built on a newer system."""
    directory = f"{archive.name.removesuffix('.tar.gz')}/bin/"
    awaited = {directory + program for program in ndb_programs.PROGRAMS}
    try:
        with tarfile.open(archive, "r|gz") as members:
            for member in members:
                awaited.discard(member.name)
                if member.name == f"{directory}ndb_mgm":
                    content = members.extractfile(member)
                    if content is None or not ndb_programs.runs_on_vms(content.read()):
                        return False
                if not awaited:
                    return True
    except tarfile.TarError:
        return False
    return False


def checksum_file(archive: Path) -> Path:
    """The file that holds an archive's SHA-256, in 64 digits."""
    return archive.with_name(f"{archive.name}.sha256")


def ensure(report: Report) -> Path:
    """Build the archive if there is none; two callers build it once.

    Args:
        report: called with one line for each step, and whether it is a detail.

    Returns:
        The archive's path; its checksum lies beside it.

    Raises:
        LabError: a package cannot be had, or the build failed.
    """
    if found := cached():
        return found
    cache_root().mkdir(parents=True, exist_ok=True, mode=0o700)
    work = cache_root() / "ndb-build"
    with exclusive(work):
        found = cached()
        if found is None:
            found = _build(work, report)
        shutil.rmtree(work)
    return found


def _build(work: Path, report: Report) -> Path:
    """Make the archive; what a build that failed has left in `work` is used again."""
    listed = hashlib.sha256(" ".join(ndb_programs.PACKAGES).encode()).hexdigest()[:8]
    toolchain = mmdebstrap.once(
        ndb_programs.SUITE, work / f"toolchain-{listed}", ndb_programs.PACKAGES, report, *mmdebstrap.INSTALL
    )
    source = ndb_debian.source(toolchain / "source", report)
    root = ndb_debian.extract(work / "root", ["mysql-server-core", "mysql-client-core"], report)
    version = ndb_debian.source_version(source)
    offered = ndb_bundle.program_version(root)
    if offered != version:
        raise LabError(
            f"Debian offers mysqld {offered} and the sources of {version}, expected one version: run again in a day"
        )
    programs = ndb_programs.build(toolchain, "/source", "/objects", report)
    name = archive_name(version)
    report(f"packing {name}")
    partial = ndb_bundle.pack(root, programs, work / "bundle" / name.removesuffix(".tar.gz"))
    target = cache_root() / name
    digest = sha256_of(partial)
    write_atomically(checksum_file(target), digest, mode=0o644)
    partial.replace(target)
    return target
