"""The user's own builds of λFS and HopsFS, which replace the fakes."""

from __future__ import annotations

import subprocess
import tarfile
import zipfile
from pathlib import Path

import pytest

from lab.errors import LabError
from lab.hadoop import archives, own_builds
from lab.hadoop.namenode_image import MAIN_CLASS
from lab.software import namenode_jar
from tests.unit.roles.role_templates import on_server


@pytest.fixture
def builds(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A directory with small builds, and no Java 8 on this machine."""
    home = tmp_path / "hadoop-own"
    for name in ("bin", "etc/hadoop", "lib/native", "share/hadoop/common/lib", "share/hadoop/hdfs"):
        (home / name).mkdir(parents=True)
    (home / "bin/hdfs").write_text("#!/bin/sh\n", encoding="ascii")
    (home / "lib/native/libndbclient.so.6").write_bytes(b"library")
    (home / "etc/hadoop/log4j.properties").write_text("a=b\n", encoding="ascii")
    for path, member in (("common/lib/other.jar", "Other"), ("hdfs/hadoop-hdfs.jar", MAIN_CLASS.replace(".", "/"))):
        with zipfile.ZipFile(home / "share/hadoop" / path, "w") as jar:
            jar.writestr(f"{member}.class", b"")
    (tmp_path / "jdk/bin").mkdir(parents=True)
    (tmp_path / "jdk/bin/java").write_text("#!/bin/sh\n", encoding="ascii")
    # As Debian's package has it
    (tmp_path / "jdk/src.zip").symlink_to("../openjdk-8/src.zip")
    (tmp_path / "runtime.jar").write_bytes(b"program")
    monkeypatch.setattr(own_builds, "_INSTALLED_JDKS", ())
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path


def test_without_a_variable_there_are_no_builds() -> None:
    assert own_builds.find({"LAMBDAFS_LAB_HADOOP": ""}) == {}


def test_an_unusable_build_is_reported(builds: Path) -> None:
    with pytest.raises(LabError, match="LAMBDAFS_LAB_HADOOP is /nowhere, which is not there, expected a path"):
        own_builds.find({"LAMBDAFS_LAB_HADOOP": "/nowhere"})
    with pytest.raises(LabError, match="no Java 8 found in /usr/lib/jvm, expected one"):
        own_builds.find({"LAMBDAFS_LAB_HOPSFS": str(builds / "hadoop-own")})
    with pytest.raises(LabError, match="LAMBDAFS_LAB_JDK given without a file system"):
        own_builds.find({"LAMBDAFS_LAB_JDK": str(builds / "jdk")})
    found = own_builds.find({"LAMBDAFS_LAB_HADOOP": str(builds / "jdk"), "LAMBDAFS_LAB_JDK": str(builds / "jdk")})
    with pytest.raises(LabError, match=r"LAMBDAFS_LAB_HADOOP is .*/jdk, which has no bin/hdfs"):
        found[own_builds.HADOOP].directory()


@pytest.mark.parametrize("is_archive", [False, True])
def test_a_build_replaces_the_fake_until_it_is_unset(
    builds: Path, monkeypatch: pytest.MonkeyPatch, is_archive: bool
) -> None:
    given = builds / "hadoop-own"
    if is_archive:
        given = builds / "own.tar.gz"
        with tarfile.open(given, "w:gz") as packed:
            packed.add(builds / "hadoop-own", "hadoop-own")
    directory = builds / "archives"
    before = set(archives.write(directory))
    fake_jar = namenode_jar.content()
    monkeypatch.setenv("LAMBDAFS_LAB_HADOOP", str(given))
    monkeypatch.setenv("LAMBDAFS_LAB_JDK", str(builds / "jdk"))
    monkeypatch.setenv("LAMBDAFS_LAB_RUNTIME", str(builds / "runtime.jar"))

    assert archives.write(directory)
    listed = subprocess.run(["tar", "-tf", str(directory / own_builds.HADOOP)], capture_output=True, check=True).stdout
    assert b"hadoop-own/bin/hdfs" in listed
    # Real Java cannot run the fake classes
    assert {path.name for path in directory.glob("*.[gj]*") if path.suffix in (".gz", ".jar")} == {
        own_builds.HADOOP,
        own_builds.HOPSFS,
        own_builds.JDK,
    }
    image = directory / archives.NAMENODE_IMAGE
    assert {path.relative_to(image).as_posix() for path in image.rglob("*") if path.is_file()} == {
        "conf/log4j.properties",
        "jdk/bin/java",
        "libs/other.jar",
        "native/libndbclient.so.6",
        "runtime.jar",
        "signature",
    }
    assert namenode_jar.content() == (builds / "hadoop-own/share/hadoop/hdfs/hadoop-hdfs.jar").read_bytes()
    assert archives.write(directory) == []

    monkeypatch.delenv("LAMBDAFS_LAB_HADOOP")
    monkeypatch.delenv("LAMBDAFS_LAB_JDK")
    assert set(archives.write(directory)) == before
    assert not image.exists()
    assert namenode_jar.content() == fake_jar


def test_java_that_vms_cannot_run_is_rejected(builds: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LAMBDAFS_LAB_HADOOP", str(builds / "hadoop-own"))
    monkeypatch.setenv("LAMBDAFS_LAB_JDK", str(builds / "jdk"))
    own_builds.check("debian12")
    (builds / "jdk/lib").mkdir()
    (builds / "jdk/lib/libjli.so").write_bytes(b"\x7fELF\0GLIBC_2.2.5\0GLIBC_2.38\0")
    with pytest.raises(LabError, match=r"libjli.so needs glibc 2.38, VMs of debian12 have 2.36: set LAMBDAFS_LAB_VM="):
        own_builds.check("debian12")
    own_builds.check("debian13")


def test_a_compiler_that_does_not_run_here_is_replaced_by_the_one_on_path(
    builds: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with zipfile.ZipFile(builds / "hadoop-own/share/hadoop/common/lib/gson-2.jar", "w") as jar:
        jar.writestr("com/google/gson/Gson.class", b"")
    (builds / "path").mkdir()
    for directory, text in (
        ("jdk/bin", "exit 1"),
        ("path", 'while [ "$1" != -d ]; do shift; done; touch "$2/Made.class"'),
    ):
        compiler = builds / directory / "javac"
        compiler.write_text(f"#!/bin/sh\n{text}\n", encoding="ascii")
        compiler.chmod(0o755)
    monkeypatch.setenv("PATH", f"{builds / 'path'}:/usr/bin:/bin")
    monkeypatch.setenv("LAMBDAFS_LAB_HADOOP", str(builds / "hadoop-own"))
    monkeypatch.setenv("LAMBDAFS_LAB_JDK", str(builds / "jdk"))
    archives.write(builds / "archives")
    with zipfile.ZipFile(builds / "archives" / archives.NAMENODE_IMAGE / "runtime.jar") as runtime_jar:
        assert {"Made.class", "com/google/gson/Gson.class"} < set(runtime_jar.namelist())


def test_each_file_system_gets_its_build_of_the_benchmark_utility(
    builds: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def installed() -> list[bytes]:
        archives.write(builds / "hadoop")
        bundle = {"lambdafs_software": str(builds / "hadoop")}
        drivers = [on_server("driver_vm", **bundle, driver_vm_system=system) for system in ("lambdafs", "hopsfs")]
        sources = [driver.plan("driver_vm_software")["software"]["benchmark"]["source"] for driver in drivers]
        return [Path(source).read_bytes() for source in sources]

    monkeypatch.setenv("LAMBDAFS_LAB_HOPSFS", str(builds / "hadoop-own"))
    monkeypatch.setenv("LAMBDAFS_LAB_JDK", str(builds / "jdk"))
    for variable, branch in (("LAMBDAFS_LAB_BENCHMARK", "generic"), ("LAMBDAFS_LAB_HOPSFS_BENCHMARK", "vanilla")):
        (builds / branch).write_text(branch, encoding="ascii")
        monkeypatch.setenv(variable, str(builds / branch))
    assert installed() == [b"generic", b"vanilla"]
    monkeypatch.delenv("LAMBDAFS_LAB_HOPSFS_BENCHMARK")
    assert installed() == [b"generic", b"generic"]
