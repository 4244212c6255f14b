"""A restore deletes the pods of actions, of which some are terminating already."""

from __future__ import annotations

import json

import yaml

from tests.repository import ROOT
from tests.unit.kubernetes_api import kubernetes_api
from tests.unit.static_hosts import play, write_inventory

PODS = "/api/v1/namespaces/default/pods"


class Pods(dict):
    """The objects of an API, where the first pod ends right after it was listed."""

    def __getitem__(self, path):
        if path != PODS:
            return super().__getitem__(path)
        items = [one for name, one in self.items() if name.startswith(f"{PODS}/")]
        self.pop(f"{PODS}/terminating", None)
        return {"apiVersion": "v1", "kind": "PodList", "items": items}


def test_a_pod_that_ends_before_it_is_deleted_does_not_stop_a_restore(tmp_path):
    tasks = yaml.safe_load((ROOT / "roles/backup/tasks/block_namenodes.yml").read_text(encoding="utf-8"))
    (task,) = [one for block in tasks for one in block.get("block", []) if one["name"].startswith("Delete the action")]
    with kubernetes_api(tmp_path) as api:
        resource = {"name": "pods", "kind": "Pod", "namespaced": True, "verbs": ["list", "delete"]}
        api.objects = Pods(api.objects | {PODS: None})
        api.objects["/apis"] = {"kind": "APIGroupList", "groups": []}
        api.objects["/api/v1"] = {"kind": "APIResourceList", "resources": [resource]}
        for name in ("terminating", "running"):
            api.objects[f"{PODS}/{name}"] = {"kind": "Pod", "metadata": {"name": name, "namespace": "default"}}
        settings = {
            "__lambdafs_kubeconfig": str(api.kubeconfig),
            "lambdafs_openwhisk_namespace": "default",
            "lambdafs_openwhisk_release": "owdev",
        }
        playbook = tmp_path / "delete.yml"
        playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "vars": settings, "tasks": [task]}]))
        code, output = play(playbook, write_inventory(tmp_path, {"control": ["here"]}), TMPDIR=str(tmp_path))
    assert code == 0, output
    assert f"{PODS}/terminating" in api.requests
    assert f"{PODS}/running" not in api.objects
