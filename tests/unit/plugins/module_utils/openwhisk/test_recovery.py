"""Which pods are restarted or stopped, and when CouchDB may be initialized."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError, Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.components import (
    KNOWN_POOLS,
    RESTART_ORDER,
    Components,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.database import state_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.inspection import inspect
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.namenode_pods import cutoffs_of

from tests.unit.kubernetes_api import kubernetes_api

MARKER = "ow_kube_couchdb_initialized_marker"
GENERATED = ["_design/whisks.v2.1.0", "whisk.system/invokerHealthTestAction0"]


def pod(name: str, seconds: int, **metadata: str) -> dict[str, Any]:
    time = datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    status = {
        "conditions": [{"type": "Ready", "status": "True"}],
        "containerStatuses": [{"state": {"running": {"startedAt": time}}}],
    }
    return {"metadata": {"name": name, "creationTimestamp": time, **metadata}, "status": status}


def release(service: int = 0, **starts: int | None) -> Components:
    times = {"etcd": 10, "couchdb": 10, **dict.fromkeys(RESTART_ORDER, 20), **starts}
    pods = {name: [pod(name, time)] for name, time in times.items() if time is not None}
    return Components({name: {"spec": {"replicas": 1}} for name in pods}, pods, pod("service", service))


@pytest.mark.parametrize(
    ("components", "expected"),
    [
        (release(), []),
        (release(etcd=20, service=20), []),
        (release(etcd=None), []),
        (release(couchdb=30), []),
        (release(etcd=30), ["controller", "scheduler", "invoker"]),
        (release(etcd=30, controller=40, scheduler=40), ["invoker"]),
        (release(service=30), ["nginx"]),
    ],
)
def test_pods_that_are_older_than_what_they_depend_on_are_stale(components, expected):
    assert [name for name in RESTART_ORDER if components.stale(name)] == expected


@pytest.mark.parametrize(
    ("known", "scheduler", "is_stale"),
    [("1 x 9m", None, False), ("", None, False), ("2 x 9m", None, True), ("1 x 5m", None, True), ("1 x 5m", 20, False)],
)
def test_a_controller_without_the_scheduler_is_stale_after_the_pools_changed(known, scheduler, is_stale):
    components = release(scheduler=scheduler)
    container = {"env": [{"name": "CONFIG_whisk_containerPool_userMemory", "value": "9m"}]}
    components.workloads["invoker"]["spec"]["template"] = {"spec": {"containers": [container]}}
    components.workloads["controller"]["metadata"] = {"annotations": {KNOWN_POOLS: known}}
    assert bool(components.stale("controller")) is is_stale


def test_without_the_scheduler_an_invoker_that_is_older_than_couchdb_is_awaited():
    assert release(couchdb=30, scheduler=None).may_become_healthy({"invoker0/invoker": "unhealthy"})


def test_a_restarted_container_of_etcd_counts_like_a_new_pod():
    components = release(etcd=30)
    components.of("etcd")[0]["metadata"]["creationTimestamp"] = "1970-01-01T00:00:01Z"
    assert components.stale("scheduler")


def test_a_terminating_pod_is_not_ready():
    components = Components({"etcd": {"spec": {"replicas": 1}}}, {"etcd": [pod("a", 1, deletionTimestamp="now")]}, None)
    assert (components.unready(["etcd", "couchdb"]), release().unready(["etcd"])) == (["etcd"], [])


@pytest.mark.parametrize(
    ("reported", "couchdb", "is_unhealthy", "is_awaited"),
    [
        ({"invoker4/invoker": "up"}, 30, False, False),
        ({"invoker4/invoker": "unhealthy"}, 10, True, True),
        ({"invoker4/invoker": "unhealthy"}, 30, True, False),
        ({"invoker0": "down", "invoker1/invoker-1": "unhealthy"}, 30, False, True),
    ],
)
def test_an_unhealthy_invoker_is_awaited_unless_it_is_older_than_couchdb(reported, couchdb, is_unhealthy, is_awaited):
    components = release(couchdb=couchdb)
    assert bool(components.unhealthy_invokers(reported)) is is_unhealthy
    assert components.may_become_healthy(reported) is is_awaited


@pytest.mark.parametrize(
    ("databases", "expected"),
    [
        ({}, "empty"),
        ({"_users": ["_design/_auth"], "test_subjects": ["guest"], "test_whisks": GENERATED}, "empty"),
        ({MARKER: [], "test_whisks": []}, "initialized"),
        ({"test_whisks": [*GENERATED, "guest/hello"]}, "initialized"),
        ({"other_whisks": ["whisk.system/namenode0"]}, "initialized"),
    ],
)
def test_only_a_database_without_marker_and_entities_is_empty(databases, expected):
    assert state_of(list(databases), databases.__getitem__) == expected


@pytest.mark.parametrize(
    ("action", "created", "expected"),
    [
        ("whisksystem-namenode0", 100, True),
        ("whisksystem-namenode0", 101, False),
        ("whisksystem-namenode1", 60, False),
        ("whisksystem-namenode1", 49, True),  # older than every invoker
        ("whisksystem-namenode10", 999, True),  # surplus
        ("whisksystem-lambdafsprobe", 1, False),
        ("whisksystem-mynamenode0", 1, False),
        ("guest-namenode0", 1, False),
        (f"{'x' * 30}-whisksystem-nam", 100, True),  # a truncated name could be any deployment's
        (f"{'x' * 30}-whisksystem-nam", 101, False),
    ],
)
def test_a_namenode_is_outdated_if_it_is_older_than_its_action(action, created, expected):
    deployments = [{"name": "name-node0", "updated": 100_500}, {"name": "name-node1", "updated": 10_000}]
    cutoffs = cutoffs_of("name-node", 2, deployments, [pod("invoker-0", 50), pod("invoker-1", 70)])
    assert cutoffs.is_outdated(pod(f"wskowdev-invoker-00-7-{action}", created)) is expected


def test_a_namespace_that_keeps_terminating_is_reported_with_the_reason(tmp_path):
    conditions = [{"status": "True", "message": "finalizers remaining: a/b"}, {"status": "False", "message": "other"}]
    with kubernetes_api(tmp_path) as api:
        api.objects["/api/v1/namespaces/ow"] = {"status": {"phase": "Terminating", "conditions": conditions}}
        with pytest.raises(KubernetesError, match=r"namespace ow .*\(finalizers remaining: a/b\)"):
            inspect(Release(str(api.kubeconfig), "ow", "owdev"), "invoker-nodes", 0)
