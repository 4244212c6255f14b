"""Outputs on the control node replace what the collection has written, and nothing else."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import KINDS
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.response_cache import load
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.outputs import is_foreign, kubeconfig_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.software import publishing
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.bundle import BundleError
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import status_report

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles

CLUSTER = {
    "lambdafs_region": "eu-west-1",
    "lambdafs_eks_cluster_name": "ours",
    "__aws_eks_live": {"endpoint": "https://127.0.0.1:9", "certificate_authority": {"data": "AAAA"}},
}


@pytest.fixture(scope="module")
def kubeconfig():
    return Roles("settings", "aws_eks", **CLUSTER).render("aws_eks", "kubeconfig.yml.j2")


def accepts(directory, text, region="eu-west-1"):
    (directory / "config").write_text(text)
    return not kubeconfig_problems(str(directory / "config"), str(directory / "state"), region, "ours")


def test_our_kubeconfig_stays_ours_after_kubectl_has_set_a_namespace(tmp_path, kubeconfig):
    assert accepts(tmp_path, kubeconfig)
    config = yaml.safe_load(kubeconfig)
    config["contexts"][0]["context"]["namespace"] = "openwhisk"
    config["users"][0]["user"]["exec"]["command"] = "aws"  # as before the token helper
    assert accepts(tmp_path, yaml.safe_dump(config))


@pytest.fixture
def update_kubeconfig(tmp_path):
    """Runs the AWS CLI's command on the file, against an EKS API that has a cluster of each name."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            name = self.path.rpartition("/")[2]
            cluster = {
                "name": name,
                "arn": f"arn:aws:eks:eu-west-1:123456789012:cluster/{name}",
                "status": "ACTIVE",
                "endpoint": f"https://127.0.0.1:{9 if name == 'ours' else 10}",
                "certificateAuthority": {"data": "AAAA"},
            }
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps({"cluster": cluster}).encode())

    def run(text, *arguments):
        (tmp_path / "config").write_text(text)
        environment = {
            "HOME": str(tmp_path),
            "KUBECONFIG": str(tmp_path / "config"),
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}",
        }
        command = [sys.executable, "-m", "awscli", "eks", "update-kubeconfig", "--region", "eu-west-1", *arguments]
        subprocess.run(command, env=environment, check=True)
        return (tmp_path / "config").read_text()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield run
        server.shutdown()


def test_the_aws_cli_may_add_our_cluster_to_our_kubeconfig(tmp_path, kubeconfig, update_kubeconfig):
    updated = update_kubeconfig(kubeconfig, "--name", "ours")
    assert accepts(tmp_path, updated)
    assert not accepts(tmp_path, updated.replace("127.0.0.1:9", "127.0.0.1:10", 1)), "that name in another account"
    assert not accepts(tmp_path, update_kubeconfig("", "--name", "ours")), "the user's own file"


def test_a_kubeconfig_in_the_state_directory_with_another_cluster_must_be_moved(
    tmp_path, kubeconfig, update_kubeconfig
):
    update_kubeconfig(kubeconfig, "--name", "theirs")
    (problem,) = kubeconfig_problems(str(tmp_path / "config"), str(tmp_path), "eu-west-1", "ours")
    assert "move the file away" in problem


def test_our_kubeconfig_stays_ours_with_a_renamed_context(tmp_path, kubeconfig):
    config = yaml.safe_load(kubeconfig)
    config["current-context"] = config["contexts"][0]["name"] = "short"
    assert accepts(tmp_path, yaml.safe_dump(config))
    config["contexts"][0]["context"]["cluster"] = "in-another-file"
    assert not accepts(tmp_path, yaml.safe_dump(config))


def test_two_joined_kubeconfigs_are_not_ours(tmp_path, kubeconfig):
    assert not accepts(tmp_path, kubeconfig.replace('"ours"', '"theirs"') + kubeconfig)


@pytest.mark.parametrize("section", ["clusters", "contexts", "users"])
def test_a_kubeconfig_with_another_entry_is_not_ours(tmp_path, kubeconfig, section):
    assert not accepts(tmp_path, kubeconfig.replace(f"\n{section}:\n", f"\n{section}:\n  - name: production\n"))


def test_the_kubeconfig_of_another_deployment_is_not_ours(tmp_path, kubeconfig):
    assert not accepts(tmp_path, kubeconfig, region="us-east-1")
    assert not accepts(tmp_path, kubeconfig.replace('"ours"', '"theirs"'))


@pytest.mark.parametrize("content", [b"{", b"\xff\0", b"# Ansible managed\nglobal: {}\n", b'{"cluster": "mine"}'])
def test_a_matching_name_is_not_ownership(tmp_path, content):
    for name in (
        "alerts.yml",
        "dashboard.json",
        "groups.json",
        "kubeconfig",
        "prometheus.yml",
        "status.html",
        "status.json",
    ):
        assert not is_foreign(tmp_path / name)
        (tmp_path / name).write_bytes(content)
        assert is_foreign(tmp_path / name)
    assert is_foreign(tmp_path, "experiment")


def test_what_the_roles_write_is_ours(tmp_path):
    hosts = {
        "groups": {"all": ["a"], "aws_ec2": ["a"], "zookeeper": ["a"]},
        "hostvars": {"a": {"private_ip_address": "127.0.0.1"}},
    }
    report = status_report({kind.name: [] for kind in KINDS}, "ours", "eu-west-1")
    roles = Roles("settings", "deployment_metrics", "experiment", report=report, **hosts)
    written = {
        "alerts.yml": roles.render("deployment_metrics", "alerts.yml.j2"),
        "dashboard.json": (ROOT / "roles/deployment_metrics/files/dashboard.json").read_text(encoding="utf-8"),
        "experiment.json": "{}",
        "groups.json": roles.value("__experiment_groups_found | to_nice_json"),
        "prices.json": json.dumps(load(None, "eu-west-1", 0, "prices")),
        "prometheus.yml": roles.render("deployment_metrics", "prometheus.yml.j2"),
        "status.html": roles.value("report | lambdafs.cluster._status_html('now')"),
        "status.json": roles.value("report | to_nice_json"),
    }
    for name, text in written.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert [name for name in written if is_foreign(tmp_path / name)] == []
    assert not is_foreign(tmp_path, "experiment")


def test_an_export_replaces_only_the_files_of_a_bundle(tmp_path):
    (tmp_path / "jdk.tar.gz").write_text("mine")
    archives = {"jdk.tar.gz": f"sha256:{'1' * 64}"}
    with pytest.raises(BundleError, match="software_export_dir"):
        publishing.plan(tmp_path, archives)
    (tmp_path / "SHA256SUMS").write_text(f"{'0' * 64}  jdk.tar.gz\n")
    assert publishing.plan(tmp_path, archives).outdated == ["jdk.tar.gz"]


def test_roles_keep_the_files_and_the_mode_of_a_directory_of_the_user(tmp_path):
    mine = tmp_path / "mine"
    mine.mkdir()
    mine.chmod(0o751)
    for name in ("kubeconfig", "prometheus.yml"):
        (mine / name).write_text("mine")

    def role(name, part):
        return {"ansible.builtin.import_role": {"name": f"lambdafs.cluster.{name}", "tasks_from": part}}

    def rejected(task):
        return {"block": [task], "rescue": [{"ansible.builtin.meta": "noop"}]}

    deletion = yaml.safe_load((ROOT / "roles/teardown/tasks/state_files.yml").read_text(encoding="utf-8"))[-1]
    tasks = [
        role("ndb_mgmd", "save_config"),
        rejected(role("deployment_metrics", "files")),
        role("teardown", "kubernetes"),
        deletion,
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    given = {
        "lambdafs_state_dir": "~/mine",
        "deployment_metrics_dir": "mine",
        "__ndb_mgmd_content": "[ndbd]",
        "teardown_state_files": ["kubeconfig", "ndb_config.ini"],
    }
    done = subprocess.run(
        ["ansible-playbook", "-i", "other,", "play.yml", "-e", json.dumps(given)],
        cwd=tmp_path,
        env=os.environ
        | {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "HOME": str(tmp_path), "LAMBDAFS_ACCELERATOR": "off"},
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert all(
        word in done.stdout for word in ("changed=2", "set lambdafs_kubeconfig", "set deployment_metrics_dir")
    ), done.stdout
    assert {file.name: file.read_text() for file in mine.iterdir()} == {"kubeconfig": "mine", "prometheus.yml": "mine"}
    assert mine.stat().st_mode & 0o777 == 0o751
