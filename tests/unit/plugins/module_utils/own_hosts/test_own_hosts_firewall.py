"""Whom the firewall of the user's own machines admits, which ports it closes, and what it reports."""

from __future__ import annotations

import random
import struct
from ipaddress import IPv4Address, IPv4Network, ip_address
from itertools import combinations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.cluster_nodes import namenode_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts import units
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_host import (
    CHECK_FILE,
    UNIT_FILE,
    FirewallHost,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_plan import (
    firewall_plan,
    firewall_setting_problems,
    has_cilium,
    node_sources,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.firewall_table import (
    SETS,
    TABLE_FILE,
    Table,
    is_loaded,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.installed import OWNER_FILE, remember

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, MARK, inspected, plan_of, recorded_by

ANY = str(IPv4Address(0))
MEMBERS = {"hosts": ["10.0.0.1", "10.0.0.2"], "kubernetes": ["10.42.0.0/24"], "operators": []}
GIVEN = Table(MEMBERS | {"tcp_ports": ["2181"], "pod_ports": ["2181"]})
WITH_A_CLIENT = GROUPS | {"client_hopsfs": ["d"]}
# From nftables 1.0.6
LISTING = """\
    set refused {
        type ipv4_addr . inet_service
        size 4096
        flags dynamic,timeout
        timeout 3600s
        elements = { 128.110.0.9 . 3306 expires 3592s, 192.168.1.7 . 2181 expires 3596s,
                 192.168.1.7 . 1186 expires 3597s, 10.0.0.2 . 2181 expires 720s }
    }
"""


class Machine:
    """The files and /proc of a host."""

    def __init__(self, root):
        self.root = root
        self.sockets = 0
        for name in ("tcp", "tcp6"):
            self.write(f"proc/net/{name}", "header\n")

    @property
    def host(self):
        return FirewallHost("a", self.root)

    def write(self, name, text):
        path = self.root / name.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("a", encoding="utf-8") as stream:
            stream.write(text)

    def socket(self, state, address, port, peer):
        def digits(text):
            return "".join(f"{word:08X}" for (word,) in struct.iter_unpack("=I", ip_address(text).packed))

        self.sockets += 1
        row = f"0: {digits(address)}:{port:04X} {digits(peer)}:9C40 {state} 0 0 0 0 0 {self.sockets}\n"
        self.write("proc/net/tcp6" if ":" in address else "proc/net/tcp", row)

    def listen(self, port, command="server", address=ANY, unit="session-1.scope"):
        self.socket("0A", address, port, "::" if ":" in address else ANY)
        for name, text in {"cgroup": f"0::/system.slice/{unit}\n", "comm": "x", "cmdline": command}.items():
            self.write(f"proc/{self.sockets}/{name}", text)
        (self.root / f"proc/{self.sockets}/fd").mkdir()
        (self.root / f"proc/{self.sockets}/fd/3").symlink_to(f"socket:[{self.sockets}]")


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def deployed(groups=GROUPS, **found):
    return firewall_plan(plan_of(groups, recorded_by(plan_of()), **found))


def test_each_host_closes_the_ports_of_its_own_tiers():
    groups = GROUPS | {"driver_lambdafs": ["a"], "namenode_hopsfs": ["d"]}
    given = {"a": {"ndb_mgmd_datanode_port": " 2300", "ndb_sql_port": 3307}, "b": {"benchmark_port": "8100"}}
    ports = firewall_plan(plan_of(groups, given=given))["ports"]
    assert ports["a"] == {
        "tcp": [1186, 2181, 2888, 3307, 3888, 7000, 8081],
        "shared": [*range(6000, 6064), 8000],
        "udp": [8001],
        "pods": [1186, 2181, 3307, *range(6000, 6064)],
    }
    assert ports["b"] == {
        "tcp": [2181, 2300, 2888, 3888, 7000, 8081],
        "shared": [8100],
        "udp": [8101],
        "pods": [2181, 2300],
    }
    assert ports["d"] == {"tcp": [8020, 50070], "shared": [], "udp": [], "pods": []}


def test_only_the_deployments_servers_depend_on_the_firewall():
    """d has left the group of HopsFS's NameNodes. A zookeeper.service on it would be the owner's."""
    left = inspected("d", own_units=["hopsfs-namenode.service", units.FIREWALL_UNIT, units.CHECK_UNIT])
    servers = firewall_plan(plan_of(WITH_A_CLIENT, d=left))["servers"]
    assert servers["a"] == ["ndb-mgmd.service", "ndb-sql.service", "zookeeper-exporter.service", "zookeeper.service"]
    assert "ndb-datanode.service" in servers["b"]
    assert servers["d"] == ["hopsfs-namenode.service"]


def test_a_host_is_admitted_at_its_cluster_address_and_that_of_its_default_route():
    addresses = {
        "addresses": ["10.0.0.1", "128.110.0.1", "172.17.0.1"],
        "likely_addresses": ["10.0.0.1", "128.110.0.1"],
    }
    plan = firewall_plan(plan_of(a=inspected("a", **addresses)))
    assert plan["hosts"] == ["10.0.0.1", "10.0.0.2", "10.0.0.3", "128.110.0.1"]
    assert (plan["is_complete"], plan["guests"]) == (True, [])


def test_a_host_that_is_down_stays_a_member_and_is_not_contacted():
    plan = deployed(c={"problem": "timed out"})
    assert "10.0.0.3" in plan["hosts"]
    assert (plan["is_complete"], sorted(plan["deployed"]), plan["excluded"]) == (False, ["a", "b"], [])


def test_a_host_that_has_left_the_inventory_is_no_member():
    assert "10.0.0.4" not in firewall_plan(plan_of(GROUPS, recorded_by(plan_of(WITH_A_CLIENT))))["hosts"]


def test_a_host_that_a_table_lacks_is_a_guest():
    table = Table({"hosts": ["10.0.0.1"], "operators": ["10.0.0.2/31"], "kubernetes": ["10.0.0.4"]}).trusted
    assert deployed(a=inspected("a", owner=MARK, firewall=table))["guests"] == []
    plan = deployed(WITH_A_CLIENT, a=inspected("a", owner=MARK, firewall=table), d=inspected("d"))
    assert plan["guests"] == ["10.0.0.4"]


def test_a_new_host_is_a_guest_of_the_hosts_that_a_limit_excludes():
    plan = deployed(WITH_A_CLIENT, a=None, b=None, c=None, d=inspected("d"))
    assert (plan["guests"], sorted(plan["excluded"]), list(plan["ports"])) == (["10.0.0.4"], ["a", "b", "c"], ["d"])


@pytest.mark.parametrize("cidr", ["laptop", "10.0.0.1/24", "2001:db8::/32", ""])
def test_an_operator_that_the_table_cannot_hold_is_rejected(cidr):
    (problem,) = firewall_setting_problems(plan_of(), ["203.0.113.7", "10.0.0.0/8", cidr])
    assert f"lambdafs_operator_cidrs contains {cidr!r}" in problem


def test_data_nodes_without_a_fixed_port_are_rejected():
    (problem,) = firewall_setting_problems(plan_of(given={"a": {"ndb_mgmd_datanode_port": 0}}), [])
    assert "ndb_mgmd_datanode_port" in problem


def test_nodes_are_admitted_with_their_pods():
    reported = {"InternalIP": "10.0.0.9", "ExternalIP": "128.110.0.9", "Hostname": "10.9.9.9"}
    addresses = [{"type": kind, "address": one} for kind, one in [*reported.items(), ("InternalIP", "fd00::9")]]
    node = {"spec": {"podCIDRs": ["10.42.0.0/24", "fd01::/64"]}, "status": {"addresses": addresses}}
    assert node_sources([node, {"spec": {}, "status": {}}]) == ["10.0.0.9", "10.42.0.0/24", "128.110.0.9"]


def test_ciliums_pod_networks_are_admitted_only_for_the_given_nodes():
    allocations = {
        "cluster-pool": {"podCIDRs": ["10.0.1.0/24", "fd00::/120"], "pools": {}},
        "multi-pool": {"pools": {"allocated": [{"pool": "default", "cidrs": ["10.10.0.0/27"]}]}},
        "control-plane": {"podCIDRs": ["10.0.0.0/24"]},
    }
    of_cilium = [{"metadata": {"name": name}, "spec": {"ipam": ipam}} for name, ipam in allocations.items()]
    status = {"conditions": [{"type": "NetworkUnavailable", "status": "False", "reason": "CiliumIsUp"}]}
    nodes = [{"metadata": {"name": name}, "status": status} for name in ("cluster-pool", "multi-pool", "new")]
    assert node_sources(nodes, of_cilium) == ["10.0.1.0/24", "10.10.0.0/27"]
    assert (has_cilium(nodes), has_cilium([{"status": {"conditions": [{"type": "Ready"}]}}])) == (True, False)


@pytest.mark.parametrize(
    ("labels", "taint", "label", "is_admitted"),
    [
        ({}, "", "", True),
        ({}, "node.kubernetes.io/unreachable", "", True),
        ({}, "node-role.kubernetes.io/control-plane", "", False),
        ({"kubernetes.io/arch": "arm64"}, "", "", False),
        ({"openwhisk-role": "core"}, "", "", True),
        ({"openwhisk-role": "core"}, "", "invoker", False),
        ({"openwhisk-role": "invoker"}, "", "invoker", True),
    ],
)
def test_only_a_node_that_can_run_namenodes_is_admitted_also_while_it_is_cordoned(labels, taint, label, is_admitted):
    taints = [{"key": taint, "effect": "NoSchedule"}] if taint else []
    node = {
        "metadata": {"labels": labels},
        "spec": {"unschedulable": True, "taints": taints, "podCIDRs": ["10.42.0.0/24"]},
    }
    assert node_sources(namenode_nodes([node], label)) == ["10.42.0.0/24"] * is_admitted


def test_the_table_of_0_10_0_keeps_admitting_pods_when_it_is_extended():
    released = "add element inet lambdafs kubernetes { 10.42.0.0/24 }\nadd element inet lambdafs tcp_ports { 2181 }\n"
    extended = Table.parse(Table({"tcp_ports": ["9100"]}).keeping(Table.parse(released), SETS).text)
    assert (extended.ports(), extended.ports("pod_ports")) == ({2181, 9100}, {2181})
    assert Table.parse(Table({"tcp_ports": ["8020"]}).text).ports("pod_ports") == set()


@pytest.mark.parametrize("seed", range(20))
def test_a_file_admits_exactly_its_members_and_has_no_overlap(seed):
    rng = random.Random(seed)  # noqa: S311
    first = int(IPv4Address("10.0.0.0"))
    networks = [IPv4Network((first + rng.randrange(64), rng.randint(29, 32)), strict=False) for _ in range(8)]
    text = Table({"hosts": [*map(str, networks)], "tcp_ports": ["2181", "80", "2181"]}).text
    parsed = Table.parse(text)
    assert (parsed.text, parsed.ports()) == (text, {80, 2181})
    assert not any(one.overlaps(other) for one, other in combinations(map(IPv4Network, parsed.sets["hosts"]), 2))
    for address in map(IPv4Address, range(first - 1, first + 65)):
        assert parsed.admits(str(address)) == any(address in network for network in networks)


def test_only_the_table_of_the_file_counts_as_loaded():
    assert [is_loaded(GIVEN.text, listing) for listing in (GIVEN.text, Table(MEMBERS).text, "")] == [True, False, False]
    assert not is_loaded("", "")


def test_the_owners_files_and_table_are_recognized_under_our_names(machine):
    listing = "table inet lambdafs {\n}\n"
    assert (machine.host.foreign_parts(""), machine.host.foreign_parts(GIVEN.text)) == ([], [])
    machine.write(UNIT_FILE, "[Service]\n")
    machine.write(CHECK_FILE, "[Service]\n")
    machine.write(TABLE_FILE, listing)
    assert machine.host.foreign_parts(listing) == [UNIT_FILE, CHECK_FILE, TABLE_FILE, "table inet lambdafs"]
    machine.write(UNIT_FILE, units.SIGNATURES[units.FIREWALL_UNIT])
    machine.write(CHECK_FILE, units.SIGNATURES[units.CHECK_UNIT])
    machine.write(TABLE_FILE, GIVEN.text)
    assert machine.host.foreign_parts(listing) == []


def test_a_shared_port_stays_open_only_for_a_program_of_the_owner(machine):
    machine.listen(6000, "/usr/lib/jvm/bin/java\0FsShell", "::")
    machine.listen(6006, "tensorboard")
    machine.listen(6010, "sshd", "127.0.0.1")
    assert machine.host.wanted(GIVEN, [6000, 6001, 6006, 6010], []).ports() == {2181, 6000, 6001, 6010}


def test_a_former_port_stays_closed_while_its_server_listens(machine):
    machine.write(TABLE_FILE, Table({"tcp_ports": ["3306", "2180", "2889"], "pod_ports": ["3306", "2180"]}).text)
    machine.listen(2889, unit="zookeeper.service")
    machine.listen(3306, unit="ndb-sql.service")
    machine.listen(2180, unit="mariadb.service")
    wanted = machine.host.wanted(GIVEN, [], [])
    assert (wanted.ports(), wanted.ports("pod_ports")) == ({2181, 2889, 3306}, {2181, 3306})


def test_only_the_exporters_of_the_deployment_are_closed(machine):
    machine.write(units.SQL_EXPORTER_FILE, "name: theirs\n")
    assert machine.host.wanted(GIVEN, [], []).ports() == {2181}
    machine.write(OWNER_FILE, MARK)
    remember([machine.root / units.NODE_EXPORTER_LINK[1:]], machine.root)
    machine.write(units.SQL_EXPORTER_FILE, units.SQL_EXPORTER_QUERY)
    assert machine.host.wanted(GIVEN, [], []).ports() == {2181, 9100, 9237}


def test_a_member_is_removed_unless_its_list_is_incomplete(machine):
    machine.write(TABLE_FILE, Table({"hosts": ["10.0.0.8"], "operators": ["10.0.0.9"]}).text)
    wanted = machine.host.wanted(GIVEN, [], ["hosts"])
    assert [*map(wanted.admits, ("10.0.0.1", "10.0.0.8", "10.0.0.9"))] == [True, True, False]


def test_the_first_table_names_the_clients_that_it_would_refuse(machine):
    machine.listen(2181, address="::")
    machine.listen(22)
    for peer in ("10.0.0.2", "10.42.0.7", "10.0.0.5", "127.0.0.1", "192.168.1.7"):
        machine.socket("01", "::ffff:10.0.0.5", 2181, f"::ffff:{peer}")
    machine.socket("01", "10.0.0.5", 22, "192.168.1.8")
    machine.socket("06", "10.0.0.5", 2181, "192.168.1.9")  # closed
    machine.socket("01", "10.0.0.5", 50070, "192.168.1.10")  # outgoing
    wanted = Table(MEMBERS | {"tcp_ports": ["2181", "50070"], "pod_ports": ["2181"]})
    (problem,) = machine.host.stranger_problems(wanted)
    assert "from 192.168.1.7 (port 2181), which" in problem
    assert "lambdafs_operator_cidrs" in problem
    machine.write(TABLE_FILE, GIVEN.text)
    assert list(machine.host.stranger_problems(wanted)) == []


def test_drift_names_what_the_table_lacks(machine):
    machine.write(TABLE_FILE, GIVEN.text)
    assert list(machine.host.drift(GIVEN, True)) == []
    assert "lambdafs_firewall" in next(machine.host.drift(GIVEN, False))
    members, ports = machine.host.drift(Table({"kubernetes": ["10.42.0.0/23"], "tcp_ports": ["2181", "1186"]}), True)
    assert "10.42.0.0/23" in members
    assert "ports 1186 open" in ports


def test_refused_addresses_are_named_unless_they_are_members_by_now(machine):
    (warning,) = machine.host.refusal_warnings(GIVEN, LISTING)
    assert "refused 192.168.1.7 (port 1186, 2181), 128.110.0.9 (port 3306) within" in warning
    assert list(machine.host.refusal_warnings(GIVEN, GIVEN.text)) == []
    (warning,) = machine.host.refusal_warnings(GIVEN, "10.42.0.7 . 2181, 10.42.0.7 . 7000")
    assert "refused 10.42.0.7 (port 7000) within" in warning


def test_only_the_links_of_former_servers_are_removed(tmp_path):
    directory = tmp_path / units.UNIT_DIR[1:]
    links = [directory / f"{name}.service.requires" / units.CHECK_UNIT for name in ("mine", "ndb-sql", "zookeeper")]
    links += [directory / "ndb-mgmd.service.requires" / name for name in ("disk.mount", units.CHECK_UNIT)]
    for link in links:
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(f"{units.UNIT_DIR}/{link.name}")
    host = FirewallHost("a", tmp_path)
    assert host.checked_servers() == {"ndb-mgmd.service", "ndb-sql.service", "zookeeper.service"}
    host.remove_checks({"ndb-mgmd.service", "zookeeper.service"})
    kept = [links[0], links[1], links[3]]
    assert set(directory.rglob("*")) == {*kept, *(link.parent for link in kept)}


@pytest.mark.parametrize("file", [UNIT_FILE, CHECK_FILE])
def test_a_masked_unit_is_the_users(tmp_path, file):
    (tmp_path / file[1:]).parent.mkdir(parents=True)
    (tmp_path / file[1:]).symlink_to("/dev/null")
    assert FirewallHost("a", tmp_path).foreign_parts("") == [file]
