"""Which ZooKeeper servers are started, added or restarted."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.plan import zookeeper_tier_plan

SERVERS = [{"id": number, "name": name, "line": f"server.{number}={name}"} for number, name in enumerate("abc")]
LINES = [server["line"] for server in SERVERS]


def host(blank=False, member_ids=(0, 1, 2), **facts):
    state = {
        "data": {"blank": blank},
        "configuration": {"member_ids": member_ids},
        **dict.fromkeys(("installed", "unit_loaded", "prometheus_provider"), True),
        **dict.fromkeys(("settled", "exporter_loaded"), False),
        "restart_reasons": [],
        "foreign_pids": [],
    }
    planned = {"server": state, "files": [], "complete": True, "has_settings": True}
    return {"plan": planned, "was_established": None, "needs_restart": None, **facts}


def ensemble(serving, members=LINES):
    return {
        "met": serving == "abc",
        "quorum": bool(serving),
        "members": members if serving else [],
        "member_ids": [int(line[len("server.")]) for line in members] if serving else [],
        "servers": [
            {**one, "state": "follower"} if one["name"] in serving else {**one, "id": None, "state": "down"}
            for one in SERVERS
        ],
    }


def plan(live, **hosts):
    return zookeeper_tier_plan(SERVERS, hosts, live, metrics=True)


@pytest.mark.parametrize("live", [{}, {"failed": False, "msg": "the module has crashed"}])
def test_nothing_is_decided_until_the_ensemble_was_queried(live):
    assert plan(live, a=host()) == {"steps": {"configure": [], "stop_lost": [], "stop_foreign": [], "wait": True}}


def test_a_first_start_gives_every_server_the_whole_inventory():
    found = plan(ensemble(""), a=host(blank=True), b=host(blank=True), c=host(blank=True))
    assert (found["established"], found["serving"], found["mixed_data"]) == ([], [], False)
    assert found["initial_members"] == dict.fromkeys("abc", LINES)


def test_data_on_only_some_new_servers_is_reported():
    assert plan(ensemble(""), a=host(member_ids=[]), b=host(blank=True))["mixed_data"]
    assert not plan(ensemble(""), a=host(was_established=True), b=host(blank=True))["mixed_data"]


def test_a_new_server_starts_with_the_live_members_and_itself():
    found = plan(ensemble("a", LINES[:1]), c=host(blank=True))
    assert found["initial_members"] == {"c": [LINES[0], LINES[2]]}
    assert found["joined"] == [SERVERS[0], SERVERS[2]]
    assert (found["member_hosts"], found["steps"]["update_addresses"]) == (["a"], [])


def test_a_server_that_the_quorum_has_removed_is_not_established():
    hosts = {"a": host(), "b": host(member_ids=[0]), "c": host()}
    assert plan(ensemble("ab", LINES[:2]), **hosts)["established"] == ["a"]
    assert plan(ensemble(""), **hosts)["established"] == ["a", "c"]


def test_a_replaced_host_gets_its_new_address():
    found = plan(ensemble("ab", [*LINES[:2], "server.2=old"]), a=host(), c=host(blank=True))
    assert (found["steps"]["update_addresses"], found["initial_members"]["c"]) == ([LINES[2]], LINES)


def test_restarts_are_planned_only_after_every_host_has_reported():
    a, b = host(needs_restart=False), host(needs_restart=True)
    assert plan(ensemble("abc"), a=a, b=b)["pending"] == ["b"]
    assert "pending" not in plan(ensemble("abc"), a=host(), b=b)


def test_only_existing_members_are_awaited_for_a_quorum_and_the_others_start_as_new():
    steps = plan(ensemble(""), a=host(was_established=True), b=host(was_established=False))["steps"]
    assert (steps["form_quorum"], steps["start_new"]) == (True, ["b"])
    assert not plan(ensemble(""), b=host(was_established=False))["steps"]["form_quorum"]


@pytest.mark.parametrize("live", [{}, ensemble("abc")])
def test_a_member_without_its_data_is_stopped_also_if_it_serves(live):
    assert plan(live, a=host(), b=host(blank=True), c=host(blank=True, member_ids=()))["steps"]["stop_lost"] == ["b"]
