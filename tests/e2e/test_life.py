"""The README's quick start, and each of its playbooks once in its plain form. Variants belong in other shards.

The tests of this module share one lab and one pair of writers, and run in the order in which they stand.
"""

from __future__ import annotations

import json
import re
import subprocess
import tarfile
from contextlib import nullcontext
from pathlib import Path

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import NAMENODE_CACHE
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.kazoo import session
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import read_role_options

from lab.machines import podman
from tests.e2e.aws.addons import addon_states
from tests.e2e.aws.deadline import ADMINISTRATOR, Deadline, create_policies
from tests.e2e.aws.resource_counts import account_summary
from tests.e2e.aws.scaling import CLIENTS, running
from tests.e2e.harness import planted_secrets as planted
from tests.e2e.harness.faults import container, play_with_fault
from tests.e2e.harness.leaks import SUPER_USER_FILE, Recording
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import COMPLETE_DEPLOYMENTS, SHORT_DRAIN, running_site
from tests.e2e.services.backups import CONFIRMED, DATA_NODES, rows, stored
from tests.e2e.services.database import DATABASE, MANAGER, password_file, sql
from tests.e2e.services.drivers import DRIVER, HADOOP_CONF, HOPSFS_DRIVER, driver_properties, formats, on_driver
from tests.e2e.services.experiments import (
    FEW_FILES,
    ONE_SHORT_RUN,
    SHORT_BENCHMARK,
    has_figure,
    results,
    save_experiment,
    table,
)
from tests.e2e.services.openwhisk import Platform, action_names, command_lines
from tests.e2e.services.writers import ENSEMBLE, Writers

pytestmark = pytest.mark.e2e

UNITS = dict.fromkeys(ENSEMBLE, "zookeeper") | dict.fromkeys(DATA_NODES, "ndb-datanode") | {MANAGER: "ndb-sql"}
VMS = {*UNITS, DRIVER, HOPSFS_DRIVER}
MOST_REQUESTS, MOST_WORKERS, MOST_PLAYS = 66, 367, 75
"""Of a run that has nothing to do, without the requests that move the deadline every minute."""
SETTINGS = "group_vars/all/settings.yml"


def add_settings(site, lines):
    with (site.checkout / SETTINGS).open("a", encoding="utf-8") as settings:
        settings.writelines(f"{line}\n" for line in lines)


def save_the_quick_starts_settings(site):
    readme = (site.checkout / "README.md").read_text(encoding="utf-8")
    commands = re.findall(rf"^echo .* >> {SETTINGS}.*", readme, re.MULTILINE)
    subprocess.run(["bash", "-ec", "\n".join(commands)], cwd=site.checkout, check=True)


def use_tildes_and_blanks(site):
    """Leave every other optional setting blank, and name paths relative to a home directory of the test."""
    home = site.state_root
    site.environment["HOME"] = str(home)
    roles = read_role_options(site.checkout / "roles").values()
    optional = {name for options in roles for name, spec in options.items() if spec.get("default") == ""}
    saved = yaml.safe_load((site.checkout / SETTINGS).read_text(encoding="utf-8"))
    add_settings(site, (f"{name}:" for name in sorted(optional - saved.keys())))
    # The lab's inventory overrides these in the other file
    (home / "mine.yml").write_text(
        f"lambdafs_state_dir: ~/{site.state.relative_to(home)}\n"
        f"lambdafs_ssh_private_key_file: ~/{site.key.relative_to(home)}\n"
        "lambdafs_ssh_public_key:\nlambdafs_vpc_id:\nlambdafs_zookeeper_ami:\n",
        encoding="utf-8",
    )
    site.settings += (f"@{home}/mine.yml",)


@pytest.fixture(scope="module")
def empty_site(tmp_path_factory):
    root = tmp_path_factory.mktemp("life")
    with (
        running_site("life", root, "backup_location=~/backups", BASHRC="umask 077") as site,
        planted.served_tools(root / "tools", site.address("0.1"), "helm", "kubectl") as tools,
    ):
        site.recording = Recording.start(root / "recording", site.environment)
        planted.plant(site.checkout, site.environment, tools | planted.openwhisk_keys())
        save_the_quick_starts_settings(site)
        add_settings(site, ["lambdafs_eks_core_count: 1"])
        use_tildes_and_blanks(site)
        policies = site.shell("ansible-playbook playbooks/iam_policy.yml", environment=ADMINISTRATOR).succeeded()
        create_policies(site.client("iam"), policies.output)
        yield site, account_summary(site)


def test_a_dry_run_in_an_empty_account_creates_nothing(empty_site):
    site, before = empty_site
    replacements = planted.save_encrypted(site.state_root / "replacements.yml", planted.replacements())
    result = site.shell("ansible-playbook site.yml --check --diff", "-e", f"@{replacements}").succeeded()
    assert result.changed["localhost"] > 0
    assert result.warnings_without_setting == []
    assert (account_summary(site), Deadline(site.client("stepfunctions")).machines()) == (before, [])
    assert not password_file(site).exists()


@pytest.fixture(scope="module")
def first_run(empty_site):
    """Its result, and the command lines of all processes meanwhile."""
    with command_lines() as seen:
        return empty_site[0].shell("ansible-playbook site.yml").succeeded(), seen


@pytest.fixture(scope="module")
def site(empty_site, first_run):
    return empty_site[0]


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def test_site_ends_with_a_file_system_that_responds(site, platform, first_run):
    result, _seen = first_run
    assert "[SUCCESS]" in result.output
    assert result.ran_in_order(
        Task("Enable the data node, and start it unless it is new to an existing cluster"),
        Task("Start the new ZooKeeper server"),
        Task("Wait for the data nodes to start"),
    ), "data nodes start while ZooKeeper is configured"
    assert site.ssh(site.instance(MANAGER), "sudo sh -c umask").strip() == "0077", "as on a hardened image"
    assert (formats(site, DRIVER), formats(site, HOPSFS_DRIVER)) == (1, 1)
    assert addon_states(site) == {"ACTIVE"}, "they are never degraded in a first run"
    assert set(platform.actions()) == action_names(COMPLETE_DEPLOYMENTS)
    assert platform.revisions() == [(1, "superseded"), (2, "deployed")]
    assert platform.kubectl("get", "jobs")["items"] == [], "the database of OpenWhisk is created once"
    assert {claim["status"]["phase"] for claim in platform.kubectl("get", "pvc")["items"]} == {"Bound"}


def test_the_first_run_sets_the_deadline_and_warns_only_about_settings(site, first_run):
    assert Deadline(site.client("stepfunctions")).timer().status == "RUNNING"
    assert first_run[0].warnings_without_setting == []


def is_private(path, root):
    """Whether a directory between a file and the root admits only its owner."""
    between = [parent for parent in path.parents if parent.is_relative_to(root)]
    return any(parent.stat().st_mode & 0o077 == 0 for parent in between if parent != root)


def test_site_has_no_secret_on_a_command_line_or_in_a_readable_file(site, first_run):
    _result, seen = first_run
    site.recording.add_generated(site.state, site.ssh(site.instance(ENSEMBLE[0]), f"sudo cat {SUPER_USER_FILE}"))
    assert any("helm" in line for line in seen)
    of_java = "|".join(map(planted.secret, planted.ON_A_COMMAND_LINE))
    lines, count = re.subn(of_java, "", "\n".join(seen))
    assert count > 0
    assert list(site.recording.found_in("command lines", lines)) == []
    root = site.state.parents[1]
    readable = [path for path in root.rglob("*") if path.is_file() and path.stat().st_mode & 0o077]
    files = [path for path in readable if "journals" not in path.parts]  # the last test reads those
    holders = [path for path in files for secret in site.recording.secrets if secret.encode() in path.read_bytes()]
    assert [path for path in holders if not is_private(path, root)] == []
    with_key = "sudo grep -rl --include='*.xml' openwhisk.auth /home | sudo xargs stat --format=%A"
    assert {mode[-3:] for mode in on_driver(site, with_key).split()} == {"---"}


def test_the_defaults_use_the_software_of_upstreams_amis(site):
    for vm, binary in (
        (ENSEMBLE[0], "/opt/zookeeper/lib/"),
        (DATA_NODES[0], "/usr/local/bin/ndbmtd"),
        (MANAGER, "/usr/local/mysql/bin/mysqld"),
    ):
        assert binary in site.ssh(site.instance(vm), f"systemctl show --property ExecStart {UNITS[vm]}")
    assert on_driver(site, "echo $HADOOP_CONF_DIR; ls --ignore='helm-*' /opt").split() == [HADOOP_CONF]


def test_the_status_page_shows_the_vms_and_openwhisk(site, platform):
    result = site.shell("ansible-playbook playbooks/status.yml", "-e", "status_html=~/status.html").unchanged()
    page = result.of_task(Task("Print the deployment status"))
    assert [name for name in (*VMS, platform.host(), " of at most ") if name not in page] == [], result.output[-6000:]


def test_a_second_run_changes_nothing(site, platform):
    before = platform.revisions(), platform.versions()
    site.lab("calls", "--reset")
    result = site.play("site.yml", environment={"ANSIBLE_SHOW_PER_HOST_START": "true"}).unchanged()
    assert 0 < result.output.count("[started TASK") <= MOST_WORKERS
    assert 0 < result.output.count("\nPLAY [") <= MOST_PLAYS
    assert 0 < sum(request["service"] != "states" for request in site.requests()) <= MOST_REQUESTS
    skipped = (
        Task("Create or update the VPC"),
        Task("Create or update the launch templates"),
        Task("Write Hadoop's configuration"),
    )
    assert [task for task in skipped if result.of_task(task)] == []
    assert result.changed.keys() == {"localhost", *VMS}
    assert (platform.revisions(), platform.versions()) == before
    assert "[SUCCESS]" in result.output
    assert (formats(site, DRIVER), formats(site, HOPSFS_DRIVER)) == (1, 1)


def root_entries(site):
    return set(re.findall(r"/\w+$", on_driver(site, "hdfs dfs -ls /"), re.MULTILINE))


def test_verify_keeps_the_files_of_a_file_system_in_use(site):
    on_driver(site, "hdfs dfs -mkdir /kept")
    before = root_entries(site)
    assert site.shell("ansible-playbook playbooks/verify.yml").unchanged().changed.keys() == {"localhost", *VMS}
    assert root_entries(site) == before >= {"/kept"}


def test_a_namenode_responds_with_the_deployed_jar(site):
    result = site.shell("ansible-playbook playbooks/namenode_jar.yml").unchanged()
    assert "namenode0" in result.of_task(Task("Report the jar that the NameNode runs"))


def test_a_deleted_tree_can_be_created_again(site):
    create = "hdfs dfs -mkdir -p /reused/reused{1..3}/reused{1..2}"
    on_driver(site, f"{create} && hdfs dfs -rm -r /reused && {create}")
    assert sql(site, f"SELECT COUNT(*) FROM {DATABASE}.hdfs_inodes WHERE name LIKE 'reused%'") == [[10]]  # noqa: S608
    on_driver(site, "hdfs dfs -rm -r /reused")


def test_a_support_bundle_has_every_vm(site):
    site.shell("ansible-playbook playbooks/support_bundle.yml").unchanged()
    (path,) = (site.state / "support").iterdir()
    with tarfile.open(path) as archive:
        assert {part for name in archive.getnames() for part in Path(name).parts} >= VMS
        assert [bool(file.size) for file in archive if file.name.endswith("_cluster.log")] == [True]


def test_the_software_is_exported(site):
    site.shell("ansible-playbook playbooks/export_software.yml -e software_export_dir=~/lambdafs-software").succeeded()
    subprocess.run(["sha256sum", "--check", "SHA256SUMS"], cwd=site.state_root / "lambdafs-software", check=True)


def can_upgrade(site, vm):
    """Whether APT's daily script would get its lock."""
    return site.ssh(site.instance(vm), "sudo flock --nonblock /var/lib/apt/daily_lock true; echo $?") == "0\n"


def test_a_benchmark_stores_a_valid_result(site):
    charts = ("-e", f"@{planted.save_encrypted(site.state_root / 'charts.yml', planted.charts())}")
    site.shell(
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=write", *SHORT_BENCHMARK, *charts
    ).succeeded()
    (manifest,) = site.state.glob("benchmarks/2*/manifest.json")
    stored = json.loads(manifest.read_text(encoding="utf-8"))
    assert (stored["outcome"]["problems"], stored["outcome"]["evictions"]) == ([], 0)
    assert stored["cpu_sampled_seconds"].keys() == {"clients", "ndb", "zookeeper"}
    assert len(stored["outcome"]["periods"]) == 1
    assert stored["namenode_cache"] is False
    assert can_upgrade(site, DATA_NODES[0])
    assert stored["outcome"]["peak_namenodes"] is not None
    assert stored["settings"]["ndb_sql_extra_settings"].items() >= {
        ("report_user", "(hidden)"),
        ("performance_schema", "OFF"),
    }


def test_an_experiment_with_one_system_ends_with_its_figure(site):
    own = "systems: [lambdafs]\nclients: 0\noperations: [write]\nmetrics: {invocations: 'invocations=([0-9]+)'}\n"
    save_experiment(site, "my", own + ONE_SHORT_RUN + FEW_FILES)
    site.shell("ansible-playbook playbooks/experiment.yml -e experiment_file=my.yml").succeeded()
    ((system, clients, throughput),) = [
        (row["system"], row["clients"], float(row["throughput_ops_per_s"])) for row in table(site, "my")
    ]
    assert system == "lambdafs"
    assert clients == "0"
    assert throughput > 0
    assert float(table(site, "my")[0]["invocations"]) > 0
    assert has_figure(site, "my")
    assert not any(can_upgrade(site, vm) for vm in (DRIVER, MANAGER))
    manifests = (path.read_text(encoding="utf-8") for path in results(site, "my").glob("runs/*/manifest.json"))
    assert {json.loads(manifest)["namenode_cache"] for manifest in manifests} == {True}
    assert Platform(site).namenode_properties()[NAMENODE_CACHE] == driver_properties(site)[NAMENODE_CACHE] == "false"


@pytest.fixture(scope="module")
def writers(site):
    return Writers(site, site.state_root)


@pytest.fixture(scope="module")
def before_backup(site, writers):
    """Takes the backup; returns how many rows were acknowledged before it began."""
    with writers.writing():
        acknowledged = writers.rows.count()
        result = site.shell("ansible-playbook playbooks/backup.yml", environment={"TZ": "Asia/Tokyo"}).succeeded()
    assert "drill" in result.of_task(Task("Warn that ndb_restore is missing"))
    return acknowledged


def test_a_restore_has_all_earlier_writes(site, writers, before_backup):
    first_znode = writers.znodes.acknowledged.read_text(encoding="ascii").split()[0]
    with session(writers.servers[0], 60) as client:
        client.delete(first_znode)
    saved = root_entries(site)
    on_driver(site, "hdfs dfs -mkdir /later")

    def no_namenode_starts(_pid):
        assert "refused" in on_driver(site, "timeout 20 hdfs dfs -mkdir /during || echo refused")
        return nullcontext()

    loaded = Task("Add the keys and compare every table with the backup")
    play_with_fault(site, loaded, no_namenode_starts, "playbooks/restore.yml", *CONFIRMED).succeeded()
    assert before_backup <= rows(site) < writers.rows.count()
    assert writers.lost()[1] == 0
    assert len(stored(site, "before-restore-*")) == 1
    assert root_entries(site) == saved >= {"/kept"}
    writers.rows.keep_first(before_backup)
    assert writers.lost() == [0, 0]


def processes(site):
    return {(vm, site.ssh(site.instance(vm), f"systemctl show -p MainPID {unit}")) for vm, unit in UNITS.items()}


def test_a_rolling_restart(site, writers):
    before = processes(site)
    with writers.writing():
        site.shell("ansible-playbook playbooks/rolling_restart.yml").succeeded()
    assert processes(site) & before == set()


def creates_a_directory_with(site, key):
    """Whether a client does so whose configuration has this key."""
    script = f"""
        conf=$(mktemp -d) && cp -r $HADOOP_CONF_DIR/. $conf
        sed -i '/serverless.openwhisk.auth/{{n;s|<value>.*<|<value>{key}<|}}' $conf/hdfs-site.xml
        HADOOP_CONF_DIR=$conf hdfs dfs -mkdir /keyed && echo created
        rm -r $conf
    """
    return "created" in on_driver(site, script)


def test_a_rotation_of_the_password_and_the_namenodes_key(site, platform, writers):
    before, old_key = password_file(site).read_bytes(), platform.keys["namenode"]
    due = extra_vars("renew_password_days=0", "renew_now=namenode_key")
    with writers.writing():
        site.shell("ansible-playbook playbooks/renew.yml", *due).succeeded()
    assert password_file(site).read_bytes() != before
    assert "/kept" in root_entries(site)
    keys = ("", old_key, platform.keys["namenode"])
    assert [creates_a_directory_with(site, key) for key in keys] == [False, False, True]
    site.recording.add_generated(site.state)


def test_an_upgrade_without_a_new_release_takes_no_backup_and_restarts_nothing(site):
    before = stored(site), processes(site)
    site.shell("ansible-playbook playbooks/upgrade.yml").succeeded()
    assert (stored(site), processes(site)) == before


def test_a_stop_and_a_start(site, writers):
    with writers.writing():
        # An instance type without an instance store needs no inspection
        podman.podman("exec", container(site, DATA_NODES[1]), "systemctl", "stop", "ssh.service")
        given = extra_vars("ansible_ssh_args='-o ControlPath=none'", SHORT_DRAIN)
        site.shell("ansible-playbook playbooks/stop.yml", *given).succeeded()
        assert running(site) == []
        subprocess.run(["sed", "-i", "/^lambdafs_size:/d", site.checkout / SETTINGS], check=True)
        started = site.shell("ansible-playbook playbooks/start.yml").succeeded()
    assert "[SUCCESS]" not in started.output, "the basic test does not run in a file system that is in use"
    assert len(running(site)) == len(VMS), "the deployment remembers its counts"
    assert "/kept" in root_entries(site)


def test_monitoring_installs_the_exporters(site):
    site.shell("ansible-playbook playbooks/monitoring.yml").succeeded()
    assert (site.state / "monitoring" / "dashboard.json").exists()
    for vm in VMS:
        assert site.ssh(site.instance(vm), "systemctl is-active prometheus-node-exporter").strip() == "active"


def test_a_client_is_added(site):
    result = site.shell(
        "ansible-playbook playbooks/scale.yml -e lambdafs_client_count=3", "-e", "lambdafs_client_count=1"
    )
    assert result.succeeded().warnings_without_setting == []
    assert len(running(site, Component=CLIENTS)) == 1


def test_teardown_leaves_only_backups_that_verify_without_a_database(site, empty_site):
    site.shell("ansible-playbook playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()
    assert (account_summary(site), Deadline(site.client("stepfunctions")).machines()) == (empty_site[1], [])
    assert [name for name in ("openwhisk", "kubeconfig") if (site.state / name).exists()] == []
    verified = site.shell("ansible-playbook playbooks/backup.yml --tags verify").succeeded()
    assert max(stored(site, "*"), key=lambda backup: backup.name.removeprefix("before-restore-")).name in verified.text
    assert (site.state / "backup_passphrase").exists()


def test_no_run_has_left_a_secret_in_its_records_or_in_what_users_share(site):
    shared = (site.state_root / name for name in ("backups", "lambdafs-software", "status.html"))
    assert site.recording.leaks(site.state, site.key.parent, *shared) == []
