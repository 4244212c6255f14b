# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the state of pods and their containers from the Kubernetes API's JSON."""

from __future__ import annotations

from collections.abc import Sequence

from ..common.kubernetes import Object

_STARTING = ("ContainerCreating", "PodInitializing")


def condition(item: Object, kind: str, status: str = "True") -> Object:
    """The object's condition of this type and status; empty if it has none."""
    found = item.get("status", {}).get("conditions") or []
    return next((one for one in found if (one["type"], one["status"]) == (kind, status)), {})


def phase(item: Object) -> str:
    """The phase of a pod or claim."""
    return str(item.get("status", {}).get("phase", "Pending"))


def containers(pod: Object) -> list[Object]:
    """Return the statuses of a pod's init containers and containers."""
    status = pod.get("status", {})
    return [*(status.get("initContainerStatuses") or []), *(status.get("containerStatuses") or [])]


def state(container: Object, name: str) -> Object:
    """The details of the state `waiting`, `running` or `terminated`; empty if the container is in another."""
    return (container.get("state") or {}).get(name) or {}


def obstacle(container: Object) -> Object:
    """Return the reason and message for which the kubelet does not start a container; empty during a normal start."""
    waiting = state(container, "waiting")
    return {} if waiting.get("reason") in _STARTING else waiting


def last_crash(container: Object) -> Object:
    """Return the details of a container's last crash; empty if it never exited, or completed its work."""
    ended = state(container, "terminated")
    if ended and not ended["exitCode"] and (container.get("ready") or not container.get("restartCount")):
        return {}
    return ended or (container.get("lastState") or {}).get("terminated") or {}


def crashes(container: Object) -> int:
    """How often the container has crashed."""
    return int(container.get("restartCount", 0)) + (not state(container, "running")) if last_crash(container) else 0


def running_init_container(pod: Object) -> str:
    """The name of the init container that is running, or empty. In OpenWhisk's chart, each waits for another pod."""
    statuses = pod.get("status", {}).get("initContainerStatuses") or []
    return next((one["name"] for one in statuses if state(one, "running")), "")


def owner(item: Object, workloads: Sequence[Object]) -> Object:
    """The workload that owns the object; empty if none of these does."""
    return next((one for one in workloads if one["metadata"]["uid"] in _owners(item)), {})


def is_outdated(pod: Object, workloads: Sequence[Object]) -> bool:
    """Whether the pod has an earlier template of its workload.

    Args:
        workloads: StatefulSets, DaemonSets and ReplicaSets, read after the pod.
    """
    own, labels = owner(pod, workloads), pod["metadata"].get("labels") or {}
    if not own:
        return False
    if revision := own.get("status", {}).get("updateRevision"):
        return bool(labels.get("controller-revision-hash") != revision)
    if generation := _number(own, "deprecated.daemonset.template.generation"):
        return bool(labels.get("pod-template-generation") != str(generation))
    key = "deployment.kubernetes.io/revision"
    return any(_number(one, key) > _number(own, key) for one in workloads if _owners(one) & _owners(own))


def blocks_rollout(pod: Object, workloads: Sequence[Object]) -> bool:
    """Whether the pod must be deleted: a StatefulSet's rolling update waits for an old pod that is not ready."""
    own = owner(pod, workloads)
    return (
        own.get("spec", {}).get("updateStrategy", {}).get("rollingUpdate", {}).get("partition") == 0
        and own["status"].get("observedGeneration") == own["metadata"]["generation"]
        and is_outdated(pod, workloads)
        and not condition(pod, "Ready")
    )


def _owners(item: Object) -> set[str]:
    return {one["uid"] for one in item["metadata"].get("ownerReferences") or []}


def _number(item: Object, annotation: str) -> int:
    return int((item["metadata"].get("annotations") or {}).get(annotation, 0))
