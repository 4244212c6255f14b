"""The firewall's module and units with the real nftables and systemd of each system, and a fake server.

The tests of this module share their machines, and run in the order in which they stand.
"""

from __future__ import annotations

import os
import shlex
import tempfile

import pytest
import yaml

from lab.own_machines import PASSWORD, SSH_PORT, USER
from tests.e2e.harness.journals import failing
from tests.e2e.own.own_machines import Researcher, ansible_environment, started_machines
from tests.e2e.own.stranger import accepted
from tests.repository import ROOT

pytestmark = pytest.mark.e2e

HOSTS = ("node1", "node2")
PEERS = ("stranger", "kube")
POD_PORT, OTHER_PORT = 2181, 2888
MARK = "lambdafs 1234"
SERVER = f"""\
[Service]
# /bin/cp --target-directory=/run/zookeeper is how the teardown recognizes the unit
ExecStart=python3 -c "import signal, socket; \
held = [socket.create_server(('', port)) for port in ({POD_PORT}, {OTHER_PORT})]; signal.pause()"
[Install]
WantedBy=multi-user.target
"""
SET_UP = f"""set -e
apt-get update
apt-get install --yes nftables
mkdir /etc/lambdafs
echo {MARK} > /etc/lambdafs/deployment
echo '{{"format": 1}}' > /etc/lambdafs/installed
echo {shlex.quote(SERVER)} > /etc/systemd/system/zookeeper.service
systemctl enable --now zookeeper
"""
BROKEN_MONITOR = """cat > /usr/local/sbin/nft <<'END'
#!/bin/sh
test "$1" = monitor && echo Error: syntax >&2 || exec /usr/sbin/nft "$@"
END
chmod +x /usr/local/sbin/nft"""
AWAIT_TABLE = "timeout 30 sh -c 'until nft list ruleset | grep -q version; do sleep 0.1; done'"
LEFTOVERS = (
    "nft list tables; find /etc/systemd/system /etc/lambdafs -name '*firewall*' -o -name '*.requires'; "
    "systemctl list-units --all --no-legend 'lambdafs-firewall*'"
)


@pytest.fixture(scope="module")
def user(tmp_path_factory):
    home = tmp_path_factory.mktemp("firewall")
    (home / "password").write_text(PASSWORD, encoding="ascii")
    with tempfile.TemporaryDirectory() as sockets, started_machines(home, "firewall", HOSTS + PEERS) as machines:
        found = Researcher(
            machines, home, home, os.environ | ansible_environment(ROOT, home, machines.ssh_config, sockets)
        )
        on_each(found, SET_UP)
        yield found


def on_each(user, script):
    return [user.on(host, script).strip() for host in HOSTS]


def run_module(user, name, arguments, *options):
    variables = {"ansible_host": "{{ inventory_hostname }}.example.org", "ansible_port": SSH_PORT, "ansible_user": USER}
    variables |= {"ansible_remote_tmp": "/var/tmp", "__own_hosts_servers": ["zookeeper.service"]}
    play = {"hosts": "all", "become": True, "vars": variables, "tasks": [{f"lambdafs.cluster.{name}": arguments}]}
    (user.home / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    return user.shell(f"ansible-playbook -i {','.join(HOSTS)} play.yml", *options)


def firewall(user, state="present", *options, revision=1, operators=()):
    """A new `revision` changes the units, as a release does."""

    def unit(name):
        return f"{{{{ lookup('template', '{ROOT}/roles/own_hosts/templates/{name}.service.j2') }}}}# {revision}\n"

    members = {"hosts": ["10.0.0.1"], "kubernetes": [user.machines.addresses["kube"]], "operators": list(operators)}
    arguments = {
        "host": "{{ inventory_hostname }}",
        "state": state,
        "mark": MARK,
        "table": {"members": members, "tcp": [POD_PORT, OTHER_PORT], "pods": [POD_PORT]},
        "unit": unit("lambdafs-firewall"),
        "check_unit": unit("lambdafs-firewall-check"),
        "servers": "{{ __own_hosts_servers }}",
    }
    return run_module(user, "_own_host_firewall", arguments, *options)


def served(user, peer="stranger"):
    """The server's ports that accept a peer's connection, by host."""
    targets = {
        (host, port): f"{user.machines.addresses[host]}:{port}" for host in HOSTS for port in (POD_PORT, OTHER_PORT)
    }
    found = accepted(user, peer, targets.values())
    return [{port for (name, port), target in targets.items() if name == host and target in found} for host in HOSTS]


def servers(user):
    return on_each(user, "systemctl show --property ActiveState,InvocationID zookeeper")


def test_the_first_table_is_loaded_once_and_admits_kubernetes_only_to_the_ports_of_pods(user):
    assert firewall(user, "present", "--check", "--diff").succeeded().changed_hosts.keys() == set(HOSTS)
    assert (on_each(user, LEFTOVERS), served(user)) == (["", ""], [{POD_PORT, OTHER_PORT}] * 2)
    firewall(user).succeeded()
    assert (served(user), served(user, "kube")) == ([set()] * 2, [{POD_PORT}] * 2)
    firewall(user).unchanged()
    assert on_each(user, "systemctl show --value --property NRestarts lambdafs-firewall") == ["0", "0"]


def test_a_guest_outlasts_other_tables_and_a_deleted_table_returns(user):
    on_each(user, f"nft add element inet lambdafs guests {{ {user.machines.addresses['stranger']} }}")
    on_each(user, "nft add table inet theirs; nft delete table inet theirs; systemctl restart zookeeper")
    firewall(user).unchanged()
    assert served(user) == [{POD_PORT, OTHER_PORT}] * 2
    for command in ("nft flush ruleset", *(f"systemctl {verb} nftables" for verb in ("start", "reload", "stop"))):
        on_each(user, f"{command} && {AWAIT_TABLE}")
    assert served(user) == [set()] * 2


def test_neither_a_new_table_nor_new_units_nor_a_stop_restart_or_expose_a_server(user):
    before = servers(user)
    firewall(user, operators=["10.0.0.2"]).succeeded()
    firewall(user, revision=2).succeeded()
    on_each(user, "systemctl stop lambdafs-firewall")
    assert (servers(user), served(user)) == (before, [set()] * 2)


def test_a_server_that_starts_loads_the_table_first(user):
    on_each(user, "nft flush ruleset; systemctl restart zookeeper; systemctl is-active lambdafs-firewall")
    assert served(user) == [set()] * 2


@failing("lambdafs-firewall")
def test_a_unit_that_keeps_restarting_fails_the_run(user):
    before = servers(user)
    on_each(user, BROKEN_MONITOR)
    for _run in ("that installs it", "that follows"):
        firewall(user).failed("lambdafs-firewall", "Error: syntax", *HOSTS)
    on_each(user, "rm /usr/local/sbin/nft")
    firewall(user).succeeded()
    assert servers(user) == before


@failing("lambdafs-firewall", "lambdafs-firewall-check")
def test_without_nftables_no_server_starts_until_the_firewall_is_turned_off(user):
    on_each(user, "apt-get purge --yes nftables")
    for host in HOSTS:
        user.machines.reboot(host)
    on_each(user, "! systemctl is-active zookeeper && ! systemctl start zookeeper")
    firewall(user, "absent").succeeded()
    on_each(user, "apt-get install --yes nftables && systemctl start zookeeper")
    assert (on_each(user, LEFTOVERS), served(user)) == (["", ""], [{POD_PORT, OTHER_PORT}] * 2)


def test_turning_the_firewall_off_restarts_no_server(user):
    before = servers(user)
    firewall(user).succeeded()
    firewall(user, "absent").succeeded()
    assert (on_each(user, LEFTOVERS), servers(user)) == (["", ""], before)
    firewall(user, "absent").unchanged()


def test_after_a_reboot_the_server_is_protected_and_the_teardown_leaves_nothing(user):
    firewall(user).succeeded()
    for host in HOSTS:
        user.machines.reboot(host)
    assert (served(user), served(user, "kube")) == ([set()] * 2, [{POD_PORT}] * 2)
    for state in ("stopped", "absent"):
        run_module(user, "_own_teardown", {"mark": MARK, "state": state}).succeeded()
    assert on_each(user, f"{LEFTOVERS}; ls /etc/systemd/system | grep zookeeper; true") == ["", ""]
