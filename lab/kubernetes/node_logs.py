"""Each node's /var/log, where the container runtime writes the logs of action pods in the CRI format."""

from __future__ import annotations

import shutil
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from lab.kubernetes.api import Object


def root(cluster: Path, node: str) -> Path:
    """The directory that represents a node's file system."""
    return cluster / "nodes" / node


def directory(cluster: Path, node: str) -> Path:
    """A node's /var/log."""
    return root(cluster, node) / "var" / "log"


def container_log(cluster: Path, pod: Object, container: str) -> Path:
    """The log of a container of a scheduled pod."""
    name = "_".join(pod["metadata"][key] for key in ("namespace", "name", "uid"))
    return directory(cluster, pod["spec"]["nodeName"]) / "pods" / name / container / "0.log"


def of_pod(cluster: Path, uid: str) -> list[Path]:
    """The logs of a pod's containers; none if it is gone."""
    return list(cluster.glob(f"nodes/*/var/log/pods/*_{uid}/*/0.log"))


def append(cluster: Path, uid: str, text: str) -> None:
    """Add to the log of a pod, unless it is gone."""
    now = f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%S.%f}000Z"
    with suppress(FileNotFoundError):
        for path in of_pod(cluster, uid):
            with path.open("a", encoding="utf-8") as log:
                log.write("".join(f"{now} stdout F {line}\n" for line in text.splitlines()))


def remove(cluster: Path, uid: str) -> None:
    """Delete the logs of a pod, as the kubelet does with the pod."""
    for path in list(cluster.glob(f"nodes/*/var/log/pods/*_{uid}")):
        shutil.rmtree(path, ignore_errors=True)
