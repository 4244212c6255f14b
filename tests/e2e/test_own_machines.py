"""docs/own_machines.md as it is typed, and the other playbooks that it promises, on hosts like a testbed's.

The tests of this module share one deployment, and run in the order in which they stand.
test_spare_hosts.py continues with it.
"""

from __future__ import annotations

import csv
import json
import re
import shlex
import shutil
import tarfile
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
import yaml

from lab.machines import podman
from lab.own_machines import HOME, JAVA_8, SSH_PORT, USER, control_network
from tests.e2e.harness.journals import failing
from tests.e2e.harness.leaks import SUPER_USER_FILE, Recording
from tests.e2e.harness.planted_secrets import plant_references
from tests.e2e.harness.releases import extract_release
from tests.e2e.harness.result import Task
from tests.e2e.own.foreign_files import REPLACED_JAR, damaged, plant, with_their_directories
from tests.e2e.own.own_machines import HOSTS, INVENTORY, PAGE, SQL_PORT, hdfs, root_entries
from tests.e2e.own.snapshots import STAYING, differences, snapshot
from tests.e2e.own.sockets import check_bound_narrowly
from tests.e2e.own.stranger import Stranger, listener
from tests.e2e.services.database import DATABASE, HOPSFS_DATABASE, sql_command
from tests.e2e.services.experiments import SHORT_BENCHMARK

pytestmark = pytest.mark.e2e

# ZooKeeper's ports, those of NDB's management server, data nodes and SQL node, and HopsFS's
CLUSTER_PORTS = {2181, 2888, 3888, 7000, 1186, 2202, SQL_PORT, 8020}
POD_PORTS = {2181, 1186, 2202, SQL_PORT}
WEB_PORTS = {8081, 50070}
EXPORTER_PORTS = {9100, 9237}
WITHOUT_FIREWALL = "164135a8"
"""Release 0.9.0."""
TEARDOWN = "playbooks/teardown.yml -e confirm_teardown=lambdafs"
OWN_TABLES = (
    "CREATE DATABASE lab",
    "CREATE TABLE lab.runs (id INT PRIMARY KEY) ENGINE=InnoDB",
    f"CREATE TABLE {DATABASE}.notes (id INT PRIMARY KEY) ENGINE=NDB",
)
LOSSES = f"confirm_data_loss=lab.runs,{DATABASE}.notes"
STOP_SSH = "systemctl stop ssh; pkill sshd; ! systemctl is-active ssh"
FIREWALL_LEFTOVERS = "nft list tables | grep lambdafs; find /etc -name 'lambdafs-firewall*' -o -name firewall.nft"
BACKUPS_ON_A_HOST = "/var/lib/lambdafs/backups"
# A colleague in the user's primary group, with a local home, sudo, and the same SSH key
ADD_BOB = f"""set -e
useradd --create-home --gid researchers --shell /bin/bash bob
echo 'bob ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/bob
runuser --user {USER} -- cat {HOME}/.ssh/authorized_keys |
    runuser --login bob -c 'mkdir .ssh; cat > .ssh/authorized_keys'
"""
# What belongs to the owner of node1: a parent directory, MariaDB's process and units, and the default Java
OF_THE_OWNER = (
    "stat -c '%U:%G %a' /scratch; systemctl show -p MainPID -p LoadState mariadb mysql; mariadb -Ne 'SELECT @@port'; "
    "readlink -f /usr/bin/java"
)


@pytest.fixture(scope="module")
def fresh(own_machines):
    user = own_machines
    with user.edited_inventory() as inventory:
        inventory["all"]["hosts"]["unrelated"] = {"ansible_host": "127.0.0.1", "ansible_port": 9}
        inventory["all"]["vars"] |= {"ndb_sql_data_dir": "/scratch/sql", "ansible_become_user": "root"}
    (user.checkout / "group_vars/all/settings.yml").write_text("lambdafs_stop_after: 8h\n", encoding="ascii")  # AWS's
    for host in HOSTS:
        user.on(host, ADD_BOB)
    user.on("node1", "install -d -m 1777 /scratch")
    user.on("node3", "mkdir -p /data/ndb")
    user.logged_in("node1", "echo 'ServerAliveInterval 30' > .ssh/config")
    return user


@pytest.fixture(scope="module", autouse=True)
def recording(fresh):
    plant_references(fresh.checkout / INVENTORY)
    return Recording.start(fresh.home.with_name("recording"), fresh.environment)


@pytest.fixture(scope="module", autouse=True)
def before(fresh):
    return {host: snapshot(partial(fresh.on, host)) for host in HOSTS}


@pytest.fixture(scope="module", autouse=True)
def owners_view(fresh):
    return view_of_the_owner(fresh)


def view_of_the_owner(user):
    """With the options of the user's own SSH to a client."""
    return user.on("node1", OF_THE_OWNER) + user.logged_in("node1", f"ssh -G {user.machines.addresses['node4']}")


def changes(user, since, allowed=()):
    """By host, for those that have any."""
    found = {host: differences(since[host], partial(user.on, host), allowed) for host in since}
    return {host: changed for host, changed in found.items() if changed}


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


@pytest.fixture(scope="module")
def first_run(fresh):
    return fresh.shell("ansible-playbook -i inventory/own site.yml").succeeded()


@pytest.fixture(scope="module")
def user(fresh, first_run):
    return fresh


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


def test_the_first_run_shows_no_secret(user, recording):
    recording.add_generated(user.state_dir, user.on("node1", f"cat {SUPER_USER_FILE}"))
    assert recording.leaks(user.state_dir, user.machines.lab.files.state_dir) == []


def test_hadoop_gets_java_8(user):
    assert {user.logged_in(host, "echo $JAVA_HOME").strip() for host in HOSTS} == {JAVA_8}


def test_the_owner_keeps_directories_mariadb_java_and_ssh(user, owners_view):
    assert view_of_the_owner(user) == owners_view


def test_servers_listen_only_on_the_lan_and_their_web_servers_on_loopback(user):
    check_bound_narrowly(user, CLUSTER_PORTS, WEB_PORTS)


@pytest.fixture(scope="module")
def stranger(fresh):
    return Stranger.start(fresh)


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


def password_readers(user, host):
    command = "cat /opt/hadoop-*fs/etc/hadoop/ndb-config.properties >/dev/null"
    return user.on(
        host, f"for one in {USER} bob; do if runuser --user $one -- {command}; then echo $one; fi; done"
    ).split()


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


def test_an_experiment_uses_the_first_hosts_and_has_no_prices_of_aws(user):
    (definition,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)
    (user.checkout / "small.yml").write_text(definition, encoding="utf-8")
    user.shell("ansible-playbook -i inventory/own playbooks/experiment.yml -e experiment_file=small.yml").succeeded()
    results = user.state_dir / "experiments/small"
    rows = list(csv.DictReader((results / "results.csv").read_text(encoding="utf-8").splitlines()))
    assert sorted((row["system"], row["clients"], row["servers_usd_per_hour"]) for row in rows) == [
        (system, clients, "") for system in ("hopsfs", "lambdafs") for clients in "01"
    ]
    assert {float(row["live_namenodes"]) for row in rows if row["system"] == "hopsfs"} == {1}
    # node3 is now the first of its group
    starts = {
        host: user.on(host, "journalctl --unit hopsfs-namenode | grep -c Started").strip()
        for host in ("node2", "node3")
    }
    assert int(starts["node2"]) < int(starts["node3"])
    assert [user.on(host, "systemctl is-active hopsfs-namenode").strip() for host in starts] == ["active"] * 2


def test_a_backup_is_restored(user):
    user.shell("ansible-playbook -i inventory/own playbooks/backup.yml").succeeded()
    hdfs(user, "node1", "-mkdir /later")
    user.shell("ansible-playbook -i inventory/own playbooks/restore.yml -e confirm_restore=lambdafs").succeeded()
    assert root_entries(user, "node1") & {"/serverless", "/later"} == {"/serverless"}
    assert "/serverful" in root_entries(user, "node2")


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


@pytest.mark.parametrize(
    "arguments",
    [
        "playbooks/rolling_restart.yml",
        "playbooks/renew.yml -e renew_now=certificate,ndb_password,ssh_key",
        "playbooks/upgrade.yml",
        f"playbooks/benchmark.yml -e benchmark_name=write {shlex.join(SHORT_BENCHMARK)}",
        "playbooks/monitoring.yml",
        "playbooks/verify.yml",
    ],
    ids=lambda arguments: Path(arguments.split()[0]).stem,
)
def test_a_playbook_works(user, recording, arguments):
    user.play(arguments).succeeded()
    recording.add_generated(user.state_dir)


def test_the_exporters_listen_only_on_the_lan_and_serve_no_stranger(user, stranger):
    check_bound_narrowly(user, CLUSTER_PORTS | EXPORTER_PORTS, WEB_PORTS)
    assert stranger.served() == set()


def test_the_page_lists_every_port():
    rows = " ".join(re.findall(r"^\| ([^|]*)", PAGE, re.MULTILINE))
    assert (CLUSTER_PORTS - {SQL_PORT}) | WEB_PORTS | EXPORTER_PORTS <= set(map(int, re.findall(r"\d+", rows)))


def test_the_deployment_is_handed_over_to_another_login(user):
    """The teardowns below run as the former login, and must clean both homes."""
    user.play("site.yml --tags driver -e ansible_user=bob -e confirm_new_login=bob").succeeded()
    assert password_readers(user, "node4") == ["bob"]
    client = f"ssh -F /etc/lambdafs/ssh/config -o BatchMode=yes {user.machines.addresses['node4']} whoami"
    assert user.on("node1", f"runuser --user bob -- {client}").strip() == "bob"
    assert user.on("node1", "stat -c %U /opt/lambdafs-benchmark/output/.leader_key").strip() == "bob"


def test_a_teardown_without_confirmation_or_in_check_mode_changes_nothing(user):
    for statement in OWN_TABLES:
        user.on("node1", sql_command(statement))
    deployed = {"node1": snapshot(partial(user.on, "node1"))}
    user.play("playbooks/teardown.yml").rejected("confirm_teardown")
    user.play(TEARDOWN).rejected(LOSSES)
    result = user.play("playbooks/teardown.yml --check --diff").succeeded()
    assert "lab.runs" in result.text
    assert "runs.ibd" not in result.text
    (newest,) = (user.home / "lambdafs-backups/lambdafs").glob("before-restore-*")
    assert newest.name in result.text
    assert [path for path in ("/scratch/sql", "/data/zookeeper", "ndb-datanode") if path not in result.output] == []
    # Running servers write to their data directories
    assert changes(user, deployed, ["/data/*", "/disk2/*", "/scratch/sql/*", "/var/lib/*", "/tmp/*"]) == {}
    assert user.kubectl("get", "pods")["items"]
    assert (user.state_dir / "ndb_password").exists()


def test_a_support_bundle_names_a_host_that_is_down(user):
    user.on("node4", STOP_SSH)
    user.play("playbooks/support_bundle.yml").unchanged()
    (path,) = (user.state_dir / "support").glob("*.tar.gz")
    with tarfile.open(path) as archive:
        (status,) = (json.load(archive.extractfile(one)) for one in archive if one.name.endswith("status.json"))
    assert "node4" in status["problems"][0]


@pytest.fixture(scope="module")
def planted(user, before):
    """The owner's files, by host. node3 has none, so that its directories can go. node1 gets the only backup."""
    files = {host: plant(user, host, before[host]) for host in ("node1", "node2", "node4")}
    user.on("node1", f"mkdir -p {Path(BACKUPS_ON_A_HOST).parent}")
    podman.podman("cp", str(user.home / "lambdafs-backups"), f"{user.machines.container('node1')}:{BACKUPS_ON_A_HOST}")
    return files


@failing("ndb-datanode")  # one that is stopped with its peer starts again, and waits for it
def test_a_teardown_names_a_host_that_is_down_and_keeps_the_state(user, planted):
    user.on("node4", STOP_SSH)
    result = user.play(f"{TEARDOWN} -e {LOSSES}").failed("node4", "confirm_lost_hosts")
    assert [
        path for path in ("/scratch/sql/dump.sql", "/data/ndb/", "/var/lib/lambdafs") if path not in result.output
    ] == []
    assert [host for host in HOSTS if user.on(host, "find /etc -path /etc/lambdafs/deployment")] == ["node4"]
    assert (user.state_dir / "hosts.json").exists()


def test_the_next_teardown_leaves_only_what_the_page_lists(user, before, owners_view, planted):
    user.on("node4", "systemctl start ssh")
    user.shell("ansible-playbook -i inventory/own playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()
    assert {host: damaged(user, host, paths) for host, paths in planted.items()} == {host: [] for host in planted}
    # The hosts share the home
    in_home = [path for paths in planted.values() for path in paths if path.startswith(HOME)]
    left = {}
    for host, changed in changes(user, before, [*STAYING, f"{BACKUPS_ON_A_HOST}*"]).items():
        foreign = with_their_directories([*planted.get(host, ()), *in_home])
        left |= {(host, name): change for name, change in changed.items() if name not in foreign}
    # The directory that existed before keeps NDB's user as its owner
    assert left == {("node3", "/data/ndb"): ("d root:root 755 ", "d mysql:mysql 755 ")}
    assert view_of_the_owner(user) == owners_view
    assert [user.on(host, FIREWALL_LEFTOVERS) for host in HOSTS] == [""] * len(HOSTS)
    assert "openwhisk" not in {one["metadata"]["name"] for one in user.kubectl("get", "namespaces")["items"]}


def test_results_and_backups_stay(user):
    assert any((user.home / "lambdafs-backups").iterdir())
    kept = {"backup_passphrase", "benchmarks", "experiments", "lock", "monitoring", "support"}
    assert {path.name for path in user.state_dir.iterdir()} == kept


def test_a_further_teardown_changes_nothing(user):
    user.play(TEARDOWN).unchanged()


def test_the_owners_files_are_in_the_way_of_a_new_deployment(user):
    """The messages say to move them."""
    occupied = set(re.findall(r"(node\d): (/\S+) has content", user.play("site.yml").failed("/scratch/sql").output))
    for host, path in occupied:
        move_files = f"mkdir {path}.mine && find {path} -type f -exec mv --backup=t -t {path}.mine {{}} +"
        user.on(host, f"mv {path} {path}.mine" if path == "/data/ndb" else move_files)
    for jar in (user.on("node1", f"ls {REPLACED_JAR}").strip(), "/usr/local/lib/lambdafs/BasicTest.jar"):
        user.play("site.yml --tags driver").failed(jar)
        user.on("node1", f"mv {jar} /root")
    user.play(TEARDOWN).succeeded()


def test_a_takeover_names_a_connected_stranger_and_then_serves_none(user, stranger, tmp_path):
    released = extract_release(WITHOUT_FIREWALL, tmp_path / "released")
    with user.edited_inventory() as inventory:  # as in the backup that the next test restores
        inventory["all"]["vars"]["lambdafs_hopsfs_database"] = HOPSFS_DATABASE
    shutil.copytree(
        user.checkout / INVENTORY, released / INVENTORY, dirs_exist_ok=True, ignore=lambda *_: ["00-groups.yml"]
    )
    file = released / INVENTORY / "group_vars/all.yml"
    settings = yaml.safe_load(file.read_text(encoding="utf-8"))
    del settings["eks_openwhisk_namenode_jvm_options"]  # that release lacks it
    file.write_text(yaml.safe_dump(settings), encoding="utf-8")
    (released / INVENTORY / "host_vars").mkdir(exist_ok=True)
    for host in HOSTS:  # that release does not support a template here
        (released / INVENTORY / f"host_vars/{host}.yml").write_text(f"ansible_host: {host}.example.org\n", "ascii")
    environment = {**user.environment, "ANSIBLE_CONFIG": str(released / "ansible.cfg")}
    replace(user, checkout=released, environment=environment).play("site.yml").succeeded()
    assert {port for _host, port in stranger.served()} == CLUSTER_PORTS | WEB_PORTS
    with stranger.connected("node2", 8020):
        result = user.play("site.yml").failed(stranger.address, "node2", "lambdafs_operator_cidrs")
    assert result.changed_hosts.keys() <= {"localhost"}
    user.shell("ansible-playbook -i inventory/own site.yml").succeeded()
    check_bound_narrowly(user, CLUSTER_PORTS, WEB_PORTS)
    assert stranger.served() == set()


def test_the_backup_on_a_host_restores_the_file_systems(user):
    shutil.rmtree(user.home / "lambdafs-backups")
    podman.podman("cp", f"{user.machines.container('node1')}:{BACKUPS_ON_A_HOST}", str(user.home / "lambdafs-backups"))
    regular = max((user.home / "lambdafs-backups/lambdafs").glob("2*"))  # a safety backup is newer
    user.play(f"playbooks/restore.yml -e confirm_restore=lambdafs -e backup_name={regular.name}").succeeded()
    assert "/serverless" in root_entries(user, "node1")
    assert "/serverful" in root_entries(user, "node2")


def test_no_run_has_left_a_secret(user, recording):
    recording.add_generated(user.state_dir)
    assert recording.leaks(user.state_dir, user.machines.lab.files.state_dir, user.home / "lambdafs-backups") == []
