"""OpenWhisk on a Kubernetes cluster that the user runs: what is in the way, identity, repair and removal.

The tests of this module share one cluster, and run in the order in which they stand.
"""

from __future__ import annotations

import base64
import json
import ssl
from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from lab.kubernetes import action_pods, node_logs
from lab.kubernetes.api import path_of
from lab.openwhisk import couchdb
from lab.openwhisk.release import ReleaseState
from lab.openwhisk.store import stored_names
from lab.own_machines import control_network, report_node_addresses
from tests.e2e.harness.result import Task
from tests.e2e.own.own_cluster import INSTALL, own_cluster

pytestmark = pytest.mark.e2e

POD_SECURITY = "pod-security.kubernetes.io/enforce"
# The chart's default is taken
SETTINGS = {"eks_openwhisk_values": {"nginx": {"httpsNodePort": 31002}}}
# The default of 0.10.0
WITHOUT_VOLUMES = SETTINGS | {"eks_openwhisk_persistence": False}
OWN_ACTION = "/api/v1/namespaces/_/actions/thesis"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with own_cluster(tmp_path_factory.mktemp("cluster")) as found:
        yield found


def set_ready(cluster, node, status):
    conditions = [{"type": "Ready", "status": status}]
    cluster.api.patch(f"{path_of('api/v1/nodes', name=node)}/status", {"status": {"conditions": conditions}})


def log_directory(cluster, node):
    return node_logs.directory(cluster.plane.directory, node) / "lambdafs"


def volume_directories(cluster):
    return list(cluster.plane.directory.glob("nodes/*/var/lib/*"))


def send(cluster, method, path, body=None):
    """The status of a request to the API, whose certificate is checked."""
    address = cluster.kubectl("get node kube1 --output=jsonpath={.status.addresses[0].address}")
    key = base64.b64encode(json.loads((cluster.state / "keys.json").read_bytes())["system"].encode()).decode()
    headers = {"Authorization": f"Basic {key}", "Content-Type": "application/json"}
    request = Request(f"https://{address}:31002{path}", body and json.dumps(body).encode(), headers, method=method)
    trust = HTTPSHandler(context=ssl.create_default_context(cafile=cluster.state / "tls.crt"))
    with build_opener(ProxyHandler({}), trust).open(request, timeout=60) as response:
        return response.status


def add_own_action(cluster):
    send(cluster, "PUT", OWN_ACTION, {"exec": {"kind": "nodejs:default", "code": "function main() {}"}})


def has_own_action(cluster):
    return "whisk.system/thesis" in stored_names(cluster.plane.directory / "couchdb")


def restart_couchdb(cluster):
    cluster.kubectl("delete pod --selector=name=owdev-couchdb")
    cluster.kubectl("rollout status deployment owdev-couchdb")


def test_everything_in_the_way_is_reported_before_the_first_change(cluster):
    cluster.kubectl("create service nodeport theirs --namespace=default --tcp=80 --node-port=31001")
    cluster.kubectl("delete service kube-dns --namespace=kube-system")
    cluster.kubectl("create namespace strict")
    cluster.kubectl(f"label namespace strict {POD_SECURITY}=baseline")
    report_node_addresses(cluster.api, control_network(cluster.lab))
    result = cluster.play(INSTALL, lambdafs_openwhisk_namespace="strict", lambdafs_subnet=cluster.lab.subnet)
    report_node_addresses(cluster.api, cluster.lab.network)
    result.rejected("--node-ip", "--flannel-iface", "eks_openwhisk_storage_class")
    result.rejected("default/theirs", "httpsNodePort", "eks_openwhisk_kept_logs_mb", POD_SECURITY, "kube-system")
    assert not cluster.state.exists()


def test_the_api_is_published_only_with_tls_and_any_dns_service_is_used(cluster):
    cluster.kubectl("delete service kube-dns --namespace=kube-system --ignore-not-found")
    cluster.kubectl("create service clusterip rke2-coredns --namespace=kube-system --tcp=53")
    assert cluster.play(INSTALL, **WITHOUT_VOLUMES, lambdafs_subnet=cluster.lab.subnet).succeeded().warnings == ""
    services = [one["spec"] for one in json.loads(cluster.kubectl("get services --output=json"))["items"]]
    assert [port["nodePort"] for one in services for port in one.get("ports", []) if "nodePort" in port] == [31002]
    assert send(cluster, "GET", "/api/v1") == 200


def test_an_empty_database_is_repaired_behind_network_policies(cluster):
    restart_couchdb(cluster)
    assert not couchdb.is_initialized(cluster.plane.directory / "couchdb")
    cluster.play(INSTALL, **WITHOUT_VOLUMES).succeeded()
    assert couchdb.is_initialized(cluster.plane.directory / "couchdb")


def test_a_database_gets_its_volume_only_if_that_loses_nothing(cluster):
    add_own_action(cluster)
    cluster.play(INSTALL, **SETTINGS).rejected("whisk.system/thesis", "eks_openwhisk_persistence")
    assert has_own_action(cluster)
    send(cluster, "DELETE", OWN_ACTION)
    cluster.play(INSTALL, **SETTINGS).succeeded()
    (directory,) = volume_directories(cluster)
    assert directory.stat().st_mode & 0o077 == 0
    assert couchdb.is_initialized(directory / "owdev-couchdb-pvc")


def test_the_database_outlasts_its_pod_and_its_claim(cluster):
    add_own_action(cluster)
    restart_couchdb(cluster)
    assert poll(lambda: has_own_action(cluster), bool, 60)
    cluster.kubectl("scale deployment owdev-couchdb --replicas=0")
    cluster.kubectl("delete pvc owdev-couchdb-pvc")
    cluster.kubectl("wait pv openwhisk.owdev-couchdb-pvc --for=jsonpath={.status.phase}=Released")
    cluster.play(INSTALL, **SETTINGS).succeeded()
    assert has_own_action(cluster)


def test_no_setting_deletes_the_claim_or_hides_the_release(cluster):
    cluster.play(INSTALL, **WITHOUT_VOLUMES).failed("owdev-couchdb-pvc")
    cluster.play(INSTALL, **SETTINGS, lambdafs_openwhisk_namespace="other").rejected("namespace=openwhisk")
    assert has_own_action(cluster)


def test_another_cluster_is_rejected_with_and_without_a_record(cluster):
    record = cluster.state / "cluster.json"
    recorded = record.read_bytes()
    with cluster.other_cluster() as other:
        switched = {"lambdafs_kubeconfig": str(other.kubeconfig)}
        uid = cluster.kubectl(
            f"get namespace kube-system --kubeconfig={other.kubeconfig} -o jsonpath={{.metadata.uid}}"
        )
        for entry_points in (INSTALL, "status", "uninstall"):
            cluster.play(entry_points, **switched).rejected(f"eks_openwhisk_confirm_new_cluster={uid}")
        cluster.play("find", "--check", **switched, eks_openwhisk_confirm_new_cluster=uid).unchanged()
        assert record.read_bytes() == recorded
        record.unlink()  # as in the state directory of 0.6.0
        cluster.play(INSTALL, **switched).rejected(uid)
    assert not record.exists()


def test_a_missing_record_is_written_and_a_cordoned_node_changes_nothing_else(cluster):
    cluster.kubectl("cordon kube2")
    result = cluster.play(INSTALL, **SETTINGS).unchanged(but=Task("Record the Kubernetes cluster"))
    assert "kube2" in result.warnings
    assert (cluster.state / "cluster.json").exists()
    cluster.kubectl("uncordon kube2")


def test_the_release_of_another_deployment_is_not_removed(cluster, tmp_path):
    (tmp_path / "openwhisk").mkdir()
    (tmp_path / "openwhisk/cluster.json").write_bytes((cluster.state / "cluster.json").read_bytes())
    (tmp_path / "openwhisk/keys.json").write_text(json.dumps({"system": "another"}), encoding="utf-8")
    assert "owdev" in cluster.play("uninstall", lambdafs_state_dir=str(tmp_path)).unchanged().text


def test_the_removal_spares_what_is_foreign_and_names_a_node_that_is_down(cluster):
    directory = cluster.plane.directory
    (invoker,) = ReleaseState.load(directory).invokers
    action_pods.start(directory, cluster.plane.endpoint, invoker, "whisk.system/namenode0", 1, "namenode")
    for node in ("kube1", "kube2"):
        (log_directory(cluster, node) / "openwhisk/namenode_1.log").write_text("password", encoding="utf-8")
    cluster.kubectl("create clusterrole owdev-metrics --verb=get --resource=pods")
    cluster.kubectl("label clusterrole owdev-metrics app.kubernetes.io/managed-by=Helm")
    owner = "meta.helm.sh/release-name=owdev meta.helm.sh/release-namespace=openwhisk"
    cluster.kubectl(f"annotate clusterrole owdev-metrics {owner}")
    cluster.kubectl("create secret generic owdev-thesis")
    set_ready(cluster, "kube2", "Unknown")

    before = cluster.kubectl("get all,secrets --output=name")
    assert "owdev-whisk.auth" in cluster.play("uninstall", "--check", "--diff").succeeded().text
    assert cluster.kubectl("get all,secrets --output=name") == before

    text = cluster.play("uninstall").succeeded().text
    (volumes,) = volume_directories(cluster)
    assert [name for name in ("kube2", "owdev-thesis", volumes.name) if name not in text] == []
    assert cluster.kubectl("get all,secrets,networkpolicies --output=name").split() == ["secret/owdev-thesis"]
    assert "owdev" not in cluster.kubectl("get clusterroles,pv --output=name")
    assert [log_directory(cluster, node).exists() for node in ("kube1", "kube2")] == [False, True]


def test_a_second_removal_finishes_the_first_and_a_third_changes_nothing(cluster):
    set_ready(cluster, "kube2", "True")
    cluster.kubectl("delete secret owdev-thesis")
    theirs = volume_directories(cluster)[0].with_name("lambdafs-openwhisk-0123456789abcdef")
    theirs.mkdir()
    cluster.play("uninstall").succeeded()
    assert volume_directories(cluster) == [theirs]
    assert not log_directory(cluster, "kube2").exists()
    assert "openwhisk" not in cluster.kubectl("get namespaces --output=name")
    cluster.play("uninstall").unchanged()
