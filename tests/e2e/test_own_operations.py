"""Experiments, backups, rotations, monitoring and the teardown on own machines, whose owner keeps everything.

The tests of this module share one deployment, and run in the order in which they stand.
"""

from __future__ import annotations

import csv
import json
import re
import shlex
import shutil
import subprocess
import tarfile
from functools import partial
from pathlib import Path

import pytest

from lab.machines import podman
from lab.own_machines import HOME
from tests.e2e.harness.journals import failing
from tests.e2e.own.foreign_files import REPLACED_JAR, damaged, plant, with_their_directories
from tests.e2e.own.own_machines import HOSTS, PAGE, hdfs, root_entries
from tests.e2e.own.snapshots import STAYING, snapshot
from tests.e2e.own.sockets import CLUSTER_PORTS, EXPORTER_PORTS, WEB_PORTS, check_bound_narrowly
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
from tests.e2e.services.database import DATABASE, sql_command
from tests.e2e.services.experiments import SHORT_BENCHMARK

__all__ = ["before", "first_run", "fresh", "owners_view", "recording", "stranger", "user"]

pytestmark = pytest.mark.e2e

OWN_TABLES = (
    "CREATE DATABASE lab",
    "CREATE TABLE lab.runs (id INT PRIMARY KEY) ENGINE=InnoDB",
    f"CREATE TABLE {DATABASE}.notes (id INT PRIMARY KEY) ENGINE=NDB",
)
LOSSES = f"confirm_data_loss=lab.runs,{DATABASE}.notes"
STOP_SSH = "systemctl stop ssh; pkill sshd; ! systemctl is-active ssh"
BACKUPS_ON_A_HOST = "/var/lib/lambdafs/backups"


def test_an_experiment_uses_the_first_hosts_and_has_no_prices_of_aws(user):
    with user.edited_inventory() as inventory:
        inventory["namenode_hopsfs"]["hosts"] = dict.fromkeys(("node3", "node2"))
    (definition,) = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)
    (user.checkout / "small.yml").write_text(definition, encoding="utf-8")
    user.shell("ansible-playbook -i inventory/own playbooks/experiment.yml -e experiment_file=small.yml").succeeded()
    results = user.state_dir / "experiments/small"
    rows = list(csv.DictReader((results / "results.csv").read_text(encoding="utf-8").splitlines()))
    assert sorted((row["system"], row["clients"], row["servers_usd_per_hour"]) for row in rows) == [
        (system, clients, "") for system in ("hopsfs", "lambdafs") for clients in "01"
    ]
    assert {float(row["live_namenodes"]) for row in rows if row["system"] == "hopsfs"} == {1}
    starts = {
        host: user.on(host, "journalctl --unit hopsfs-namenode | grep -c Started").strip()
        for host in ("node2", "node3")
    }
    assert int(starts["node2"]) < int(starts["node3"])
    assert [user.on(host, "systemctl is-active hopsfs-namenode").strip() for host in starts] == ["active"] * 2


def test_a_backup_is_restored(user):
    hdfs(user, "node4", "-mkdir /serverless")
    hdfs(user, "node2", "-mkdir /serverful")
    user.shell("ansible-playbook -i inventory/own playbooks/backup.yml").succeeded()
    hdfs(user, "node1", "-mkdir /later")
    user.shell("ansible-playbook -i inventory/own playbooks/restore.yml -e confirm_restore=lambdafs").succeeded()
    assert root_entries(user, "node1") & {"/serverless", "/later"} == {"/serverless"}
    assert "/serverful" in root_entries(user, "node2")


@pytest.mark.parametrize(
    "arguments",
    [
        "playbooks/renew.yml -e renew_now=certificate,ndb_password,ssh_key",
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


def test_the_backup_on_a_host_is_intact(user):
    shutil.rmtree(user.home / "lambdafs-backups")
    podman.podman("cp", f"{user.machines.container('node1')}:{BACKUPS_ON_A_HOST}", str(user.home / "lambdafs-backups"))
    backups = list((user.home / "lambdafs-backups/lambdafs").glob("*/SHA256SUMS"))
    assert len(backups) == 2, "the regular one and the restore's"
    for sums in backups:
        subprocess.run(["sha256sum", "--check", "--quiet", sums.name], cwd=sums.parent, check=True)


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


def test_no_run_has_left_a_secret(user, recording):
    assert recording.leaks(user.state_dir, user.machines.lab.files.state_dir, user.home / "lambdafs-backups") == []
