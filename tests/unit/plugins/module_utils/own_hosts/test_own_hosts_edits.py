"""Edits of the inventory of a deployment on the user's own machines, and inventories of other machines."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import Backup
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.retention import of_origin
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import MIB, data_node_parameters
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.datanode_size import datanode_memory_mb
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.obstacles import needed_paths
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import Record

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, MARK, SETTINGS, inspected, plan_of, recorded_by

UNITS = {
    "zookeeper": "zookeeper",
    "ndb_mgmd": "ndb-mgmd",
    "ndb_datanode": "ndb-datanode",
    "ndb_sql": "ndb-sql",
    "namenode_hopsfs": "hopsfs-namenode",
}
OTHERS = {
    name: inspected(name, addresses=[f"10.9.0.{place}"], host_keys=["ssh-ed25519 other"])
    for place, name in enumerate("abc", 1)
}


@pytest.fixture
def deployed():
    return recorded_by(plan_of())


def running(name, *tiers, **others):
    """A marked host with the data, the ports and the units of these tiers."""
    units = [f"{UNITS[tier]}.service" for tier in tiers]
    ports = [2181, 1186, 2202, 3306, 8020]
    return inspected(name, owner=MARK, ports=ports, occupied=needed_paths(tiers, SETTINGS), own_units=units) | others


@pytest.mark.parametrize(
    "edit", [{"zookeeper": ["a"]}, {"driver_hopsfs": []}, {"zookeeper": ["a"], "ndb_datanode": ["b"]}]
)
def test_removing_a_host_or_a_tier_changes_no_record(deployed, edit):
    assert recorded_by(plan_of(GROUPS | edit, deployed)) == deployed


def test_a_replacement_can_be_undone(deployed):
    replaced = recorded_by(plan_of(GROUPS | {"zookeeper": ["a", "c", "d"]}, deployed, d=inspected("d")))
    assert (replaced.hosts["d"].indexes, replaced.hosts["b"].indexes.get("zookeeper")) == ({"zookeeper": 1}, None)
    undone = plan_of(recorded=replaced, b=running("b", "zookeeper", "ndb_datanode"))
    assert (recorded_by(undone).hosts["b"], undone.absent) == (deployed.hosts["b"], ["d"])


@pytest.mark.parametrize("tier", UNITS)
def test_a_marked_host_that_the_record_has_lost_keeps_its_data(deployed, tier):
    groups = GROUPS | {"ndb_sql": ["a"], tier: [*GROUPS.get(tier, []), "d"]}
    assert list(plan_of(groups, deployed, d=running("d", tier)).problems()) == []


def test_no_message_advises_moving_data_away_from_a_marked_host(deployed):
    found = running("a", "ndb_datanode", own_units=[], ports=[])
    problems = list(plan_of(GROUPS | {"ndb_datanode": ["a", "b", "c"]}, deployed, a=found).problems())
    assert "/data/ndb" in problems[0]
    assert [one for one in problems if "away" in one or "did not write" in one] == []


def test_hosts_that_swap_their_names_keep_their_ids(deployed):
    plan = plan_of(recorded=deployed, b=running("c", "zookeeper"), c=running("b", "zookeeper"))
    assert plan.hosts["c"].indexes == {"zookeeper": 1, "ndb_datanode": 0}
    assert recorded_by(plan).hosts["b"].address == deployed.hosts["c"].address


def test_a_host_with_a_new_name_and_a_new_address_is_recognized(deployed):
    before = recorded_by(plan_of(GROUPS | {"client_hopsfs": ["d"]}, deployed, d=inspected("d")))
    plan = plan_of(GROUPS | {"client_hopsfs": ["e"]}, before, e=running("d", addresses=["10.0.0.9"]))
    assert (recorded_by(plan).hosts["e"].address, plan.undeployed, plan.absent) == ("10.0.0.9", [], [])


@pytest.mark.parametrize("down", [{}, {"a": {"problem": "timed out"}}])
def test_other_machines_do_not_take_the_state_over(deployed, down):
    (problem,) = plan_of(recorded=deployed, **(OTHERS | down)).problems()
    expected = ("confirm_new_hosts=lambdafs", "restore.yml", "lambdafs_cluster_name", "10.0.0.1")
    assert [text for text in expected if text not in problem] == []


def test_other_machines_replace_those_that_are_confirmed_to_be_gone(deployed):
    plan = plan_of(recorded=deployed, options={"confirms_new_hosts": True}, **OTHERS)
    assert (recorded_by(plan).id, recorded_by(plan).hosts["a"].address) == (deployed.id, "10.9.0.1")
    assert recorded_by(plan_of(recorded=deployed, options={"confirms_new_hosts": True})) == deployed


def test_new_machines_get_another_mark_and_a_host_that_stays_gets_it_too(deployed):
    plan = plan_of(GROUPS | {"client_hopsfs": ["d"]}, deployed, options={"confirms_new_hosts": True}, **OTHERS)
    assert list(plan.problems()) == []
    assert plan.owner != MARK
    assert plan.origin == deployed.id
    assert plan.to_mark == [*"abcd"]


def test_machines_with_the_recorded_addresses_and_keys_need_the_mark_unless_a_teardown_has_removed_it(deployed):
    unmarked = {name: inspected(name) for name in "abc"}
    (problem,) = plan_of(recorded=deployed, **unmarked).problems()
    assert "confirm_new_hosts" in problem
    assert recorded_by(plan_of(recorded=replace(deployed, is_being_removed=True), **unmarked)) == deployed


def test_a_run_that_was_interrupted_while_it_marked_the_hosts_continues(deployed):
    assert recorded_by(plan_of(recorded=Record(deployed.id), b=inspected("b"))) == deployed


def test_a_replacement_can_be_deployed_with_a_limit(deployed):
    plan = plan_of(GROUPS | {"zookeeper": ["a", "c", "d"]}, deployed, a=None, b=None, c=None, d=inspected("d"))
    assert list(plan.problems()) == []


def test_deployments_of_one_name_have_their_own_backups(deployed):
    first, second = plan_of(recorded=deployed).origin, plan_of(recorded=replace(deployed, id="5678")).origin
    backups = [Backup("first", origin=first), Backup("second", origin=second), Backup("of 0.6.0", origin="//LambdaFS")]
    assert [one.name for one in of_origin(backups, second)] == ["second"]
    assert plan_of(recorded=Record(), **{name: running(name) for name in "abc"}).origin == first


def test_the_default_size_of_ndb_fits_the_memory_and_the_disk():
    assert datanode_memory_mb(plan_of(), 2) == 8000
    size = datanode_memory_mb(
        plan_of(**{name: inspected(name, memory_mb=128000, storage_mb=50000) for name in "bc"}), 2
    )
    assert (
        25000 * MIB < disk_of(data_node_parameters({"NoOfFragmentLogParts": 8}, size, 16, 0)[0], 2).needed < 50000 * MIB
    )


@pytest.mark.parametrize(("recorded_mb", "expected"), [(6000, 6000), (0, 8000)])
def test_a_deployment_keeps_its_size_when_its_disk_fills(deployed, recorded_mb, expected):
    recorded = replace(deployed, datanode_memory_mb=recorded_mb)
    assert datanode_memory_mb(plan_of(recorded=recorded, b=running("b", storage_mb=12000)), 2) == expected
