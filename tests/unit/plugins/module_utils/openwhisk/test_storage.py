"""Where OpenWhisk's volumes are stored, how a database gets its first one, and their removal."""

from __future__ import annotations

import base64
import json
import subprocess
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.merging import merged
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.manifest import by_key, parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.node_volumes import (
    NODE_CLASS,
    VOLUMES,
    delete_released_volumes,
    volumes_for,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.identity import Deployment
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.log_keeper import log_keeper
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.storage import read_storage, storage_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.uninstall import uninstall

from tests.unit.plugins.module_utils.helm.test_values import settings
from tests.unit.plugins.module_utils.openwhisk.test_own_cluster import node
from tests.unit.plugins.module_utils.openwhisk.test_queue import render, values_of

NODES, CLASSES = "/api/v1/nodes", "/apis/storage.k8s.io/v1/storageclasses"
DEFAULT = {"metadata": {"name": "local-path", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}
KEEPER = log_keeper(settings(image_registry="", image_digests={}), "", 1, {})
CLAIMS = (
    "owdev-couchdb-pvc",
    "owdev-kafka-pvc-owdev-kafka-0",
    "owdev-zookeeper-pvc-data",
    "owdev-zookeeper-pvc-datalog",
    "owdev-zookeeper-pvc-datalog-owdev-zookeeper-2",
)
CHART_DATA = {
    "_all_dbs": [
        "_replicator",
        "_users",
        "ow_kube_couchdb_initialized_marker",
        "test_activations",
        "test_subjects",
        "test_whisks",
    ],
    "_replicator": ["_design/_replicator"],
    "test_whisks": ["_design/whisks", "whisk.system/invokerHealthTestAction0", "whisk.system/namenode10"],
    "test_subjects": ["_design/subjects", "guest", "whisk.system"],
    "test_subjects/guest": ["guest"],
    "test_subjects/whisk.system": ["whisk.system"],
}


class Cluster(SimpleNamespace):
    """A `Release` whose collections are lists. A pod's script runs at once, with `root` as its node's file system."""

    def __init__(self, nodes=None, root=None, **objects):
        found = {NODES: [node(1), node(2, memory="128Gi")] if nodes is None else nodes, **objects}
        super().__init__(name="owdev", namespace="openwhisk", objects=found, root=root, data=CHART_DATA)

    def select(self, path, _selector):
        return list(self.objects.get(path, []))

    def get(self, path):
        collection, _, name = path.rpartition("/")
        return next((one for one in self.select(collection, "") if one["metadata"]["name"] == name), None)

    def read(self, path, **_options):
        raise KubernetesError(path, 404)

    def delete(self, path, item, **_options):
        self.objects[path].remove(item)

    def create(self, path, item):
        (container,), (volume,) = item["spec"]["containers"], item["spec"]["volumes"]
        parent = self.root / item["spec"]["nodeName"] / volume["hostPath"]["path"].lstrip("/")
        parent.mkdir(parents=True, exist_ok=True)
        (mount,) = container["volumeMounts"]
        assert container["command"][4] == mount["mountPath"]
        done = subprocess.run([*container["command"][:4], parent, *container["command"][5:]], check=False)
        status = {"phase": "Failed" if done.returncode else "Succeeded"}
        pod = {**item, "metadata": {"name": f"pod{len(self.select(path, ''))}"}, "status": status}
        self.objects.setdefault(path, []).append(pod)
        return pod

    def proxy(self, _pod, path, _body=None, cookie=""):
        if self.data is None:
            raise KubernetesError("HTTP 503")
        if path.endswith("/_all_docs"):
            return {"rows": [{"id": name} for name in self.data[path.partition("/")[0]]]}, cookie
        found = self.data.get(path)
        return ({"namespaces": [{"name": name} for name in found]} if "/" in path else found), cookie

    forward = proxy


def plan_of(cluster, on_aws=False, record="{}", key="key", **changes):
    defaults = {"persistence": True, "storage_class": "", "k8s": {}, "affinity": values_of()["affinity"]}
    given = {**defaults, **changes, "on_aws": on_aws, "record": record, "key": key, "keeper": KEEPER}
    names = {"kubeconfig": "", "namespace": "openwhisk", "release": "owdev", "prefix": "namenode"}
    return storage_plan(read_storage(cluster), given | names)


def claim(storage_class):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    metadata = {"name": "owdev-couchdb-pvc"}
    return {"kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec | {"storageClassName": storage_class}}


def installed(root=None):
    """A cluster after a first run, and the plan of that run."""
    cluster = Cluster(root=root)
    plan = plan_of(cluster)
    volumes = volumes_for(json.dumps(claim(NODE_CLASS)), "owdev", "openwhisk", plan["place"])
    cluster.objects |= {VOLUMES: volumes, "persistentvolumeclaims": [claim(NODE_CLASS)]}
    return cluster, plan


def test_without_a_default_class_every_claim_gets_a_directory_of_one_node(tmp_path):
    plan = plan_of(Cluster())
    manifest = render(tmp_path, merged(values_of(), plan["chart_values"]))
    volumes = {
        one["spec"]["claimRef"]["name"]: one["spec"]
        for one in volumes_for(manifest, "owdev", "openwhisk", plan["place"])
    }
    assert volumes.keys() == {"owdev-couchdb-pvc", "owdev-kafka-pvc-owdev-kafka-0"}
    wanted = by_key(parse(manifest))["PersistentVolumeClaim", "owdev-couchdb-pvc"]["spec"]
    volume = volumes["owdev-couchdb-pvc"]
    assert (volume["storageClassName"], volume["capacity"]) == (
        wanted["storageClassName"],
        wanted["resources"]["requests"],
    )
    assert volume["hostPath"]["path"] == f"{plan['place']['directory']}/owdev-couchdb-pvc"
    assert "node2" in json.dumps(volume["nodeAffinity"])


@pytest.mark.parametrize(
    ("objects", "changes", "expected"),
    [
        ({CLASSES: [DEFAULT]}, {}, False),
        ({CLASSES: [DEFAULT]}, {"storage_class": NODE_CLASS}, True),
        ({CLASSES: [{"metadata": {"name": "fast"}}]}, {}, True),
        ({}, {"storage_class": "fast"}, False),
        ({}, {"persistence": False}, False),
        ({}, {"k8s": {"persistence": {"enabled": False}}}, False),
        ({}, {"on_aws": True}, False),
        ({"persistentvolumeclaims": [claim("once-the-default")]}, {}, False),
    ],
)
def test_a_storage_class_comes_before_a_node(objects, changes, expected):
    plan = plan_of(Cluster(**objects), **changes)
    assert plan["problems"] == []
    assert bool(plan["place"]) is expected
    assert bool(plan["objects"]) is expected
    assert ("volumes" in plan["record"]) is expected


def test_the_volumes_stay_when_the_cluster_changes():
    cluster, first = installed()
    cluster.objects |= {CLASSES: [DEFAULT], NODES: [node(2, ready=False), node(3, memory="1Ti")]}
    assert plan_of(cluster, record=first["record"]) == first == plan_of(cluster)


@pytest.mark.parametrize(
    "larger",
    [{"ready": False}, {"cordoned": True}, {"taint": "gpu"}, {"arch": "arm64"}, {"role": "invoker"}],
)
def test_an_unsuitable_node_gets_no_volumes(larger):
    assert plan_of(Cluster([node(1, memory="1Ti", **larger), node(2)]))["place"]["node"] == "node2"


@pytest.mark.parametrize(("value", "is_usable"), [("core", True), ("invoker", False)])
def test_only_the_taint_of_a_core_node_is_tolerated(value, is_usable):
    tainted = node(1) | {"spec": {"taints": [{"key": "openwhisk-role", "value": value, "effect": "NoSchedule"}]}}
    plan = plan_of(Cluster([tainted]))
    assert bool(plan["place"]) == is_usable
    assert (not plan["problems"]) == is_usable


def test_a_node_that_has_left_is_named_with_its_volumes():
    cluster, _plan = installed()
    cluster.objects[NODES] = [node(1)]
    (problem,) = plan_of(cluster)["problems"]
    assert "node2" in problem and "pvc/owdev-couchdb-pvc pv/openwhisk.owdev-couchdb-pvc " in problem


@pytest.mark.parametrize("nodes", [[node(1), node(2)], [node(1)]])
def test_the_directory_that_another_deployment_has_left_is_not_used(nodes):
    cluster, first = installed()
    cluster.objects["persistentvolumeclaims"] = []  # as after the deletion of the namespace
    assert plan_of(cluster)["place"] == first["place"]
    cluster.objects[NODES] = nodes
    assert plan_of(cluster, key="another") == plan_of(Cluster(nodes), key="another")


def test_only_our_volumes_without_a_claim_are_recreated():
    cluster, plan = installed()
    (ours,) = cluster.objects[VOLUMES]
    (other_namespace,) = volumes_for(json.dumps(claim(NODE_CLASS)), "owdev", "other", plan["place"])
    foreign = ours | {"metadata": {"name": "theirs"}}
    kept = [
        ours | {"status": {"phase": "Bound"}},
        *(one | {"status": {"phase": "Released"}} for one in (other_namespace, foreign)),
    ]
    cluster.objects[VOLUMES] = [ours | {"status": {"phase": "Released"}}, *kept]
    delete_released_volumes(cluster, 5)
    assert cluster.objects[VOLUMES] == kept


def without_volume(data):
    """A cluster with the CouchDB of 0.10.0."""
    running = {"state": {"running": {"startedAt": "2027-01-01T00:00:00+00:00"}}}
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": [running]}
    login = dict.fromkeys(("db_username", "db_password"), base64.b64encode(b"admin"))
    pod = {"metadata": {"name": "couchdb"}, "spec": {}, "status": status}
    cluster = Cluster(pods=[pod], secrets=[{"metadata": {"name": "owdev-db.auth"}, "data": login}])
    cluster.data = data
    return cluster


@pytest.mark.parametrize("data", [CHART_DATA, {"_all_dbs": []}])
def test_a_database_that_a_run_restores_gets_a_volume(data):
    plan = plan_of(without_volume(data))
    assert (plan["problems"], plan["place"]["node"]) == ([], "node2")


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("test_whisks", "whisk.system/namenode0-copy"),
        ("test_whisks", "guest/namenode0"),
        ("test_subjects", "alice"),
        ("test_subjects/guest", "course"),
        ("_all_dbs", "notes"),
        ("_all_dbs", "saved_activations"),
        ("_replicator", "nightly-copy"),
    ],
)
def test_a_database_with_anything_of_a_user_is_not_emptied(path, name):
    cluster = without_volume(CHART_DATA | {path: [*CHART_DATA[path], name]})
    (problem,) = plan_of(cluster)["problems"]
    assert name in problem and "eks_openwhisk_persistence" in problem
    assert plan_of(cluster, persistence=False)["problems"] == []


def test_a_database_that_cannot_be_read_is_not_emptied():
    (problem,) = plan_of(without_volume(None))["problems"]
    assert "HTTP 503" in problem


@pytest.fixture
def stored(tmp_path):
    """A cluster whose release is gone, the record of its volumes, and their directory."""
    cluster = Cluster(root=tmp_path)
    plan = plan_of(cluster)
    (job,) = plan["objects"]
    cluster.delete("pods", cluster.create("pods", job["spec"]["template"]))
    (directory,) = tmp_path.glob("node2/var/lib/*")
    for name in CLAIMS:
        (directory / name).mkdir()
        (directory / name / "data").touch()
    return cluster, json.loads(plan["record"]), directory


def remove(cluster, record, check_mode=False):
    return uninstall(cluster, Deployment("key", b"", record), KEEPER, 5, check_mode)


def test_only_root_can_read_the_volumes(stored):
    assert stored[2].stat().st_mode & 0o777 == 0o700


def test_the_teardown_deletes_the_recorded_directory_and_no_other(stored):
    cluster, record, directory = stored
    other = directory.with_name(plan_of(cluster, key="another")["place"]["directory"].rpartition("/")[2])
    other.mkdir()
    (other / "database").touch()
    (directory / CLAIMS[0] / "link").symlink_to(other)
    assert directory.name in str(remove(cluster, record, check_mode=True).removed) and directory.exists()
    assert remove(cluster, record).volumes == []
    assert sorted(directory.parent.rglob("*")) == [other, other / "database"]
    assert remove(cluster, record).remaining == []


@pytest.mark.parametrize("name", ["notes", ".notes", "owdev-couchdb-pvc.bak", "owdev-couchdb-pvc-2027-01-1"])
def test_a_users_file_beside_the_volumes_stays(stored, name):
    cluster, record, directory = stored
    (directory / name).touch()
    assert directory.name in str(remove(cluster, record).remaining)
    assert list(directory.iterdir()) == [directory / name]


@pytest.mark.parametrize("name", ["", CLAIMS[0]])
def test_volumes_that_were_moved_keep_their_link_and_are_named(stored, name):
    cluster, record, directory = stored
    link = directory / name
    link.symlink_to(link.rename(cluster.root / "disk"))
    result = remove(cluster, record)
    assert (result.removed, result.volumes) == ([], record["volumes"])
    assert (directory / CLAIMS[0] / "data").exists()


@pytest.mark.parametrize("nodes", [[node(2, ready=False)], [node(1)]])
def test_the_volumes_of_an_unreachable_node_are_named_and_stay_recorded(stored, nodes):
    cluster, record, directory = stored
    cluster.objects[NODES] = nodes
    result = remove(cluster, record)
    assert result.volumes == record["volumes"]
    assert directory.name in str(result.remaining)
    assert directory.exists()


@pytest.mark.parametrize("check_mode", [True, False])
@pytest.mark.parametrize("name", ["", "..", "mysql", "lambdafs-openwhisk-0123456789abcdef"])
def test_an_edited_record_deletes_nothing(stored, name, check_mode):
    cluster, _record, directory = stored
    (directory.parent / name / "owdev-couchdb-pvc").mkdir(parents=True)
    before = set(cluster.root.rglob("*"))
    result = remove(cluster, {"volumes": [{"node": "node2", "directory": f"/var/lib/{name}"}]}, check_mode)
    assert (result.removed, set(cluster.root.rglob("*"))) == ([], before)
    (remaining,) = result.remaining
    assert f"/var/lib/{name}" in remaining and "delete" not in remaining
