"""Changes reach the running NameNodes, and OpenWhisk recovers from the loss of its parts.

The tests of this module share one deployment, and run in the order in which they are written.
"""

from __future__ import annotations

import json
import signal
import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.kazoo import session

from lab.hadoop.operations import PREWARM
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.site import COMPLETE_DEPLOYMENTS
from tests.e2e.services.drivers import DRIVER
from tests.e2e.services.openwhisk import Platform, action_names

pytestmark = pytest.mark.e2e

OPENWHISK = ("site.yml", "--tags", "openwhisk")
JAR = "/home/ubuntu/changed.jar"
ETCD_CLIENTS = {"owdev-controller", "owdev-scheduler", "owdev-invoker"}


@pytest.fixture(scope="module")
def site(without_hopsfs):
    return without_hopsfs


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def kubectl(platform, *arguments):
    return platform.run("kubectl", "--namespace=openwhisk", *arguments)


def pods(platform, selector="app=owdev-openwhisk"):
    return platform.kubectl("get", "pods", "--selector", selector)["items"]


def pod_ids(platform):
    """Each pod of the release as its component and UID."""
    return {(pod["metadata"]["labels"]["name"], pod["metadata"]["uid"]) for pod in pods(platform)}


def restarted_since(platform, before):
    return {component for component, _uid in before - pod_ids(platform)}


def invoke(platform, number):
    """The ID of the NameNode that responds for a deployment."""
    request = {"value": {"op": PREWARM, "requestId": "test"}}
    response = platform.send("POST", f"/api/v1/web/whisk.system/default/namenode{number}", request)
    assert response["EXCEPTIONS"] == []
    return str(response["NAME_NODE_ID"])


def works(platform):
    try:
        return bool(invoke(platform, 0))
    except OSError:
        return False


def namenodes(platform):
    """The UIDs of the NameNodes' pods, and their IDs in ZooKeeper."""
    found = {pod["metadata"]["uid"] for pod in pods(platform, "user-action-pod=true")}
    with session(f"{platform.site.instance('lambdafs-zookeeper-0')[1]}:2181", 60) as client:
        roots = [name for name in client.get_children("/") if name.startswith("namenode")]
        return found | {member for root in roots for member in client.get_children(f"/{root}/permanent")}


def start_namenodes(platform):
    started = {invoke(platform, number) for number in range(COMPLETE_DEPLOYMENTS)}
    running = namenodes(platform)
    assert started < running
    return running


def delete_etcd(platform):
    kubectl(platform, "delete", "pod", "--selector=name=owdev-etcd")
    kubectl(platform, "rollout", "status", "deployment/owdev-etcd")
    wait_for(lambda: not works(platform), "a failing invocation")
    return pod_ids(platform)


def test_a_rerun_restarts_nothing(site, platform):
    running, before = start_namenodes(platform), pod_ids(platform)
    site.play(*OPENWHISK).unchanged()
    assert (namenodes(platform), pod_ids(platform)) == (running, before)
    policies = {pod["spec"]["containers"][0]["imagePullPolicy"] for pod in pods(platform, "user-action-pod=true")}
    assert policies == {"Always"}, "the lab resolves no digest"


def test_a_changed_jar_replaces_every_namenode(site, platform):
    old = start_namenodes(platform)
    site.ssh(
        site.instance(DRIVER),
        f"cp $(find repos -name 'hadoop-hdfs-3*.jar' | head -1) {JAR} && "
        f"""python3 -c 'import zipfile; zipfile.ZipFile("{JAR}", "a").writestr("changed", "")'""",
    )
    site.settings += (f"eks_openwhisk_namenode_jar={JAR}",)
    site.play("site.yml", "--tags", "namenodes").succeeded()
    assert namenodes(platform) == set()
    assert start_namenodes(platform) & old == set()


def test_a_password_rotation_leaves_no_namenode_with_the_old_password(site, platform):
    old = start_namenodes(platform)
    result = site.shell("ansible-playbook playbooks/renew.yml -e renew_now=ndb_password").succeeded()
    assert namenodes(platform) & old == set()
    assert "\nok: " in result.of_task(Task("Wait until ZooKeeper has dropped the stopped NameNodes"))
    assert works(platform)


def test_deployments_with_live_namenodes_are_pruned(site, platform):
    start_namenodes(platform)
    site.settings += (f"lambdafs_namenode_deployments={COMPLETE_DEPLOYMENTS - 1}",)
    site.play("site.yml", "--tags", "namenodes", "-e", "lambdafs_namenode_prune=true").succeeded()
    assert set(platform.actions()) == action_names(COMPLETE_DEPLOYMENTS - 1)
    assert namenodes(platform) == set()


def test_a_smaller_pool_restarts_the_controller_and_the_queue_too(site, platform):
    """It holds fewer NameNodes, which lowers the limits of the queue in nginx's pod."""
    before = pod_ids(platform)
    site.settings += ("eks_openwhisk_pool_memory_mb=40512",)  # other limits would update the actions in later tests
    site.play(*OPENWHISK).succeeded()
    assert restarted_since(platform, before) == {"owdev-controller", "owdev-invoker", "owdev-nginx"}


def switch_scheduler(platform, enabled):
    """A lost action would be registered again, with another time of its last update."""
    before = {name: action["updated"] for name, action in platform.actions().items()}
    platform.site.settings += (f"eks_openwhisk_scheduler={enabled}",)
    platform.site.play(*OPENWHISK).succeeded()
    assert {name: action["updated"] for name, action in platform.actions().items()} == before


def test_the_scheduler_is_added_and_the_actions_are_kept(platform):
    switch_scheduler(platform, "true")
    assert pods(platform, "name=owdev-scheduler")


@pytest.mark.parametrize("tag", ["openwhisk", "eks"])
def test_site_recovers_from_a_deleted_etcd_pod(site, platform, tag):
    before = delete_etcd(platform)
    site.play("site.yml", "--tags", tag).succeeded()
    assert restarted_since(platform, before) == ETCD_CLIENTS
    wait_for(lambda: works(platform), "a successful invocation", 30)


def test_a_rolling_restart_repairs_a_broken_openwhisk(site, platform):
    before = delete_etcd(platform)
    site.play("playbooks/rolling_restart.yml", "--tags", "openwhisk").succeeded()
    assert restarted_since(platform, before) == ETCD_CLIENTS
    assert works(platform)


def test_an_invoker_that_started_before_couchdb_and_an_nginx_that_lost_its_service_are_restarted(site, platform):
    versions = platform.versions()
    kubectl(platform, "scale", "deployment", "owdev-couchdb", "--replicas=0")
    wait_for(lambda: not pods(platform, "name=owdev-couchdb"), "the end of CouchDB")
    kubectl(platform, "delete", "pod", "owdev-invoker-0")
    wait_for(lambda: "unhealthy" in platform.get("/invokers").values(), "an unhealthy invoker")
    kubectl(platform, "delete", "service", "owdev-controller")
    before = pod_ids(platform)
    site.play(*OPENWHISK).succeeded()
    assert restarted_since(platform, before) == {"owdev-invoker", "owdev-nginx"}
    assert platform.versions() == versions


def test_the_scheduler_is_removed_and_the_actions_are_kept(platform):
    switch_scheduler(platform, "false")
    assert not pods(platform, "name in (owdev-scheduler, owdev-etcd)")


def test_site_recovers_from_a_deleted_couchdb_claim(site, platform):
    kubectl(platform, "scale", "deployment", "owdev-couchdb", "--replicas=0")
    kubectl(platform, "delete", "pvc", "owdev-couchdb-pvc", "--ignore-not-found")
    kubectl(platform, "scale", "deployment", "owdev-couchdb", "--replicas=1")
    site.play(*OPENWHISK).succeeded()
    assert set(platform.actions()) == action_names(COMPLETE_DEPLOYMENTS - 1)
    assert platform.kubectl("get", "jobs")["items"] == []
    assert works(platform)


def test_an_interrupted_uninstall_keeps_the_database(site, platform):
    versions = platform.versions()
    platform.set_status("uninstalling")
    site.play(*OPENWHISK).succeeded()
    assert platform.revisions() == [(1, "deployed")]
    assert platform.versions() == versions


def test_site_recovers_from_ctrl_c_during_an_install_into_a_terminating_namespace(site, platform):
    nodes = "--selector=openwhisk-role"
    kubectl(platform, "cordon", nodes)  # keeps the install waiting
    kubectl(platform, "patch", "secret", "owdev-db.auth", "--patch", json.dumps({"metadata": {"finalizers": ["a/b"]}}))
    kubectl(platform, "delete", "namespace", "openwhisk", "--wait=false")
    options = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    with subprocess.Popen(site.command(*OPENWHISK), cwd=site.checkout, env=site.environment, **options) as run:
        try:
            assert any(map(Task("Inspect OpenWhisk's Kubernetes objects and database").starts_in, run.stdout))
            kubectl(platform, "patch", "secret", "owdev-db.auth", "--patch", '{"metadata": {"finalizers": null}}')
            wait_for(lambda: platform.kubectl("get", "jobs")["items"], "the Job that initializes CouchDB")
        finally:
            run.send_signal(signal.SIGINT)
            run.communicate()
    wait_for(lambda: platform.revisions() == [(1, "failed")], "a failed release", 30)
    kubectl(platform, "patch", "job", "owdev-init-couchdb", "--patch", '{"spec": {"suspend": true}}')
    kubectl(platform, "uncordon", nodes)
    site.play(*OPENWHISK).succeeded()
    assert set(platform.actions()) == action_names(COMPLETE_DEPLOYMENTS - 1)
    assert works(platform)
