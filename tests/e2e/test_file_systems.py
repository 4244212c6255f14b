"""site.yml from an empty account to file systems that answer, their changes, what breaks them, and back to nothing.

The tests of this module share one lab and build on each other, in the order in which they stand.
"""

from __future__ import annotations

import base64
import csv
import json
import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from tests.e2e.backups import BACKUP, CONFIRMED, RESTORE
from tests.e2e.database import MANAGER, password_file, sql
from tests.e2e.faults import play_with_fault
from tests.e2e.holdings import holdings
from tests.e2e.kubectl_releases import kubectl_releases
from tests.e2e.links import (
    BENCHMARK,
    DRIVER,
    HADOOP_CONF,
    HOPSFS_DRIVER,
    PORT,
    ZOOKEEPER,
    Break,
    blocked_port,
    hidden_ndbinfo,
    missing_action,
    missing_table,
    missing_znode,
    stopped_mysqld,
    wrong_password,
)
from tests.e2e.openwhisk import Platform, command_lines, helm_4
from tests.e2e.power import off_and_on
from tests.e2e.scaling import (
    CLIENTS,
    NAMENODE_PORT,
    NAMENODES,
    answering,
    client_addresses,
    followers,
    identities,
    running,
    started,
)
from tests.e2e.site import CLUSTER, Site, running_site
from tests.e2e.writing import Writer

pytestmark = pytest.mark.e2e

SUBNET = "10.8.0.0/16"
SETTINGS = (
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=2",
    "lambdafs_eks_core_count=1",
    "lambdafs_eks_invoker_count=3",
    "lambdafs_eks_invoker_instance_type=r5.8xlarge",
)
"""The fewest VMs and nodes."""
HOSTS = 7
"""This machine, and a VM each of ZooKeeper, NDB's manager, two data nodes and two drivers."""
MOST_REQUESTS = 47
"""Of a run that has nothing to do."""
IMPATIENT = ("-e", "ndb_mgmd_verify_timeout=2", "-e", "ndb_sql_verify_timeout=2")
MORE_MEMORY = ("-e", "eks_openwhisk_namenode_memory_mb=22000")
ZNODES_EACH = 5
OWN_DATABASE = "own_hopsfs"
EXPERIMENT = """\
clients: [1, 2]
repetitions: 1
warmups: 0
settings: {threads: 2, operations: 4, trials: 1}
prepare: {subtree_depth: 0, threads: 2, operations: 4}
operations: [write, stat]
"""
LAMBDAFS_ALONE = "systems: lambdafs\nclients: 0\nrepetitions: 1\nwarmups: 0\n"
FAULTS = """\
axis: {cache_entries: 1234}
operations:
  random_workload: {workload_threads: 2, workload_duration_ms: 12000, workload_kill_interval: 3}
"""
SHORT_WRITE = "operations: {write: {threads: 2, operations: 4, trials: 1}}\nprepare: {subtree_depth: 0}\n"


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A lab of its own, which all tests of this module share."""
    folder = tmp_path_factory.mktemp("whole")
    # Before the lab, whose environment names it
    Site("whole", SUBNET, 0, folder).lab("ndb-archive")
    with running_site("whole", SUBNET, folder, *SETTINGS) as made:
        yield made


@pytest.fixture(scope="module")
def platform(site: Site) -> Platform:
    return Platform(site)


@pytest.fixture(scope="module")
def empty(site: Site) -> dict[str, Any]:
    """What the account holds before anything is made."""
    return account(site)


def names(count: int) -> set[str]:
    return {f"namenode{number}" for number in range(count)}


def znodes(site: Site) -> int:
    found: int = site.report()["zookeeper"]["znodes"]["found"]
    return found


def account(site: Site) -> dict[str, Any]:
    """What the account holds of EKS, IAM and load balancers, and of the network and VMs."""
    iam = site.client("iam")
    return {
        "clusters": site.client("eks").list_clusters()["clusters"],
        "roles": [role["RoleName"] for role in iam.list_roles()["Roles"]],
        "profiles": iam.list_instance_profiles()["InstanceProfiles"],
        "providers": iam.list_open_id_connect_providers()["OpenIDConnectProviderList"],
        "certificates": iam.list_server_certificates()["ServerCertificateMetadataList"],
        "balancers": site.client("elb").describe_load_balancers()["LoadBalancerDescriptions"],
        "rest": holdings(site.client("ec2")),
    }


@pytest.mark.usefixtures("empty")
def test_site_ends_with_a_file_system_that_answers_and_shows_no_secret(site: Site, platform: Platform) -> None:
    with command_lines() as seen:
        result = site.play("site.yml", "-vv").succeeded()
    assert "[SUCCESS] basic test of λFS" in result.text
    steps = ("ndb_datanode : Enable the data", "zookeeper : Start the new", "ndb_datanode : Wait for the data")
    assert sorted(steps, key=result.output.index) == list(steps), "data nodes start while ZooKeeper is configured"
    assert formats(site, DRIVER) + formats(site, HOPSFS_DRIVER) == 1
    assert set(platform.actions()) == names(20)
    assert platform.revisions() == [(1, "superseded"), (2, "deployed")]
    private_key = (platform.state / "openwhisk" / "tls.key").read_text(encoding="utf-8")
    vm_key = (platform.state / "vm_ssh_key").read_text(encoding="utf-8")
    password = password_file(site).read_text(encoding="ascii").strip()
    secrets = [*platform.keys.values(), private_key.splitlines()[5], vm_key.splitlines()[2], password]
    assert len(secrets) == 6
    assert [text for text in (result.output, *seen) for secret in secrets if secret in text] == []
    assert any("helm" in line for line in seen)
    root = platform.state.parents[1]
    readable = [path for path in root.rglob("*") if path.is_file() and path.stat().st_mode & 0o077]
    holders = [path for path in readable for secret in secrets if secret.encode() in path.read_bytes()]
    assert [path for path in holders if not is_shut(path, root)] == []


def test_the_defaults_use_the_software_of_upstreams_amis(site: Site) -> None:
    for name, unit, program in (
        (ZOOKEEPER, "zookeeper", "/opt/zookeeper/lib/"),
        ("ndb-datanode-type1-0", "ndb-datanode", "/usr/local/bin/ndbmtd"),
        (MANAGER, "ndb-sql", "/usr/local/mysql/bin/mysqld"),
    ):
        assert program in site.ssh(site.instance(name), f"systemctl show --property ExecStart {unit}")
    assert site.ssh(site.instance(DRIVER), "bash -lc 'echo $HADOOP_CONF_DIR; ls /opt'").split() == [HADOOP_CONF]


def test_the_driver_calls_openwhisk_and_the_status_page_outlives_it(site: Site) -> None:
    verified = site.play("playbooks/verify.yml", "--tags", "openwhisk", "-vvv").succeeded()
    address = site.instance(DRIVER)[1]
    assert set(re.findall(rf"<{address}> ESTABLISH (\w+) CONNECTION", verified.output)) == {"SSH"}
    page = site.report("--skip-tags", "ndb,zookeeper", "-e", "ansible_port=1")
    assert f"{DRIVER}, from which the API is called, is unreachable" in json.dumps(page)


def formats(site: Site, driver: str) -> int:
    """How often a file system was formatted from a driver."""
    return len(site.ssh(site.instance(driver), "sudo find /var/log -path '/var/log/lambdafs/format-*'").split())


def is_shut(path: Path, root: Path) -> bool:
    """Whether a directory between a file and the root lets nobody but its owner in."""
    between = [parent for parent in path.parents if parent.is_relative_to(root)]
    return any(parent.stat().st_mode & 0o077 == 0 for parent in between if parent != root)


def test_the_status_page_shows_release_api_and_deployments(site: Site, platform: Platform) -> None:
    shown = site.report()["openwhisk"]
    assert shown["release"]["status"] == "deployed"
    assert shown["api_host"] == platform.host()
    assert {item["name"] for item in shown["deployments"]} == names(20)
    assert "<title>lambdafs is available" in (site.state_root / "report.html").read_text(encoding="utf-8")
    part = site.report("--skip-tags", "ndb,openwhisk")
    assert part["zookeeper"]["znodes"]["found"] == 20 * ZNODES_EACH
    assert part["ndb"]["nodes"][0]["note"] == "not queried: this run skipped it"


def test_a_second_run_changes_nothing(site: Site, platform: Platform) -> None:
    before = platform.revisions(), platform.versions()
    site.lab("calls", "--reset")
    result = site.play("site.yml").succeeded()
    assert int(re.findall(r"\d+", site.lab("calls"))[-1]) <= MOST_REQUESTS
    unvisited = ("Create or update the VPC]", "Create or update the launch templates]", "Write Hadoop's configuration]")
    assert [task for task in unvisited if task in result.output] == []
    assert len(result.changed) == HOSTS
    assert set(result.changed.values()) == {0}
    assert (platform.revisions(), platform.versions()) == before
    assert "[SUCCESS] basic test of λFS" in result.text
    assert formats(site, DRIVER) + formats(site, HOPSFS_DRIVER) == 1


def test_objects_of_the_release_that_were_deleted_or_edited_are_repaired(site: Site, platform: Platform) -> None:
    platform.run("kubectl", "--namespace=openwhisk", "delete", "deployment", "owdev-nginx")
    platform.run("kubectl", "--namespace=openwhisk", "scale", "statefulset", "owdev-controller", "--replicas=0")
    result = site.play("site.yml", "--tags", "openwhisk").succeeded()
    assert "Deployment owdev-nginx was deleted" in result.text
    assert "StatefulSet owdev-controller was edited" in result.text
    assert platform.kubectl("get", "deployment", "owdev-nginx")["status"]["readyReplicas"] == 1


@pytest.mark.long
@pytest.mark.parametrize(
    "damage",
    [
        "sed -i s/IdentitiesOnly.yes/IdentitiesOnly=no/ ~/.ssh/config",
        "chmod 644 ~/.ssh/id_lambdafs",
        "rm ~/.ssh/id_rsa ~/.ssh/id_rsa.pub",
        f"rmdir {BENCHMARK}/latencies",
    ],
)
def test_a_driver_that_differs_in_one_thing_gets_that_back(site: Site, damage: str) -> None:
    site.ssh(site.instance(DRIVER), damage)
    mended = site.play("site.yml", "--tags", "driver", "--skip-tags", "verify").succeeded()
    assert {host: count for host, count in mended.changed.items() if count} == {DRIVER: 1}


@pytest.mark.parametrize(("tier", "host"), [("ndb", "ndb-datanode-type1-0"), ("openwhisk", "localhost")])
def test_the_restart_of_one_tier_needs_nothing_of_the_others(site: Site, tier: str, host: str) -> None:
    planned = site.play("playbooks/rolling_restart.yml", "--check", "--tags", tier).succeeded()
    assert (planned.changed[host] > 0, planned.changed["lambdafs-zookeeper-0"]) == (True, 0)


@pytest.mark.long
def test_the_database_switched_off_and_on_has_every_acknowledged_row(site: Site, tmp_path: Path) -> None:
    with Writer(site, tmp_path) as writer:
        writer.await_rows(100)
        off_and_on(site)
        writer.await_rows(writer.count() + 100)
    assert writer.missing() == f"0 of {writer.count()} acknowledged rows missing"


@pytest.mark.long
def test_more_memory_and_two_more_deployments_send_the_jar_for_these_alone(site: Site, platform: Platform) -> None:
    before, revisions = platform.versions(), platform.revisions()
    result = site.play(
        "site.yml", "--tags", "namenodes", "-v", *MORE_MEMORY, "-e", "lambdafs_namenode_deployments=22"
    ).succeeded()
    assert re.search(r"code_sent:\s+- namenode20\s+- namenode21\s+\w", result.output), result.output[-3000:]
    actions = platform.actions()
    assert set(actions) == names(22)
    assert {action["limits"]["memory"] for action in actions.values()} == {22000}
    assert all(before[name] != actions[name]["version"] for name in before)
    assert platform.revisions() == revisions
    assert deployments_of_the_driver(site) == 22
    assert deployments_of_the_namenodes(platform) == 22


def deployments_of_the_driver(site: Site) -> int:
    """How many deployments λFS's client counts."""
    text = site.ssh(site.instance(DRIVER), f"cat {HADOOP_CONF}/hdfs-site.xml")
    values = {entry.findtext("name"): entry.findtext("value") for entry in ElementTree.fromstring(text)}  # noqa: S314
    return int(values["serverless.deployments.max"] or 0)


def deployments_of_the_namenodes(platform: Platform) -> int:
    """How many deployments λFS's NameNodes count, by the files that are mounted into them."""
    return number_of_the_namenodes(platform, "serverless.deployments.max")


def number_of_the_namenodes(platform: Platform, name: str) -> int:
    """A numeric property of the hdfs-site.xml that is mounted into λFS's NameNodes."""
    text = base64.b64decode(
        platform.kubectl("get", "secret", "owdev-namenode-config")["data"]["hdfs-site.xml"]
    ).decode()
    found = re.search(rf"<name>{re.escape(name)}</name>\s*<value>(\d+)</value>", text)
    assert found, text
    return int(found[1])


@pytest.mark.long
def test_fewer_deployments_need_the_variable_that_says_so(site: Site, platform: Platform) -> None:
    before = platform.versions()
    fewer = ("--tags", "namenodes", "-e", "lambdafs_namenode_deployments=20")
    refused = site.play("site.yml", *fewer)
    assert refused.code != 0
    assert "namenode20, namenode21 registered, expected 20 deployments" in refused.text
    assert "-e lambdafs_namenode_prune=true" in refused.text
    assert platform.versions() == before
    site.play("site.yml", *fewer, "-e", "lambdafs_namenode_prune=true").succeeded()
    assert set(platform.versions()) == names(20)
    assert znodes(site) == 20 * ZNODES_EACH
    assert deployments_of_the_driver(site) == 20


def test_the_database_of_openwhisk_is_made_once(platform: Platform) -> None:
    assert platform.kubectl("get", "jobs")["items"] == []
    claims = platform.kubectl("get", "pvc")["items"]
    assert {claim["status"]["phase"] for claim in claims} == {"Bound"}


def test_helm_4_takes_over_the_release_of_helm_3_unchanged(site: Site, platform: Platform) -> None:
    before = platform.revisions()
    result = site.play("playbooks/openwhisk.yml", environment=helm_4(site)).succeeded()
    assert set(result.changed.values()) == {0}
    assert platform.revisions() == before


def test_kubectl_on_the_driver_can_only_read_the_namespace_of_openwhisk(site: Site, tmp_path: Path) -> None:
    with kubectl_releases(site, tmp_path) as settings:
        result = site.play("playbooks/drivers.yml", "--diff", *settings).succeeded()
    driver = site.instance(DRIVER)
    assert "owdev-controller-0" in site.ssh(driver, "kubectl get pods -n openwhisk")
    for request in ("get secrets", "delete pods", "get pods -n kube-system"):
        assert site.ssh(driver, f"! kubectl auth can-i {request}") == "no\n"
    token = site.ssh(driver, "kubectl config view --raw -o jsonpath={.users[0].user.token}")
    assert token not in result.output


def test_a_principal_without_access_is_named_before_anything_changes(site: Site, platform: Platform) -> None:
    iam = site.client("iam")
    iam.create_user(UserName="stranger")
    key = iam.create_access_key(UserName="stranger")["AccessKey"]
    stranger = {"AWS_ACCESS_KEY_ID": key["AccessKeyId"], "AWS_SECRET_ACCESS_KEY": key["SecretAccessKey"]}
    try:
        refused = site.play("site.yml", environment=stranger)
        assert refused.code != 0
        assert "Your current IAM principal doesn't have access to Kubernetes objects on this cluster" in refused.text
        assert "user/stranger has no access" in refused.text
        assert set(refused.changed.values()) == {0}
    finally:
        iam.delete_access_key(UserName="stranger", AccessKeyId=key["AccessKeyId"])
        iam.delete_user(UserName="stranger")


@pytest.mark.parametrize(
    ("broken", "tier", "words"),
    [
        (stopped_mysqld, "ndb", ["ndb-manager-node-0", "node 145"]),
        (missing_znode, "zookeeper", ["/namenode7/ACK"]),
        (missing_table, "ndb", ["write_acks_deployment7"]),
        (missing_action, "openwhisk", ["namenode7 not registered"]),
        (blocked_port, "driver", ["NameNode → driver", f":{PORT}"]),
        (wrong_password, "driver", ["driver → mysqld", "Access denied for user 'hops'"]),
        (hidden_ndbinfo, "driver", ["NameNodes → ndbinfo", "SELECT on ndbinfo for hops"]),
    ],
)
def test_verify_names_a_broken_link(site: Site, broken: Break, tier: str, words: list[str]) -> None:
    """In its own tier: those before it, which would be verified first, are well."""
    with broken(site):
        failed = site.play("playbooks/verify.yml", "--tags", tier, *IMPATIENT)
    assert failed.code != 0
    assert [word for word in words if word not in failed.text] == [], failed.output[-3000:]
    assert "[SUCCESS] basic test" not in failed.text


def test_a_foreign_mysqld_stops_the_run_which_then_reports_its_costs(site: Site) -> None:
    manager = site.instance("ndb-manager-node-0")
    site.ssh(manager, "cp /bin/sleep /var/tmp/mysqld && sudo systemd-run --unit mysql-other /var/tmp/mysqld 600")
    try:
        failed = site.play("site.yml", "--tags", "ndb")
    finally:
        site.ssh(manager, "sudo systemctl stop mysql-other && rm /var/tmp/mysqld")
    assert failed.code != 0
    assert "sudo systemctl disable --now mysql-other.service" in failed.text
    assert set(failed.changed.values()) == {0}
    assert "1 x EKS control plane" in failed.output.partition("The run did not finish")[2]


def test_a_file_system_in_use_is_neither_tested_nor_formatted(site: Site) -> None:
    """Also by a confirmation, since the other system has the same database, and whatever hosts there are."""
    site.ssh(site.instance(DRIVER), "bash -lc 'hdfs dfs -mkdir /kept'")
    files = formats(site, DRIVER)
    result = site.play("playbooks/verify.yml", "--tags", "driver").succeeded()
    assert "basic test skipped: the λFS root directory contains 1 entries" in result.text
    refused = site.play("site.yml", "-e", f"confirm_format={CLUSTER}")
    assert refused.code != 0
    assert "λFS and HopsFS share database vanilla_hopsfs" in refused.text
    assert set(refused.changed.values()) == {0}
    other = site.play("site.yml", "-e", "confirm_format=another")
    assert "confirm_format is 'another', expected the cluster's name lambdafs" in other.text
    assert set(other.changed.values()) == {0}
    assert formats(site, DRIVER) == files
    assert "/kept" in site.ssh(site.instance(DRIVER), "bash -lc 'hdfs dfs -ls /'")


def test_no_namenode_starts_during_a_restore(site: Site, tmp_path: Path) -> None:
    place = ("-e", f"backup_location={tmp_path}")
    driver = site.instance(DRIVER)
    site.play(BACKUP, *place).succeeded()
    site.ssh(driver, "bash -lc 'hdfs dfs -mkdir /later'")

    def request(_pid: int) -> AbstractContextManager[object]:
        assert "mkdir failed" in site.ssh(driver, "bash -lc 'timeout 20 hdfs dfs -mkdir /during || echo mkdir failed'")
        return nullcontext()

    play_with_fault(site, "Add the keys and compare", request, RESTORE, *place, *CONFIRMED).succeeded()
    assert re.findall(r"/\w+$", site.ssh(driver, "bash -lc 'hdfs dfs -ls /'"), re.MULTILINE) == ["/kept"]


@pytest.mark.long
def test_clients_come_and_nothing_else_changes(site: Site) -> None:
    scaled = site.play("playbooks/scale.yml", "-e", "lambdafs_client_count=3").succeeded()
    clients = {host for host in scaled.changed if host.startswith("i-")}
    assert len(clients) == 3
    assert all(scaled.changed[client] for client in clients)
    # Drivers learn of their new peers
    assert set(scaled.changed) == {"localhost", DRIVER, HOPSFS_DRIVER, *clients}
    addresses = client_addresses(site)
    assert len(addresses) == 3
    assert [address for address in addresses if address not in followers(site)] == []


@pytest.mark.long
def test_clients_that_differ_are_mended_and_the_others_left_out(site: Site) -> None:
    edited, shut, steady = ((one["InstanceId"], one["PrivateIpAddress"]) for one in running(site, Component=CLIENTS))
    site.ssh(edited, f"echo export JAVA_HOME=/nowhere | sudo tee -a {HADOOP_CONF}/hadoop-env.sh")
    site.ssh(shut, f"sed -i '/ lambdafs {CLUSTER}$/d' ~/.ssh/authorized_keys")
    failed = site.play("playbooks/verify.yml", "--tags", "driver")
    assert failed.code != 0
    assert set(re.findall(r"cannot log in to ([\d.]+)", failed.text)) == {shut[1]}
    mended = site.play("playbooks/scale.yml").succeeded()
    assert {host: count for host, count in mended.changed.items() if count} == {edited[0]: 1, shut[0]: 1}
    written = mended.output.partition("Write Hadoop's configuration]")[2].partition("TASK [")[0]
    assert [vm[0] in written for vm in (edited, shut, steady)] == [True, True, False]


@pytest.mark.long
def test_clients_go_and_namenodes_of_hopsfs_serve_what_lambdafs_wrote(site: Site) -> None:
    others = identities(running(site)) - identities(running(site, Component=CLIENTS))
    scaled = site.play(
        "playbooks/scale.yml", "-e", "lambdafs_client_count=0", "-e", "lambdafs_hopsfs_namenode_count=1"
    ).succeeded()
    assert client_addresses(site) == []
    assert "ip:" not in followers(site)
    (namenode,) = {host for host in scaled.changed if host.startswith("i-")}
    assert set(scaled.changed) == {"localhost", DRIVER, HOPSFS_DRIVER, namenode}
    assert identities(running(site)) == others | {namenode}
    assert "/kept" in site.ssh(site.instance(HOPSFS_DRIVER), "bash -lc 'hdfs dfs -ls /'")
    site.play("playbooks/verify.yml", "--tags", "driver").succeeded()


@pytest.mark.long
def test_vms_of_an_older_template_are_named_and_replaced_on_request(site: Site) -> None:
    counts = ("-e", "lambdafs_client_count=1", "-e", "lambdafs_hopsfs_namenode_count=2")
    bigger = ("-e", "lambdafs_client_root_volume_gib=65")
    site.play("playbooks/scale.yml", *counts).succeeded()
    (old,) = identities(running(site, Component=CLIENTS))
    others = identities(running(site)) - {old}
    kept = site.play("playbooks/scale.yml", *bigger).succeeded()
    assert re.search(rf"{old}\S* .*launched from", kept.text), kept.output[-6000:]
    assert identities(running(site, Component=CLIENTS)) == {old}
    site.play("playbooks/scale.yml", *bigger, "-e", '{"aws_scaling_refresh": ["client_lambdafs"]}').succeeded()
    (new,) = identities(running(site, Component=CLIENTS))
    assert new != old
    assert identities(running(site)) == others | {new}
    assert client_addresses(site)[0] in followers(site)


@pytest.mark.long
def test_namenodes_of_hopsfs_restart_one_after_the_other(site: Site) -> None:
    namenodes = running(site, Component=NAMENODES)
    assert len(namenodes) == 2
    before = [started(site, one) for one in namenodes]
    changed = json.dumps({"driver_vm_properties": {"hdfs_site": {"dfs.namenode.handler.count": 11}}})
    with answering([one["PrivateIpAddress"] for one in namenodes], NAMENODE_PORT) as seen:
        site.play("site.yml", "--tags", "driver", "-e", changed).succeeded()
    assert min(seen) == 1
    assert all(now != then for now, then in zip([started(site, one) for one in namenodes], before, strict=True))


@pytest.mark.long
def test_hopsfs_gets_a_database_of_its_own_and_a_new_driver_never_formats_it_again(site: Site) -> None:
    own = ("-e", f"lambdafs_hopsfs_database={OWN_DATABASE}")
    site.play("site.yml", "--tags", "ndb,driver", *own).succeeded()
    inodes = f"SELECT COUNT(*) FROM {OWN_DATABASE}.hdfs_inodes"  # noqa: S608
    assert sql(site, inodes) == [[1]]
    site.ssh(site.instance(HOPSFS_DRIVER), "bash -lc 'hdfs dfs -mkdir /own'")
    lost, _address = site.instance(HOPSFS_DRIVER)
    site.client("ec2").terminate_instances(InstanceIds=[lost])
    site.play("site.yml", *own).succeeded()
    assert site.instance(HOPSFS_DRIVER)[0] != lost
    assert formats(site, HOPSFS_DRIVER) == 0
    assert sql(site, inodes) == [[2]]
    assert "/own" in site.ssh(site.instance(HOPSFS_DRIVER), "bash -lc 'hdfs dfs -ls /'")
    assert "/kept" in site.ssh(site.instance(DRIVER), "bash -lc 'hdfs dfs -ls /'")


@pytest.mark.long
def test_a_benchmark_runs_with_followers_and_can_be_repeated(site: Site) -> None:
    site.play("playbooks/benchmark.yml", "-e", "benchmark_name=create_subtree").succeeded()
    site.play("playbooks/benchmark.yml", "-e", "benchmark_name=write", "-e", "benchmark_trials=1").succeeded()
    results = sorted(Path(site.environment["LAMBDAFS_LAB_STATE"], "cluster", CLUSTER, "benchmarks").glob("*-write"))
    manifest = json.loads((results[-1] / "manifest.json").read_text(encoding="utf-8"))
    assert manifest["outcome"]["problems"] == []
    assert len(list(results[-1].glob("follower-*.log"))) == len(client_addresses(site))


def experiment(site: Site, file: Path, content: str) -> tuple[tuple[str, str], Path]:
    """Write an experiment file; returns the arguments that select it, and its results directory."""
    file.write_text(content, encoding="utf-8")
    results = Path(site.environment["LAMBDAFS_LAB_STATE"], "cluster", CLUSTER, "experiments", file.stem)
    return ("-e", f"experiment_file={file}"), results


def table(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))


def test_an_experiment_changes_a_setting_kills_namenodes_and_restores_the_deployment(
    site: Site, platform: Platform, tmp_path: Path
) -> None:
    wanted, folder = experiment(site, tmp_path / "faults.yml", LAMBDAFS_ALONE + FAULTS)
    capacity = "serverless.metadatacache.capacity"
    before = number_of_the_namenodes(platform, capacity), platform.versions()
    site.play("playbooks/experiment.yml", *wanted).succeeded()
    (row,) = table(folder / "results.csv")
    assert (row["axis"], row["axis_value"]) == ("cache_entries", "1234")
    manifest = json.loads((folder / "runs" / row["run"] / "manifest.json").read_text(encoding="utf-8"))
    assert manifest["outcome"]["properties"][capacity] == "1234"
    timeline = table(folder / "timeline.csv")
    first_kill = [second["killed_namenodes"] for second in timeline].index("1")
    assert sum(float(second["throughput_ops_per_s"]) for second in timeline[first_kill + 1 :]) > 0
    assert "lambdafs-kill-" in (folder / "timeline.svg").read_text(encoding="utf-8")
    assert number_of_the_namenodes(platform, capacity) == before[0]
    assert platform.versions() != before[1]
    assert ">1234<" not in site.ssh(site.instance(DRIVER), f"cat {HADOOP_CONF}/hdfs-site.xml")


@pytest.mark.long
def test_an_interrupted_experiment_restores_the_release_of_openwhisk(
    site: Site, platform: Platform, tmp_path: Path
) -> None:
    def millicpus() -> list[str]:
        invoker = json.dumps(platform.kubectl("get", "statefulset", "owdev-invoker")["spec"])
        return re.findall(r"max-millicpus='(\d+)'", invoker)

    axis = "axis: {eks_openwhisk_namenode_millicpus: [%d, 1000]}\n"
    too_large, _folder = experiment(site, tmp_path / "large.yml", LAMBDAFS_ALONE + SHORT_WRITE + axis % 30000)
    wanted, folder = experiment(site, tmp_path / "cpu.yml", LAMBDAFS_ALONE + SHORT_WRITE + axis % 2000)
    revisions = platform.revisions()
    assert "expected capacity for 20 deployments" in site.play("playbooks/experiment.yml", *too_large).text
    overridden = site.play("playbooks/experiment.yml", *wanted, "-e", "eks_openwhisk_namenode_millicpus=3000")
    assert "eks_openwhisk_namenode_millicpus is passed with -e" in overridden.text
    assert platform.revisions() == revisions
    assert site.play_until_task("playbooks/experiment.yml", 3, 0, *wanted, task="Record the start time")
    assert millicpus() == ["1000"]
    assert "cpu: 1 of 2 runs are left" in site.play("playbooks/experiment.yml", *wanted).succeeded().text
    assert millicpus() == ["3000"]
    assert [row["axis_value"] for row in table(folder / "results.csv")] == ["1000", "2000"]


@pytest.mark.long
def test_an_experiment_that_was_cut_off_goes_on_and_is_drawn(site: Site, tmp_path: Path) -> None:
    """Two systems, two operations, two numbers of clients; the kill is in λFS's second run that counts."""
    wanted, folder = experiment(site, tmp_path / "small.yml", EXPERIMENT)
    before = len(running(site, Component=CLIENTS)), len(running(site, Component=NAMENODES))
    assert site.play_until_task("playbooks/experiment.yml", 4, 0.5, *wanted, task="Start the followers")
    done = {run: run.stat().st_mtime_ns for run in folder.glob("runs/*/manifest.json")}
    assert len(done) == 3
    resumed = site.play("playbooks/experiment.yml", *wanted).succeeded()
    assert "small: 7 of 8 runs are left" in resumed.text
    assert {run: run.stat().st_mtime_ns for run in done} == done
    assert (len(running(site, Component=CLIENTS)), len(running(site, Component=NAMENODES))) == before
    rows = table(folder / "results.csv")
    systems, operations = ("lambdafs", "hopsfs"), ("write", "stat")
    found = [(row["system"], row["clients"], row["operation"]) for row in rows]
    assert found == [(one, clients, name) for one in systems for clients in "12" for name in operations]
    assert all(float(row["throughput_ops_per_s"]) > 0 and float(row["latency_p99_ms"]) > 0 for row in rows)
    assert {(row["failed_ops"], row["warmup_trials"], row["caveat"]) for row in rows} == {("0", "1", "emulated lab")}
    assert all(float(row["lifetime_usd_per_million_ops"]) >= float(row["use_usd_per_million_ops"]) for row in rows)
    assert (folder / "figure.png").read_bytes().startswith(b"\x89PNG")
    again = site.play("playbooks/experiment.yml", *wanted).succeeded()
    assert set(again.changed.values()) == {0}


def test_teardown_leaves_nothing(site: Site, platform: Platform, empty: dict[str, Any]) -> None:
    site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()
    assert account(site) == empty
    assert not (platform.state / "openwhisk").exists()
    assert not (platform.state / "kubeconfig").exists()
