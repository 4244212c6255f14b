"""A role has a pending step if, and only if, a server is not in the desired state."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.roles.inspections import SETTLED
from tests.unit.roles.role_templates import SERVERS, Roles, on_server

ENSEMBLE = {
    "met": True,
    "quorum": True,
    "member_ids": [0, 1, 2],
    "members": [],
    "servers": [{"id": number, "name": f"zk-{number}", "state": "follower"} for number in range(3)],
}
CLUSTER = {
    "nodes": [{"id": number, "kind": "datanode", "state": "started"} for number in (3, 4)],
    "outdated_ids": [],
    "stranded_ids": [],
    "newcomer_ids": [],
}
TWO_OF_EACH = SERVERS | {"ndb_mgmd": ["mgm-0", "mgm-1"]}
PIDS = {"foreign_pids": [7]}
OTHER_FILES = {"fingerprints": {}}


def pending(role: str, steps: str, found: Any = None, results: Any = None, last: Any = None, **given: Any) -> Any:
    """The pending steps of a tier with these `results`, whose last host differs in what is `found` and in `last`."""
    names = TWO_OF_EACH.get(role, TWO_OF_EACH["ndb_mgmd"])
    roles = on_server(role, groups=TWO_OF_EACH, ansible_play_hosts=names, **given)
    for name in names:
        plan = on_server(role, name, TWO_OF_EACH).deployed(role, found if name == names[-1] else None)
        roles.variables["hostvars"][name] |= {f"_{role}_plan": plan, **(results or {})}
    roles.variables["hostvars"][names[-1]] |= last or {}
    steps_found = {step: value for step, value in roles.value(steps).items() if value}
    assert roles.value(f"{steps}.values() is not any") is (not steps_found), "the role must skip its tasks"
    return steps_found


@pytest.mark.parametrize(
    ("found", "steps"),
    [
        ({}, []),
        ({"installed": False}, ["configure", "start"]),
        ({"settled": False}, ["start"]),
        ({"restart_reasons": ["zoo.cfg"]}, ["restart"]),
        ({"exporter_settled": False}, ["start_exporter"]),
        ({"exporter_restart_reasons": ["the unit"]}, ["start_exporter"]),
        ({"prometheus_provider": True}, ["stop_exporter"]),
        ({"configured": False}, ["configure"]),
        (OTHER_FILES, ["configure"]),
    ],
)
def test_zookeeper_servers(found: dict[str, Any], steps: list[str]) -> None:
    assert pending("zookeeper", "__zookeeper_steps", found, _zookeeper_live=ENSEMBLE) == {
        one: ["zk-2"] for one in steps
    }


def test_a_foreign_zookeeper_server_is_stopped() -> None:
    last = {"_zookeeper_plan": on_server("zookeeper", zookeeper_stop_foreign_server="yes").deployed("zookeeper", PIDS)}
    assert pending("zookeeper", "__zookeeper_steps", last=last, _zookeeper_live=ENSEMBLE) == {"stop_foreign": ["zk-2"]}


@pytest.mark.parametrize(
    ("live", "step"), [(ENSEMBLE | {"met": False}, "wait"), (ENSEMBLE | {"member_ids": [0]}, "join"), ({}, "wait")]
)
def test_zookeeper_ensemble(live: dict[str, Any], step: str) -> None:
    assert pending("zookeeper", "__zookeeper_steps", _zookeeper_live=live) == {step: True}


QUERIED = {"_ndb_datanode_cluster": CLUSTER, "__ndb_datanode_manager_disks": {"results": [{"known_ids": [3, 4]}]}}
MOUNT = ["LABEL=ndb-data", "/data/ndb", "xfs", "defaults,noatime,nofail"]


def units(name: str, **state: Any) -> dict[str, Any]:
    """What is found if one of NDB's units has another state."""
    others = dict.fromkeys(("ndb-mgmd.service", "ndb-mgmd-shutdown.service"), SETTLED)
    return {"units": {**others, f"{name}.service": SETTLED | state}}


def disk(**state: Any) -> dict[str, Any]:
    unchanged = {"known_ids": [3, 4], "has_data": True, "device": "/dev/sdb", "mount": MOUNT, "volume_missing": False}
    return {"data_node": unchanged | state}


@pytest.mark.parametrize(
    ("found", "steps"),
    [
        ({}, {}),
        (units("ndb-datanode", settled=False), {"start": ["data-1"]}),
        (units("ndb-datanode", restart_reasons=["the unit"]), {"restart": [4]}),
        (OTHER_FILES, {"configure": ["data-1"]}),
        (disk(), {}),
        (disk(known_ids=[3]), {"record": ["data-1"]}),
        (disk(mount=[]), {"configure": ["data-1"]}),
        (disk(mount=[*MOUNT[:3], "defaults"]), {"configure": ["data-1"]}),
    ],
)
def test_data_nodes(found: dict[str, Any], steps: dict[str, Any]) -> None:
    assert pending("ndb_datanode", "_ndb_datanode_steps", found, **QUERIED) == steps


@pytest.mark.parametrize(
    ("change", "steps"),
    [
        ({"_ndb_datanode_cluster": CLUSTER | {"outdated_ids": [3]}}, {"wait": True, "restart": [3]}),
        ({"_ndb_datanode_cluster": CLUSTER | {"stranded_ids": [3]}}, {"stop": ["data-0"]}),
        ({"_ndb_datanode_cluster": CLUSTER | {"newcomer_ids": [4]}}, {"wait": True}),
        ({"_ndb_datanode_cluster": CLUSTER | {"nodes": CLUSTER["nodes"][:1]}}, {"wait": True}),
        ({"__ndb_datanode_manager_disks": {"results": [{"known_ids": []}]}}, {"record_on_managers": True}),
    ],
)
def test_ndb_cluster(change: dict[str, Any], steps: dict[str, Any]) -> None:
    assert pending("ndb_datanode", "_ndb_datanode_steps", **QUERIED | change) == steps


@pytest.mark.parametrize(
    ("found", "last", "steps"),
    [
        ({}, {}, []),
        ({"user_exists": False}, {}, ["configure"]),
        (units("ndb-mgmd-shutdown", settled=False), {}, ["start_shutdown_unit"]),
        (units("ndb-mgmd", settled=False, running=False), {}, ["start", "wait"]),
        (units("ndb-mgmd", restart_reasons=["the unit"]), {}, ["restart"]),
        ({}, {"__ndb_mgmd_configuration": {"in_place": False}}, ["configure"]),
        ({}, {"__ndb_mgmd_configuration": None}, ["configure"]),
        (OTHER_FILES, {}, ["configure"]),
    ],
)
def test_management_servers(found: dict[str, Any], last: dict[str, Any], steps: list[str]) -> None:
    results = {"__ndb_mgmd_configuration": {"in_place": True}}
    assert pending("ndb_mgmd", "__ndb_mgmd_steps", found, results, last) == {step: ["mgm-1"] for step in steps}


def sql_status(known: int = 2, connected: int = 2) -> dict[str, Any]:
    counts = {"Ndb_number_of_data_nodes": known, "Ndb_number_of_ready_data_nodes": connected}
    rows = [{"Variable_name": name, "Value": str(count)} for name, count in counts.items()]
    return {"query_result": [rows]}


@pytest.mark.parametrize(
    ("found", "status", "steps"),
    [
        ({}, None, []),
        (units("ndb-sql", settled=False), None, ["start"]),
        (units("ndb-sql", restart_reasons=["my.cnf"]), None, ["restart"]),
        ({}, {"skipped": True}, []),
        ({}, {"query_result": [[]]}, ["restart"]),
        ({}, sql_status(known=1, connected=1), ["restart"]),
        ({}, sql_status(connected=1), ["reconnect"]),
    ],
)
def test_sql_nodes(found: dict[str, Any], status: Any, steps: list[str]) -> None:
    results = {"__ndb_sql_running": sql_status()}
    last = {"__ndb_sql_running": status} if status else {}
    assert pending("ndb_sql", "__ndb_sql_steps", found, results, last) == {step: ["mgm-1"] for step in steps}


@pytest.mark.parametrize(
    ("connected", "started", "is_restarted"), [(0, 2, True), (1, 2, True), (1, 1, False), (0, 0, False)]
)
def test_an_sql_node_restarts_if_it_stays_disconnected_from_a_started_data_node(
    connected: int, started: int, is_restarted: bool
) -> None:
    results, last = ({"__ndb_sql_running": sql_status(connected=count)} for count in (2, connected))
    cluster = {"nodes": CLUSTER["nodes"][:started]}
    steps = pending("ndb_sql", "__ndb_sql_steps", None, results, last, __ndb_sql_data_nodes=cluster)
    assert steps.get("restart") == (["mgm-1"] if is_restarted else None)


@pytest.mark.parametrize(("role", "unit"), [("ndb_sql", "ndb-sql"), ("ndb_mgmd", "ndb-mgmd")])
def test_servers_that_need_a_restart_are_listed_in_play_order(role: str, unit: str) -> None:
    changed, same = (on_server(role).plan(role, units(unit, restart_reasons=reasons)) for reasons in (["a file"], []))
    hostvars = {name: {f"_{role}_plan": plan} for name, plan in {"a": changed, "b": same, "c": changed}.items()}
    roles = Roles(role, hostvars=hostvars, ansible_play_hosts=list("cba"))
    assert roles.value(f"__{role}_steps.restart") == ["c", "a"]
    assert role != "ndb_sql" or roles.value("__ndb_sql_tier.outdated") == ["c", "a"]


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
    roles = on_server("driver_vm", driver_vm_system="hopsfs", __driver_vm_inspected=inspected)
    roles.plan("driver_vm")
    assert [step for step, is_pending in roles.value("__driver_vm_steps").items() if is_pending] == steps


@pytest.mark.parametrize(
    ("role", "name", "results", "given", "steps"),
    [
        ("zookeeper", "__zookeeper_steps", {}, {"_zookeeper_live": ENSEMBLE}, {"configure", "start", "start_exporter"}),
        (
            "ndb_mgmd",
            "__ndb_mgmd_steps",
            {"__ndb_mgmd_configuration": {"in_place": True}},
            {},
            {"configure", "start", "start_shutdown_unit"},
        ),
        ("ndb_datanode", "_ndb_datanode_steps", {}, QUERIED, {"configure", "start", "record"}),
        ("ndb_sql", "__ndb_sql_steps", {"__ndb_sql_running": sql_status()}, {}, {"start"}),
    ],
)
def test_forced_steps_neither_stop_nor_restart_a_server(
    monkeypatch: pytest.MonkeyPatch, role: str, name: str, results: Any, given: Any, steps: set[str]
) -> None:
    monkeypatch.setenv("LAMBDAFS_FORCE_STEPS", "1")
    assert pending(role, name, None, results, **given).keys() == steps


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
