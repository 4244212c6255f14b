"""The operator's shell does not redirect Helm, Git or the Kubernetes modules, and a proxy gets no internal request."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.environment import (
    defined_environment,
    isolated,
    kubernetes_problems,
)

from tests.repository import ROOT, commit_all
from tests.unit.kubernetes_api import kubernetes_api
from tests.unit.playbook_tasks import ENTRY_POINTS, tasks_of
from tests.unit.static_hosts import play, write_inventory
from tests.web import serving

CLOSED = "http://127.0.0.1:9"
SECRETS = "/api/v1/namespaces/openwhisk/secrets"
EXTERNAL_REQUESTS = {"roles/aws_network/tasks/operator.yml"}


def tasks() -> Iterator[tuple[str, dict[str, Any]]]:
    """File and content of each task of the playbooks."""
    for name in ENTRY_POINTS:
        for task in tasks_of(ROOT / "playbooks" / f"{name}.yml"):
            yield str(task.file.relative_to(ROOT)), task.content


def task_named(name: str) -> dict[str, Any]:
    return next(content for _file, content in tasks() if content.get("name") == name)


def run_tasks(
    directory: Path, chosen: list[dict[str, Any]], variables: dict[str, Any], **shell: str
) -> tuple[int, str]:
    playbook = directory / "play.yml"
    content = {"hosts": "node", "gather_facts": False, "vars": variables, "tasks": chosen}
    playbook.write_text(json.dumps([content]), encoding="utf-8")
    return play(playbook, write_inventory(directory, {"nodes": ["node"]}), **shell)


def test_helm_uses_the_kubeconfig_and_secrets(tmp_path: Path) -> None:
    with kubernetes_api(tmp_path) as api:
        api.objects[SECRETS] = {"apiVersion": "v1", "kind": "SecretList", "items": []}
        release = {"release": "owdev", "namespace": "openwhisk", "kubeconfig": str(api.kubeconfig)}
        code, output = run_tasks(
            tmp_path,
            [
                {"ansible.builtin.import_tasks": str(ROOT / "roles/eks_openwhisk/tasks/list_release.yml")},
                {"lambdafs.cluster.helm_release": release | {"state": "absent"}},
            ],
            {
                "__lambdafs_kubeconfig": release["kubeconfig"],
                "lambdafs_openwhisk_namespace": "openwhisk",
                "lambdafs_openwhisk_release": "owdev",
            },
            HELM_DRIVER="configmap",
            HELM_KUBEAPISERVER=CLOSED,
            HELM_KUBECONTEXT="another",
            HELM_KUBETOKEN="another",
        )
    assert code == 0, output
    assert [path for path in api.requests if "/namespaces/" in path] == [SECRETS, SECRETS]


def test_git_checks_the_chart_out_and_leaves_the_operators_repository_alone(tmp_path: Path) -> None:
    source, own, checkout = tmp_path / "source", tmp_path / "own", tmp_path / "my state/chart"
    (source / "empty").mkdir(parents=True)
    (source / "empty/Chart.yaml").write_text("{apiVersion: v2, name: empty, version: 1.0.0}", encoding="ascii")
    (source / "empty/values.yaml").write_text("{}", encoding="ascii")
    commit_all(source)
    subprocess.run(["git", "init", "--quiet", own], check=True)
    before = sorted(own.rglob("*"))
    render = {"release": "owdev", "chart": "empty", "kubernetes_version": "1.34", "git": "mirror:chart"}
    code, output = run_tasks(
        tmp_path,
        [task_named("Check out the OpenWhisk Helm chart"), {"lambdafs.cluster._openwhisk_images_info": render}],
        {
            "__eks_openwhisk_chart_git": "mirror:chart",
            "eks_openwhisk_chart_git_version": "HEAD",
            "__eks_openwhisk_checkout": str(checkout),
        },
        GIT_DIR=str(own / ".git"),
        GIT_WORK_TREE=str(own),
        GIT_INDEX_FILE=str(own / ".git/index"),
        GIT_ALLOW_PROTOCOL="file",
        GIT_CONFIG_COUNT="1",
        GIT_CONFIG_KEY_0=f"url.{source}.insteadOf",
        GIT_CONFIG_VALUE_0="mirror:chart",
    )
    assert code == 0, output
    assert (checkout / "empty/Chart.yaml").is_file()
    assert sorted(own.rglob("*")) == before


def test_no_task_starts_helm_or_git_with_the_operators_environment() -> None:
    direct = re.compile(r"'(ansible\.builtin\.git|kubernetes\.core\.helm\w*)':|builtin\.command': [^\[]*\['(helm|git)'")
    assert {file for file, content in tasks() if direct.search(str(content))} == set()


def test_proxies_certificates_and_credentials_are_kept() -> None:
    names = (
        *("https_proxy", "NO_PROXY", "SSL_CERT_FILE", "AWS_PROFILE", "VAULT_TOKEN", "SSH_AUTH_SOCK", "DOCKER_CONFIG"),
        *("HELM_REGISTRY_CONFIG", "HELM_REPOSITORY_CONFIG", "GIT_SSL_CAINFO", "GIT_SSH_COMMAND", "GIT_ASKPASS"),
    )
    shell = dict.fromkeys(names, "value")
    assert defined_environment(shell | {"HELM_UNKNOWN": "1", "GIT_CONFIG": "1"}) == shell | {"GIT_TERMINAL_PROMPT": "0"}


def test_the_environment_is_restored(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HELM_DRIVER", "sql")
    before = dict(os.environ)
    with isolated():
        assert "HELM_DRIVER" not in os.environ
    assert os.environ == before


def test_variables_that_override_the_kubeconfig_are_rejected(tmp_path: Path) -> None:
    code, output = play("playbooks/status.yml", write_inventory(tmp_path, {}), K8S_AUTH_HOST=CLOSED)
    assert code != 0
    assert "run unset K8S_AUTH_HOST" in output
    inventory = write_inventory(tmp_path, {})
    _code, output = play("playbooks/status.yml", inventory, "-e", "lambdafs_eks=false", K8S_AUTH_HOST=CLOSED)
    assert "K8S_AUTH_HOST" not in output
    assert (
        kubernetes_problems(
            ["K8S_AUTH_KUBECONFIG", "K8S_AUTH_VERIFY_SSL", "K8S_AUTH_PROXY", "K8S_AUTH_NO_PROXY", "KUBECONFIG"]
        )
        == []
    )


def test_the_health_check_of_zookeeper_bypasses_a_proxy(tmp_path: Path) -> None:
    (tmp_path / "metrics").write_text("znode_count 5\n", encoding="ascii")
    check = task_named("Check the metrics endpoint")
    with serving(tmp_path) as url:
        variables = {"zookeeper_metrics": True, "zookeeper_metrics_port": url.rpartition(":")[2]}
        variables["__lambdafs_listen_address"] = ""
        code, output = run_tasks(tmp_path, [check], variables, http_proxy=CLOSED, no_proxy="", NO_PROXY="")
    assert code == 0, output


def test_only_requests_to_the_internet_use_a_proxy() -> None:
    requests = [(file, content["ansible.builtin.uri"]) for file, content in tasks() if "ansible.builtin.uri" in content]
    assert {file for file, options in requests if options.get("use_proxy") != "false"} == EXTERNAL_REQUESTS


@pytest.mark.parametrize("uses_inventory", [True, False])
def test_a_profile_with_mfa_gets_one_message_and_no_prompt(tmp_path, monkeypatch, uses_inventory) -> None:
    config = tmp_path / "config"
    role = "role_arn = arn:aws:iam::123456789012:role/example"
    config.write_text(
        f"[profile work]\n{role}\nsource_profile = mfa\nregion = eu-west-1\n"
        f"[profile mfa]\n{role}\nsource_profile = keys\nmfa_serial = arn:aws:iam::123456789012:mfa/me\n"
        "[profile keys]\naws_access_key_id = testing\naws_secret_access_key = testing\n",
        encoding="utf-8",
    )
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    sources = ["-i", "inventory/lambdafs.aws_ec2.yml"] * uses_inventory
    shell = {"AWS_CONFIG_FILE": str(config), "AWS_PROFILE": "work"}
    code, output = play("playbooks/start.yml", write_inventory(tmp_path, {}), *sources, **shell)
    assert code and "export_credentials.py" in output and "AWS_REGION=eu-west-1" in output
    assert "Enter MFA code" not in output
