"""The installation skips a VM only if nothing is missing on it."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

NDB = {
    "method": "package",
    "package_version": "8.4.7",
    "server_packages": {"mysql-cluster-community-data-node": "8.4.7"},
    "held_version": "8.4.7",
    "missing": [],
    "missing_libraries": [],
    "unfit": [],
    "user_exists": True,
    "apt_key": "",
    "pymysql": False,
}
ALONE = {"groups": {}, "hostvars": {}}
ZOOKEEPER = {"method": "package", "installed": True, "java": "/usr/bin/java", "kazoo": True, "user_exists": True}
DRIVER = {
    "installed": True,
    "java_installed": True,
    "unlinked": [],
    "outdated_files": [],
    "missing_packages": [],
    "own_clock": True,
    "time_service": "chrony.service",
}


@pytest.mark.parametrize(
    ("programs", "lacking", "complete"),
    [
        (["ndbmtd"], {}, True),
        (["mysqld"], {}, False),
        (["mysqld"], {"pymysql": True}, True),
        (["ndbmtd"], {"missing": ["ndbmtd"]}, False),
        (["ndbmtd"], {"missing_libraries": ["libaio.so.1"]}, False),
        (["ndbmtd"], {"unfit": ["ndbmtd needs GLIBC_2.38"]}, False),
        (["ndbmtd"], {"user_exists": False}, False),
        (["ndbmtd"], {"held_version": ""}, False),
        (["ndbmtd"], {"apt_key": "pub:e:4096:1:B7B3B788A8D3785C:1:2:\n"}, False),
    ],
)
def test_ndb(programs: list[str], lacking: dict[str, Any], complete: bool) -> None:
    role = Roles("settings", "ndb_common", ndb_common_programs=programs, _ndb_common_server=NDB | lacking, **ALONE)
    assert role.value("_ndb_common_complete") is complete


def test_a_new_ndb_vm_gets_the_version_of_the_cluster() -> None:
    new = NDB | {"package_version": "", "server_packages": {}}
    hostvars = {"new": {}, "manager": {"_ndb_common_server": NDB}}
    hosts = {"ndb_common_mgmd_hosts": ["manager"], "ndb_common_datanode_hosts": ["new"], "hostvars": hostvars}
    hosts |= {"ndb_common_sql_hosts": ["manager"]}
    role = Roles("settings", "ndb_common", _ndb_common_server=new, **hosts)
    assert role.value("_ndb_common_package_version") == "8.4.7"


@pytest.mark.parametrize(
    ("lacking", "complete"),
    [
        ({}, True),
        ({"installed": False}, False),
        ({"java": ""}, False),
        ({"kazoo": False}, False),
        ({"method": "archive", "user_exists": False}, False),
    ],
)
def test_zookeeper(lacking: dict[str, Any], complete: bool) -> None:
    role = Roles("settings", "zookeeper", _zookeeper_server=ZOOKEEPER | lacking)
    assert role.value("_zookeeper_complete") is complete


@pytest.mark.parametrize(
    ("lacking", "complete"),
    [
        ({}, True),
        ({"java_installed": False}, False),
        ({"unlinked": ["/opt/hadoop-lambdafs"]}, False),
        ({"outdated_files": ["/usr/local/bin/kubectl"]}, False),
        ({"missing_packages": ["python3-kazoo"]}, False),
        ({"time_service": ""}, False),
        ({"time_service": "", "own_clock": False}, True),
    ],
)
def test_drivers(lacking: dict[str, Any], complete: bool) -> None:
    role = Roles("settings", "driver_vm", _driver_vm_found=DRIVER | lacking)
    assert role.value("_driver_vm_complete") is complete
