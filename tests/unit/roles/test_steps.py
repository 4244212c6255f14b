"""A role has a pending step if, and only if, a server is not in the desired state."""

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
    "_ndb_mgmd_state_is_current": True,
    "_ndb_common_server": {"units": {"ndb-mgmd.service": SETTLED, "ndb-mgmd-shutdown.service": dict(SETTLED)}},
    "__ndb_mgmd_configuration": {"in_place": True},
    "__ndb_mgmd_written": {"changed": False},
}
SQL_NODE = {
    "_ndb_common_server": {"units": {"ndb-sql.service": SETTLED}},
    "__ndb_sql_running": {"query_result": [[{"SUPPORT": "YES"}], [{"Value": "2"}]]},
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


def pending(roles: Roles, steps: str) -> dict[str, Any]:
    """The pending steps. The role must skip its tasks if there is none."""
    found = {step: value for step, value in roles.value(steps).items() if value}
    assert roles.value(f"{steps}.values() is not any") is (not found)
    return found


def two_hosts(role: str, facts: dict[str, Any], path: str = "", value: Any = None, **given: Any) -> Roles:
    """A role on the hosts a and b, of which b differs at a path."""
    other = altered(facts, path, value) if path else facts
    hosts = {"hostvars": {"a": facts, "b": other}, "ansible_play_hosts": ["a", "b"]}
    return Roles("settings", "ndb_common", role, inventory_hostname="a", **hosts, **given)


SERVERS = [{"id": number, "name": name, "line": ""} for number, name in enumerate("ab")]


@pytest.mark.parametrize(
    ("path", "value", "steps"),
    [
        ("", None, []),
        ("_zookeeper_server/installed", False, ["start"]),
        ("_zookeeper_server/settled", False, ["start"]),
        ("_zookeeper_server/restart_reasons", ["zoo.cfg"], ["restart"]),
        ("_zookeeper_server/foreign_pids", [7], ["stop_foreign"]),
        ("_zookeeper_server/exporter_settled", False, ["start_exporter"]),
        ("_zookeeper_server/exporter_restart_reasons", ["the unit"], ["start_exporter"]),
        ("_zookeeper_server/prometheus_provider", True, ["stop_exporter"]),
        ("__zookeeper_configured/changed", True, ["restart"]),
        ("__zookeeper_units/changed", True, ["restart"]),
    ],
)
def test_zookeeper_servers(path: str, value: Any, steps: list[str]) -> None:
    roles = two_hosts("zookeeper", ZOOKEEPER, path, value, __zookeeper_servers=SERVERS, _zookeeper_live=ENSEMBLE)
    assert pending(roles, "__zookeeper_steps") == {step: ["b"] for step in steps}


@pytest.mark.parametrize(
    ("live", "step"), [(ENSEMBLE | {"met": False}, "wait"), (ENSEMBLE | {"member_ids": [0]}, "join"), ({}, "wait")]
)
def test_zookeeper_ensemble(live: dict[str, Any], step: str) -> None:
    roles = two_hosts("zookeeper", ZOOKEEPER, __zookeeper_servers=SERVERS, _zookeeper_live=live)
    assert pending(roles, "__zookeeper_steps") == {step: True}


TWO_DATA_NODES = {
    "__ndb_datanode_nodes": [{"id": 3, "name": "a"}, {"id": 4, "name": "b"}],
    "_ndb_datanode_cluster": CLUSTER,
    "__ndb_datanode_manager_disks": {"results": [{"known_ids": [3, 4]}]},
}


@pytest.mark.parametrize(
    ("path", "value", "steps"),
    [
        ("", None, {}),
        ("_ndb_common_server/units/ndb-datanode.service/settled", False, {"start": ["b"]}),
        ("_ndb_common_server/units/ndb-datanode.service/restart_reasons", ["the unit"], {"restart": [4]}),
        ("__ndb_datanode_unit_written/changed", True, {"wait": True}),
        ("_ndb_common_server/data_node/known_ids", [3], {"record": ["b"]}),
    ],
)
def test_data_nodes(path: str, value: Any, steps: dict[str, Any]) -> None:
    assert pending(two_hosts("ndb_datanode", DATA_NODE, path, value, **TWO_DATA_NODES), "_ndb_datanode_steps") == steps


@pytest.mark.parametrize(
    ("change", "steps"),
    [
        ({"_ndb_datanode_cluster": CLUSTER | {"outdated_ids": [3]}}, {"wait": True, "restart": [3]}),
        ({"_ndb_datanode_cluster": CLUSTER | {"newcomer_ids": [4]}}, {"wait": True}),
        ({"_ndb_datanode_cluster": CLUSTER | {"nodes": CLUSTER["nodes"][:1]}}, {"wait": True}),
        ({"__ndb_datanode_manager_disks": {"results": [{"known_ids": []}]}}, {"record_on_managers": True}),
    ],
)
def test_ndb_cluster(change: dict[str, Any], steps: dict[str, Any]) -> None:
    assert pending(two_hosts("ndb_datanode", DATA_NODE, **TWO_DATA_NODES | change), "_ndb_datanode_steps") == steps


@pytest.mark.parametrize(
    ("path", "value", "steps"),
    [
        ("", None, []),
        ("_ndb_mgmd_state_is_current", False, ["configure"]),
        ("_ndb_common_server/units/ndb-mgmd-shutdown.service/settled", False, ["start_shutdown_unit"]),
        (
            "_ndb_common_server/units/ndb-mgmd.service",
            SETTLED | {"settled": False, "running": False},
            ["start", "wait"],
        ),
        ("_ndb_common_server/units/ndb-mgmd.service/restart_reasons", ["the unit"], ["restart"]),
        ("__ndb_mgmd_configuration/in_place", False, ["configure"]),
        ("__ndb_mgmd_written/changed", True, ["configure"]),
    ],
)
def test_management_servers(path: str, value: Any, steps: list[str]) -> None:
    assert pending(two_hosts("ndb_mgmd", MANAGER, path, value), "__ndb_mgmd_steps") == {step: ["b"] for step in steps}


def test_management_servers_that_were_not_inspected_are_configured() -> None:
    assert pending(two_hosts("ndb_mgmd", {}), "__ndb_mgmd_steps") == {"configure": ["a", "b"]}


@pytest.mark.parametrize(
    ("path", "value", "steps"),
    [
        ("", None, []),
        ("_ndb_common_server/units/ndb-sql.service/settled", False, ["start"]),
        ("_ndb_common_server/units/ndb-sql.service/restart_reasons", ["my.cnf"], ["restart"]),
        ("__ndb_sql_running", {"skipped": True}, ["wait"]),
        ("__ndb_sql_running/query_result", [[{"SUPPORT": "NO"}], []], ["wait"]),
        ("__ndb_sql_running/query_result", [[{"SUPPORT": "YES"}], [{"Value": "1"}]], ["restart"]),
    ],
)
def test_sql_nodes(path: str, value: Any, steps: list[str]) -> None:
    roles = two_hosts("ndb_sql", SQL_NODE, path, value, __ndb_sql_data_nodes=2)
    assert pending(roles, "__ndb_sql_steps") == {step: ["b"] for step in steps}


def test_sql_nodes_that_need_a_restart_are_listed_in_play_order() -> None:
    changed = altered(SQL_NODE, "_ndb_common_server/units/ndb-sql.service/restart_reasons", ["my.cnf"])
    hosts = {"hostvars": {"a": changed, "b": SQL_NODE, "c": changed}, "ansible_play_hosts": list("cba")}
    roles = Roles("ndb_sql", __ndb_sql_data_nodes=2, **hosts)
    assert roles.value("__ndb_sql_steps.restart") == roles.value("__ndb_sql_plan.outdated") == ["c", "a"]


@pytest.mark.parametrize(
    ("inspected", "steps"),
    [
        ({"differing": []}, []),
        ({"skipped": True}, ["hadoop", "ssh", "time"]),
        ({"differing": ["/etc/profile.d/lambdafs.sh"]}, ["hadoop"]),
        ({"differing": ["/srv/ubuntu/.ssh/authorized_keys"]}, ["ssh"]),
        ({"differing": ["/home/ubuntu/.ssh/config", "/home/ubuntu/.ssh/id_lambdafs"]}, ["hadoop", "ssh"]),
        ({"differing": ["/etc/chrony/sources.d/lambdafs.sources"]}, ["time"]),
    ],
)
def test_drivers_and_clients(inspected: dict[str, Any], steps: list[str]) -> None:
    host = {"inventory_hostname": "a", "driver_vm_drivers": [], "driver_vm_system": "hopsfs"}
    host |= {"_driver_vm_found": {"routed_address": "", "announced_address": "10.0.0.1"}}
    roles = Roles("settings", "driver_vm", __driver_vm_inspected=inspected, **host)
    assert list(pending(roles, "__driver_vm_steps")) == steps


MOUNT = ["LABEL=ndb-data", "/data/ndb", "xfs", "defaults,noatime,nofail"]


@pytest.mark.parametrize(
    ("device", "mount", "lacks"),
    [("", [], False), ("/dev/sdb", MOUNT, False), ("/dev/sdb", [], True), ("/dev/sdb", [*MOUNT[:3], "defaults"], True)],
)
def test_a_mounted_data_volume_is_unchanged(device: str, mount: list[str], lacks: bool) -> None:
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
def test_the_inventory_is_refreshed_unless_it_has_the_running_vms(listed: list[Any], current: bool) -> None:
    role = Roles(
        "members",
        groups={"aws_ec2": ["a"]},
        hostvars={"a": {"instance_id": "i-1", "public_ip_address": "203.0.113.1"}},
        _preflight_account={"resources": {"instances": listed}},
    )
    assert role.value("__members_inventory_is_current") is current
