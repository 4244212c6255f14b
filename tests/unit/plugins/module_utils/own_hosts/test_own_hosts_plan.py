"""Addresses, IDs and obstacles of the user's own machines."""

from __future__ import annotations

import json
import random
from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.tier_index import tier_index
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.listing import listing
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import (
    HOSTS_FILE,
    Record,
    assign_indexes,
    read_record,
)

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, inspected, plan_of


@pytest.fixture
def deployed():
    return Record("1234", plan_of().hosts)


def test_a_host_has_an_index_in_each_of_its_tiers():
    plan = plan_of()
    assert plan.hosts["c"].indexes == {"zookeeper": 2, "ndb_datanode": 1}
    assert (list(plan.problems()), plan.undeployed) == ([], ["a", "b", "c"])
    variables = {"__lambdafs_host": {"indexes": {"zookeeper": 2, "ndb_mgmd": 1}}, "lambdafs_index": 7}
    assert [tier_index(variables, group) for group in ("zookeeper", "ndb_mgmd", "ndb_sql")] == ["2", "1", "1"]


@pytest.mark.parametrize("seed", range(20))
def test_no_edit_of_a_group_changes_the_index_of_a_host_that_stays(seed):
    generator, known = random.Random(seed), {}  # noqa: S311 - picks hosts, guards nothing
    for _edit in range(10):
        hosts = generator.sample([f"node{number}" for number in range(12)], generator.randint(1, 9))
        indexes = assign_indexes(hosts, known)
        assert indexes == assign_indexes(sorted(hosts), known)
        assert len(set(indexes.values())) == len(hosts)
        assert all(indexes[host] == known[host] for host in known.keys() & indexes)
        known = indexes


def test_new_hosts_are_numbered_as_people_count():
    assert assign_indexes(["node10", "node2", "1st"], {}) == {"1st": 0, "node2": 1, "node10": 2}


def test_a_replacement_takes_the_index_of_the_removed_host(deployed):
    plan = plan_of(GROUPS | {"zookeeper": ["a", "c", "d"]}, deployed, d=inspected("d"))
    assert (plan.hosts["d"].indexes, plan.undeployed, plan.unmarked) == ({"zookeeper": 1}, ["d"], ["d"])


def test_a_renamed_host_keeps_its_indexes(deployed):
    groups = {tier: [name.replace("c", "a0") for name in hosts] for tier, hosts in GROUPS.items()}
    plan = plan_of(groups, deployed, a0=inspected("c", owner="lambdafs 1234", ports=[3306], occupied=["/data/ndb"]))
    assert (plan.hosts["a0"], plan.undeployed, list(plan.problems())) == (deployed.hosts["c"], [], [])


def test_a_host_keeps_its_address_and_memory_when_ssh_takes_another_route_after_a_kernel_update(deployed):
    found = inspected("b", addresses=["10.0.0.2", "192.168.0.2"], likely_addresses=["192.168.0.2"], memory_mb=15990)
    assert plan_of(recorded=deployed, b=found).hosts["b"] == deployed.hosts["b"]


def test_the_address_of_a_forwarded_port_is_not_the_hosts():
    assert plan_of(b=inspected("b", likely_addresses=["127.0.0.1", "10.0.0.2"])).hosts["b"].address == "10.0.0.2"


def test_an_unreachable_host_is_known_from_the_record(deployed):
    plan = plan_of(recorded=deployed, b={"problem": "timed out"})
    assert (plan.hosts, list(plan.problems())) == (deployed.hosts, [])
    assert {one["name"] for one in listing(plan)["instances"] if one["state"] != "running"} == {"b"}


@pytest.mark.parametrize(
    ("options", "names"),
    [
        ({"b": {"problem": "timed out"}}, ["b", "timed out"]),
        ({"a": inspected("a", ports=[3306])}, ["3306", "ndb_sql_port"]),
        ({"b": inspected("b", occupied=["/data/ndb"])}, ["/data/ndb", "ndb_common_datanode_data_dir"]),
        ({"b": inspected("b", owner="lambdafs 9999")}, ["b", "lambdafs_state_dir"]),
        ({"b": inspected("b", is_debian=False, system="Rocky")}, ["Rocky"]),
        ({"b": inspected("a")}, ["a and b", "10.0.0.1"]),
        ({"given": {"b": {"private_ip_address": "10.9.9.9"}}}, ["10.0.0.2", "10.9.9.9"]),
        ({"given": {"a": {"lambdafs_index": "first"}}, "groups": {"zookeeper": ["a"]}}, ["lambdafs_index", "first"]),
    ],
)
def test_a_problem_names_its_cause(options, names):
    (problem,) = plan_of(**options).problems()
    assert [name for name in names if name not in problem] == []


def test_only_a_new_tier_of_a_deployed_host_must_find_its_ports_free(deployed):
    found = inspected("a", owner="lambdafs 1234", ports=[3306, 8020])
    assert list(plan_of(recorded=deployed, a=found).problems()) == []
    (problem,) = plan_of(GROUPS | {"namenode_hopsfs": ["a"]}, deployed, a=found).problems()
    assert "8020" in problem


def test_a_public_address_of_a_server_is_reported():
    assert list(plan_of().exposure_warnings()) == []
    (warning,) = plan_of(a=inspected("a", addresses=["128.110.96.5"])).exposure_warnings()
    assert "128.110.96.5" in warning


def test_the_record_is_read_as_it_was_written(deployed, tmp_path):
    assert read_record(tmp_path).hosts == {}
    (tmp_path / HOSTS_FILE).write_text(deployed.text, encoding="utf-8")
    assert read_record(tmp_path) == deployed


@pytest.mark.parametrize("seed", range(10))
def test_a_damaged_or_newer_record_is_named(deployed, tmp_path, seed):
    text = replace(deployed, id="1").text
    newer = json.dumps(json.loads(text) | {"format": 3})
    length = random.Random(seed).randrange(len(text) - 2)  # noqa: S311 - cuts a text, guards nothing
    (tmp_path / HOSTS_FILE).write_text(text[:length] if seed else newer, encoding="utf-8")
    with pytest.raises(ValueError, match=HOSTS_FILE):
        read_record(tmp_path)


def test_a_record_of_format_1_opens_whole(tmp_path):
    host = {
        "address": "10.0.0.2",
        "group": "lab",
        "home": "/users/alice",
        "host_keys": ["ssh-ed25519 b"],
        "indexes": {"ndb_datanode": 1, "zookeeper": 2},
        "memory_mb": 16000,
        "user": "alice",
    }
    (tmp_path / HOSTS_FILE).write_text(json.dumps({"format": 1, "hosts": {"b": host}, "id": "1234"}), encoding="utf-8")
    stored = json.loads(read_record(tmp_path).text)
    assert (stored["id"], stored["hosts"]) == ("1234", {"b": host | {"ssh_port": 22}})
