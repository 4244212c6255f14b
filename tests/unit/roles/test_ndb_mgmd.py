"""The values that the role ndb_mgmd derives from its servers and settings."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

NEW_HOST = {"method": "package", "package_version": "", "server_packages": {}, "missing": ["ndb_mgmd"]}
PACKAGES = {"_ndb_common_server": NEW_HOST, "groups": {}, "hostvars": {}}


def server(**unit: Any) -> dict[str, Any]:
    """The state of a management server's host."""
    found = {"loaded": True, "running": True, "settled": True, "restart_reasons": [], **unit}
    return {
        "_ndb_common_server": {
            "method": "archive",
            "units": {"ndb-mgmd.service": found, "ndb-mgmd-shutdown.service": found},
        }
    }


def role(**given: Any) -> Roles:
    return Roles("settings", "ndb_common", "ndb_mgmd", **{"lambdafs_cluster_name": "c", **server(), **given})


def test_servers_with_a_changed_unit_are_restarted_in_their_order() -> None:
    changed = {"restart_reasons": ["ndb-mgmd.service changed"]}
    hosts = {"m0": server(**changed), "m1": server(), "m2": server(**changed)}
    found = role(hostvars=hosts, ansible_play_hosts=["m0", "m1", "m2"])
    assert found.value("__ndb_mgmd_steps.restart") == ["m0", "m2"]


@pytest.mark.parametrize(
    ("given", "version"),
    [
        ({"ndb_common_archive": "/a/mysql-cluster-9.7.4-linux-x86_64.tar.gz"}, "9.7.4"),
        ({"ndb_common_archive": "https://e.example/mysql-cluster-8.4.7-linux-glibc2.28-x86_64.tar.gz"}, "8.4.7"),
        ({"ndb_common_archive": "/a/own.tar.gz"}, ""),
        (PACKAGES, "8.4"),
        (PACKAGES | {"ndb_common_package_version": "8.4.7"}, "8.4.7"),
        (PACKAGES | {"ndb_common_apt_component": "mysql-innovation"}, ""),
    ],
)
def test_the_version_to_install_is_read_from_its_name(given: dict[str, Any], version: str) -> None:
    assert role(**given).value("__ndb_mgmd_version") == version


@pytest.mark.parametrize(("sql_hosts", "programs"), [(["sql"], ["ndb_mgmd"]), ([], ["ndb_mgmd", "mysqld"])])
def test_the_inventory_alone_decides_which_binaries_the_host_needs(sql_hosts: list[str], programs: list[str]) -> None:
    groups = {"ndb_mgmd": ["m0"], "ndb_datanode": ["d0", "d1"], "ndb_sql": sql_hosts}
    hostvars = {name: {"lambdafs_index": 0} for name in ("m0", "sql")}
    assert role(groups=groups, hostvars=hostvars, inventory_hostname="m0").value("__ndb_mgmd_programs") == programs


def test_only_data_nodes_that_reported_data_count_as_having_data() -> None:
    assert role().value("__ndb_mgmd_data_node_ids") == []
    answers = [{"item": {"id": 3}, "has_data": True}, {"item": {"id": 4}, "has_data": False}, {"item": {"id": 5}}]
    assert role(__ndb_mgmd_data={"results": answers}).value("__ndb_mgmd_data_node_ids") == [3]


def test_the_saved_configuration_is_read_if_it_exists(tmp_path: Path) -> None:
    kept = role(lambdafs_state_dir=str(tmp_path))
    assert kept.value("__ndb_mgmd_saved_config") == ""
    (tmp_path / "ndb_config.ini").write_text("[ndbd default]\nNoOfReplicas=2\n", encoding="utf-8")
    assert kept.value("__ndb_mgmd_saved_config") == "[ndbd default]\nNoOfReplicas=2\n"


def test_a_stopping_server_has_time_to_wait_for_its_idle_sessions() -> None:
    """A session sees the stop when its read times out after 30 seconds, and the server waits twice that long."""
    assert role().value("ndb_mgmd_stop_timeout") > 60


def test_the_shutdown_unit_stops_before_the_server() -> None:
    text = role(__ndb_mgmd_own_address="10.0.6.227:1186").render("ndb_mgmd", "ndb-mgmd-shutdown.service.j2")
    assert "\nAfter=network-online.target ndb-mgmd.service\n" in text
    assert "/usr/local/lib/lambdafs/ndb_await_data_nodes.py --manager=10.0.6.227:1186 --seconds=150\n" in text
    assert "\nTimeoutStopSec=165\n" in text
