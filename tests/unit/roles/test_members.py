"""Which hosts belong to each tier, in a deployment and with a static inventory."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.roles.role_templates import Roles

VMS = {"zookeeper": ["zk-2", "zk-0", "zk-1", "zk-3"], "ndb_mgmd": ["mgm-0", "mgm-1"], "ndb_sql": ["sql-0", "sql-1"]}
HOST_LISTS = ("zookeeper_hosts", "ndb_common_mgmd_hosts", "ndb_common_sql_hosts")


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, [["zk-2", "zk-0", "zk-1"], ["mgm-0"], ["mgm-0"]]),
        ({"lambdafs_zookeeper_count": 1, "lambdafs_ndb_sql_count": 1}, [["zk-0"], ["mgm-0"], ["sql-0"]]),
        (
            {"lambdafs_ndb_mgmd_count": 2, "lambdafs_ndb_sql_count": 2},
            [VMS["zookeeper"][:3], VMS["ndb_mgmd"], VMS["ndb_sql"]],
        ),
    ],
)
def test_a_tier_has_as_many_vms_as_its_count(settings: dict[str, Any], expected: list[list[str]]) -> None:
    indexes = {name: {"lambdafs_index": name[-1]} for names in VMS.values() for name in names}
    members = Roles("settings", "members", groups=VMS, hostvars=indexes, **settings)
    excluded = members.value("__members_excluded_hosts")
    roles = Roles("settings", "zookeeper", "ndb_common", groups=VMS | excluded, **settings)
    assert [roles.value(name) for name in HOST_LISTS] == expected


@pytest.mark.parametrize(
    ("group", "system"),
    [
        ("driver_lambdafs", "lambdafs"),
        ("client_lambdafs", "lambdafs"),
        ("driver_hopsfs", "hopsfs"),
        ("client_hopsfs", "hopsfs"),
        ("namenode_hopsfs", "hopsfs"),
    ],
)
def test_a_vm_has_the_file_system_of_its_group(group: str, system: str) -> None:
    assert Roles("members", group_names=["aws_ec2", group]).value("driver_vm_system") == system


FILE_SYSTEMS = {"driver_lambdafs": ["driver"], "client_hopsfs": ["client"], "namenode_hopsfs": ["namenode"]}


@pytest.mark.parametrize(
    ("settings", "left_out", "without_sql_node"),
    [
        ({}, ["zk-3", "mgm-1", "sql-0", "sql-1"], ["mgm-1", "sql-0", "sql-1"]),
        ({"lambdafs_ndb_mgmd_count": 2, "lambdafs_ndb_sql_count": 1}, ["zk-3", "sql-1"], ["mgm-0", "mgm-1", "sql-1"]),
        (
            {"lambdafs_ndb_mgmd_count": 0},
            ["zk-3", *VMS["ndb_mgmd"], *VMS["ndb_sql"], "driver", "client", "namenode"],
            [*VMS["ndb_mgmd"], *VMS["ndb_sql"]],
        ),
    ],
)
def test_plays_skip_hosts_that_are_not_part_of_the_deployment(
    settings: dict[str, Any], left_out: list[str], without_sql_node: list[str]
) -> None:
    indexes = {name: {"lambdafs_index": name[-1]} for names in VMS.values() for name in names}
    groups = {"all": ["localhost"], **VMS, **FILE_SYSTEMS}
    roles = Roles("settings", "members", groups=groups, hostvars=indexes, **settings)
    found = {group: sorted(names) for group, names in roles.value("__members_excluded_hosts").items()}
    assert found == {"left_out": sorted(left_out), "without_sql_node": sorted(without_sql_node)}


STATIC = {**VMS, "zookeeper": [*VMS["zookeeper"], "zk-4"]}
ADDRESSES = {name: {"private_ip_address": f"{name}.test"} for names in STATIC.values() for name in names}
FACTS = {"driver_vm": "_driver_vm_facts", "file_system": "__file_system_facts"}
CONFIGURATIONS = pytest.mark.parametrize("role", FACTS)


def configured(role: str, **variables: Any) -> tuple[int, str, str]:
    """The number of ZooKeeper servers, the NDB connect string and the SQL node in a role's Hadoop configuration."""
    roles = Roles("settings", role, **variables)
    zookeeper, managers, sql = (
        roles.value(f"{FACTS[role]}.{name}") for name in ("zookeeper", "ndb_connectstring", "ndb_sql_host")
    )
    return len(zookeeper), managers, sql


@CONFIGURATIONS
@pytest.mark.parametrize("indexed", [True, False])
def test_with_a_static_inventory_every_server_is_configured_whatever_the_counts(role: str, indexed: bool) -> None:
    hostvars = {name: own | ({"lambdafs_index": name[-1]} if indexed else {}) for name, own in ADDRESSES.items()}
    assert configured(role, groups=STATIC, hostvars=hostvars) == (5, "mgm-0.test:1186,mgm-1.test:1186", "sql-0.test")


@CONFIGURATIONS
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, (3, "mgm-0.test:1186", "mgm-0.test")),
        ({"lambdafs_zookeeper_count": "1", "lambdafs_ndb_sql_count": 1}, (1, "mgm-0.test:1186", "sql-0.test")),
        (
            {"lambdafs_zookeeper_count": 5, "lambdafs_ndb_mgmd_count": 2},
            (5, "mgm-0.test:1186,mgm-1.test:1186", "mgm-0.test"),
        ),
    ],
)
def test_in_a_deployment_servers_beyond_the_counts_are_not_configured(
    role: str, settings: dict[str, Any], expected: tuple[int, str, str]
) -> None:
    hostvars = {name: own | {"lambdafs_index": name[-1]} for name, own in ADDRESSES.items()}
    members = Roles("settings", "members", groups={"all": [], **STATIC}, hostvars=hostvars, **settings)
    groups = STATIC | members.value("__members_excluded_hosts")
    assert configured(role, groups=groups, hostvars=hostvars, **settings) == expected


@pytest.mark.parametrize(
    ("source", "awaited"),
    [("/p/inventory/lambdafs.aws_ec2.yml", ["i-1"]), ("/p/inventory", ["i-1"]), ("/runner/inventory/hosts", [])],
)
def test_a_stored_inventory_such_as_that_of_awx_is_not_awaited(source, awaited):
    exported = {"__lambdafs_inventory": {"path": "/p/inventory/lambdafs.aws_ec2.yml"}}
    run = {"ansible_inventory_sources": [source], "groups": {"aws_ec2": []}, "hostvars": {}}
    assert Roles("members", _members_new_ids=["i-1"], **exported, **run).value("__members_unlisted") == awaited
