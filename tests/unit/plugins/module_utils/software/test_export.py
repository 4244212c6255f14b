"""A driver's software becomes a bundle without its secrets, and a bundle changes atomically."""

import os
import tarfile
from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import packing
from ansible_collections.lambdafs.cluster.plugins.module_utils.software import bundle
from ansible_collections.lambdafs.cluster.plugins.modules import _software_bundle as software_bundle

from tests.unit.plugins.modules.running import run

FILES = {
    "hadoop/bin/hdfs": "",
    "hadoop/logs/namenode.log": "hunter2",
    "hadoop/etc/hadoop/ndb-config.properties": "mysqlserver.password=hunter2\nsession.pool.size=4\n",
    "hadoop/etc/hadoop/ndb-config.properties.kept": "mysqlserver.password=hunter2\n",
    "hadoop/etc/hadoop/hdfs-site.xml": (
        "<configuration><property><name>serverless.openwhisk.auth</name><value>hunter2</value></property>"
        "</configuration>"
    ),
    "jdk/bin/java": "",
    "etc/java.security": "linked",
    "usr/lib/libndbclient.so.6": "library",
    "benchmark/target/utility.jar": "",
    "benchmark/.git/config": "hunter2",
    "benchmark/output/paths.txt": "",
    "BasicTest.jar": "test",
}


@pytest.fixture
def driver(tmp_path):
    root = tmp_path / "driver"
    for name, text in FILES.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text, encoding="utf-8")
    (root / "hadoop/bin/hdfs").chmod(0o700)
    (root / "usr/lib/libndbclient.so").symlink_to("libndbclient.so.6")
    (root / "jdk/java.security").symlink_to(root / "etc/java.security")
    (root / "jdk/src.zip").symlink_to("nowhere")
    (root / "jdk/loop").symlink_to(".")
    places = [root / name for name in ("hadoop", "jdk", "benchmark", "BasicTest.jar")]
    return packing.Driver("lambdafs", *places, library_path=[root / "native", root / "usr/lib"])


def packed(driver, directory):
    directory.mkdir(exist_ok=True)
    contents, _warnings = packing.plan(driver)
    for name, content in contents.items():
        packing.write(content, directory / name)
    return {name: bundle.sha256_of(directory / name) for name in contents}


def files(path):
    with tarfile.open(path) as archive:
        return {member.name: archive.extractfile(member).read().decode() for member in archive if member.isfile()}


def test_the_archives_have_the_software_and_no_secret_log_or_result(driver, tmp_path):
    assert set(packed(driver, tmp_path)) < set(bundle.NAMES)
    hadoop = files(tmp_path / "hadoop-lambdafs.tar.gz")
    assert hadoop["hadoop/etc/hadoop/ndb-config.properties"] == "mysqlserver.password=\nsession.pool.size=4\n"
    assert len(hadoop) == 3
    assert "hunter2" not in str(hadoop)
    assert files(tmp_path / "jdk-lambdafs.tar.gz") == {"jdk/bin/java": "", "jdk/java.security": "linked"}
    assert files(tmp_path / "ndb-client-lambdafs.tar.gz") == {"ndb-client/lib/libndbclient.so": "library"}
    assert files(tmp_path / "benchmark-lambdafs.tar.gz") == {"benchmark/target/utility.jar": ""}
    with tarfile.open(tmp_path / "hadoop-lambdafs.tar.gz") as archive:
        assert archive.getmember("hadoop/bin/hdfs").mode == 0o755


def test_a_property_with_a_secret_of_the_settings_is_emptied(driver, tmp_path):
    (driver.hadoop_home / "etc/hadoop/a.properties").write_text("a=from\\:vault\nb=4\n", encoding="utf-8")
    packing.write(packing.Content(driver.hadoop_home, "hadoop"), tmp_path / "a.tar.gz", ["from:vault"])
    assert files(tmp_path / "a.tar.gz")["hadoop/etc/hadoop/a.properties"] == "a=\nb=4\n"


def test_a_secret_that_a_later_definition_overrides_is_emptied(driver, tmp_path):
    (driver.hadoop_home / "etc/hadoop/a.properties").write_text("password=hunter2\npassword=\n", encoding="utf-8")
    packed(driver, tmp_path)
    assert "hunter2" not in str(files(tmp_path / "hadoop-lambdafs.tar.gz"))


def test_the_same_files_give_the_same_archives(driver, tmp_path):
    first = packed(driver, tmp_path)
    os.utime(driver.hadoop_home / "bin/hdfs", (1, 1))
    assert packed(driver, tmp_path) == first


def test_a_file_whose_secrets_cannot_be_removed_is_not_exported(driver, tmp_path):
    (driver.hadoop_home / "etc/hadoop/broken.xml").write_text("<name>password</name><value>", encoding="utf-8")
    with pytest.raises(bundle.BundleError, match=r"broken\.xml may hold a secret"):
        packed(driver, tmp_path)


@pytest.mark.parametrize("part", ["hadoop_home", "java_home", "library_path"])
def test_required_software_must_exist(driver, tmp_path, part):
    with pytest.raises(bundle.BundleError, match=f"found no .* in {tmp_path}.*, expected"):
        packing.plan(replace(driver, **{part: [tmp_path] if part == "library_path" else tmp_path}))


def test_missing_optional_software_is_a_warning(driver, tmp_path):
    contents, warnings = packing.plan(replace(driver, system="hopsfs", benchmark_dir=tmp_path / "none"))
    assert list(contents) == ["hadoop-hopsfs.tar.gz", "jdk-hopsfs.tar.gz", "ndb-client-hopsfs.tar.gz"]
    assert warnings == [f"{tmp_path}/none does not exist, so benchmark-hopsfs.tar.gz is not exported"]


def test_a_bundle_is_written_once_and_survives_an_incomplete_download(driver, tmp_path, capsys):
    directory, incoming = tmp_path / "bundle", tmp_path / "incoming"
    directory.mkdir()

    def publish(archives, **options):
        return run(software_bundle, capsys, path=str(directory), incoming=str(incoming), archives=archives, **options)

    first = packed(driver, incoming)
    assert (publish(first, _ansible_check_mode=True)["changed"], list(directory.iterdir())) == (True, [])
    assert [publish(first)["changed"], publish(first)["changed"]] == [True, False]
    publish(packed(replace(driver, system="hopsfs"), incoming))
    before = bundle.read_bundle(str(directory))
    assert len(before) == 9

    driver.basic_test_jar.write_text("newer", encoding="utf-8")
    (driver.java_home / "release").touch()
    second = packed(driver, incoming)
    (incoming / "jdk-lambdafs.tar.gz").write_bytes(b"truncated")
    assert "no complete jdk-lambdafs.tar.gz" in publish(second)["msg"]
    assert bundle.read_bundle(str(directory)) == before
    assert all(bundle.sha256_of(directory / name) == entry["checksum"] for name, entry in before.items())
