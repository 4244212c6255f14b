"""docs/own_machines.md as it is typed, on hosts like a testbed's: checks, first run, firewall and logins.

The tests of this module share one deployment, and run in the order in which they stand.
"""

from __future__ import annotations

import json
import re
from functools import partial

import pytest

from lab.machines import podman
from lab.own_machines import JAVA_8, SSH_PORT, USER, control_network
from tests.e2e.harness.journals import failing
from tests.e2e.harness.result import Task
from tests.e2e.own.own_machines import HOSTS, INVENTORY, PAGE, SQL_PORT, hdfs, root_entries
from tests.e2e.own.sockets import CLUSTER_PORTS, EXPORTER_PORTS, POD_PORTS, WEB_PORTS, check_bound_narrowly
from tests.e2e.own.stranger import listener
from tests.e2e.own.testbed import (
    FIREWALL_LEFTOVERS,
    TEARDOWN,
    before,
    changes,
    first_run,
    fresh,
    owners_view,
    password_readers,
    recording,
    stranger,
    user,
    view_of_the_owner,
)

__all__ = ["before", "first_run", "fresh", "owners_view", "recording", "stranger", "user"]

pytestmark = pytest.mark.e2e


@pytest.mark.parametrize(
    ("arguments", "names"),
    [
        ("playbooks/stop.yml", ["stop.yml", "lambdafs_cloud"]),
        ("site.yml --tags provision", ["provision"]),
        ("site.yml -e lambdafs_stop_after=8h -e lambdafs_client_count=3", ["lambdafs_stop_after", "client_lambdafs"]),
        ("site.yml -e lambdafs_size=paper", ["lambdafs_namenode_deployments"]),
        ("playbooks/backup.yml", ["site.yml", *HOSTS]),
    ],
)
def test_what_cannot_work_is_rejected_by_name(fresh, arguments, names):
    fresh.play(arguments).rejected(*names)


def test_a_command_without_an_inventory_does_not_reach_aws(fresh):
    result = fresh.shell("ansible-playbook site.yml")
    assert result.code == 1
    assert f"-i {INVENTORY} " in result.output


def test_a_job_of_awx_that_would_lose_the_state_is_rejected(fresh):
    fresh.play("site.yml -e awx_job_id=1 -e lambdafs_state_dir=/runner/state").rejected("lambdafs_state_dir")


def test_everything_in_the_way_is_reported_before_a_host_changes(fresh):
    fresh.on("node3", "touch /data/ndb/thesis")
    fresh.on("node4", "mkdir /etc/lambdafs && echo lambdafs 0123 > /etc/lambdafs/deployment")
    result = fresh.play("site.yml -e ndb_sql_port=3306").failed("3306", "/data/ndb", "/etc/lambdafs/deployment")
    assert result.changed_hosts.keys() <= {"localhost"}
    fresh.on("node3", "rm /data/ndb/thesis")
    fresh.on("node4", "rm -r /etc/lambdafs")


def test_public_addresses_are_not_used_beside_a_lan_unless_a_setting_says_so(fresh):
    assert fresh.play("site.yml -e lambdafs_subnet=").failed("lambdafs_subnet").changed_hosts.keys() <= {"localhost"}


def test_a_firewall_is_reported_before_the_installation(fresh):
    nft = partial(podman.in_network_of, fresh.machines.container("node2"), "nft")
    admitted = f"iif lo accept; ct state established accept; tcp dport {SSH_PORT} accept"
    nft(f"table inet site {{ chain input {{ type filter hook input priority 0; policy drop; {admitted}; }}; }}")
    result = fresh.play("site.yml")
    nft("delete table inet site")
    assert result.failed("firewall", "node2", "2181", "2202").changed_hosts.keys() <= {"localhost"}


def test_a_dry_run_changes_no_host(fresh, before):
    result = fresh.shell("ansible-playbook -i inventory/own site.yml --check --diff").succeeded()
    assert result.changed_hosts.keys() >= set(HOSTS)
    assert changes(fresh, before, ["*/.ansible*", "/var/log/apt/*"]) == {}  # APT logs its simulation


def test_both_file_systems_respond(user, first_run):
    assert "[SUCCESS]" in first_run.output
    assert first_run.warnings_without_setting == []
    hdfs(user, "node4", "-mkdir /serverless")
    hdfs(user, "node3", "-mkdir /serverful")
    assert "/serverless" in root_entries(user, "node1") - root_entries(user, "node2")
    assert "/serverful" in root_entries(user, "node2")


@pytest.mark.parametrize(("driver", "client"), [("node1", "node4"), ("node2", "node3")])
def test_each_driver_logs_in_to_its_client_although_they_share_the_home(user, driver, client):
    command = f"ssh -F /etc/lambdafs/ssh/config -o BatchMode=yes {user.machines.addresses[client]} hostname"
    assert user.logged_in(driver, command).strip() == client


def test_hadoop_gets_java_8(user):
    assert {user.logged_in(host, "echo $JAVA_HOME").strip() for host in HOSTS} == {JAVA_8}


def test_the_owner_keeps_directories_mariadb_java_and_ssh(user, owners_view):
    assert view_of_the_owner(user) == owners_view


def test_servers_listen_only_on_the_lan_and_their_web_servers_on_loopback(user):
    check_bound_narrowly(user, CLUSTER_PORTS, WEB_PORTS)


def test_a_stranger_is_served_by_no_socket(user, stranger):
    """The further ones are those of a λFS client and of a benchmark's leader."""
    with listener(user, "node4", 6000), listener(user, "node1", 8000):
        assert stranger.served() == set()


def test_the_firewall_outlasts_the_owners_and_leaves_it_alone(user, stranger):
    """The owner has saved a ruleset with an outdated copy of the table."""
    tables = "nft list table inet lambdafs | grep -c version; nft list tables"
    assert user.on("node2", "systemctl show --value --property UnitFileState nftables").strip() == "disabled"
    user.on(
        "node2",
        "cp -p /etc/nftables.conf /run; printf 'table inet %s {}\\n' lambdafs theirs >> /etc/nftables.conf; "
        "systemctl start nftables; mv /run/nftables.conf /etc",
    )
    for command in ("true", "systemctl reload nftables", "systemctl stop nftables"):
        user.on("node2", f"{command}; timeout 30 sh -c 'until nft list ruleset | grep -q version; do sleep 0.1; done'")
        assert ("theirs" in user.on("node2", tables)) == (command == "true")
    assert stranger.served() == set()


def test_a_stranger_is_served_by_no_socket_after_a_reboot(user, stranger):
    user.machines.reboot("node3")
    user.play("site.yml --tags health").unchanged()
    started = "systemctl show --value --property ExecMainStartTimestampMonotonic"
    units = ("lambdafs-firewall", "zookeeper", "ndb-datanode", "hopsfs-namenode")
    firewall, *servers = (int(user.on("node3", f"{started} {unit}")) for unit in units)
    assert 0 < firewall < min(servers)
    assert stranger.served() == set()


@failing("lambdafs-firewall", "lambdafs-firewall-check")
def test_a_host_that_boots_without_nftables_starts_no_server_and_is_repaired(user, stranger):
    units = "systemctl show --value --property ActiveState zookeeper zookeeper-exporter ndb-datanode hopsfs-namenode"
    user.on("node3", "apt-get purge --yes nftables")
    user.machines.reboot("node3")
    assert (set(user.on("node3", units).split()), stranger.served()) == ({"inactive"}, set())
    page = user.play("playbooks/status.yml").succeeded().of_task(Task("Print the deployment status"))
    assert re.search(r"node3 [^:]*lambdafs-firewall", page)
    user.play("site.yml").succeeded()
    assert (set(user.on("node3", units).split()), stranger.served()) == ({"active"}, set())


def test_only_a_node_for_namenodes_is_admitted_to_their_ports_also_with_tags_and_a_limit(user, stranger):
    """The stranger's machine joins the cluster."""
    with stranger.as_kubernetes_node():
        user.play("playbooks/verify.yml").rejected(stranger.address, *HOSTS)
        user.play("site.yml --tags namenodes --limit localhost,node1").succeeded()
        with listener(user, "node4", 6000), listener(user, "node1", 8000):
            assert {port for _host, port in stranger.served()} == POD_PORTS | {6000}
    with stranger.as_kubernetes_node("node-role.kubernetes.io/control-plane"):
        user.play("site.yml --tags install").succeeded()
    assert stranger.served() == set()


def test_no_node_is_labeled(user):
    nodes = user.kubectl("get", "nodes")["items"]
    assert [node for node in nodes if "openwhisk-role" in node["metadata"]["labels"]] == []


def test_a_second_run_with_a_reordered_inventory_changes_nothing(user):
    with user.edited_inventory() as inventory:
        for group in ("all", "zookeeper", "ndb_datanode", "namenode_hopsfs"):
            inventory[group]["hosts"] = dict(reversed(inventory[group]["hosts"].items()))
    user.shell("ansible-playbook -i inventory/own site.yml").unchanged()


def test_a_tier_is_checked_alone_with_a_limit(user):
    user.play("site.yml --tags zookeeper --limit localhost,node2").unchanged()


def test_another_login_neither_reads_the_password_nor_takes_the_deployment_over(user):
    result = user.play("site.yml -e ansible_user=bob").failed("confirm_new_login=bob", f"{USER}@node1")
    assert result.changed_hosts.keys() <= {"localhost"}
    assert [password_readers(user, host) for host in HOSTS] == [[USER]] * len(HOSTS)


def test_sudo_that_requires_a_terminal_works_without_pipelining(user):
    user.on("node4", "echo 'Defaults requiretty' > /etc/sudoers.d/tty")
    user.play("playbooks/status.yml").failed("node4", "requiretty", "ansible_pipelining")
    settings = user.checkout / INVENTORY / "host_vars/node4.yml"
    settings.parent.mkdir(exist_ok=True)
    settings.write_text("ansible_pipelining: false\n", encoding="ascii")
    result = user.play("site.yml --tags driver --limit localhost,node4")
    user.on("node4", "rm /etc/sudoers.d/tty")
    settings.unlink()
    result.unchanged()


def test_another_state_directory_does_not_take_the_deployment_over(user):
    second = "-e lambdafs_state_dir=~/second -e lambdafs_eks=false"
    for playbook in ("site.yml", TEARDOWN):
        result = user.play(f"{playbook} {second}").failed("/etc/lambdafs/deployment", *HOSTS)
        assert result.changed_hosts.keys() <= {"localhost"}


def test_an_edit_of_the_inventory_changes_only_the_firewalls_and_can_be_undone(user, stranger):
    """node4 is no longer a member, and the NameNode of node2 still runs."""
    recorded = (user.state_dir / "hosts.json").read_bytes()
    file = user.checkout / INVENTORY / "hosts.yml"
    listed = file.read_bytes()
    with user.edited_inventory() as inventory:
        del inventory["client_lambdafs"], inventory["namenode_hopsfs"]["hosts"]["node2"]
    result = user.play("site.yml --tags zookeeper")
    file.write_bytes(listed)
    assert result.succeeded().changed_hosts == dict.fromkeys(HOSTS[:3], 1)
    assert (user.state_dir / "hosts.json").read_bytes() == recorded
    assert stranger.served() == set()
    user.play("site.yml --tags install").succeeded()
    assert "/serverless" in root_entries(user, "node4")


def test_the_state_of_other_machines_is_neither_taken_over_nor_deleted(user):
    record = json.loads((user.state_dir / "hosts.json").read_bytes()) | {"id": "0123"}
    for host in record["hosts"].values():
        host |= {"address": "192.0.2.1", "host_keys": []}
    (user.home / "other").mkdir()
    (user.home / "other/hosts.json").write_text(json.dumps(record), encoding="ascii")
    for playbook, setting in (("site.yml", "confirm_new_hosts"), (TEARDOWN, "confirm_lost_hosts")):
        user.play(f"{playbook} -e lambdafs_state_dir=~/other -e lambdafs_eks=false").rejected(setting)
    assert {path.name for path in (user.home / "other").iterdir()} == {"hosts.json", "lock"}


def test_the_servers_do_not_move_to_another_network(user):
    user.play(f"site.yml -e lambdafs_subnet={control_network(user.machines.lab)}").rejected("node2")


def test_the_status_lists_the_hosts_and_a_refused_address_and_no_cost(user, stranger):
    stranger.served()
    result = user.shell("ansible-playbook -i inventory/own playbooks/status.yml").unchanged()
    refusals = result.of_task(Task("Warn about addresses that the firewall has refused"))
    assert stranger.address in refusals
    assert "lambdafs_operator_cidrs" in refusals
    page = result.of_task(Task("Print the deployment status"))
    assert [text for text in (*user.machines.addresses.values(), ":31001") if text not in page] == []
    assert "$" not in page


def test_one_setting_removes_the_firewall(user, stranger):
    """The next test loads it again."""
    user.play("site.yml --tags install -e lambdafs_firewall=false").succeeded()
    assert [user.on(host, FIREWALL_LEFTOVERS) for host in HOSTS] == [""] * len(HOSTS)
    assert {port for _host, port in stranger.served()} == CLUSTER_PORTS


def test_a_load_balancer_with_an_ip_address_replaces_the_node_port(user):
    with user.edited_inventory() as inventory:
        inventory["all"]["vars"]["eks_openwhisk_ingress_type"] = "LoadBalancer"
    user.play("site.yml --tags openwhisk,driver").succeeded()
    (balancer,) = user.kubectl("get", "service", "owdev-nginx")["status"]["loadBalancer"]["ingress"]
    assert f"{balancer['ip']}\n" in user.logged_in("node1", "cat .wskprops")


def test_the_page_lists_every_port():
    rows = " ".join(re.findall(r"^\| ([^|]*)", PAGE, re.MULTILINE))
    assert (CLUSTER_PORTS - {SQL_PORT}) | WEB_PORTS | EXPORTER_PORTS <= set(map(int, re.findall(r"\d+", rows)))


@pytest.mark.parametrize("playbook", ["rolling_restart", "upgrade"])
def test_a_playbook_works(user, playbook):
    user.play(f"playbooks/{playbook}.yml").succeeded()


def test_no_run_has_left_a_secret(user, recording):
    assert recording.leaks(user.state_dir, user.machines.lab.files.state_dir) == []
