"""Cluster DNS: a hosts file of the Services, which dnsmasq serves on each node."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Iterator
from pathlib import Path

from lab.files import write_atomically
from lab.kubernetes.api import Api, Object, path_of
from lab.kubernetes.control_plane import ControlPlane


def resolver(plane: ControlPlane) -> str:
    """The address of the name server, as on EKS."""
    return str(ipaddress.IPv4Network(plane.service_range)[10])


def directory(plane: ControlPlane) -> Path:
    """Where the hosts file is stored."""
    return plane.directory / "names"


def records(services: list[Object], endpoints: list[Object]) -> Iterator[tuple[str, str]]:
    """Addresses with their names. A headless Service resolves to its ready pods."""
    subsets = {_name(one): one.get("subsets") or [] for one in endpoints}
    for service in services:
        name, address = _name(service), service["spec"].get("clusterIP", "None")
        if address != "None":
            yield address, name
        for pod in (pod for subset in subsets.get(name, []) for pod in subset.get("addresses") or []):
            if "hostname" in pod:
                yield pod["ip"], f"{pod['hostname']}.{name}"
            if address == "None":
                yield pod["ip"], name
        for balancer in service["status"].get("loadBalancer", {}).get("ingress") or []:
            yield socket.gethostbyname(balancer["hostname"]), balancer["hostname"]


def _name(item: Object) -> str:
    return f"{item['metadata']['name']}.{item['metadata']['namespace']}.svc.cluster.local"


class Dns:
    """Keeps the hosts file in sync with the cluster."""

    def __init__(self, plane: ControlPlane, api: Api) -> None:
        self._plane = plane
        self._api = api
        self._written = ""
        directory(plane).mkdir()

    def round(self) -> None:
        """Reconcile once."""
        found = records(self._api.list_all(path_of("api/v1/services")), self._api.list_all(path_of("api/v1/endpoints")))
        own = resolver(self._plane), "kube-dns.kube-system.svc.cluster.local"
        text = "".join(f"{address} {name}\n" for address, name in (own, *found))
        if text != self._written:
            write_atomically(directory(self._plane) / "hosts", text)
            self._written = text
