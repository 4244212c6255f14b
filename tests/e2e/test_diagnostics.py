"""Logging in, failed waits, NameNode logs and the support bundle. The tests share a deployment and run in order."""

from __future__ import annotations

import base64
import json
import re
import shlex
import shutil
import subprocess
from contextlib import contextmanager

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.lambdafs_invocation import Caller, body_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.haproxy import WEB_ACTIONS

from lab.kubernetes import node_logs
from tests.e2e.harness.faults import unreachable
from tests.e2e.harness.journals import failing
from tests.e2e.harness.leaks import VERBOSE
from tests.e2e.harness.shell import extra_vars
from tests.e2e.services.backups import DATA_NODES
from tests.e2e.services.database import MANAGER
from tests.e2e.services.diagnostics import PASSPHRASE, bundle, output, ssh
from tests.e2e.services.drivers import DRIVER, on_driver
from tests.e2e.services.experiments import SHORT_BENCHMARK
from tests.e2e.services.openwhisk import Platform
from tests.e2e.services.writers import ENSEMBLE

pytestmark = pytest.mark.e2e

ACTION_PODS = "--selector=user-action-pod=true"


@pytest.fixture(scope="module")
def site(recorded):
    recorded.play(
        "playbooks/scale.yml", "-e", "lambdafs_client_count=0 lambdafs_hopsfs_namenode_count=1", *VERBOSE
    ).succeeded()
    return recorded


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def hopsfs_namenode(site):
    """It is the only host without a name."""
    (host,) = re.findall(r"^Host (i-\w+)$", (site.state / "ssh_config").read_text(encoding="utf-8"), re.MULTILINE)
    return host


def secrets_of(site, platform):
    """Every secret of the deployment. Private keys are represented by one of their lines."""
    files = {name: (site.state / name).read_text(encoding="ascii") for name in ("ndb_password", "eks_token.json")}
    keys = [site.key, site.state / "vm_ssh_key", site.state / "openwhisk/tls.key"]
    return [
        PASSPHRASE,
        files["ndb_password"].strip(),
        *(key.rpartition(":")[2] for key in platform.keys.values()),
        *(ssh(site, host, "sudo cat /etc/zookeeper/super-password").strip() for host in ENSEMBLE),
        *(path.read_text(encoding="ascii").splitlines()[4] for path in keys),
        re.search(r"k8s-aws-v1\.[\w-]+", files["eks_token.json"])[0],
    ]


def spellings(secret):
    """The secret, and its Base64 wherever in a longer text it starts."""
    return [secret, *(base64.b64encode(secret[skip:].encode()).decode()[:-4] for skip in range(3))]


def log_in_a_namenode(site, platform, text):
    """Make a NameNode print the text. Returns its pod once the node has kept its log."""
    on_driver(site, "hdfs dfs -ls /")
    pod = platform.kubectl("get", "pods", ACTION_PODS)["items"][0]
    (nodes,) = site.state.parents[1].glob("*/*/nodes")
    node_logs.append(nodes.parent, pod["metadata"]["uid"], text)
    index = f"/api/v1/nodes/{pod['spec']['nodeName']}/proxy/logs/lambdafs/openwhisk/index"
    assert poll(lambda: pod["metadata"]["name"] in platform.run("kubectl", "get", "--raw", index), bool, 60)
    return pod["metadata"]["name"]


def test_the_commands_on_the_status_page_work(site):
    page = site.play("playbooks/status.yml").unchanged().output
    driver, _hopsfs_driver, kubectl = map(shlex.split, re.findall(r"^ +((?:ssh|kubectl) -.*)", page, re.MULTILINE))
    assert site.instance(DRIVER)[1] in output(site, *driver, "hostname --all-ip-addresses")
    assert "owdev-controller" in output(site, *kubectl)


def test_scp_works_by_host_name(site, tmp_path):
    output(site, "scp", "-F", site.state / "ssh_config", f"{MANAGER}:/etc/hostname", tmp_path)
    assert (tmp_path / "hostname").read_text(encoding="ascii") == site.ssh(site.instance(MANAGER), "cat /etc/hostname")


def test_another_vm_at_the_address_is_rejected(site):
    command = ["ssh", "-F", site.state / "ssh_config", "-o", f"HostName={site.instance(DRIVER)[1]}", MANAGER, "true"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 255 and site.instance(MANAGER)[0] in done.stderr


def test_ssh_works_through_a_bastion_from_the_users_own_configuration(site, tmp_path):
    own = shutil.copy(site.state / "ssh_config", tmp_path)
    # ssh ignores HOME, so a wrapper stands in for ~/.ssh/config. The last -F wins
    (tmp_path / "ssh").write_text(f'#!/bin/sh\nexec {shutil.which("ssh")} -F {own} "$@"\n', encoding="utf-8")
    (tmp_path / "ssh").chmod(0o700)
    variables = {"PATH": f"{tmp_path}:{site.environment['PATH']}"}
    bastion = extra_vars("lambdafs_connection=bastion", f"lambdafs_bastion=ubuntu@{DRIVER}:22")
    try:
        site.play(
            "playbooks/status.yml", "--skip-tags", "zookeeper,ndb,openwhisk", *bastion, environment=variables
        ).succeeded()
        assert ssh(site, MANAGER, "echo $SSH_CLIENT", **variables).split()[0] == site.instance(DRIVER)[1]
    finally:
        shutil.copy(own, site.state)


@pytest.mark.parametrize(
    "command",
    [
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=write"
        " -e benchmark_threads=16 -e benchmark_trials=6",
        "ansible-playbook playbooks/benchmark.yml -e benchmark_name=write -e benchmark_system=hopsfs",
    ],
    ids=["lambdafs", "hopsfs"],
)
def test_a_benchmark_stores_the_namenode_logs_of_its_run(site, platform, command):
    log_in_a_namenode(site, platform, "before-the-benchmark")
    site.shell(command, *SHORT_BENCHMARK, *VERBOSE).succeeded()
    results = max((site.state / "benchmarks").glob("2*"))
    logs = {path.stem: path.read_text(encoding="utf-8") for path in (results / "namenodes").iterdir()}
    pods = {pod["metadata"]["name"] for pod in platform.kubectl("get", "pods", ACTION_PODS)["items"]}
    assert logs and set(logs) <= ({hopsfs_namenode(site)} if "hopsfs" in command else pods)
    assert "before-the-benchmark" not in "".join(logs.values())


def test_no_namenode_logs_the_key_even_at_the_debug_level(site, platform):
    value = json.loads(body_of("at-debug-level", Caller("", 0)))["value"] | {"LOG_LEVEL": 1}
    platform.send("POST", f"{WEB_ACTIONS}namenode0", {"value": value})
    files = site.state.parents[1].glob("*/*/nodes/*/var/log/**/*.log")
    logs = "".join(path.read_text(encoding="utf-8") for path in files)
    assert "at-debug-level" in logs and "x-require-whisk-auth" in logs
    assert platform.keys["namenode"].rpartition(":")[2] not in logs


def test_no_run_so_far_has_left_a_secret(site):
    """The next tests write secrets into logs."""
    assert site.recording.leaks(site.state, site.key.parent) == []


@pytest.fixture(scope="module")
def leaky(site, platform):
    """A bundle after a NameNode, whose pod is gone, and a data node have logged secrets; that pod; the secrets."""
    secrets = secrets_of(site, platform)
    leaked = secrets[:-4] + secrets[-3:-1]  # the operator's key and token never leave the control node
    encoded = [base64.b64encode(f"{user}:{secret}".encode()).decode() for secret in leaked for user in ("", "a", "ab")]
    text = "".join(f"leak {form}\n" for form in [*leaked, *encoded])
    pod = log_in_a_namenode(site, platform, text)
    assert text in platform.run("kubectl", "--namespace=openwhisk", "logs", pod)
    platform.run("kubectl", "--namespace=openwhisk", "delete", "pod", pod)
    assert poll(lambda: not list(site.state.parents[1].glob(f"*/*/nodes/*/var/log/pods/*_{pod}_*")), bool, 60)
    ssh(site, DATA_NODES[0], f"echo {shlex.quote(text)} | sudo tee /data/ndb/ndb_99_error.log")
    return bundle(site, "-vvv"), pod, secrets


def test_the_bundle_has_every_tier_and_the_log_of_a_deleted_namenode(site, leaky):
    (files, missing, _output), pod, _secrets = leaky
    assert missing == set(), files["summary.json"]
    expected = {
        "versions.json": "ansible-core",
        "settings.json": "trial",
        "status.json": "leader",
        f"vms/{ENSEMBLE[0]}/journal/zookeeper.log": "QuorumPeer",
        f"vms/{ENSEMBLE[0]}/files/etc/zookeeper/lambdafs/zoo.cfg": "tickTime",
        f"vms/{MANAGER}/files/etc/lambdafs-ndb/config.ini": "NoOfReplicas",
        f"vms/{MANAGER}/journal/ndb-sql.log": "mysqld",
        f"vms/{DATA_NODES[0]}/files/data/ndb/ndb_99_error.log": "leak",
        f"vms/{hopsfs_namenode(site)}/journal/hopsfs-namenode.log": "NameNode",
        "kubernetes/openwhisk/events.txt": "Scheduled",
        "kubernetes/openwhisk/pods.yml": "owdev-invoker",
        "kubernetes/openwhisk/logs/owdev-controller-0/controller.log": "\n",
        "kubernetes/namenode-config/ndb-config.properties": "connectstring",
        f"kubernetes/namenodes/{pod}.log": "leak",
    }
    assert [name for name, word in expected.items() if word not in files.get(name, "")] == []


def test_the_bundle_has_no_secret_even_in_base64(leaky):
    (files, _missing, printed), _pod, secrets = leaky
    forms = [form for secret in secrets for form in spellings(secret)]
    assert [name for name, text in (files | {"output": printed}).items() if any(form in text for form in forms)] == []
    assert not re.search(r"\bevidence\W+eJ", printed), "the packed results hold the secrets"


@failing("zookeeper")
def test_a_damaged_zookeeper_server_explains_itself_and_the_documented_repair_works(site):
    damage = "echo 0 | sudo tee /data/zookeeper/version-2/currentEpoch"
    ssh(site, ENSEMBLE[1], f"sudo systemctl stop zookeeper && {damage}")
    for playbook in ("site.yml", "playbooks/verify.yml"):
        site.play(playbook, "--tags", "zookeeper", "-e", "zookeeper_quorum_timeout=20").failed(ENSEMBLE[1], "epoch")
    page = (site.checkout / "docs/troubleshooting.md").read_text(encoding="utf-8")
    ssh(site, ENSEMBLE[1], " && ".join(re.findall(r"^ +(sudo .*zookeeper.*)", page, re.MULTILINE)))
    site.shell("ansible-playbook site.yml --tags zookeeper").succeeded()


@contextmanager
def unable_to_start(site, host, unit, override):
    """The service is stopped, and cannot start because of a line in its unit."""
    directory = f"/run/systemd/system/{unit}.service.d"
    write = f"printf '[Service]\\n%s\\n' \"{override}\" | sudo tee {directory}/fault.conf"
    ssh(site, host, f"sudo systemctl stop {unit} && sudo mkdir {directory} && {write} && sudo systemctl daemon-reload")
    try:
        yield
    finally:
        ssh(site, host, f"sudo rm -r {directory} && sudo systemctl daemon-reload && sudo systemctl restart {unit}")


def test_the_wait_for_an_sql_node_that_hangs_ends(site):
    ssh(site, MANAGER, "sudo systemctl kill --signal=STOP ndb-sql")
    try:
        result = site.shell("timeout 300 ansible-playbook site.yml --tags ndb -e ndb_sql_start_timeout=10")
        result.failed(MANAGER, "ndb-sql", "Timed out")
        assert "timed out" in site.shell("timeout 300 ansible-playbook playbooks/status.yml").succeeded().text
    finally:
        ssh(site, MANAGER, "sudo systemctl kill --signal=CONT ndb-sql")


@pytest.mark.parametrize(
    ("host", "unit"), [(MANAGER, "ndb-sql"), (MANAGER, "ndb-mgmd"), (DATA_NODES[1], "ndb-datanode")]
)
@failing("ndb-*")
def test_an_ndb_node_that_does_not_start_explains_itself(site, host, unit):
    override = f"ExecStart=\n$(grep ^ExecStart= /etc/systemd/system/{unit}.service) --no-such-option"
    timeouts = extra_vars(
        f"{unit.replace('-', '_')}_start_timeout=15 ndb_mgmd_verify_timeout=5 ndb_sql_verify_timeout=5"
    )
    with unable_to_start(site, host, unit, override):
        for _run in range(2 if unit == "ndb-sql" else 1):  # the second run finds the service restarting
            site.play("site.yml", "--tags", "ndb", *timeouts).failed(host, unit, "no-such-option")
        site.play("playbooks/verify.yml", "--tags", "ndb", *timeouts).failed(host, unit, "no-such-option")


@failing("hopsfs-namenode", "ndb-sql")
def test_a_namenode_that_does_not_start_explains_itself(site):
    site.play("site.yml", "--tags", "ndb").succeeded()  # mysqld exits for good if it starts without a management server
    host = hopsfs_namenode(site)
    with unable_to_start(
        site, host, "hopsfs-namenode", "Environment=JAVA_HOME=/no-such-path HADOOP_CONF_DIR=/no-such-path"
    ):
        result = site.play("site.yml", "--tags", "driver", "-e", "hopsfs_namenode_start_timeout=15")
    result.failed(host, "/no-such-path")


@contextmanager
def hanging(site, host):
    """The VM accepts SSH connections, but the commands of Ansible never start."""
    ssh(site, host, "mkfifo hang && sed -i '1i [[ $BASH_EXECUTION_STRING = *python* ]] && read < ~/hang' .bashrc")
    try:
        yield
    finally:
        ssh(site, host, "sed -i 1d .bashrc && : <>hang && rm hang")


def test_the_bundle_of_a_broken_deployment_is_bounded_and_lists_what_it_lacks(site, tmp_path):
    damaged = tmp_path / "kubeconfig"  # a missing one would be recreated
    damaged.write_text("clusters: [\n", encoding="utf-8")
    limits = extra_vars("support_bundle_max_mb=1", "support_bundle_timeout=60", f"lambdafs_kubeconfig={damaged}")
    with unreachable(site, ENSEMBLE[0]), hanging(site, ENSEMBLE[2]):
        files, missing, _output = bundle(site, *limits)
    assert missing == {f"vms/{ENSEMBLE[0]}", f"vms/{ENSEMBLE[2]}", "kubernetes"}, files["summary.json"]
    assert sum(len(text.encode()) for text in files.values()) <= 2**20
    assert f"vms/{ENSEMBLE[1]}/journal/zookeeper.log" in json.loads(files["summary.json"])["truncated"]
