"""The archives of the fake Hadoop, which driver_vm and hopsfs_namenode install from a URL or a path."""

from __future__ import annotations

import importlib.util
from collections.abc import Sequence
from pathlib import Path

from lab.errors import LabError
from lab.files import write_atomically
from lab.hadoop import java, namenode_image, own_builds, packing
from lab.hadoop.behavior import CLIENT, class_file
from lab.hadoop.config_keys import PROPERTIES, keys_class
from lab.hadoop.hdfs_command import NAMENODES
from lab.hadoop.native import LIBRARY as NDB_CLIENT
from lab.hadoop.packing import Entry
from lab.hadoop.shared_objects import shared_object
from lab.settings import CHECKOUT

VERSIONS = {"lambdafs": "3.2.0.3-SNAPSHOT", "hopsfs": "3.2.0.2-RC0"}
NAMES = (
    "hadoop-lambdafs.tar.gz",
    "hadoop-hopsfs.tar.gz",
    "jdk.tar.gz",
    "ndb-client.tar.gz",
    "BasicTest.jar",
    "benchmark.tar.gz",
)
LIBRARY = "share/hadoop/hdfs/lib/hadoop-stand-in.jar"
NAMENODE_IMAGE = "namenode-image"
"""Directory with the content of the NameNodes' image, where λFS is somebody's own."""
BENCHMARK_JAR = "target/HopsFSBenchmark-1.0-jar-with-dependencies.jar"
_OWN = CHECKOUT / "lab" / "hadoop"
_FILES = _OWN / "files"
_PACKAGE = "com/gmail/benrcarver/distributed"
# Modules that VMs do not need
_NOT_ON_VMS = {
    "action_containers.py",
    "archives.py",
    "config_keys.py",
    "membership.py",
    "namenode.py",
    "namenode_handler.py",
    "namenode_image.py",
    "own_builds.py",
    "packing.py",
    "shared_objects.py",
}
_BUNDLED = ("pymysql", "kazoo")
_TEST_DIRECTORIES = {"tests", "testing", "__pycache__"}


def contents(
    has_client: bool = False, client_ms: int = 0, namenode_ms: int = 0, properties: Sequence[str] = ()
) -> dict[str, bytes]:
    """The content of each fake archive, by name.

    Args:
        has_client: whether the distributions include the fake NDB client library.
        client_ms: the time that λFS's client adds to each operation.
        namenode_ms: the time that λFS's NameNode jar adds to each invocation.
        properties: the names that this build adds to λFS's jar.
    """
    library = packing.jar(_library())
    jdk = {
        "bin/java": Entry((_OWN / "java.py").read_bytes(), is_program=True),
        "release": Entry(f'JAVA_VERSION="{java.VERSION}"\n'.encode()),
        "README": Entry(_file("README-jdk")),
    }
    client = {f"lib/{NDB_CLIENT}": Entry(shared_object())}
    benchmark = {
        BENCHMARK_JAR: Entry(packing.jar(_program("InteractiveTest", "interactive_test"))),
        "config.yaml": Entry(_file("config.yaml")),
        "README": Entry(_file("README-benchmark")),
    }
    classes = {"lambdafs": _client(client_ms) | class_file(namenode_image.MAIN_CLASS, namenode_ms), "hopsfs": _client()}
    classes["lambdafs"] |= keys_class([*PROPERTIES["lambdafs"], *properties])
    classes["hopsfs"] |= keys_class(PROPERTIES["hopsfs"])
    packed = [
        *(
            packing.tarball(f"hadoop-{version}", _distribution(system, version, library, has_client, classes[system]))
            for system, version in VERSIONS.items()
        ),
        packing.tarball("jdk8u-stand-in", jdk),
        packing.tarball("ndb-client-stand-in", client),
        packing.jar(_program("BasicTest", "basic_test")),
        packing.tarball("LambdaFS-BenchmarkingUtility", benchmark),
    ]
    return dict(zip(NAMES, packed, strict=True))


def write(directory: Path) -> list[str]:
    """Write the archives and their checksums as a software bundle; returns the names of those that changed.

    The user's own builds replace the fakes. Then Java is real, too, and cannot run fake classes:
    those archives are skipped.

    Raises:
        LabError: a variable names an unusable build.
    """
    builds = own_builds.of_this_process()
    directory.mkdir(parents=True, exist_ok=True)
    written = []
    fakes = contents(has_client=bool(builds))
    for name in own_builds.VARIABLES:
        if name in builds:
            is_new = builds[name].place(directory)
        elif name not in fakes or (builds and name not in (own_builds.HADOOP, own_builds.HOPSFS)):
            is_new = own_builds.remove(directory / name)
        else:
            own_builds.note_of(directory / name).unlink(missing_ok=True)
            is_new = packing.write(directory / name, fakes[name])
        if is_new:
            written.append(name)
    _write_checksums(directory)
    namenode_image.lay_out(builds, directory / NAMENODE_IMAGE)
    return written


def _write_checksums(directory: Path) -> None:
    """List the existing archives in the bundle's checksum file, unless it is up to date."""
    present = [directory / name for name in sorted(own_builds.VARIABLES) if (directory / name).exists()]
    text = "".join(f"{packing.checksum_file(path).read_text(encoding='ascii')}  {path.name}\n" for path in present)
    listing = directory / "SHA256SUMS"
    if not listing.exists() or listing.read_text(encoding="ascii") != text:
        write_atomically(listing, text, mode=0o644)


def _distribution(
    system: str, version: str, library: bytes, has_client: bool, classes: dict[str, bytes]
) -> dict[str, Entry]:
    """The files of a Hadoop distribution."""
    script = _file("hdfs").decode().replace("@VERSION@", version).replace("@SYSTEM@", system).encode()
    files = {name: Entry(script, is_program=True) for name in ("bin/hdfs", "bin/hadoop")}
    files |= {LIBRARY: Entry(library), "README": Entry(_file("README-hadoop"))}
    namenode = {f"{NAMENODES[system].replace('.', '/')}.class": b"# A stand-in: bin/hdfs runs it\n"}
    files[f"share/hadoop/hdfs/hadoop-hdfs-{version}.jar"] = Entry(packing.jar(namenode | classes))
    files["etc/hadoop/core-site.xml"] = Entry(_file("core-site.xml"))
    files["etc/hadoop/hadoop-env.sh"] = Entry(_file("hadoop-env"))
    files["etc/hadoop/hdfs-site.xml"] = Entry(_file(f"hdfs-site-{system}.xml"))
    if has_client:
        files[f"lib/native/{NDB_CLIENT}"] = Entry(shared_object())
    files["share/hadoop/common/lib/README"] = Entry(_file("README-hadoop"))
    return files


def _library() -> dict[str, bytes]:
    """The fake's own modules and the packages that it needs, for Python's search path."""
    files = {"lab/__init__.py": (CHECKOUT / "lab" / "__init__.py").read_bytes()}
    files |= {
        f"lab/hadoop/{path.name}": path.read_bytes() for path in _OWN.glob("*.py") if path.name not in _NOT_ON_VMS
    }
    for name in _BUNDLED:
        files |= _bundled(name)
    return files


def _bundled(name: str) -> dict[str, bytes]:
    """A package of this Python, with its licence, without its tests."""
    found = importlib.util.find_spec(name)
    if found is None or not found.submodule_search_locations:
        raise LabError(f"Python package {name} is missing, expected it in this Python: run `make venv`")
    root = Path(found.submodule_search_locations[0])
    files = {
        path.relative_to(root.parent).as_posix(): path.read_bytes()
        for path in root.rglob("*.py")
        if not _TEST_DIRECTORIES & set(path.relative_to(root).parts)
    }
    for licence in root.parent.glob(f"{name}-*.dist-info/**/LICENSE*"):
        files[f"META-INF/licenses/{name}/{licence.name}"] = licence.read_bytes()
    return files


def _client(delay_ms: int = 0) -> dict[str, bytes]:
    """The classes of the client."""
    return class_file(CLIENT, delay_ms) | class_file("org.apache.hadoop.hdfs.DistributedFileSystem")


def _program(name: str, module: str) -> dict[str, bytes]:
    """A class that runs a module of the fake's library and, as in upstream's fat jars, a copy of the client."""
    text = f"# A stand-in: the program is in Hadoop's library\nimport sys\n\nfrom lab.hadoop.{module} import main\n\n"
    return _client() | {f"{_PACKAGE}/{name}.class": f"{text}sys.exit(main(sys.argv[1:]))\n".encode()}


def _file(name: str) -> bytes:
    return (_FILES / name).read_bytes()
