"""λFS's NameNodes as actions of the lab's OpenWhisk: `--handler lab.hadoop.namenode_handler:handle`.

The invoker's pool starts and evicts the pods. A NameNode keeps the code and the configuration that it started with,
and runs until its pod is deleted: as in OpenWhisk, neither updating nor deleting the action stops it. If the lab has
the user's own build of λFS, NameNodes are its Java programs in containers, otherwise fakes in this process.
"""

from __future__ import annotations

import itertools
import json
import os
import threading
from collections import defaultdict
from collections.abc import Iterator
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from pathlib import Path
from time import sleep
from typing import Any
from zlib import crc32

from lab.files import exclusive
from lab.hadoop import behavior, configuration
from lab.hadoop.action_containers import ActionFailed, Containers
from lab.hadoop.archives import NAMENODE_IMAGE
from lab.hadoop.errors import HadoopError
from lab.hadoop.log import RootLogger
from lab.hadoop.membership import EXPIRY_SECONDS
from lab.hadoop.namenode import NameNodes
from lab.kubernetes import action_pods, node_logs, pki
from lab.kubernetes.api import Api, path_of
from lab.kubernetes.control_plane import MARKER
from lab.openwhisk.handlers import Invocation, echo
from lab.openwhisk.pool import Pools
from lab.openwhisk.queue import count_wait
from lab.openwhisk.release import Invoker, ReleaseState
from lab.settings import LabFiles, LabSettings
from lab.software import image

VARIABLE = "LAMBDAFS_NAMENODE_CONF"
FAMILY = "generic-namenode"
_POLL_SECONDS = 0.25
_JVM_START_SECONDS = 5
_JSON = {"Content-Type": "application/json"}


class Workers:
    """The fake NameNodes of this process. Those with the same configuration share their connections."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._by_pod: dict[Path, NameNodes] = {}
        self._by_files: dict[tuple[bytes, ...], NameNodes] = {}

    def current(self, pod: Path | None) -> NameNodes:
        """The NameNodes with the configuration that the pod of this directory started with.

        Raises:
            HadoopError: there is no configuration, or it cannot be read.
        """
        with self._lock:
            if pod in self._by_pod:
                return self._by_pod[pod]
            files = tuple(path.read_bytes() for path in sorted(pod.glob("*"))) if pod else ()
            if pod is None or not files:
                raise HadoopError(
                    "java.lang.IllegalStateException",
                    f"the NameNode has no configuration: expected {configuration.SITE}, {configuration.CORE} and"
                    f" {configuration.NDB} from the invoker's pod template",
                )
            if files not in self._by_files:
                self._by_files[files] = NameNodes(configuration.load(pod), f"{pod.parent}-caches.db")
            self._by_pod[pod] = self._by_files[files]
            return self._by_pod[pod]

    def kill(self, pod: Path) -> None:
        """Kill the NameNode of a pod, and close the connections that only it used."""
        with self._lock:
            namenodes = self._by_pod.pop(pod, None)
            if namenodes is None:
                return
            namenodes.kill(pod.name)
            if namenodes not in self._by_pod.values():
                self._by_files = {files: other for files, other in self._by_files.items() if other is not namenodes}
                threading.Timer(EXPIRY_SECONDS + 1, namenodes.close).start()


class Pods:
    """The action pods of a cluster."""

    def __init__(self, cluster: Path) -> None:
        self._cluster = cluster
        self._pools = Pools(self._start, partial(_delete_pod, cluster), partial(count_wait, cluster))
        threading.Thread(target=self._watch, daemon=True).start()

    def serving(self, invocation: Invocation) -> AbstractContextManager[Path]:
        """The directory of the pod that serves an invocation.

        Raises:
            ActionFailed: no invoker is healthy.
        """
        self._stop_deleted()
        state = ReleaseState.load(self._cluster)
        invokers = state.healthy_invokers
        if not invokers:
            raise ActionFailed("No invokers available")
        invoker = invokers[crc32(invocation.name.encode()) % len(invokers)]
        return self._pools.container(invoker, invocation, state.admitted.get(invocation.name, 0))

    def _start(self, invoker: Invoker, invocation: Invocation, number: int) -> Path:
        endpoint, action = ReleaseState.load(self._cluster).endpoint, f"{invocation.namespace}/{invocation.name}"
        return action_pods.start(self._cluster, endpoint, invoker, action, number, _image_of(invocation.kind))

    def _watch(self) -> None:
        while True:
            sleep(_POLL_SECONDS)
            self._stop_deleted()

    def _stop_deleted(self) -> None:
        for container in self._pools.remove_deleted():
            _workers.kill(container.directory)
            _loggers.pop(container.directory, None)
            _invocations.pop(container.directory, None)
            if not self._pools.runs(container.action) and (real := containers()):
                real.stop(container.action)


def _pods_of(cluster: Path) -> Pods:
    with _PODS_LOCK:
        if cluster not in _pods:
            _pods[cluster] = Pods(cluster)
        return _pods[cluster]


def _delete_pod(cluster: Path, directory: Path) -> None:
    api = Api(ReleaseState.load(cluster).endpoint, pki.Files(cluster))
    with exclusive(directory.parent):
        for pod in api.list_all(path_of("api/v1/pods")):
            if pod["metadata"]["uid"] == directory.name:
                api.delete(path_of("api/v1/pods", pod["metadata"]["namespace"], pod["metadata"]["name"]), 0)


def _image_of(kind: str) -> str:
    families = json.loads(os.environ["RUNTIMES_MANIFEST"])["runtimes"].values()
    (found,) = [entry["image"] for entries in families for entry in entries if entry["kind"] == kind]
    return f"{found['prefix']}/{found['name']}:{found['tag']}"


_workers = Workers()
_loggers: defaultdict[Path, RootLogger] = defaultdict(RootLogger)
# Each NameNode logs this running total, as a researcher's build would log its own
_invocations: defaultdict[Path, Iterator[int]] = defaultdict(lambda: itertools.count(1))
_pods: dict[Path, Pods] = {}
_PODS_LOCK = threading.Lock()


def containers() -> Containers | None:
    """The containers of real NameNodes, or None where λFS is a stand-in."""
    cluster = os.environ.get(MARKER)
    files = LabFiles(Path(cluster).parents[1]) if cluster else None
    content = files.hadoop_archives / NAMENODE_IMAGE if files is not None else None
    if files is None or content is None or not (content / "signature").exists():
        return None
    os.environ["CONTAINERS_CONF"] = str(files.containers_conf)
    lab = LabSettings(**json.loads(files.settings.read_text(encoding="utf-8")))
    return Containers(lab, image.name(lab.vm), content, files.state_dir / "actions")


def close() -> None:
    """Remove the containers of this lab's NameNodes."""
    real = containers()
    if real is not None:
        real.remove()


def handle(invocation: Invocation) -> dict[str, Any]:
    """Answer an invocation: a NameNode's of its kind, any other's with what it was given."""
    if invocation.kind.partition(":")[0] != FAMILY:
        return echo(invocation)
    # The variable is set only if the release mounts the configuration
    cluster = os.environ.get(MARKER) if os.environ.get(VARIABLE) else None
    with _pods_of(Path(cluster)).serving(invocation) if cluster else nullcontext() as conf:
        return _run(invocation, cluster, conf)


def _start_runtime(invocation: Invocation, cluster: Path, pod: Path) -> None:
    """Raise ActionFailed if the jar or the JVM options are broken. Only the log of the deleted pod has the cause."""
    options = action_pods.read_java_options(pod)
    if failure := behavior.start_failure(invocation.code, invocation.main, options):
        node_logs.append(cluster, pod.name, failure)
        sleep(_JVM_START_SECONDS)
        _delete_pod(cluster, pod)
        raise ActionFailed("The action did not initialize and exited unexpectedly.")


def _run(invocation: Invocation, cluster: str | None, conf: Path | None) -> dict[str, Any]:
    real = containers()
    if real is not None:
        return real.invoke(invocation, conf, node_logs.of_pod(Path(cluster), conf.name) if cluster and conf else [])
    if cluster and conf:
        _start_runtime(invocation, Path(cluster), conf)
        for line in _loggers[conf].log_invocation(invocation.parameters):
            node_logs.append(Path(cluster), conf.name, line)
    try:
        namenodes = _workers.current(conf)
        if "TERMINATE" in invocation.parameters and cluster and conf:
            # The runtime blocks λFS's System.exit, and the invoker deletes the pod of an action that failed
            _delete_pod(Path(cluster), conf)
            raise ActionFailed("java.lang.SecurityException: System.exit(0) called by an action")
        behavior.run_namenode(invocation.code, invocation.main)
        body = namenodes.invoke(invocation.name, invocation.parameters.get("value"), conf.name if conf else "")
    except HadoopError as error:
        body = {"functionName": invocation.name, "RESULT": None, "EXCEPTIONS": [str(error)]}
    if cluster and conf:
        errors = [f"ERROR {error}" for error in body.get("EXCEPTIONS") or []]
        invoked = f"INFO {invocation.name} was invoked, invocations={next(_invocations[conf])}"
        node_logs.append(Path(cluster), conf.name, "\n".join([invoked, *errors]))
    return {"statusCode": 200, "headers": _JSON, "body": body}
