"""Identifying and comparing the builds on VMs, with the fake's distributions."""

from __future__ import annotations

import subprocess
import zipfile

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_build import (
    compare_build,
    describe_build,
    library_checksums,
    own_jars,
    shaded_libraries,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_vm import configured_home
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.builds import (
    build_lines,
    build_report,
    client_problems,
)

from lab.hadoop import archives, behavior


def unpack(directory, name="hadoop-lambdafs.tar.gz", **delays):
    subprocess.run(["tar", "-xzC", directory], input=archives.contents(**delays)[name], check=True)
    return next(directory.iterdir())


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    return unpack(tmp_path_factory.mktemp("old"))


@pytest.fixture(scope="module")
def new(tmp_path_factory):
    return unpack(tmp_path_factory.mktemp("new"), client_ms=50)


def build(home, *homes, links=None, keep="", **others):
    found = describe_build(home) | compare_build(home, homes, links or {}, str(keep))
    return {"system": "lambdafs", "program_checksum": "1", **found, **others}


def report(*registered, expected="aa", **builds):
    deployments = [{"name": f"namenode{index}", "code_sha256": jar} for index, jar in enumerate(registered)]
    hostvars = {host: {"build": one} for host, one in builds.items()} | {"zookeeper": {}}
    return build_report(hostvars, hostvars, "build", {"deployments": deployments, "expected": expected})


def test_the_deployed_client_runs_only_if_it_precedes_the_fat_jar(new, tmp_path):
    fat, own = str(unpack(tmp_path, "benchmark.tar.gz") / archives.BENCHMARK_JAR), build(new)["class_path"]
    assert [behavior.client_delay(":".join(path)) for path in ([fat, *own], [*own, fat])] == [0, 0.05]
    assert build(new)["classes"][behavior.CLIENT]["jar"] == own[0]


def test_libraries_and_tests_are_not_own_jars(tmp_path):
    own = ["hdfs/hadoop-hdfs-3.jar", "common/hadoop-common-3.jar", "hdfs/lib/hops-metadata-dal-3.jar"]
    for name in [*own, "hdfs/hadoop-hdfs-3-tests.jar", "common/lib/slf4j-log4j12-1.jar"]:
        (tmp_path / "share/hadoop" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "share/hadoop" / name).touch()
    assert own_jars(tmp_path) == [tmp_path / "share/hadoop" / name for name in own]


def test_the_profile_names_the_hadoop_in_use(tmp_path):
    assert configured_home(tmp_path / "profile") == ""
    (tmp_path / "profile").write_text("# managed\nexport HADOOP_HOME='/my opt/hadoop'\n")
    assert configured_home(tmp_path / "profile") == "/my opt/hadoop"


def test_one_build_for_each_system_is_not_mixed(old, new):
    hosts = {"a": build(old), "b": build(old, old), "c": build(new, system="hopsfs"), "unconfigured": {"home": ""}}
    found = report("aa", "aa", **hosts)
    assert found["problems"] == []
    assert [line.partition(" on ")[2] for line in build_lines(found)] == ["a, b", "c", "namenode0, namenode1"]


def test_each_kind_of_mix_is_one_problem(old, new, tmp_path):
    for found, name in (
        (report(driver=build(new), client=build(old)), "client"),
        (report("aa", "bb"), "bb on namenode1"),
        (report("bb", "bb"), "expected aa"),
        (report(driver=build(old, new)), str(new)),
        (report(driver=build(old, old, links={str(tmp_path / "link"): "/opt/utility-2"})), "/opt/utility-2"),
    ):
        (problem,) = found["problems"]
        assert name in problem


def test_a_build_without_a_record_is_not_called_mixed(old, new):
    found = report("bb", driver=build(new, old, new, keep=new))
    assert found["problems"] == []
    assert "lambdafs_software" in found["unrecorded"][0]


def test_a_benchmark_needs_the_same_client_and_utility_everywhere(old, new, tmp_path):
    leader = build(old, item="leader")
    assert client_problems([leader, build(old, item="follower")]) == []
    for other in (build(new, item="follower"), build(old, item="follower", program_checksum="2")):
        (problem,) = client_problems([leader, other])
        assert "follower" in problem
    assert behavior.CLIENT in client_problems([build(tmp_path, item="leader")])[0]


@pytest.mark.parametrize("key", ["checksum", "program_checksum"])
def test_an_experiment_needs_the_client_that_it_expects(old, key):
    leader = build(old, item="leader")
    assert client_problems([leader], leader) == []
    (problem,) = client_problems([leader, leader | {"item": "follower", key: "ff"}], leader | {key: "ff"})
    assert "leader" in problem
    assert "follower" not in problem


def test_a_library_changes_with_its_classes_but_not_with_a_rebuild(tmp_path):
    def checksums(code, year):
        for name in ("common/hadoop-common-3.2", "hdfs/hadoop-hdfs-3.2", "hdfs/lib/hops-metadata-dal-3.2-SNAPSHOT"):
            jar = tmp_path / f"share/hadoop/{name}.jar"
            jar.parent.mkdir(parents=True, exist_ok=True)
            with zipfile.ZipFile(jar, "w") as archive:
                archive.writestr(zipfile.ZipInfo("A.class", (year, 1, 1, 0, 0, 0)), code)
                archive.writestr("version-info.properties", f"date={year}")
        return library_checksums(tmp_path)

    assert set(checksums("old", 2020)) == {"hadoop-common", "hops-metadata-dal"}
    assert checksums("old", 2020) == checksums("old", 2021) != checksums("new", 2021)
    with zipfile.ZipFile(tmp_path / "share/hadoop/common/hadoop-common-3.2.jar", "a") as archive:
        archive.writestr("B.class", "")
    assert shaded_libraries(tmp_path) == ["hops-metadata-dal"]
