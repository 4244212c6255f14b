"""Emulates how the pods of an OpenWhisk release depend on each other.

Most of these pods run nothing in the lab. This module records what each one found when it started, and publishes the
consequences to the controller's process:

- etcd keeps no data across a restart, and a controller, scheduler or invoker that is older does not register again.
- With the scheduler, an invoker that starts while CouchDB is down or empty stays unhealthy. Without it, the controller
  stores the health check action at startup, and an invoker is healthy as soon as it can read that.
- nginx resolves the controller's Service once, and its queue reads its configuration once.
- An invoker's action pods are deleted with it.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

from lab.kubernetes import action_pods, node_logs
from lab.kubernetes.api import Api, Object, path_of
from lab.openwhisk import couchdb, units, web
from lab.openwhisk.release import ACTION_PODS, Invoker, ReleaseState

DATABASE_LINK = "couchdb"
"""In the cluster's directory: a link to CouchDB's volume, where the controller stores its entities."""
_PODS = "api/v1/pods"
_INIT = "init-couchdb"
_COMPONENTS = (_INIT, "couchdb", "etcd", "controller", "scheduler", "invoker", "nginx")
_WAIT_FOR = "wait-for-"


@dataclass(frozen=True)
class Start:
    """What a pod found when it started: the UIDs of etcd's pod and the controller's Service, and the database.

    `queue` is the configuration of the queue, for nginx.
    """

    etcd: str
    service: str
    has_database: bool
    queue: str = ""


def component_of(pod: Object) -> str:
    """The part of OpenWhisk that a pod belongs to, or an empty string."""
    labels = pod["metadata"].get("labels") or {}
    component = str(labels.get("name", "")).removeprefix(f"{labels.get('release')}-")
    return component if "release" in labels and component in _COMPONENTS else ""


class OpenWhisk:
    """The OpenWhisk release of one cluster.

    Args:
        directory: the cluster's directory.
        endpoint: URL of the cluster's API server.
        volumes_of: returns the directories of a started pod's volumes, given its UID.
    """

    def __init__(self, api: Api, directory: Path, endpoint: str, volumes_of: Callable[[str], dict[str, Path]]) -> None:
        self._api = api
        self._directory = directory
        self._endpoint = endpoint
        self._volumes_of = volumes_of
        self._starts: dict[str, Start] = {}
        self._published: ReleaseState | None = None

    def may_start(self, pod: Object) -> bool:
        """Whether a pod's init containers have finished."""
        return not component_of(pod) or pod["metadata"]["uid"] in self._starts

    def action_pod_directories(self) -> list[Path]:
        """The directories of the action pods. Call it before the pods are listed, so that the list has all of them."""
        return list((self._directory / ACTION_PODS).glob("*"))

    def update(self, pods: list[Object], directories: list[Path]) -> None:
        """Let the pods start whose dependencies are ready, and publish the state of the release."""
        live = [pod for pod in pods if not pod["metadata"].get("deletionTimestamp")]
        own = [pod for pod in live if component_of(pod) and pod["spec"].get("nodeName")]
        self._starts = {uid: self._starts[uid] for uid in map(_uid, own) if uid in self._starts}
        ready = {component_of(pod): pod for pod in own if _is_ready(pod)}
        volume = self._volumes_of(_uid(ready["couchdb"])).get("database-storage") if "couchdb" in ready else None
        self._link(volume)
        now = Start(
            etcd=_uid(ready["etcd"]) if "etcd" in ready else "",
            service=self._controller_service(own),
            has_database=volume is not None and couchdb.is_initialized(volume),
        )
        available = (set(ready) - {"couchdb"}) | ({"couchdb"} if now.has_database else set())
        needs_database = {"couchdb", "scheduler"} & set(map(component_of, live)) == {"couchdb"}
        for pod in own:
            if _uid(pod) in self._starts or not _awaited(pod) <= available:
                continue
            # Without the scheduler, a controller exits until CouchDB responds
            if component_of(pod) == "controller" and needs_database and volume is None:
                continue
            if _initializes_database(pod):
                if volume is None:
                    continue
                couchdb.wipe_and_initialize(volume)
            self._starts[_uid(pod)] = replace(now, queue=self._queue(pod) if component_of(pod) == "nginx" else "")
        self._stop_action_pods(live, directories)
        self._publish([pod for pod in own if _uid(pod) in self._starts], now, volume is not None)

    def _queue(self, nginx: Object) -> str:
        name = f"{nginx['metadata']['labels']['release']}-queue"
        found = self._api.get(path_of("api/v1/configmaps", nginx["metadata"]["namespace"], name))
        return found["data"]["haproxy.cfg"] if found else ""

    def _controller_service(self, pods: list[Object]) -> str:
        for pod in pods:
            name = f"{pod['metadata']['labels']['release']}-controller"
            service = self._api.get(path_of("api/v1/services", pod["metadata"]["namespace"], name))
            return _uid(service) if service else ""
        return ""

    def _link(self, volume: Path | None) -> None:
        """Point the link to CouchDB's volume, or to a scratch directory while there is none."""
        link, target = self._directory / DATABASE_LINK, volume or self._directory / "no-couchdb"
        if not link.is_symlink() or link.readlink() != target:
            (target / "code").mkdir(parents=True, exist_ok=True, mode=0o700)
            new = link.with_suffix(".new")
            new.symlink_to(target)
            new.replace(link)

    def _stop_action_pods(self, live: list[Object], directories: list[Path]) -> None:
        """Delete the action pods of invokers that are gone. A NameNode stops when its pod's directory is removed."""
        for pod in live:
            invoker = (pod["metadata"].get("annotations") or {}).get(action_pods.INVOKER)
            if invoker and invoker not in map(_uid, live):
                self._api.delete(path_of(_PODS, pod["metadata"]["namespace"], pod["metadata"]["name"]))
        for directory in directories:
            if directory.name not in map(_uid, live):
                shutil.rmtree(directory, ignore_errors=True)
                node_logs.remove(self._directory, directory.name)

    def _publish(self, started: list[Object], now: Start, has_couchdb: bool) -> None:
        def of(*components: str) -> list[tuple[Object, Start]]:
            return [(pod, self._starts[_uid(pod)]) for pod in started if component_of(pod) in components]

        uses_etcd = bool(of("scheduler"))
        has_health_action = now.has_database and any(start.has_database for _, start in of("controller"))
        # The chart of earlier releases has no CouchDB pod, and its pods wait for nothing
        invokers = [
            Invoker(
                name=pod["metadata"]["name"],
                uid=_uid(pod),
                namespace=pod["metadata"]["namespace"],
                release=pod["metadata"]["labels"]["release"],
                node=pod["spec"]["nodeName"],
                is_healthy=(start.has_database if uses_etcd else has_health_action) or not _awaited(pod),
                pool_mb=0 if uses_etcd else _pool_mb(pod),
            )
            for pod, start in of("invoker")
            if not uses_etcd or start.etcd == now.etcd
        ]
        state = ReleaseState(
            endpoint=self._endpoint,
            invokers=invokers,
            has_couchdb=has_couchdb,
            is_initialized=now.has_database,
            has_scheduler=not uses_etcd or all(start.etcd == now.etcd for _, start in of("controller", "scheduler")),
            has_route=any(start.service == now.service != "" for _, start in of("nginx")),
            admitted={action: count for pod, _ in of("nginx") for action, count in _admitted(pod).items()},
            passes_key=any(f"set-header {web.KEY} " in start.queue for _, start in of("nginx")),
            hides_key=any(f"add-header {web.KEY} " in start.queue for _, start in of("nginx")),
        )
        if state != self._published:
            state.save(self._directory)
            self._published = state


def _uid(item: Object) -> str:
    return str(item["metadata"]["uid"])


def _pool_mb(invoker: Object) -> int:
    variables = {entry["name"]: entry.get("value") for entry in invoker["spec"]["containers"][0].get("env") or []}
    return units.megabytes(variables.get("CONFIG_whisk_containerPool_userMemory") or "0m")


def _admitted(nginx: Object) -> dict[str, int]:
    variables = {entry["name"]: entry.get("value") for entry in nginx["spec"]["containers"][0].get("env") or []}
    queue = json.loads(variables.get("QUEUE_ADMITS") or "{}")
    return {action: limit * queue["concurrency"] for action, limit in queue.get("limits", {}).items()}


def _is_ready(pod: Object) -> bool:
    conditions = (pod.get("status") or {}).get("conditions") or []
    return any(entry["type"] == "Ready" and entry["status"] == "True" for entry in conditions)


def _awaited(pod: Object) -> set[str]:
    """The components that a pod's init containers wait for."""
    names = [container["name"] for container in pod["spec"].get("initContainers") or []]
    return {name.removeprefix(_WAIT_FOR) for name in names if name.startswith(_WAIT_FOR)}


def _initializes_database(pod: Object) -> bool:
    is_pending = (pod.get("status") or {}).get("phase", "Pending") == "Pending"
    variables = [entry["name"] for entry in pod["spec"]["containers"][0].get("env") or []]
    return component_of(pod) == _INIT and is_pending and "DB_HOST" in variables
