"""The values that the role ndb_mgmd derives from its servers and settings."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.unit.roles.role_templates import SERVERS, Roles, content_of, on_server

NEW_HOST = {"package_version": "", "server_packages": {}, "missing": ["ndb_mgmd"]}


def role(**given: Any) -> Roles:
    return on_server("ndb_mgmd", **given)


@pytest.mark.parametrize(
    ("given", "version"),
    [
        ({"ndb_common_archive": "/a/mysql-cluster-9.7.4-linux-x86_64.tar.gz"}, "9.7.4"),
        ({"ndb_common_archive": "https://e.example/mysql-cluster-8.4.7-linux-glibc2.28-x86_64.tar.gz"}, "8.4.7"),
        ({"ndb_common_archive": "/a/own.tar.gz"}, ""),
        ({}, "8.4"),
        ({"ndb_common_package_version": "8.4.7"}, "8.4.7"),
        ({"ndb_common_apt_component": "mysql-innovation"}, ""),
    ],
)
def test_the_version_to_install_is_read_from_its_name(given: dict[str, Any], version: str) -> None:
    assert role(**given).plan("ndb_mgmd", NEW_HOST)["version"] == version


@pytest.mark.parametrize(("sql_hosts", "programs"), [(["sql-0"], ["ndb_mgmd"]), ([], ["ndb_mgmd", "mysqld"])])
def test_the_inventory_alone_decides_which_binaries_the_host_needs(sql_hosts: list[str], programs: list[str]) -> None:
    assert role(groups=SERVERS | {"ndb_sql": sql_hosts}).deployed("ndb_mgmd")["programs"] == programs


def test_only_data_nodes_that_reported_data_count_as_having_data() -> None:
    made = role()
    made.plan("ndb_mgmd")
    assert made.value("__ndb_mgmd_found.ids_with_data") == []
    answers = [{"item": {"id": 3, "name": "data-0"}, "has_data": True}, {"item": {"id": 4, "name": "data-1"}}]
    made.variables["__ndb_mgmd_data"] = {"results": answers}
    assert made.value("__ndb_mgmd_found.ids_with_data") == [3]


def test_only_data_node_hosts_without_a_plan_are_measured_and_the_smallest_counts() -> None:
    made = role(__ndb_mgmd_inspected={"results": [{"item": "data-1", "memory_mb": 4000, "cpus": 8}]})
    planned = on_server("ndb_datanode").plan("ndb_datanode")
    planned["server"]["data_node"]["room_mb"] = 1
    made.variables["hostvars"]["data-0"]["_ndb_datanode_plan"] = planned
    assert made.plan("ndb_mgmd")["unmeasured"] == ["data-1"]
    assert made.value("[__ndb_mgmd_found.memory_mb, __ndb_mgmd_found.cpus]") == [4000, 2]
    assert made.value("__ndb_mgmd_found.memory") == {"data-0": 8000, "data-1": 4000}
    assert role(ndb_mgmd_datanode_memory_mb="4000", ndb_mgmd_datanode_cpus=2).plan("ndb_mgmd")["unmeasured"] == []


@pytest.mark.parametrize(("own", "end"), [({}, "cache=1"), ({"address": "10.1.1.1"}, "1 --bind-address=10.1.1.1")])
def test_the_server_listens_only_on_the_network_of_the_users_own_machine(own: dict[str, str], end: str) -> None:
    assert f"{end}\n" in content_of(role(__lambdafs_host=own).plan("ndb_mgmd"), "ndb-mgmd.service")


def test_the_saved_configuration_is_read_if_it_exists(tmp_path: Path) -> None:
    kept = role(lambdafs_state_dir=str(tmp_path))
    assert kept.value("__ndb_mgmd_saved_config") == ""
    (tmp_path / "ndb_config.ini").write_text("[ndbd default]\nNoOfReplicas=2\n", encoding="utf-8")
    assert kept.value("__ndb_mgmd_saved_config") == "[ndbd default]\nNoOfReplicas=2\n"


def test_a_stopping_server_has_time_to_wait_for_its_idle_sessions() -> None:
    """A session sees the stop when its read times out after 30 seconds, and the server waits twice that long."""
    assert role().value("ndb_mgmd_stop_timeout") > 60


def test_the_shutdown_unit_stops_before_the_server() -> None:
    text = content_of(role().plan("ndb_mgmd"), "ndb-mgmd-shutdown.service")
    assert "\nAfter=network-online.target ndb-mgmd.service\n" in text
    assert "/usr/local/lib/lambdafs/ndb_await_data_nodes.py --manager=10.0.0.4:1186 --seconds=150\n" in text
    assert "\nTimeoutStopSec=165\n" in text
