"""The queue's counters in the outcome of a run. test_queue_proxies.py checks them against HAProxy."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.queue_use import queue_outcome
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.haproxy import COUNTERS
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.queue_counters import queue_counters

from tests.unit.kubernetes_api import kubernetes_api

IDLE = {"started": 1, "open": 0, **dict.fromkeys(COUNTERS, 0)}
BUSY = IDLE | {"arrived": 12, "entered": 15, "returned": 5, "answered": 10, "waited_ms": 250, "waited": 4}


def read(**queues):
    return {"queues": queues}


def test_the_counts_of_all_pods_are_added_up_for_the_run():
    outcome = queue_outcome(read(a=IDLE, b=IDLE, c=BUSY), read(a=BUSY, b=BUSY, c=BUSY))
    assert outcome == {
        "problems": [],
        "queue": {"requests": 24, "dropped": 4, "wait_mean_ms": 25, "waited_percent": 40},
    }


def test_without_requests_there_is_no_wait():
    assert queue_outcome(read(a=BUSY), read(a=BUSY))["queue"]["wait_mean_ms"] is None


@pytest.mark.parametrize(
    ("before", "after", "named"),
    [
        (read(a=IDLE), read(b=BUSY), "restarted"),
        (read(a=IDLE), read(a=BUSY | {"started": 2}), "restarted"),
        (read(a=IDLE), read(), "restarted"),
        (read(a={}), read(a={}), "down"),
        (read(a=IDLE), {"msg": "HTTP 503"}, "HTTP 503"),
        ({"msg": "HTTP 503"}, read(a=IDLE), "HTTP 503"),
    ],
)
def test_a_run_needs_proof_that_the_queue_was_up(before, after, named):
    (problem,) = queue_outcome(before, after)["problems"]
    assert named in problem


@pytest.mark.parametrize("query", [read(), {"skipped": True}])
def test_a_run_without_a_queue_is_valid_and_records_none(query):
    assert queue_outcome(query, query) == {"problems": []}


def pod(name, ports=({"name": "queue", "containerPort": 8090},), ready=True, phase="Running"):
    return {
        "metadata": {"name": name},
        "spec": {"containers": [{"ports": ports}]},
        "status": {"phase": phase, "conditions": [{"type": "Ready", "status": str(ready)}]},
    }


def test_only_the_running_queues_that_have_counters_are_queried(tmp_path):
    pods = [pod("up"), pod("down", ready=False), pod("evicted", phase="Failed"), pod("earlier", ports=[])]
    with kubernetes_api(tmp_path) as api:
        api.objects["/api/v1/namespaces/ow/pods"] = {"items": pods}
        api.objects["/api/v1/namespaces/ow/pods/up:8090/proxy/counters"] = BUSY
        assert queue_counters(Release(str(api.kubeconfig), "ow", "owdev")) == {"up": BUSY, "down": {}}
