"""The NameNodes that run or stayed pending, and what that means for a benchmark."""

import json
from datetime import UTC, datetime

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.completeness import pending_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import check_logs
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.scaling import long_waits, namenode_counts
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.page import openwhisk_part
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.report import openwhisk_report

from tests.unit.kubernetes_api import kubernetes_api

SINCE, NOW = 1000, 2000
NAME = "wskowdev-invoker-00-7-whisksystem-namenode1"


def at(seconds):
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def pod(created, scheduled=None, name=NAME, **labels):
    status = {"phase": "Pending"}
    if scheduled is not None:
        status = {
            "phase": "Running",
            "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": at(scheduled)}],
            "containerStatuses": [{"state": {"running": {"startedAt": at(scheduled)}}}],
        }
    return {"metadata": {"name": name, "creationTimestamp": at(created), "labels": labels}, "status": status}


def event(reason, time, name=NAME):
    return {"metadata": {"creationTimestamp": at(time)}, "involvedObject": {"name": name}, "reason": reason}


@pytest.mark.parametrize(
    ("pods", "events", "is_found"),
    [
        ([pod(1500, 1500)], [], False),
        ([pod(1500, 1530)], [event("FailedScheduling", 1500)], False),  # it waited for a killed one
        ([pod(1500, 1600)], [], True),
        ([pod(500, 600)], [], False),
        ([pod(500)], [], True),
        ([pod(1990)], [], False),
        ([], [event("FailedScheduling", 1500)], True),
        ([], [event("FailedScheduling", 1500), event("Scheduled", 1510)], False),
        ([], [event("FailedScheduling", 1500), event("Scheduled", 1600)], True),
        ([], [event("FailedScheduling", 100)], False),
        ([], [event("FailedScheduling", 1500, "owdev-nginx-1")], False),
    ],
)
def test_a_pod_counts_if_it_waited_long_during_the_run(pods, events, is_found):
    assert long_waits(pods, events, SINCE, NOW) == [NAME] * is_found


@pytest.mark.parametrize(
    ("query", "named"),
    [
        ({"skipped": True}, ""),
        ({"stayed_pending": []}, ""),
        ({"stayed_pending": [NAME]}, NAME),
        ({"msg": "401"}, "401"),
    ],
)
def test_a_run_needs_proof_that_no_pod_stayed_pending(query, named):
    assert [named in problem for problem in pending_problems(query)] == [True] * bool(named)


def test_an_error_status_invalidates_a_run_without_failed_operations(tmp_path):
    (tmp_path / "leader.log").write_text("Number of successful operations: 9\nNumber of failed operations: 0\n")
    assert check_logs(tmp_path, 0, 1)["problems"] == []
    line = (
        "ERROR ServerlessInvokerBase: Received HTTP response code 503 for batched HTTP request containing 2 individual"
    )
    (tmp_path / "follower-a.log").write_text(f"{line}\n")
    (problem,) = check_logs(tmp_path, 0, 1)["problems"]
    assert "503" in problem


def test_the_status_shows_the_running_namenodes_against_their_limits(tmp_path):
    queue = {"concurrency": 4, "limits": {f"namenode{number}": 2 for number in (0, 1, 2)}}
    container = {"env": [{"name": "QUEUE_ADMITS", "value": json.dumps(queue)}]}
    cut = pod(1, 1, "wsk" + "x" * 60, **{"openwhisk/action": "namenode1"})
    with kubernetes_api(tmp_path) as api:
        api.objects["/apis/apps/v1/namespaces/ow/deployments/owdev-nginx"] = {
            "spec": {"template": {"spec": {"containers": [container]}}}
        }
        api.objects["/api/v1/namespaces/ow/pods"] = {"items": [pod(1, 1), cut, pod(1), pod(1, 1, "wsk-whisksystem-a")]}
        counts = namenode_counts(Release(str(api.kubeconfig), "ow", "owdev"), "namenode")
    (part,) = openwhisk_part({"openwhisk": openwhisk_report({"release": {"name": "owdev"}, "namenodes": counts})})
    assert [value for name, value in part.rows if name == "NameNodes"] == [
        "2 of at most 2 in deployment 1",
        "0 of at most 2 in deployments 0, 2",
    ]
