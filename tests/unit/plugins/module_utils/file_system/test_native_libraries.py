"""Native libraries are found on an image, exported with what they link to, and checked with the real loader."""

from __future__ import annotations

import platform
import shutil
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import native_libraries, packing
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.native_libraries import added_directories
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.bundle import BundleError
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import libraries
from ansible_collections.lambdafs.cluster.plugins.modules import _hadoop_libraries

from lab.hadoop.shared_objects import shared_object
from tests.unit.plugins.modules.running import run

pytestmark = pytest.mark.skipif((sys.platform, platform.machine()) != ("linux", "x86_64"), reason="loads ELF files")

SSL, CRYPTO = "libold-ssl.so.1.1", "libold-crypto.so.1.1"
CLIENT = "ndb-client-lambdafs.tar.gz"


def library(path: Path, *needed: str) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(shared_object(*needed))
    return path


@pytest.fixture
def image(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> packing.Driver:
    """A driver with NDB's client library outside Hadoop, beside two libraries that no other host has."""
    root = tmp_path / "an image"
    monkeypatch.setattr(native_libraries, "IMAGE_DIRS", (str(root / "native"), str(root / "usr/lib")))
    for program in ("hadoop/bin/hdfs", "jdk/bin/java"):
        library(root / program)
    library(root / "usr/lib/libndbclient.so", SSL, "libc.so.6", "libm.so.6")
    library(root / "usr/lib" / SSL, CRYPTO)
    library(root / "usr/lib" / CRYPTO)
    library(root / "jdk/jre/lib/amd64/server/libjvm.so", "libc.so.6")
    library(root / "jdk/jre/lib/amd64/libnet.so", "libjvm.so")
    library(root / "jdk/jre/lib/amd64/libawt_xawt.so", "libabsent.so.6")
    library(root / "hadoop/lib/native/libhdfs.so", "libjvm.so")
    return packing.Driver("lambdafs", root / "hadoop", root / "jdk", root / "none", root / "none", [])


@pytest.fixture
def warnings(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    found: list[str] = []
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.warn", found.append)
    return found


def install(image: packing.Driver, directory: Path) -> dict[str, Any]:
    """Export the image's software and unpack it; returns the arguments of the check, whose links do not exist yet."""
    links = {}
    for name, content in packing.plan(image)[0].items():
        packing.write(content, directory / name)
        link = directory / name.removesuffix("-lambdafs.tar.gz")
        links[str(link)] = target = f"{link}-new"
        Path(target).mkdir()
        subprocess.run(["tar", "-xf", directory / name, "--strip-components=1", "-C", target], check=True)
    return {
        "hadoop_home": str(directory / "hadoop"),
        "java_home": str(directory / "jdk"),
        "ndb_client_home": str(directory / "ndb-client"),
        "library_path": [str(directory / "ndb-client/lib"), str(directory / "hadoop/lib/native")],
        "links": links,
    }


def test_the_images_directory_is_added_unless_hadoop_or_an_archive_has_the_library(image, tmp_path):
    assert added_directories(image.hadoop_home, None) == [image.hadoop_home.parent / "usr/lib"]
    assert added_directories(image.hadoop_home, tmp_path / "archive") == []
    library(image.hadoop_home / "lib/native/libndbclient.so")
    assert added_directories(image.hadoop_home, None) == []


def test_an_exported_library_loads_on_a_host_without_what_it_links_to(image, tmp_path, capsys, warnings):
    result = run(_hadoop_libraries, capsys, **install(image, tmp_path))
    assert [Path(path).name for path in result["checked"]] == [
        "libndbclient.so",
        "libjvm.so",
        "libnet.so",
        "libhdfs.so",
    ]
    assert warnings == []

    shutil.rmtree(image.hadoop_home.parent)
    client = tmp_path / "ndb-client-new"
    added = added_directories(tmp_path / "hadoop-new", client)
    assert [place.name for place in added] == [CRYPTO, SSL]
    load = [sys.executable, "-c", "import ctypes, sys; ctypes.CDLL(sys.argv[1])", client / "lib/libndbclient.so"]
    subprocess.run(load, env={"LD_LIBRARY_PATH": ":".join(map(str, added))}, check=True)


def test_a_library_of_the_host_is_not_replaced(image, tmp_path, monkeypatch):
    install(image, tmp_path)
    monkeypatch.setattr(libraries, "LIBRARY_DIR", tmp_path / "host")
    library(libraries.system_dir() / CRYPTO)
    assert [place.name for place in added_directories(tmp_path, tmp_path / "ndb-client-new")] == [SSL]


@pytest.mark.parametrize("needed", [(), (CRYPTO,)])
def test_a_library_inside_hadoop_gets_an_archive_only_for_what_it_links_to(image, needed):
    library(image.hadoop_home / "lib/native/libndbclient.so", "libc.so.6", *needed)
    image = replace(image, library_path=[image.hadoop_home / "lib/native", image.hadoop_home.parent / "usr/lib"])
    assert (CLIENT in packing.plan(image)[0]) is bool(needed)


def test_an_incomplete_library_is_not_exported_until_the_rest_is_on_the_library_path(image, tmp_path):
    (image.hadoop_home.parent / "usr/lib" / CRYPTO).rename(tmp_path / CRYPTO)
    with pytest.raises(BundleError, match=f"libndbclient.so needs {CRYPTO}.*driver_vm_library_path"):
        packing.plan(image)
    assert len(packing.plan(replace(image, library_path=[tmp_path]))[0][CLIENT].further) == 2


def test_an_earlier_bundle_is_rejected_only_while_the_host_lacks_a_library(image, tmp_path, capsys):
    given = install(image, tmp_path)
    shutil.rmtree(tmp_path / "ndb-client-new/dependencies")
    result = run(_hadoop_libraries, capsys, **given)
    assert result["failed"]
    assert f"{tmp_path}/ndb-client-new/lib/libndbclient.so needs {SSL}" in result["msg"]

    given["library_path"].append(str(image.hadoop_home.parent / "usr/lib"))
    assert "failed" not in run(_hadoop_libraries, capsys, **given)


@pytest.mark.parametrize(
    ("path", "fails"), [("jdk-new/jre/lib/amd64/libnio.so", True), ("hadoop-new/lib/native/libnativetask.so", False)]
)
def test_javas_libraries_are_required_and_hadoops_are_optional(image, tmp_path, capsys, warnings, path, fails):
    given = install(image, tmp_path)
    library(tmp_path / path, "libabsent.so.1")
    result = run(_hadoop_libraries, capsys, **given)
    assert result.get("failed", False) is fails
    assert f"{path} needs libabsent.so.1" in (result["msg"] if fails else warnings[0])


def test_a_library_for_another_processor_is_rejected(image, tmp_path, capsys):
    given = install(image, tmp_path)
    content = shared_object()
    (tmp_path / "ndb-client-new/lib/libndbclient.so").write_bytes(content[:18] + b"\xb7\0" + content[20:])
    assert "processor" in run(_hadoop_libraries, capsys, **given)["msg"]
