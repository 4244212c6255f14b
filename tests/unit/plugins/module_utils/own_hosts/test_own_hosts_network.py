"""The network of a deployment on the user's own machines, and the firewalls in it."""

from __future__ import annotations

import socket

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.connections import (
    connection_tests,
    firewall_problems,
    port_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.network import parse_subnet
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.port_test import close, connect, listen

from tests.unit.plugins.module_utils.own_hosts.own_plans import ADDRESSES, GROUPS, MARK, inspected, plan_of, recorded_by

LAN = {"subnet": parse_subnet("10.0.0.0/24")}


def on_testbed(name, **others):
    """A host that SSH reaches on a public network, with a LAN and Docker's bridge."""
    public = ADDRESSES[name].replace("10.0.0", "198.51.100")
    networks = ["10.0.0.0/24", "172.17.0.0/16", "198.51.100.0/24"]
    addresses = [ADDRESSES[name], "172.17.0.1", public]
    return inspected(name, addresses=addresses, likely_addresses=[public], networks=networks) | others


def hosts(**others):
    return {name: on_testbed(name, **others) for name in "abc"}


def test_a_first_run_on_public_addresses_beside_a_lan_needs_a_setting():
    (problem,) = plan_of(**hosts()).problems()
    assert "lambdafs_subnet to 10.0.0.0/24" in problem
    assert "172.17" not in problem


@pytest.mark.parametrize(
    ("typed", "address"), [(" 10.0.0.0/24 ", "10.0.0.2"), ("10.0.0.1/24", "10.0.0.2"), ("0.0.0.0/0", "198.51.100.2")]
)
def test_the_subnet_selects_the_address(typed, address):
    assert recorded_by(plan_of(options={"subnet": parse_subnet(typed)}, **hosts())).hosts["b"].address == address


@pytest.mark.parametrize("typed", ["10.0.0.1", "eth1", "10.0.0.0/33", "fd00::/64"])
def test_an_invalid_subnet_is_named(typed):
    with pytest.raises(ValueError, match="lambdafs_subnet"):
        parse_subnet(typed)


def test_hosts_that_share_only_a_bridges_address_use_their_public_ones():
    found = hosts() | {"c": on_testbed("c", networks=["172.17.0.0/16", "198.51.100.0/24"])}
    assert recorded_by(plan_of(**found)).hosts["a"].address == "198.51.100.1"


@pytest.mark.parametrize(
    "options", [{"b": inspected("b", addresses=["10.1.0.2"])}, {"given": {"b": {"private_ip_address": "198.51.100.2"}}}]
)
def test_a_host_outside_the_subnet_is_named(options):
    (problem,) = plan_of(options=LAN, **(hosts() | options)).problems()
    assert "lambdafs_subnet 10.0.0.0/24" in problem


@pytest.mark.parametrize("options", [{}, LAN])
@pytest.mark.parametrize("given", [{}, {"private_ip_address": "2001:db8::2"}, {"private_ip_address": "10.0.0.2"}])
def test_a_host_with_only_ipv6_needs_an_ipv4_address_whatever_the_settings(options, given):
    found = inspected("b", addresses=[], networks=[], likely_addresses=["2001:db8::2"])
    (problem,) = plan_of(options=options, given={"b": given}, b=found).problems()
    assert problem.startswith("b has no IPv4 address")
    assert "private_ip_address" not in problem
    assert "lambdafs_subnet" not in problem


def test_hosts_that_select_their_bridges_address_are_not_taken_for_one_machine():
    def problems(own, **options):
        found = {
            name: inspected(name, addresses=["172.17.0.1", *own(place)], likely_addresses=[f"2001:db8::{place}"])
            for place, name in enumerate("abc", 1)
        }
        return list(plan_of(options=options, **found).problems())

    assert ["give each host an IPv4 address" in one for one in problems(lambda _place: [])] == [True, True]
    assert "(192.168.0.2) with lambdafs_subnet" in problems(lambda place: [f"192.168.0.{place}"])[0]
    assert problems(lambda place: [f"192.168.0.{place}"], subnet=parse_subnet("192.168.0.0/24")) == []


@pytest.mark.parametrize("given", ["2001:db8::2", "b.example"])
def test_a_given_address_must_be_an_ipv4_address_of_the_host(given):
    (problem,) = plan_of(options=LAN, given={"b": {"private_ip_address": given}}).problems()
    assert problem.startswith(
        f"private_ip_address of b is {given}, expected one of the host's IPv4 addresses (10.0.0.2)"
    )


@pytest.mark.parametrize(("first", "address"), [("0.0.0.0/0", "198.51.100.4"), ("10.0.0.0/24", "10.0.0.4")])
def test_a_new_host_joins_the_network_of_the_deployment(first, address):
    deployed = recorded_by(plan_of(options={"subnet": parse_subnet(first)}, **hosts()))
    plan = plan_of(GROUPS | {"client_hopsfs": ["d"]}, deployed, d=on_testbed("d"), **hosts(owner=MARK))
    assert recorded_by(plan).hosts["d"].address == address


@pytest.mark.parametrize("change", [{"options": LAN}, {"given": {"a": {"private_ip_address": "10.0.0.1"}}}])
def test_servers_do_not_move_to_another_address(change):
    deployed = recorded_by(plan_of(options={"subnet": parse_subnet("0.0.0.0/0")}, **hosts()))
    plan = plan_of(recorded=deployed, **change, **hosts(owner=MARK))
    (problem,) = plan.move_problems()
    assert "a from 198.51.100.1 to 10.0.0.1" in problem
    # The advice begins with a backup
    assert (plan.hosts, list(plan.problems())) == (deployed.hosts, [])


def test_a_port_that_differs_between_peers_is_named():
    assert list(port_problems(plan_of(given={"a": {"ndb_sql_port": 3307}}))) == []
    (problem,) = port_problems(plan_of(given={"a": {"ndb_common_mgmd_port": 1187}}))
    assert "ndb_common_mgmd_port is 1186 for b and 1187 for a" in problem


def targets(test):
    return {(one["host"], one["port"]) for one in test["targets"]}


def test_a_first_run_tests_every_connection():
    tests = connection_tests(plan_of(given={"a": {"ndb_sql_port": "3307"}}))
    assert sorted(tests["a"]["listen"]) == [1186, 2181, 2888, 3307, 3888]
    zookeeper = {(host, port) for host in "ac" for port in (2181, 2888, 3888)}
    assert targets(tests["b"]) == zookeeper | {("a", 1186), ("a", 3307), ("c", 2202)}


def test_a_later_run_tests_only_those_of_new_tiers_and_takes_no_port_of_a_server():
    deployed = recorded_by(plan_of())
    assert connection_tests(plan_of(recorded=deployed)) == {}
    tests = connection_tests(plan_of(GROUPS | {"namenode_hopsfs": ["d"]}, deployed, d=inspected("d")))
    assert {name: test["listen"] for name, test in tests.items() if test["listen"]} == {"d": [8020]}
    assert (targets(tests["b"]), targets(tests["d"])) == (
        {("d", 8020)},
        {("a", 1186), ("a", 3306), ("b", 2202), ("c", 2202)},
    )


def problems_of_a_failure(is_refused, opened, closed):
    failure = {"host": "b", "address": "10.0.0.2", "port": 2181, "is_refused": is_refused}
    return firewall_problems(
        {
            "a": {"listening": {"ports": []}, "connected": {"failures": [failure]}, "closed": {"ports": []}},
            "b": {"listening": {"ports": opened}, "connected": {"failures": []}, "closed": {"ports": closed}},
        }
    )


@pytest.mark.parametrize(
    ("is_refused", "listened", "is_blocked"), [(False, [], True), (True, [2181], True), (True, [], False)]
)
def test_a_blocked_port_is_named(is_refused, listened, is_blocked):
    problems = problems_of_a_failure(is_refused, listened, listened)
    assert ["firewall" in one and "2181" in one for one in problems] == [True] * is_blocked


def test_a_refusal_after_the_listener_has_expired_is_no_proof():
    (problem,) = problems_of_a_failure(True, [2181], [])
    assert "--forks" in problem
    assert "lambdafs_subnet" not in problem


def test_a_test_that_could_not_run_is_no_proof():
    (problem,) = firewall_problems({"a": {"connected": {"problem": "timed out"}, "closed": {"ports": []}}})
    assert "timed out" in problem


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_the_listener_accepts_connections_until_it_is_closed():
    address = "127.0.0.77"
    with socket.create_server((address, 0)) as taken:
        with socket.create_server((address, 0)) as free:
            port = free.getsockname()[1]
        assert listen(address, [port, taken.getsockname()[1]]) == [port]
    target = {"host": "a", "address": address, "port": port}
    assert (connect([target]), close(address)) == ([], [port])
    assert (connect([target]), close(address)) == ([target | {"is_refused": True}], [])
