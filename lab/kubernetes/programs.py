"""Images for which a real process runs in the lab; every other pod runs nothing."""

from __future__ import annotations

import sys
from collections.abc import Callable
from dataclasses import dataclass

from lab.kubernetes.api import Object


@dataclass(frozen=True)
class Place:
    """Where a container's process runs: the pod's own address, and the container's ports by name."""

    address: str
    ports: dict[str, int]


Command = Callable[[Place, list[str]], list[str]]
"""The command line for a place and the container's arguments, whose paths are those of the pod's files already."""

FAILING = "lab.local/fail"
"""The image of a container that ends with exit code 1 at once."""

SCRIPTS = ("namenode-logs", "volumes")
"""The BusyBox containers whose script runs, with this machine's shell: each takes its only path as an argument."""

OUTDATED = ("coreos/etcd:v3.4.0",)
"""Ends of image names: their manifests are of schema 1, which containerd 2.1 and newer refuse (EKS 1.34 and newer)."""


def _openwhisk(place: Place, arguments: list[str]) -> list[str]:
    """OpenWhisk's API server; ports `https` and `http`, either of which may be missing."""
    own = ["--bind", place.address]
    if "https" in place.ports:
        own += ["--port", str(place.ports["https"])]
        if "http" in place.ports:
            own += ["--plain-port", str(place.ports["http"])]
    else:
        own += ["--port", str(place.ports.get("http", 8080))]
    return [sys.executable, "-m", "lab.openwhisk", *own, *arguments]


def _couchdb(place: Place, arguments: list[str]) -> list[str]:
    own = ["--bind", place.address, "--port", str(place.ports["couchdb"])]
    return [sys.executable, "-m", "lab.openwhisk.couchdb", *own, *arguments]


def _queue(place: Place, _arguments: list[str]) -> list[str]:
    return [sys.executable, "-m", "lab.openwhisk.queue", "--bind", place.address, "--port", str(place.ports["queue"])]


PROGRAMS: dict[str, Command] = {"lab.local/openwhisk-controller": _openwhisk, "lab.local/couchdb": _couchdb}


def name_of(image: str) -> str:
    """An image's name without its tag or digest."""
    name = image.partition("@")[0]
    head, colon, tail = name.rpartition(":")
    return head if colon and "/" not in tail else name


def command_of(container: Object) -> Command | None:
    """What runs for a container, or None where nothing does."""
    if container.get("name") in SCRIPTS and name_of(container["image"]).endswith("busybox"):
        return lambda _place, arguments: arguments
    if "queue" in ports_of(container) and not fails(container):
        return _queue
    return PROGRAMS.get(name_of(container["image"]))


def fails(container: Object) -> bool:
    """Whether a container ends with an error, or never begins."""
    return name_of(container["image"]) == FAILING or container["image"].endswith(OUTDATED)


def ports_of(container: Object) -> dict[str, int]:
    """The TCP ports of a container by name."""
    return {
        port.get("name", str(port["containerPort"])): port["containerPort"]
        for port in container.get("ports") or []
        if port.get("protocol", "TCP") == "TCP"
    }
