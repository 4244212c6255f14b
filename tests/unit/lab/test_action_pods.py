"""The template of actions' pods, as the lab's stand-in for the invoker reads it."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.invoker import (
    FILES,
    namenode_messages,
    pod_template,
)

from lab.kubernetes import action_pods, pod_files


def pod(template: object) -> dict[str, Any]:
    text = template if isinstance(template, str) else json.dumps(template)
    environment = [{"name": "INVOKER_OPTS", "value": f"-Da='1 2' -Dwhisk.kubernetes.pod-template='{text}' -Db=$C"}]
    spec = {"containers": [{"name": "c", "image": "i", "env": environment}]}
    return {"metadata": {"name": "pod", "namespace": "one", "uid": "u"}, "spec": spec}


def test_namenodes_find_the_files_of_the_secret(tmp_path: Path) -> None:
    data = {name: base64.b64encode(name.encode()).decode() for name in FILES}
    made = pod(pod_template("r"))
    secrets = {"r-namenode-config": {"kind": "Secret", "data": data}, "r-namenode-messages": namenode_messages("r")}
    placed = pod_files.prepare(made, tmp_path, tmp_path, lambda _, name: secrets.get(name))
    found = Path(action_pods.variables(made["spec"]["containers"][0], placed)["LAMBDAFS_NAMENODE_CONF"])
    assert {path.name: path.read_text(encoding="utf-8") for path in found.iterdir()} == {name: name for name in FILES}


def test_without_the_secret_no_action_starts(tmp_path: Path) -> None:
    with pytest.raises(pod_files.Missing, match="r-namenode-config"):
        pod_files.prepare(pod(pod_template("r")), tmp_path, tmp_path, lambda _, name: None)


@pytest.mark.parametrize("text", ["{apiVersion: v1, kind: Pod}", "[]", '{"apiVersion":"v1","kind":"Secret"}'])
def test_an_invalid_template_is_reported(text: str) -> None:
    with pytest.raises(pod_files.Missing, match="pod-template"):
        pod_files.check(pod(text), lambda _, name: None)


def test_a_file_at_another_place_leaves_namenodes_without_configuration() -> None:
    template = pod_template("r")
    template["spec"]["containers"][0]["volumeMounts"][0]["mountPath"] = "/etc/hdfs-site.xml"
    container = pod(template)["spec"]["containers"][0]
    assert action_pods.variables(container, {"namenode-config": Path("x")}) == {}
