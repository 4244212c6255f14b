"""What is installed on drivers and clients."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system._driver_plan import driver_plan

GIVEN = {"source": "/file", "checksum": "sha256:0123456789ab" + "c" * 52}
ABSENT = {"source": "", "checksum": ""}
SOFTWARE = {"hadoop": GIVEN, "jdk": ABSENT, "ndb_client": GIVEN, "benchmark": GIVEN, "basic_test": GIVEN}
SETTINGS = {
    "system": "lambdafs",
    "software": SOFTWARE,
    "links": {name: f"/opt/{name}" for name in ("hadoop", "jdk", "ndb_client", "benchmark", "helm")},
    "runs_benchmarks": True,
    "has_tools": True,
    "helm": GIVEN,
    "kubectl": GIVEN,
    "basic_test_jar": "/test.jar",
    "preinstalled_home": "/image/hadoop",
    "jdk_home": "",
}
FOUND = {
    "method": "archive",
    "hadoop_home": "/opt/hadoop",
    "installed": True,
    "jdk": "package",
    "java_installed": True,
    "apt": True,
    "unlinked": [],
    "outdated_files": [],
}


@pytest.mark.parametrize(
    ("settings", "archives", "files"),
    [
        ({}, ["hadoop", "ndb_client", "benchmark", "helm"], ["/test.jar", "/usr/local/bin/kubectl"]),
        ({"helm": ABSENT, "kubectl": ABSENT}, ["hadoop", "ndb_client", "benchmark"], ["/test.jar"]),
        ({"has_tools": False}, ["hadoop", "ndb_client", "benchmark"], ["/test.jar"]),
        ({"system": "hopsfs", "has_tools": False, "runs_benchmarks": False}, ["hadoop", "ndb_client"], []),
    ],
)
def test_a_host_gets_the_software_that_it_uses(settings, archives, files):
    plan = driver_plan(SETTINGS | settings, {})
    assert [archive["name"] for archive in plan["archives"]] == archives
    assert plan["checksums"] == dict.fromkeys(files, GIVEN["checksum"])
    assert ("/usr/local/bin/helm" in plan["links"]) is ("helm" in archives)


def test_a_symlink_points_to_a_directory_named_after_the_checksum():
    links = driver_plan(SETTINGS, {})["links"]
    assert links["/opt/hadoop"] == "/opt/hadoop-0123456789ab"
    assert links["/usr/local/bin/helm"] == "/opt/helm/helm"


def test_a_host_that_was_not_inspected_is_not_reported_as_complete():
    assert set(driver_plan(SETTINGS, {})) == {"archives", "single_files", "links", "checksums"}


def test_only_what_the_host_lacks_is_missing():
    complete = driver_plan(SETTINGS, FOUND)
    assert not any(complete[key] for key in ("missing_archives", "missing_files", "missing_links", "problems"))
    lacking = {"unlinked": ["/opt/benchmark", "/usr/local/bin/helm"], "outdated_files": ["/usr/local/bin/kubectl"]}
    plan = driver_plan(SETTINGS, FOUND | lacking)
    assert [archive["name"] for archive in plan["missing_archives"]] == ["benchmark"]
    assert [(file["setting"], file["mode"]) for file in plan["missing_files"]] == [("driver_vm_kubectl", "0755")]
    assert plan["missing_links"] == {
        "/opt/benchmark": "/opt/benchmark-0123456789ab",
        "/usr/local/bin/helm": "/opt/helm/helm",
    }


@pytest.mark.parametrize(
    ("settings", "found", "problem"),
    [
        ({}, {"method": "preinstalled", "installed": False}, "no bin/hdfs found in /opt/hadoop, expected one"),
        ({"software": SOFTWARE | {"hadoop": ABSENT}}, {}, "/image/hadoop and driver_vm_lambdafs_archive is empty"),
        ({}, {"jdk": "preinstalled", "java_installed": False}, "no Java 8 found on PATH"),
        ({"jdk_home": "/jdk"}, {"jdk": "preinstalled", "java_installed": False}, "no Java found in /jdk"),
        ({}, {"java_installed": False, "apt": False}, "no Java and no apt-get found"),
    ],
)
def test_software_without_a_source_is_a_problem(settings, found, problem):
    [reported] = driver_plan(SETTINGS | settings, FOUND | found)["problems"]
    assert problem in reported


def test_software_that_can_be_installed_is_not_a_problem():
    assert driver_plan(SETTINGS, FOUND | {"installed": False, "java_installed": False})["problems"] == []


@pytest.mark.parametrize(
    ("keep", "configured", "count"),
    [("/opt/hadoop", "/opt/hadoop", 1), ("", "/opt/hadoop", 0), ("/opt/hadoop", "/image/hadoop", 0), ("", "", 0)],
)
def test_a_host_returns_to_the_images_hadoop_only_if_a_setting_says_so(keep, configured, count):
    found = FOUND | {"method": "preinstalled", "hadoop_home": "/image/hadoop", "configured_home": configured}
    assert len(driver_plan(SETTINGS | {"keep": keep}, found)["problems"]) == count


@pytest.mark.parametrize(("offered", "problems"), [(True, 0), (None, 0), (False, 1)])
def test_a_host_that_cannot_get_java_8_is_rejected(offered, problems):
    found = FOUND | {"java_installed": False, "java_offered": offered, "asked": {"jdk_package": "openjdk-8-jdk"}}
    assert ["driver_vm_jdk_archive" in one for one in driver_plan(SETTINGS, found)["problems"]] == [True] * problems
