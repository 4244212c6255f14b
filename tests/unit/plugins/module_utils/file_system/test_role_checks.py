"""Invalid settings of drivers, clients, HopsFS NameNodes and formats."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.role_checks import (
    driver_problems,
    format_problems,
    hopsfs_namenode_problems,
)

from tests.unit.problems import assert_names

FILE = {"setting": "own_archive", "source": "a.jar", "checksum": "sha256:" + "a" * 64}
DRIVER = {
    "system": "lambdafs",
    "install_method": "auto",
    "jdk": "auto",
    "ndb_mgmd_hosts": ["a"],
    "ndb_sql_hosts": ["a"],
    "zookeeper_hosts": ["b"],
    "software": {"hadoop": {"source": ""}, "jdk": {"source": ""}},
    "archives": [FILE | {"source": "a.tar.zst", "directory": "/opt/a"}],
    "single_files": [FILE],
}


@pytest.mark.parametrize(
    ("given", "names"),
    [
        ({}, []),
        ({"system": "hopsfs", "zookeeper_hosts": []}, []),
        ({"install_method": "archive", "jdk": "archive"}, ["driver_vm_lambdafs_archive", "driver_vm_jdk_archive"]),
        ({"ndb_sql_hosts": [], "zookeeper_hosts": []}, ["driver_vm_ndb_sql_hosts", "driver_vm_zookeeper_hosts"]),
        ({"archives": [FILE | {"directory": "/opt/a"}]}, ["a.jar"]),
    ],
)
def test_driver(given, names):
    assert_names(driver_problems(DRIVER | given, DRIVER | given), *names)


@pytest.mark.parametrize("checksum", ["", "a" * 64, None, 12])
def test_a_checksum_needs_its_algorithm(checksum):
    plan = {"archives": [], "single_files": [FILE | {"checksum": checksum}]}
    assert_names(driver_problems(DRIVER | plan, DRIVER), "own_archive_checksum")


def test_namenode():
    assert_names(hopsfs_namenode_problems("a", ["a"], ["sql"]))
    assert_names(hopsfs_namenode_problems("a", ["b"], []), "hopsfs_namenode_hosts", "hopsfs_namenode_ndb_sql_hosts")


def test_format():
    assert_names(format_problems("", "prod", "shared", 100))
    assert_names(format_problems("prod", "prod"))
    assert_names(format_problems("yes", "prod", "shared", 0), "'yes'", "lambdafs_hopsfs_database", "basic_test_files")
