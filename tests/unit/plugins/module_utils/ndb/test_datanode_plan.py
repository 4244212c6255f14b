"""Which data nodes are started or restarted, and when their data counts as lost."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.datanode_plan import datanode_tier_plan

IDS = [3, 4, 5, 6]
NODES = [{"id": number, "name": name, "kind": "datanode"} for number, name in zip(IDS, "abcd", strict=True)]
NODES += [{"id": 1, "name": "m", "kind": "mgmd", "host": "10.0.0.1"}]


def host(has_data=True, known=IDS, restart_reasons=(), managers="10.0.0.1:1186"):
    server = {"data_node": {"has_data": has_data, "known_ids": known}}
    command = f"/opt/bin/ndbmtd --ndb-connectstring={managers}" if managers else ""
    service = {"loaded": True, "settled": True, "command": command, "restart_reasons": restart_reasons}
    return {"server": server, "service": service, "nodes": NODES, "files": [], "volume": {}}


def plan(hosts, started=(), recorded=IDS, outdated=(), replicas=2, stranded=()):
    cluster = {
        "nodes": [{"id": number, "kind": "datanode", "state": "started"} for number in started],
        "outdated_ids": outdated,
        "stranded_ids": stranded,
        "newcomer_ids": [],
    }
    plans = [{**one, "id": IDS["abcd".index(name)]} for name, one in hosts.items()]
    return datanode_tier_plan(plans, cluster, [{"known_ids": recorded}], replicas, "/data")


def test_a_first_start_has_no_new_nodes_and_depends_on_every_host():
    found = plan({"a": host(False, [])}, recorded=[])
    assert (found["known_ids"], found["new_ids"], found["lost_groups"]) == ([], [], [])
    assert (found["established_play_ids"], found["deciding_hosts"]) == ([3], list("abcd"))


def test_a_node_is_known_by_any_record_or_because_it_runs():
    found = plan({"a": host(known=[3]), "d": host(False, [])}, started=[5], recorded=[4])
    assert (found["known_ids"], found["new_ids"]) == ([3, 4, 5], [6])
    assert (found["established_play_ids"], found["new_play_ids"]) == ([3], [6])


@pytest.mark.parametrize("replicas", [2, "2"])
def test_a_node_group_without_any_copy_is_lost(replicas):
    found = plan({"a": host(False), "b": host(), "c": host(False), "d": host(False)}, replicas=replicas)
    assert (found["lost_groups"], found["all_lost"]) == ([[5, 6]], False)
    assert found["lost_directories"] == ["c:/data/ndb_5_fs", "d:/data/ndb_6_fs"]


def test_the_management_server_remembers_a_cluster_whose_disks_are_all_empty():
    assert plan({name: host(False, []) for name in "abcd"})["all_lost"]


def test_a_host_outside_the_play_may_hold_the_only_copy():
    found = plan({"a": host(False)}, started=[5])
    assert (found["lost_groups"], found["deciding_hosts"]) == ([], ["a", "b"])


def test_there_is_no_plan_for_a_host_that_was_not_inspected():
    with pytest.raises(KeyError):
        plan({"a": host(), "b": {"skipped": True}})


def test_changed_and_outdated_nodes_of_the_play_are_restarted():
    hosts = {"a": host(restart_reasons=["the unit"]), "b": host(), "c": host()}
    assert plan(hosts, IDS, outdated=[4, 6])["steps"]["restart"] == [3, 4]


def test_nodes_that_know_a_peer_at_its_old_address_stop_together():
    hosts = {"a": host(False, [], managers=""), "b": host(), "c": host(), "d": host()}
    found = plan(hosts, [4, 5, 6], stranded=[4, 5, 6])
    assert (found["steps"]["stop"], found["lost_groups"]) == (list("abcd"), [])


@pytest.mark.parametrize(
    ("managers", "started", "stopped"),
    [
        ("10.0.0.11:1186", [], "abcd"),
        ("10.0.0.11:1186", [4, 5, 6], "a"),
        ("10.0.0.11:1186", IDS, ""),
        ("10.0.0.11:1186,10.0.0.1:1186", [], ""),  # a management server that has just started has no contact yet
        ("", [], ""),
    ],
)
def test_nodes_stop_if_one_dials_only_management_servers_that_are_gone(managers, started, stopped):
    hosts = {"a": host(managers=managers), **{name: host() for name in "bcd"}}
    assert plan(hosts, started)["steps"]["stop"] == list(stopped)


def test_nodes_that_run_on_former_hosts_are_no_copy_for_a_system_restart():
    hosts = {"a": host(False), "b": host(False), "c": host(), "d": host()}
    assert plan(hosts, IDS, stranded=IDS)["lost_groups"] == [[3, 4]]


def test_a_node_is_redirected_until_a_present_management_server_has_contact_with_it():
    old = "10.0.0.11:1187,10.0.0.12:1187"
    hosts = {"a": host(managers=old), "b": host(managers=old), "c": host(), "d": host(managers="")}
    assert plan(hosts, [4])["unmanaged"] == {"a": {"host": "10.0.0.11", "port": 1187}}


def test_a_host_records_its_own_node_only_with_its_data():
    found = plan({"a": host(False), "b": host(), "c": host(False, [3, 4, 6]), "d": host()})
    assert (found["steps"]["release"], found["steps"]["record"]) == (["a"], ["a", "c"])
    assert found["records"] == {"a": [4, 5, 6], "b": IDS, "c": [3, 4, 6], "d": IDS}
