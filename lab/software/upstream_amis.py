"""The software that upstream's AMIs have preinstalled, as a tar archive to unpack over the lab's VM image."""

from __future__ import annotations

import io
import os
import tarfile
from collections.abc import Callable
from functools import partial
from pathlib import Path, PurePosixPath

from lab.errors import LabError
from lab.hadoop import native, own_builds
from lab.hadoop.archives import VERSIONS
from lab.hadoop.shared_objects import shared_object
from lab.machines.podman import VM_USER_ID
from lab.settings import LabFiles
from lab.software import mysql_repository, ndb_archive, zookeeper_distribution

NAMES = {
    "ami-079ac4c46055b2bdf": "lambdafs-client",
    "ami-0700bf4465e5fd16d": "lambdafs-zookeeper",
    "ami-0ef872c16032b2aeb": "ndb-manager",
    "ami-02b05337b4142f447": "ndb-datanode-type1",
    "ami-0a3d55fdd1fe9a6b8": "ndb-datanode-type2",
    "ami-093cb0299f0b291e6": "hopsfs",
}
OLD_OPENSSL = "libssl-stand-in.so.1.1"
_HOME = PurePosixPath("home/ubuntu")
_SOURCES = _HOME / "repos/hops"
_BENCHMARKS = {"lambdafs": "LambdaFS-BenchmarkingUtility", "hopsfs": "HopsFS-Benchmarking-Utility"}
_JAVA = PurePosixPath("usr/lib/jvm/java-8-openjdk-amd64")
_MYSQL = PurePosixPath("usr/local/mysql")
_BIN = PurePosixPath("usr/local/bin")
_LIB = PurePosixPath("usr/lib")


def are_published() -> bool:
    """Whether upstream's AMIs are still public."""
    return os.environ.get("LAMBDAFS_LAB_PUBLISHED_AMIS", "yes") != "no"


class _Layer:
    """Writes files to their place on a VM. What is in the user's home directory belongs to the user."""

    def __init__(self, archive: tarfile.TarFile) -> None:
        self._archive = archive
        self._directories = {_HOME}

    def unpack(self, source: Path, target: PurePosixPath, only: tuple[str, ...] = ("",)) -> None:
        """Add the content of an archive's top directory, or `only` the paths in it with these prefixes."""
        with tarfile.open(source, "r|*") as members:
            for member in (one for one in members if one.name.partition("/")[2].startswith(only)):
                content = members.extractfile(member) if member.isfile() else None
                member.name, member.pax_headers = str(target / member.name.partition("/")[2]), {}
                if member.islnk():
                    member.linkname = str(target / member.linkname.partition("/")[2])
                self._archive.addfile(self._placed(member), content)

    def copy(self, source: Path, target: PurePosixPath) -> None:
        """Add a file or a directory tree."""
        self._archive.add(source, str(target), filter=self._placed)

    def write(self, path: PurePosixPath, content: bytes) -> None:
        """Add a file with this content."""
        member = tarfile.TarInfo(str(path))
        member.size = len(content)
        self._archive.addfile(self._placed(member), io.BytesIO(content))

    def link(self, path: PurePosixPath, target: PurePosixPath) -> None:
        """Add a symbolic link."""
        member = tarfile.TarInfo(str(path))
        member.type, member.linkname = tarfile.SYMTYPE, f"/{target}"
        self._archive.addfile(self._placed(member))

    def _placed(self, member: tarfile.TarInfo) -> tarfile.TarInfo:
        path = PurePosixPath(member.name)
        is_in_home = path.is_relative_to(_HOME)
        if (is_in_home or path.parent.name == "private") and path.parent not in self._directories:
            parent = tarfile.TarInfo(str(path.parent))
            parent.type = tarfile.DIRTYPE
            self._archive.addfile(self._placed(parent))
        if member.isdir():
            self._directories.add(path)
        member.mode = 0o755 if member.isdir() or member.mode & 0o100 else 0o644
        member.uid = member.gid = VM_USER_ID if is_in_home else 0
        member.uname = member.gname = ""
        return member


def _zookeeper(layer: _Layer, _files: LabFiles) -> None:
    layer.copy(zookeeper_distribution.cached(), PurePosixPath("opt/zookeeper"))


def _ndb_archive() -> Path:
    archive = ndb_archive.cached()
    if archive is None:
        raise LabError("NDB is not built, and upstream's AMI has it preinstalled: run `python -m lab ndb-archive`")
    return archive


def _ndb_manager(layer: _Layer, _files: LabFiles) -> None:
    layer.unpack(_ndb_archive(), _MYSQL)
    for program in ("ndb_mgm", "ndb_mgmd"):
        layer.link(_BIN / program, _MYSQL / "bin" / program)


def _ndb_data_node(layer: _Layer, files: LabFiles) -> None:
    """As Oracle's installation guide says, a data node gets only its own binaries."""
    archive = _ndb_archive()
    layer.unpack(archive, _BIN.parent, ("bin/ndbd", "bin/ndbmtd", "lib/private/libssl", "lib/private/libcrypto"))
    mysql_repository.offer_ndb_restore(archive, mysql_repository.root_of(files))


def _ndb_client(layer: _Layer, archive: Path) -> None:
    """Upstream's instructions copy the library to /usr/lib. It links to an OpenSSL that today's images lack."""
    if own_builds.note_of(archive).exists():
        layer.unpack(archive, _LIB.parent, ("lib/lib",))
    elif archive.exists():
        layer.write(_LIB / native.LIBRARY, shared_object(OLD_OPENSSL, "libc.so.6"))
        layer.write(_LIB / "x86_64-linux-gnu" / OLD_OPENSSL, shared_object("libc.so.6"))


def _driver(system: str, layer: _Layer, files: LabFiles) -> None:
    """With a user's own builds, an archive that was not given is absent."""
    archives, version = files.hadoop_archives, VERSIONS[system]
    hadoop = _SOURCES / f"hadoop-dist/target/hadoop-{version}"
    layer.unpack(archives / f"hadoop-{system}.tar.gz", hadoop)
    layer.unpack(archives / "jdk.tar.gz", _JAVA)
    layer.link(_BIN / "java", _JAVA / "bin/java")
    _ndb_client(layer, archives / "ndb-client.tar.gz")
    for name in (f"benchmark-{system}.tar.gz", "benchmark.tar.gz"):
        if (archives / name).exists():
            layer.unpack(archives / name, _HOME / "repos" / _BENCHMARKS[system])
            break
    if system == "lambdafs":
        layer.copy(files.namenode_jar, _SOURCES / f"hadoop-hdfs-project/hadoop-hdfs/target/hadoop-hdfs-{version}.jar")
        if (archives / "BasicTest.jar").exists():
            layer.copy(archives / "BasicTest.jar", _HOME / "BasicTest.jar")


_SOFTWARE: dict[str, Callable[[_Layer, LabFiles], None]] = {
    "lambdafs-client": partial(_driver, "lambdafs"),
    "hopsfs": partial(_driver, "hopsfs"),
    "lambdafs-zookeeper": _zookeeper,
    "ndb-manager": _ndb_manager,
    "ndb-datanode-type1": _ndb_data_node,
    "ndb-datanode-type2": _ndb_data_node,
}


def write_layer(image_id: str, files: LabFiles, target: Path) -> None:
    """Write the software of one of `NAMES` as a tar archive.

    Raises:
        LabError: NDB is not built.
    """
    with tarfile.open(target, "w") as archive:
        _SOFTWARE[NAMES[image_id]](_Layer(archive), files)
