"""The pods of actions, which OpenWhisk's invoker creates from the template in its options.

In the lab, the pod of the API server runs the actions too, so the template's volumes are laid out beside its own.
"""

from __future__ import annotations

import base64
import json
import os
import shlex
from pathlib import Path

from lab.files import exclusive
from lab.kubernetes import node_logs, pki
from lab.kubernetes.api import Api, Object, path_of
from lab.openwhisk.release import ACTION_PODS, Invoker

OPTIONS = "INVOKER_OPTS"
PROPERTY = "-Dwhisk.kubernetes.pod-template="
ACTION_CONTAINER = "user-action"
NAMENODE_DIRECTORY = "LAMBDAFS_NAMENODE_CONF"
NAMENODE_FILES = ("/conf/core-site.xml", "/conf/hdfs-site.xml", "/metadata-dal/ndb-config.properties")
"""Where the NameNodes' image has its configuration."""
JAVA_OPTIONS = "_JAVA_OPTIONS"
"""A variable of an action's pod, and the file with its value beside the pod's configuration."""
INVOKER = "lab.local/invoker"
"""The annotation of an action's pod that holds the UID of its invoker's pod."""


class TemplateError(Exception):
    """The invoker cannot make pods of its template."""


def template(container: Object) -> Object:
    """The pod template in a container's options, empty where there is none.

    Raises:
        TemplateError: the invoker's client library would not read it.
    """
    options = next((entry.get("value", "") for entry in container.get("env") or [] if entry["name"] == OPTIONS), "")
    texts = [word.removeprefix(PROPERTY) for word in shlex.split(options) if word.startswith(PROPERTY)]
    if not texts:
        return {}
    try:
        found = json.loads(texts[-1])
    except ValueError as error:
        raise TemplateError(f"the invoker's pod-template is no JSON: {error}") from error
    if not isinstance(found, dict) or (found.get("apiVersion"), found.get("kind")) != ("v1", "Pod"):
        raise TemplateError("the invoker's pod-template is no Pod of v1")
    return found


def volumes(pod: Object) -> list[Object]:
    """The volumes of a pod and of the actions that run in it.

    Raises:
        TemplateError: as `template`.
    """
    found = list(pod["spec"].get("volumes") or [])
    for container in pod["spec"]["containers"]:
        found += (template(container).get("spec") or {}).get("volumes") or []
    return found


def variables(container: Object, placed: dict[str, Path]) -> dict[str, str]:
    """Where the NameNodes of a container find their configuration.

    It is there only if the template puts every file of it where the image reads it.

    Args:
        placed: directory of each volume.
    """
    containers = (template(container).get("spec") or {}).get("containers") or []
    mounts = [
        mount
        for entry in containers
        if entry.get("name") == ACTION_CONTAINER
        for mount in entry.get("volumeMounts") or []
    ]
    by_path = {mount["mountPath"]: mount for mount in mounts}
    found = {by_path[path]["name"] for path in NAMENODE_FILES if path in by_path}
    is_complete = all(by_path.get(path, {}).get("subPath") == Path(path).name for path in NAMENODE_FILES)
    return {NAMENODE_DIRECTORY: str(placed[found.pop()])} if is_complete and len(found) == 1 else {}


def action_pod(invoker: Invoker, container: Object, action: str, number: int, image: str) -> Object:
    """A pod of an action, named and labelled as by the real invoker.

    Args:
        container: the invoker's container.
        action: `NAMESPACE/NAME`.
    """
    spec = template(container).get("spec") or {"containers": [{"name": ACTION_CONTAINER}]}
    suffix = action.replace(".", "").replace("/", "-").lower()
    metadata = {
        "name": f"wsk{invoker.name}0-{number % 10**9}-{suffix}",
        "labels": {"user-action-pod": "true", "release": invoker.release},
        "annotations": {INVOKER: invoker.uid},
    }
    # The real invoker replaces the template's `env` with its own
    containers = [entry | {"image": image, "env": []} for entry in spec["containers"]]
    spec |= {"containers": containers, "nodeName": invoker.node}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def start(cluster: Path, endpoint: str, invoker: Invoker, action: str, number: int, image: str) -> Path:
    """Create the pod of an action that has this number, unless it exists.

    Returns:
        A directory with the configuration that the pod started with. It is removed with the pod.

    Raises:
        ApiError: Kubernetes rejected a request.
    """
    api = Api(endpoint, pki.Files(cluster))
    pods = path_of("api/v1/pods", invoker.namespace)
    (container,) = api.request("GET", f"{pods}/{invoker.name}")["spec"]["containers"]
    pod = action_pod(invoker, container, action, number, image)
    with exclusive(cluster / ACTION_PODS):
        api.create(pods, pod)
        created = api.request("GET", f"{pods}/{pod['metadata']['name']}")
        directory: Path = cluster / ACTION_PODS / created["metadata"]["uid"]
        if not directory.exists():
            log = node_logs.container_log(cluster, created, ACTION_CONTAINER)
            log.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            log.touch(mode=0o640)
            files = _configuration(api, invoker.namespace, pod)
            if options := _java_options(api, invoker.namespace, pod):
                files[JAVA_OPTIONS] = options
                node_logs.append(cluster, directory.name, f"Picked up {JAVA_OPTIONS}: {options.decode()}")
            directory.mkdir(mode=0o700)
            for name, content in files.items():
                (directory / name).write_bytes(content)
    return directory


def read_java_options(directory: Path) -> str:
    """The JVM options that the pod of this directory started with."""
    try:
        return (directory / JAVA_OPTIONS).read_text(encoding="utf-8")
    except FileNotFoundError:
        return ""


def _java_options(api: Api, namespace: str, pod: Object) -> bytes:
    """The JVM options that a pod's container gets from Secrets."""
    wanted = [source["secretRef"]["name"] for one in pod["spec"]["containers"] for source in one.get("envFrom", [])]
    path = path_of("api/v1/secrets", namespace)
    secrets = (
        one for name in wanted for one in api.request("GET", f"{path}?fieldSelector=metadata.name={name}")["items"]
    )
    values = (one.get("data", {}).get(JAVA_OPTIONS, "") for one in secrets)
    return base64.b64decode(next(values, ""))


def _configuration(api: Api, namespace: str, pod: Object) -> dict[str, bytes]:
    """The files of a pod's Secret, or else those of its image, for which the lab's first chart mounts a directory."""
    if "volumes" not in pod["spec"]:
        return {file.name: file.read_bytes() for file in Path(os.environ[NAMENODE_DIRECTORY]).iterdir()}
    (volume,) = (one for one in pod["spec"]["volumes"] if "secret" in one)
    secret = api.request("GET", path_of("api/v1/secrets", namespace, volume["secret"]["secretName"]))
    return {name: base64.b64decode(content) for name, content in secret["data"].items()}
