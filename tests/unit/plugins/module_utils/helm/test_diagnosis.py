"""Why a release did not become ready."""

from __future__ import annotations

from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.diagnosis import SHOWN, diagnosis
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.events import MESSAGE_LENGTH

from tests.unit.plugins.module_utils.helm.pod_states import (
    PULL_LIMIT,
    RUNNING,
    crashed,
    initializing,
    pod_with,
    waiting,
)


def pod(name: str = "owdev-invoker-0", phase: str = "Pending", **status: Any) -> dict[str, Any]:
    return {"metadata": {"name": name}, "status": {"phase": phase, **status}}


def warning(name: str, reason: str, message: str, at: str) -> dict[str, Any]:
    return {
        "type": "Warning",
        "reason": reason,
        "message": message,
        "lastTimestamp": at,
        "involvedObject": {"name": name},
    }


def test_healthy_objects_are_not_reported() -> None:
    ready = pod(phase="Running", conditions=[{"type": "Ready", "status": "True"}])
    leaving = pod("gone")
    leaving["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    bound = {"metadata": {"name": "c"}, "status": {"phase": "Bound"}}
    done = {"metadata": {"name": "j"}, "status": {"conditions": [{"type": "Complete", "status": "True"}]}}
    assert diagnosis([ready, pod("done", "Succeeded"), leaving], [done, {"metadata": {"name": "k"}}], [bound], []) == []


def test_an_unschedulable_pod_is_reported_with_the_schedulers_message() -> None:
    unschedulable = {
        "type": "PodScheduled",
        "status": "False",
        "reason": "Unschedulable",
        "message": "0/3 nodes are available:\n 3 node(s) didn't match Pod's node affinity.",
    }
    assert diagnosis([pod(conditions=[unschedulable])], [], [], []) == [
        "pod owdev-invoker-0 is Pending: Unschedulable 0/3 nodes are available: "
        "3 node(s) didn't match Pod's node affinity."
    ]


def test_waiting_and_terminated_containers_are_reported() -> None:
    waits = {"name": "nginx", "state": {"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}}}
    ended = {
        "name": "invoker",
        "state": {"waiting": {"reason": "PodInitializing"}},
        "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}},
    }
    assert diagnosis([pod(containerStatuses=[waits, ended])], [], [], []) == [
        "pod owdev-invoker-0 is Pending: container nginx is waiting: ImagePullBackOff no such image, "
        "container invoker exited with code 137: OOMKilled"
    ]


def test_jobs_come_before_claims_and_claims_before_pods() -> None:
    failed = {"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded", "message": "Job has failed"}
    job = {"metadata": {"name": "owdev-init-couchdb"}, "status": {"conditions": [failed]}}
    claim = {"metadata": {"name": "owdev-couchdb-pvc"}, "status": {"phase": "Pending"}}
    events = [
        warning("owdev-couchdb-pvc", "ProvisioningFailed", "newer", "2026-01-01T00:00:02Z"),
        warning("owdev-couchdb-pvc", "ProvisioningFailed", "older", "2026-01-01T00:00:01Z"),
        warning("owdev-invoker-0", "FailedMount", "no secret", "2026-01-01T00:00:01Z"),
    ]
    assert diagnosis([pod()], [job], [claim], events) == [
        "Job owdev-init-couchdb failed: BackoffLimitExceeded Job has failed",
        "claim owdev-couchdb-pvc is Pending: ProvisioningFailed newer",
        "pod owdev-invoker-0 is Pending: FailedMount no secret",
    ]


def test_a_long_list_and_a_long_message_are_cut() -> None:
    long = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "x" * 1000}
    lines = diagnosis([pod(f"p{number}", conditions=[long]) for number in range(SHOWN + 2)], [], [], [])
    assert lines[-1] == "and 2 more"
    assert len(lines) == SHOWN + 1
    assert all(len(line) < MESSAGE_LENGTH + 40 for line in lines)


def test_the_crash_comes_before_the_pods_that_wait_for_it() -> None:
    pods = [*map(initializing, "abcdefg"), crashed("zookeeper-0", 4, exitCode=137, reason="OOMKilled")]
    events = [
        warning("zookeeper-0", "Unhealthy", "Liveness probe failed: refused", "1"),
        warning("zookeeper-0", "BackOff", "Back-off restarting failed container", "2"),
    ]
    assert diagnosis(pods, [], [], events)[:2] == [
        "pod zookeeper-0 is Running: container main exited with code 137: OOMKilled, restarts: 3, "
        "Unhealthy Liveness probe failed: refused",
        "pod a is Pending: init container wait-for-zookeeper is still running",
    ]


def test_replicas_do_not_crowd_out_another_cause() -> None:
    pods = [*(crashed(f"invoker-{number}", number + 1) for number in range(8)), crashed("kafka-0", 2, ready=True)]
    invokers, kafka = diagnosis(pods, [], [], [])
    assert "invoker-0 (and 7 similar)" in invokers
    assert "kafka-0 is Running: container main exited with code 1" in kafka


def test_the_events_of_an_earlier_pod_with_the_same_name_are_ignored() -> None:
    event = warning("kafka-0", "FailedMount", "no secret", "1")
    event["involvedObject"]["uid"] = "earlier"
    assert "FailedMount" not in diagnosis([pod_with("kafka-0", RUNNING)], [], [], [event])[0]


def test_the_pull_limit_names_the_settings_even_if_the_pod_is_gone() -> None:
    events = [warning("action", "Failed", f"Failed to pull image {'x' * 300}: {PULL_LIMIT}", "1")]
    cause, advice = diagnosis([waiting("action", "ImagePullBackOff", "Back-off pulling image")], [], [], events)
    assert "toomanyrequests" in cause
    assert "docker.registry.password in eks_openwhisk_values" in advice
    assert diagnosis([], [], [], events) == [advice]
