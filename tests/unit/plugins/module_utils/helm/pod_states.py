"""Pods as a kubelet reports them."""

from __future__ import annotations

from typing import Any

Object = dict[str, Any]

RUNNING = {"running": {"startedAt": "1970-01-01T00:01:00Z"}}
BACK_OFF = {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 40s restarting failed container"}}
PULL_LIMIT = "429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit."


def pod_with(name: str, state: Object, *, ready: bool = False, phase: str = "Running", **container: Any) -> Object:
    return {
        "metadata": {"name": name, "uid": name, "namespace": "ow", "generateName": name.rstrip("0123456789")},
        "spec": {"restartPolicy": "Always"},
        "status": {
            "phase": phase,
            "conditions": [{"type": "Ready", "status": str(ready)}],
            "containerStatuses": [{"name": "main", "state": state, "ready": ready, "restartCount": 0, **container}],
        },
    }


def crashed(name: str, times: int, *, ready: bool = False, **end: Any) -> Object:
    """Its last run took 20 s."""
    run = {"startedAt": "1970-01-01T00:00:00Z", "finishedAt": "1970-01-01T00:00:20Z"}
    last = {"terminated": {"exitCode": 1, "reason": "Error", **run, **end}}
    return pod_with(name, RUNNING if ready else BACK_OFF, ready=ready, restartCount=times - (not ready), lastState=last)


def waiting(name: str, reason: str, message: str = "") -> Object:
    return pod_with(name, {"waiting": {"reason": reason, "message": message}}, phase="Pending")


def initializing(name: str) -> Object:
    pod = waiting(name, "PodInitializing")
    pod["status"]["initContainerStatuses"] = [{"name": "wait-for-zookeeper", "state": RUNNING}]
    return pod
