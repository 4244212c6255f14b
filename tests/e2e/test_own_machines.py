"""docs/own_machines.md as it is typed, and the other playbooks that it promises. No AWS API runs.

The tests of this module share one deployment, and run in the order in which they stand.
"""

from __future__ import annotations

import csv
import json
import re
import shlex
import tarfile
from pathlib import Path

import pytest

from lab.own_machines import USER
from tests.e2e.experiments import SHORT_BENCHMARK
from tests.e2e.own_machines import HOSTS, PAGE, researcher
from tests.e2e.result import Task

pytestmark = pytest.mark.e2e

# ZooKeeper's ports, and those of NDB's management server, data nodes and SQL node
CLUSTER_PORTS = {2181, 2888, 3888, 1186, 2202, 3306}


@pytest.fixture(scope="module")
def fresh(tmp_path_factory):
    with researcher(tmp_path_factory.mktemp("own")) as user:
        with user.edited_inventory() as inventory:
            inventory["all"]["hosts"]["unrelated"] = {"ansible_host": "127.0.0.1", "ansible_port": 9}
        yield user


@pytest.mark.parametrize(
    ("arguments", "names"),
    [
        ("playbooks/teardown.yml -e confirm_teardown=lambdafs", ["teardown.yml", "lambdafs_cloud"]),
        ("site.yml --tags provision", ["provision"]),
        ("site.yml -e lambdafs_stop_after=8h -e lambdafs_client_count=3", ["lambdafs_stop_after", "client_lambdafs"]),
        ("site.yml -e eks_openwhisk_persistence=true", ["eks_openwhisk_storage_class"]),
        ("site.yml -e lambdafs_size=paper", ["lambdafs_namenode_deployments"]),
        ("playbooks/backup.yml", ["site.yml", *HOSTS]),
    ],
)
def test_what_cannot_work_is_rejected_by_name(fresh, arguments, names):
    fresh.play(arguments).rejected(*names)


def test_everything_in_the_way_is_reported_before_a_host_changes(fresh):
    fresh.on("node1", "systemd-run --unit=foreign systemd-socket-activate -l 3306 true")
    fresh.on("node3", "mkdir -p /data/ndb && touch /data/ndb/thesis")
    fresh.on("node4", "mkdir /etc/lambdafs && echo lambdafs 0123 > /etc/lambdafs/deployment")
    result = fresh.play("site.yml").failed("3306", "/data/ndb", "/etc/lambdafs/deployment")
    assert result.changed_hosts.keys() <= {"localhost"}
    fresh.on("node1", "systemctl stop foreign")
    fresh.on("node3", "rm /data/ndb/thesis")
    fresh.on("node4", "rm -r /etc/lambdafs")


def test_a_dry_run_changes_no_host(fresh):
    result = fresh.shell("ansible-playbook site.yml --check --diff").succeeded()
    assert result.changed_hosts.keys() >= set(HOSTS)
    assert [fresh.on(host, "ls -A /opt; find /etc -maxdepth 1 -name 'lambdafs*'") for host in HOSTS] == [""] * len(
        HOSTS
    )


@pytest.fixture(scope="module")
def first_run(fresh):
    return fresh.shell("ansible-playbook site.yml").succeeded()


@pytest.fixture(scope="module")
def user(fresh, first_run):
    return fresh


def hdfs(user, host, arguments):
    return user.on(host, f"runuser --login {USER} --command 'hdfs dfs {arguments}'")


def root_entries(user, host):
    return set(re.findall(r"/\w+$", hdfs(user, host, "-ls /"), re.MULTILINE))


def test_both_file_systems_respond(user, first_run):
    assert "[SUCCESS]" in first_run.output
    assert first_run.warnings_without_setting == []
    hdfs(user, "node4", "-mkdir /serverless")
    hdfs(user, "node3", "-mkdir /serverful")
    assert "/serverless" in root_entries(user, "node1") - root_entries(user, "node2")
    assert "/serverful" in root_entries(user, "node2")


def test_a_driver_logs_in_to_its_client(user):
    command = f"ssh -o BatchMode=yes {user.machines.addresses['node4']} hostname"
    assert user.on("node1", f"runuser --login {USER} --command '{command}'").strip() == "node4"


def test_zookeeper_and_ndb_listen_only_on_the_address_of_the_cluster(user):
    ports = set()
    for host, address in user.machines.addresses.items():
        sockets = [line.split()[3].rpartition(":") for line in user.on(host, "ss -Hltn").splitlines()]
        ours = [(where, int(port)) for where, _colon, port in sockets if int(port) in {*CLUSTER_PORTS, 8081}]
        assert [one for one in ours if address not in one[0]] == [], host
        ports |= {port for _where, port in ours}
    assert ports >= CLUSTER_PORTS


def test_no_node_is_labeled(user):
    nodes = user.kubectl("get", "nodes")["items"]
    assert [node for node in nodes if "openwhisk-role" in node["metadata"]["labels"]] == []


def test_a_second_run_with_a_reordered_inventory_changes_nothing(user):
    with user.edited_inventory() as inventory:
        for group in ("all", "zookeeper", "ndb_datanode", "namenode_hopsfs"):
            inventory[group]["hosts"] = dict(reversed(inventory[group]["hosts"].items()))
    user.shell("ansible-playbook site.yml").unchanged()


def test_a_tier_is_checked_alone_with_a_limit(user):
    user.play("site.yml --tags zookeeper --limit localhost,node2").unchanged()


def test_another_state_directory_does_not_take_the_deployment_over(user):
    user.play("site.yml -e lambdafs_state_dir=~/second").rejected("lambdafs_openwhisk_namespace")


def test_the_status_page_lists_the_hosts_and_no_cost(user):
    page = user.shell("ansible-playbook playbooks/status.yml").unchanged().of_task(Task("Print the deployment status"))
    assert [text for text in (*user.machines.addresses.values(), ":31001") if text not in page] == []
    assert "$" not in page


def test_an_experiment_uses_the_first_hosts_and_has_no_prices_of_aws(user):
    (definition,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)
    (user.checkout / "small.yml").write_text(definition, encoding="utf-8")
    user.shell("ansible-playbook playbooks/experiment.yml -e experiment_file=small.yml").succeeded()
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
    user.shell("ansible-playbook playbooks/backup.yml").succeeded()
    hdfs(user, "node1", "-mkdir /later")
    user.shell("ansible-playbook playbooks/restore.yml -e confirm_restore=lambdafs").succeeded()
    assert root_entries(user, "node1") & {"/serverless", "/later"} == {"/serverless"}
    assert "/serverful" in root_entries(user, "node2")


def test_a_load_balancer_with_an_ip_address_replaces_the_node_port(user):
    with user.edited_inventory() as inventory:
        inventory["all"]["vars"]["eks_openwhisk_ingress_type"] = "LoadBalancer"
    user.play("site.yml --tags openwhisk,driver").succeeded()
    (balancer,) = user.kubectl("get", "service", "owdev-nginx")["status"]["loadBalancer"]["ingress"]
    assert f"{balancer['ip']}\n" in user.on("node1", f"cat /users/{USER}/.wskprops")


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
def test_a_playbook_works(user, arguments):
    user.play(arguments).succeeded()


def test_a_support_bundle_names_a_host_that_is_down(user):
    user.on("node4", "systemctl stop ssh; pkill sshd; ! systemctl is-active ssh")
    user.play("playbooks/support_bundle.yml").unchanged()
    (path,) = (user.state_dir / "support").glob("*.tar.gz")
    with tarfile.open(path) as archive:
        (status,) = (json.load(archive.extractfile(one)) for one in archive if one.name.endswith("status.json"))
    assert ["node4" in problem for problem in status["problems"]] == [True]
