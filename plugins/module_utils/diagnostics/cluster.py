# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Collects the objects, events and logs of OpenWhisk's Kubernetes cluster."""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from time import monotonic
from typing import Any

from ansible.module_utils.common.yaml import yaml_dump

from ..common.kubernetes import CONFIGURATION, Object, Release, name_of
from ..common.redaction import Redactor, is_secret_name, named_secrets
from ..file_system.hadoop_files import parse
from .evidence import TRUNCATED, Evidence, last_lines
from .namenode_logs import namenode_logs

_KINDS = {
    "/api/v1": ("events", "pods", "services", "persistentvolumeclaims"),
    "/apis/apps/v1": ("deployments", "statefulsets", "daemonsets"),
    "/apis/batch/v1": ("jobs",),
}
_SECRET_KEYS = ("system", "guest", "tls.key")
_LOG_LINES = 5000
_LOG_BYTES = 4 * 2**20


def collect_cluster(release: Release, max_bytes: int, seconds: float) -> Evidence:
    """Everything that can be read in that time. Each step has a part of it, so that one that hangs spares the rest."""
    evidence, start = Evidence(), monotonic()
    secrets = read_secrets(release, evidence, start + seconds / 4)
    if secrets is None:
        return evidence
    namespaces = (release.namespace, "kube-system")
    paths = {"nodes": "/api/v1/nodes", "persistentvolumes": "/api/v1/persistentvolumes"} | {
        f"{namespace}/{kind}": f"{group}/namespaces/{namespace}/{kind}"
        for namespace in namespaces
        for group, kinds in _KINDS.items()
        for kind in kinds
    }
    lists = evidence.gather(
        {name: partial(release.select, path, "") for name, path in paths.items()}, start + seconds / 2
    )
    redactor = Redactor(evidence.secrets)
    for name, items in lists.items():
        if name.endswith("/events"):
            evidence.files[f"{name}.txt"] = "".join(sorted(map(event_line, items)))
        else:
            evidence.files[f"{name}.yml"] = as_yaml(redactor.data([_without_copies(item) for item in items]))
    for name, text in secrets.get(f"{release.name}-{CONFIGURATION}", {}).items():
        evidence.files[f"{CONFIGURATION}/{name}"] = text
    kept = namenode_logs(release, evidence, 0, max_bytes // 2, start + seconds * 3 / 4)
    evidence.files |= {f"namenodes/{pod}.log": text for pod, text in kept.items()}
    pods = [pod for namespace in namespaces for pod in lists.get(f"{namespace}/pods", []) if name_of(pod) not in kept]
    evidence.files |= evidence.gather(dict(log_jobs(release, pods)), start + seconds)
    return evidence


def redacted_namenode_logs(release: Release, since: float, max_bytes: int, seconds: float) -> Evidence:
    """Each NameNode's lines since a time, by pod and without secrets."""
    evidence, deadline = Evidence(), monotonic() + seconds
    if read_secrets(release, evidence, deadline) is not None:
        evidence.files = namenode_logs(release, evidence, since, max_bytes, deadline)
    redactor = Redactor(evidence.secrets)
    evidence.files = {pod: redactor.text(text) for pod, text in evidence.files.items()}
    return evidence


def read_secrets(release: Release, evidence: Evidence, deadline: float) -> dict[str, dict[str, str]] | None:
    """Add the release's secret values to `evidence`. Return its Secrets, or None: then no log can be redacted."""
    found = evidence.gather({"API": partial(release.select, "secrets", "owner!=helm")}, deadline)
    if not found:
        return None
    secrets = {
        name_of(item): {key: base64.b64decode(text).decode(errors="replace") for key, text in item["data"].items()}
        for item in found["API"]
        if item.get("data")
    }
    for key, text in (entry for data in secrets.values() for entry in data.items()):
        if key.endswith(".properties"):
            evidence.secrets += named_secrets(parse(text, "properties"))
        elif key in _SECRET_KEYS or is_secret_name(key):
            evidence.secrets.append(text)
    return secrets


def as_yaml(data: Any) -> str:
    """Lines are not folded, which could split a secret."""
    return str(yaml_dump(data, width=2**30, allow_unicode=True))


def _without_copies(item: Object) -> Object:
    item["metadata"].pop("managedFields", None)
    item["metadata"].get("annotations", {}).pop("kubectl.kubernetes.io/last-applied-configuration", None)
    return item


def event_line(event: Object) -> str:
    """One line for a Kubernetes event, beginning with its time."""
    time = event.get("lastTimestamp") or event.get("eventTime") or event["metadata"]["creationTimestamp"]
    subject = "/".join(event["involvedObject"].get(key, "") for key in ("kind", "name"))
    return (
        f"{time} {event.get('type')} {event.get('reason')} {subject} x{event.get('count', 1)}: {event.get('message')}\n"
    )


def log_jobs(release: Release, pods: Sequence[Object]) -> Iterator[tuple[str, Callable[[], str]]]:
    """For each container that has started, and for its previous run."""
    for pod in pods:
        namespace, status = pod["metadata"]["namespace"], pod.get("status", {})
        path = f"/api/v1/namespaces/{namespace}/pods/{name_of(pod)}/log"
        for container in [*status.get("initContainerStatuses", []), *status.get("containerStatuses", [])]:
            file = f"{namespace}/logs/{name_of(pod)}/{container['name']}"
            if "waiting" not in container.get("state", {}):
                yield f"{file}.log", partial(_log, release, path, container["name"], "false")
            if container.get("lastState"):
                yield f"{file}.previous.log", partial(_log, release, path, container["name"], "true")


def _log(release: Release, path: str, container: str, previous: str) -> str:
    query = {"container": container, "previous": previous, "timestamps": "true", "tailLines": _LOG_LINES}
    content = release.read(path, query)
    return last_lines((TRUNCATED.encode() if content.count(b"\n") >= _LOG_LINES else b"") + content, _LOG_BYTES)
