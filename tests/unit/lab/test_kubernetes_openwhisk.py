"""The lab's OpenWhisk fails where the real one does."""

from __future__ import annotations

from email.message import Message
from pathlib import Path
from typing import Any, cast

import pytest

from lab.kubernetes import action_pods
from lab.kubernetes.api import Api, Object
from lab.kubernetes.openwhisk import OpenWhisk
from lab.openwhisk.errors import ApiError
from lab.openwhisk.release import ACTION_PODS, ReleaseState
from lab.openwhisk.request import Request

WAITS = {"controller": ["etcd"], "scheduler": ["etcd"], "invoker": ["controller"], "nginx": ["controller"]}


class Cluster:
    """Pods that become ready when they may start, and the requests of the API that the emulation makes."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.pods: dict[str, Object] = {}
        self.service = "service"
        self.deleted: list[str] = []
        self.created = 0
        (directory / "volume").mkdir()
        self.openwhisk = OpenWhisk(cast(Api, self), directory, "", lambda _: {"database-storage": directory / "volume"})

    def get(self, _path: str) -> Object:
        """The controller's Service, or the queue's ConfigMap."""
        return {"metadata": {"uid": self.service}, "data": {"haproxy.cfg": ""}}

    def delete(self, path: str) -> None:
        self.deleted.append(path.rpartition("/")[2])

    def replace(self, *components: str, **metadata: Any) -> None:
        for component in components:
            self.created += 1
            labels = {"name": f"r-{component}", "release": "r"}
            self.pods[component] = {
                "metadata": {
                    "name": component,
                    "namespace": "n",
                    "uid": str(self.created),
                    "labels": labels,
                    **metadata,
                },
                "spec": {
                    "nodeName": "node",
                    "initContainers": [{"name": f"wait-for-{name}"} for name in WAITS.get(component, [])],
                    "containers": [{"env": [{"name": "DB_HOST"}]}],
                },
            }
            for _round in range(2):
                self.openwhisk.update(list(self.pods.values()), self.openwhisk.action_pod_directories())
                if self.openwhisk.may_start(self.pods[component]):
                    self.pods[component]["status"] = {
                        "phase": "Running",
                        "conditions": [{"type": "Ready", "status": "True"}],
                    }

    def invoke(self) -> int:
        request = Request("POST", ["api", "v1", "web", "n", "default", "a"], {}, Message(), 0, bytearray)
        try:
            ReleaseState.load(self.directory).check(request)
        except ApiError as error:
            return error.status
        return 200


@pytest.fixture
def cluster(tmp_path: Path) -> Cluster:
    installed = Cluster(tmp_path)
    installed.replace("etcd", "couchdb", "init-couchdb", *WAITS)
    assert installed.invoke() == 200
    return installed


def test_every_client_of_a_restarted_etcd_needs_a_restart(cluster: Cluster) -> None:
    for component in ("etcd", "controller", "scheduler"):
        cluster.replace(component)
        assert cluster.invoke() == 400
    cluster.replace("invoker")
    assert cluster.invoke() == 200


def test_an_invoker_that_started_before_the_database_was_initialized_stays_unhealthy(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path)
    cluster.replace("etcd", "couchdb", *WAITS)
    assert cluster.invoke() == 401
    cluster.replace("init-couchdb")
    assert cluster.invoke() == 400
    cluster.replace("invoker")
    assert cluster.invoke() == 200


def test_nginx_keeps_the_address_of_a_deleted_service(cluster: Cluster) -> None:
    cluster.service = "another"
    cluster.replace("kafka")
    assert cluster.invoke() == 502
    cluster.replace("nginx")
    assert cluster.invoke() == 200


def test_an_action_pod_ends_with_its_invoker(cluster: Cluster) -> None:
    cluster.replace("action", annotations={action_pods.INVOKER: cluster.pods["invoker"]["metadata"]["uid"]})
    directory = cluster.directory / ACTION_PODS / cluster.pods["action"]["metadata"]["uid"]
    directory.mkdir(parents=True)
    cluster.replace("invoker")
    assert set(cluster.deleted) == {"action"}
    assert directory.exists()
    del cluster.pods["action"]
    cluster.replace("kafka")
    assert not directory.exists()


def test_without_the_scheduler_only_the_controller_needs_the_database_at_startup(tmp_path):
    cluster = Cluster(tmp_path)
    cluster.replace("etcd", "couchdb", "controller", "invoker", "nginx", "init-couchdb", "invoker")
    assert cluster.invoke() == 400
    cluster.replace("controller")
    assert cluster.invoke() == 200
