"""A role skips its service phase if, and only if, every server is in the wanted state."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

SETTLED = {"settled": True, "running": True, "restart_reasons": []}
ZOOKEEPER = {
    "_zookeeper_server": {
        "installed": True,
        "data": {"blank": False},
        "configuration": {"member_ids": [0, 1]},
        "prometheus_provider": False,
        "foreign_pids": [],
        "exporter_settled": True,
        "exporter_loaded": True,
        "exporter_restart_reasons": [],
        **SETTLED,
    },
    "__zookeeper_configured": {"changed": False},
    "__zookeeper_units": {"changed": False},
}
ENSEMBLE = {
    "met": True,
    "quorum": True,
    "member_ids": [0, 1],
    "members": [],
    "servers": [{"id": 0, "name": "a", "state": "leader"}, {"id": 1, "name": "b", "state": "follower"}],
}
DATA_NODE = {
    "_ndb_common_server": {
        "units": {"ndb-datanode.service": SETTLED},
        "data_node": {"known_ids": [3, 4], "has_data": True},
    },
    "__ndb_datanode_unit_written": {"changed": False},
}
CLUSTER = {
    "nodes": [{"id": number, "kind": "datanode", "state": "started"} for number in (3, 4)],
    "outdated_ids": [],
    "newcomer_ids": [],
}
MANAGER = {
    "__lambdafs_complete": True,
    "_ndb_common_server": {"units": {"ndb-mgmd.service": SETTLED, "ndb-mgmd-shutdown.service": SETTLED}},
    "__ndb_mgmd_configuration": {"in_place": True},
    "__ndb_mgmd_written": {"changed": False},
}
SQL_NODE = {
    "_ndb_common_server": {"units": {"ndb-sql.service": SETTLED}},
    "__ndb_sql_running": {"query_result": [[{"SUPPORT": "YES"}], [{"Value": "2"}]]},
    "__ndb_sql_restart_pending": False,
}


def altered(facts: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """A copy of facts with another value at a path of keys."""
    copy = deepcopy(facts)
    *above, last = path.split("/")
    place = copy
    for key in above:
        place = place[key]
    place[last] = value
    return copy


def is_steady(role: str, facts: dict[str, Any], path: str, value: Any, **given: Any) -> bool:
    """Whether the role leaves two hosts alone, one of which differs at a path."""
    other = altered(facts, path, value) if path else facts
    hosts = {"hostvars": {"a": facts, "b": other}, "ansible_play_hosts": ["a", "b"]}
    roles = Roles("settings", "ndb_common", role, inventory_hostname="a", **hosts, **given)
    return bool(roles.value(f"__{role}_steady"))


@pytest.mark.parametrize(
    ("path", "value", "steady"),
    [
        ("", None, True),
        ("_zookeeper_server/settled", False, False),
        ("_zookeeper_server/restart_reasons", ["zoo.cfg"], False),
        ("_zookeeper_server/foreign_pids", [7], False),
        ("_zookeeper_server/exporter_settled", False, False),
        ("_zookeeper_server/prometheus_provider", True, False),
        ("__zookeeper_configured/changed", True, False),
        ("__zookeeper_units/changed", True, False),
    ],
)
def test_zookeeper(path: str, value: Any, steady: bool) -> None:
    servers = [{"id": number, "name": name, "line": ""} for number, name in enumerate("ab")]
    given = {"__zookeeper_servers": servers, "_zookeeper_live": ENSEMBLE}
    assert is_steady("zookeeper", ZOOKEEPER, path, value, **given) is steady


@pytest.mark.parametrize("change", [{"met": False}, {"member_ids": [0]}])
def test_an_ensemble_that_lacks_a_member_is_not_steady(change: dict[str, Any]) -> None:
    servers = [{"id": number, "name": name, "line": ""} for number, name in enumerate("ab")]
    given = {"__zookeeper_servers": servers, "_zookeeper_live": ENSEMBLE | change}
    assert not is_steady("zookeeper", ZOOKEEPER, "", None, **given)


@pytest.mark.parametrize(
    ("path", "value", "steady"),
    [
        ("", None, True),
        ("_ndb_common_server/units/ndb-datanode.service/settled", False, False),
        ("_ndb_common_server/units/ndb-datanode.service/restart_reasons", ["the unit"], False),
        ("__ndb_datanode_unit_written/changed", True, False),
        ("_ndb_common_server/data_node/known_ids", [3], False),
    ],
)
def test_data_nodes(path: str, value: Any, steady: bool) -> None:
    assert is_steady("ndb_datanode", DATA_NODE, path, value, **cluster()) is steady


@pytest.mark.parametrize(
    "change",
    [
        {"_ndb_datanode_cluster": CLUSTER | {"outdated_ids": [3]}},
        {"_ndb_datanode_cluster": CLUSTER | {"newcomer_ids": [4]}},
        {"_ndb_datanode_cluster": CLUSTER | {"nodes": CLUSTER["nodes"][:1]}},
        {"__ndb_datanode_manager_disks": {"results": [{"known_ids": []}]}},
    ],
)
def test_a_cluster_that_lacks_a_data_node_is_not_steady(change: dict[str, Any]) -> None:
    assert not is_steady("ndb_datanode", DATA_NODE, "", None, **cluster() | change)


def cluster() -> dict[str, Any]:
    """What the management servers report about two data nodes."""
    return {
        "__ndb_datanode_nodes": [{"id": 3, "name": "a"}, {"id": 4, "name": "b"}],
        "_ndb_datanode_cluster": CLUSTER,
        "__ndb_datanode_manager_disks": {"results": [{"known_ids": [3, 4]}]},
    }


@pytest.mark.parametrize(
    ("path", "value", "steady"),
    [
        ("", None, True),
        ("__lambdafs_complete", False, False),
        ("_ndb_common_server/units/ndb-mgmd-shutdown.service/settled", False, False),
        ("_ndb_common_server/units/ndb-mgmd.service/restart_reasons", ["the unit"], False),
        ("__ndb_mgmd_configuration/in_place", False, False),
        ("__ndb_mgmd_written/changed", True, False),
    ],
)
def test_management_servers(path: str, value: Any, steady: bool) -> None:
    assert is_steady("ndb_mgmd", MANAGER, path, value) is steady


@pytest.mark.parametrize(
    ("path", "value", "steady"),
    [
        ("", None, True),
        ("_ndb_common_server/units/ndb-sql.service/settled", False, False),
        ("__ndb_sql_running", {"skipped": True}, False),
        ("__ndb_sql_running/query_result", [[{"SUPPORT": "NO"}], []], False),
        ("__ndb_sql_restart_pending", True, False),
    ],
)
def test_sql_nodes(path: str, value: Any, steady: bool) -> None:
    assert is_steady("ndb_sql", SQL_NODE, path, value) is steady


@pytest.mark.parametrize("role", ["ndb_mgmd", "ndb_sql", "zookeeper"])
def test_hosts_that_were_not_inspected_are_neither_steady_nor_planned_for(role: str) -> None:
    roles = Roles("settings", role, hostvars={"a": {}}, ansible_play_hosts=["a"], zookeeper_hosts=["a"])
    assert roles.value(f"__{role}_plan") == {"steady": False}


def test_sql_nodes_that_need_a_restart_are_listed_in_play_order() -> None:
    hostvars = {name: SQL_NODE | {"__ndb_sql_restart_pending": name != "b"} for name in "abc"}
    assert Roles("ndb_sql", hostvars=hostvars, ansible_play_hosts=list("cba")).value("__ndb_sql_plan.pending") == [
        "c",
        "a",
    ]


MOUNT = ["LABEL=ndb-data", "/data/ndb", "xfs", "defaults,noatime,nofail"]


@pytest.mark.parametrize(
    ("device", "mount", "lacks"),
    [("", [], False), ("/dev/sdb", MOUNT, False), ("/dev/sdb", [], True), ("/dev/sdb", [*MOUNT[:3], "defaults"], True)],
)
def test_a_data_volume_that_is_mounted_is_left_alone(device: str, mount: list[str], lacks: bool) -> None:
    given = {"ndb_common_datanode_data_dir": "/data/ndb", "ndb_datanode_filesystem": "xfs"}
    role = Roles("ndb_datanode", _ndb_common_server={"data_node": {"device": device, "mount": mount}}, **given)
    assert role.value("__ndb_datanode_lacks_volume") is lacks


RUNNING = {"id": "i-1", "state": "running", "public_ip_address": "203.0.113.1"}


@pytest.mark.parametrize(
    ("listed", "current"),
    [
        ([RUNNING], True),
        ([RUNNING, {"id": "i-2", "state": "stopped"}], True),
        ([RUNNING, {"id": "i-2", "state": "pending"}], False),
        ([RUNNING | {"public_ip_address": "203.0.113.2"}], False),
        ([RUNNING | {"id": "i-2"}], False),
        ([], False),
    ],
)
def test_an_inventory_is_read_again_unless_it_has_the_vms_that_run(listed: list[Any], current: bool) -> None:
    role = Roles(
        "preflight",
        groups={"aws_ec2": ["a"]},
        hostvars={"a": {"instance_id": "i-1", "public_ip_address": "203.0.113.1"}},
        _preflight_account={"resources": {"instances": listed}},
    )
    assert role.value("__preflight_inventory_is_current") is current
