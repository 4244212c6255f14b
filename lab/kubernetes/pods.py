"""Emulates scheduler and kubelets: pods get a node, become Ready, complete, and are deleted."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from lab.kubernetes import pod_files, pod_status, programs, scheduling
from lab.kubernetes.api import Api, Object, path_of
from lab.kubernetes.control_plane import ControlPlane
from lab.kubernetes.events import Events
from lab.kubernetes.network_policies import is_isolated
from lab.kubernetes.openwhisk import OpenWhisk
from lab.kubernetes.pod_addresses import BlockAddresses, VpcAddresses
from lab.kubernetes.pod_files import Lookup, Missing
from lab.kubernetes.pod_processes import PodProcesses
from lab.kubernetes.volumes import SELECTED_NODE, zone_of

_PODS = "api/v1/pods"
_NODES = "api/v1/nodes"
_CLAIMS = "api/v1/persistentvolumeclaims"


@dataclass
class Held:
    """What a pod that was started holds: its address and its processes."""

    address: str
    processes: PodProcesses


class Pods:
    """Reconciles the pods of a cluster.

    Args:
        enforces_policies: whether NetworkPolicies apply, as on k3s. They are evaluated when a pod starts.
    """

    def __init__(
        self,
        lab: str,
        plane: ControlPlane,
        api: Api,
        addresses: VpcAddresses | BlockAddresses,
        enforces_policies: bool = True,
    ) -> None:
        self._enforces_policies = enforces_policies
        self._lab = lab
        self._plane = plane
        self._api = api
        self._addresses = addresses
        self._events = Events(api, "lab")
        self._held: dict[str, Held] = {}
        self._openwhisk = OpenWhisk(api, plane.directory, plane.endpoint, self._volumes_of)

    def round(self) -> None:
        """Reconcile once."""
        directories = self._openwhisk.action_pod_directories()
        pods = self._api.list_all(path_of(_PODS))
        if not pods and not self._held:
            return
        self._openwhisk.update(pods, directories)
        known = self._api.list_all(path_of(_NODES))
        by_name = {node["metadata"]["name"]: node for node in known}
        for pod in pods:
            self._reconcile(pod, pods, by_name)
        for uid in set(self._held) - {pod["metadata"]["uid"] for pod in pods}:
            self._release(uid)

    def _reconcile(self, pod: Object, pods: list[Object], by_name: dict[str, Object]) -> None:
        pod.setdefault("kind", "Pod")
        pod.setdefault("apiVersion", "v1")
        metadata, phase = pod["metadata"], (pod.get("status") or {}).get("phase", "Pending")
        path = path_of(_PODS, metadata["namespace"], metadata["name"])
        if pod["spec"].get("nodeName") in by_name and _is_down(by_name[pod["spec"]["nodeName"]]):
            self._release(metadata["uid"])  # no kubelet starts the pod, or confirms its deletion
        elif metadata.get("deletionTimestamp"):
            self._release(metadata["uid"])
            self._api.delete(path, grace_seconds=0)
        elif phase in scheduling.ENDED:
            self._release(metadata["uid"])
        elif not pod["spec"].get("nodeName"):
            self._schedule(pod, pods, list(by_name.values()))
        elif pod["spec"]["nodeName"] in by_name and self._openwhisk.may_start(pod):
            node = by_name[pod["spec"]["nodeName"]]
            if phase == "Pending" or metadata["uid"] not in self._held:
                self._start(pod, node)
            else:
                self._update_running(pod, node)

    def _schedule(self, pod: Object, pods: list[Object], known: list[Object]) -> None:
        metadata = pod["metadata"]
        path = path_of(_PODS, metadata["namespace"], metadata["name"])
        claims, reason = self._claims(pod)
        volumes = [self._volume(claim) for claim in claims]
        reachable = [node for node in known if all(scheduling.has_directory(volume, node) for volume in volumes)]
        decision = scheduling.choose(pod, reachable, pods, min(filter(None, map(zone_of, volumes)), default=""))
        waiting = [claim for claim in claims if claim["status"].get("phase") != "Bound"]
        if not reason and decision.node and not waiting:
            self._api.request("POST", f"{path}/binding", _binding(metadata, decision.node))
            pod["spec"]["nodeName"] = decision.node
            self._events.record(
                pod,
                "Scheduled",
                f"Successfully assigned {metadata['namespace']}/{metadata['name']} to {decision.node}",
                is_warning=False,
            )
            return
        if decision.node and not reason:
            for claim in waiting:
                self._select_node(claim, decision.node)
            reason = f"waiting for {', '.join(claim['metadata']['name'] for claim in waiting)} to be bound"
            self._mark_unschedulable(pod, path, reason, is_event=False)
        else:
            self._mark_unschedulable(pod, path, reason or decision.reason, is_event=True)

    def _mark_unschedulable(self, pod: Object, path: str, reason: str, is_event: bool) -> None:
        """Say why a pod has no node."""
        if is_event:
            self._events.record(pod, "FailedScheduling", reason)
        conditions = (pod.get("status") or {}).get("conditions") or []
        wanted = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": reason}
        if not any(entry.get("message") == reason for entry in conditions):
            self._api.patch(f"{path}/status", {"status": {"conditions": [wanted]}})

    def _claims(self, pod: Object) -> tuple[list[Object], str]:
        """The claims of a pod, and what is wrong with them or an empty string."""
        found = []
        for volume in pod["spec"].get("volumes") or []:
            if reference := volume.get("persistentVolumeClaim"):
                claim = self._api.get(path_of(_CLAIMS, pod["metadata"]["namespace"], reference["claimName"]))
                if claim is None:
                    return [], f'persistentvolumeclaim "{reference["claimName"]}" not found'
                if claim["metadata"].get("deletionTimestamp"):
                    return [], f'persistentvolumeclaim "{reference["claimName"]}" is being deleted'
                found.append(claim)
        return found, ""

    def _volume(self, claim: Object) -> Object:
        """A claim's volume; empty if it has none."""
        if claim["status"].get("phase") != "Bound":
            return {}
        return self._api.get(path_of("api/v1/persistentvolumes", name=claim["spec"]["volumeName"])) or {}

    def _select_node(self, claim: Object, node: str) -> None:
        """Tell the volume provisioner on which node a claim is wanted."""
        metadata = claim["metadata"]
        if (metadata.get("annotations") or {}).get(SELECTED_NODE) != node:
            self._api.patch(
                path_of(_CLAIMS, metadata["namespace"], metadata["name"]),
                {"metadata": {"annotations": {SELECTED_NODE: node}}},
            )

    def _start(self, pod: Object, node: Object) -> None:
        metadata = pod["metadata"]
        lookup = self._lookup(metadata["namespace"])
        held = self._held.get(metadata["uid"])
        try:
            pod_files.check(pod, lookup)
            if held is None:
                held = self._hold(pod, node)
                held.processes.start(lookup)
        except Missing as missing:
            self._events.record(pod, "FailedMount", f"MountVolume.SetUp failed: {missing}")
            return
        self._write_status(pod, node, held)

    def _hold(self, pod: Object, node: Object) -> Held:
        metadata = pod["metadata"]
        address = _internal_address(node) if pod["spec"].get("hostNetwork") else self._addresses.take(node)
        directory = self._plane.directory / "pods" / metadata["uid"]
        policies = path_of("apis/networking.k8s.io/v1/networkpolicies", metadata["namespace"])
        is_hidden = self._enforces_policies and is_isolated(pod, self._api.list_all(policies))
        processes = PodProcesses(
            self._lab, pod, address, directory, self._plane.directory / "volumes", self._plane.environment(), is_hidden
        )
        self._held[metadata["uid"]] = Held(address, processes)
        return self._held[metadata["uid"]]

    def _update_running(self, pod: Object, node: Object) -> None:
        """Complete a running pod that does not restart, or update its status."""
        metadata = pod["metadata"]
        failing = [container for container in pod["spec"]["containers"] if programs.fails(container)]
        if pod_status.completes(pod):
            if (code := self._held[metadata["uid"]].processes.exit_code()) is None:
                return
            status = pod_status.ended(pod, _now(), 1 if failing else code)
            self._api.patch(f"{path_of(_PODS, metadata['namespace'], metadata['name'])}/status", {"status": status})
        elif self._held[metadata["uid"]].processes.runs:
            self._write_status(pod, node, self._held[metadata["uid"]])

    def _write_status(self, pod: Object, node: Object, held: Held) -> None:
        """Write the status of a pod whose containers were started, where it changed."""
        metadata = pod["metadata"]
        states = {} if pod_status.completes(pod) else held.processes.states(self._lookup(metadata["namespace"]))
        for container in pod["spec"]["containers"]:
            if (programs.fails(container) or self._lacks_resolver(container)) and not pod_status.completes(pod):
                states[container["name"]] = pod_status.ContainerState(False, False, 1, 1, is_waiting=True)
        status = pod_status.running(pod, held.address, _internal_address(node), _now(), states)
        if _without_times(status) != _without_times(pod.get("status") or {}):
            self._api.patch(f"{path_of(_PODS, metadata['namespace'], metadata['name'])}/status", {"status": status})
            if any(state.is_waiting for state in states.values()):
                self._events.record(pod, "BackOff", "Back-off restarting failed container")

    def _lacks_resolver(self, container: Object) -> bool:
        """Whether the container is nginx, and its resolver is neither an address nor a Service."""
        names = [entry["value"] for entry in container.get("env") or [] if entry["name"] == "RESOLVER"]
        places = [name.split(".")[1::-1] for name in names if not name[:1].isdigit()]
        return any(self._api.get(path_of("api/v1/services", *place)) is None for place in places)

    def _release(self, uid: str) -> None:
        """End a pod's processes and give its address back."""
        held = self._held.pop(uid, None)
        if held is None:
            return
        held.processes.stop()
        self._addresses.release(held.address)
        self._events.forget(uid)

    def _volumes_of(self, uid: str) -> dict[str, Path]:
        return self._held[uid].processes.placed if uid in self._held else {}

    def _lookup(self, namespace: str) -> Lookup:
        return lambda collection, name: self._api.get(
            path_of(f"api/v1/{collection}", "" if collection == "persistentvolumes" else namespace, name)
        )


def _binding(metadata: Object, node: str) -> Object:
    return {
        "apiVersion": "v1",
        "kind": "Binding",
        "metadata": {"name": metadata["name"], "namespace": metadata["namespace"]},
        "target": {"apiVersion": "v1", "kind": "Node", "name": node},
    }


def _is_down(node: Object) -> bool:
    conditions = node.get("status", {}).get("conditions") or []
    return any(entry["type"] == "Ready" and entry["status"] != "True" for entry in conditions)


def _internal_address(node: Object) -> str:
    return next(str(entry["address"]) for entry in node["status"]["addresses"] if entry["type"] == "InternalIP")


def _without_times(status: Object) -> Any:
    """What of a status counts: no times."""
    return (
        status.get("phase"),
        [
            (entry["name"], entry.get("ready"), entry.get("restartCount"), "waiting" in (entry.get("state") or {}))
            for entry in status.get("containerStatuses") or []
        ],
    )


def _now() -> str:
    return datetime.now(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")
