"""Emulates kube-proxy and nginx for OpenWhisk's API on the addresses of the nodes."""

from __future__ import annotations

import base64
from collections.abc import Sequence

from lab.files import write_atomically
from lab.kubernetes import addresses, balancer_plan
from lab.kubernetes.api import Api, Object, path_of
from lab.kubernetes.control_plane import ControlPlane
from lab.kubernetes.forwarder_process import ForwarderProcess
from lab.kubernetes.openwhisk import component_of

_SERVICES = "api/v1/services"
_PLAIN_PORT = 80


class NodePorts:
    """Every node serves a NodePort. As with k3s, a LoadBalancer gets the IP address of a node, here the last one.

    Args:
        nodes: the addresses of the nodes.
    """

    _TYPES: tuple[str, ...] = ("NodePort", "LoadBalancer")

    def __init__(self, plane: ControlPlane, api: Api, nodes: Sequence[str]) -> None:
        self._plane = plane
        self._api = api
        self._addresses = nodes
        self._forwarder = ForwarderProcess(plane)

    def round(self) -> None:
        """Reconcile once."""
        services = [one for one in self._api.list_all(path_of(_SERVICES)) if one["spec"]["type"] in self._TYPES]
        self._update_addresses(services)
        listeners = []
        for service in services:
            place = service["metadata"]["namespace"], service["metadata"]["name"]
            is_balanced = service["spec"]["type"] == "LoadBalancer"
            if is_balanced and not service["status"]["loadBalancer"]:
                status = {"loadBalancer": {"ingress": [{"ip": self._addresses[-1]}]}}
                self._api.patch(f"{path_of(_SERVICES, *place)}/status", {"status": status})
            if not place[1].endswith("-nginx") or not (certificate := self._certificate(*place)):
                continue
            pods = balancer_plan.targets_of(self._api.get(path_of("api/v1/endpoints", *place)), "https")
            backend: Object = {"is_backend_tls": False, "targets": [[address, _PLAIN_PORT] for address, _port in pods]}
            for port in service["spec"]["ports"]:
                opened = [(address, port["nodePort"]) for address in self._addresses]
                opened += [(self._addresses[-1], port["port"])] if is_balanced else []
                tls = {"certificate": certificate if port["name"] == "https" else ""}
                listeners += [{"address": address, "port": number, **tls, **backend} for address, number in opened]
        self._forwarder.configure(listeners)

    def _update_addresses(self, services: Sequence[Object]) -> None:
        """These nodes never change."""

    def _certificate(self, namespace: str, name: str) -> str:
        """The file with what the Secret had when the newest pod of nginx appeared, which reads it only at startup."""
        pods = [pod for pod in self._api.list_all(path_of("api/v1/pods", namespace)) if component_of(pod) == "nginx"]
        if not pods:
            return ""
        newest = max((pod["metadata"] for pod in pods), key=lambda one: str(one["creationTimestamp"]))
        file = self._plane.directory / f"nginx-{newest['uid']}.pem"
        if not file.exists():
            data = self._api.request("GET", path_of("api/v1/secrets", namespace, name))["data"]
            write_atomically(file, "".join(base64.b64decode(data[key]).decode() for key in ("tls.crt", "tls.key")))
        return str(file)


class EksNodePorts(NodePorts):
    """The same for the nodes of node groups, which come and go. A LoadBalancer is left to AWS."""

    _TYPES = ("NodePort",)

    def _update_addresses(self, services: Sequence[Object]) -> None:
        """The machine responds at the nodes' addresses only while they have a port to serve."""
        nodes = self._api.list_all(path_of("api/v1/nodes")) if services else []
        entries = (entry for node in nodes for entry in node["status"].get("addresses", []))
        current = [entry["address"] for entry in entries if entry["type"] == "InternalIP"]
        for address in set(current) - set(self._addresses):
            addresses.hold(self._plane.lab, address)
        if gone := set(self._addresses) - set(current):
            addresses.release(self._plane.lab, *gone)
        self._addresses = current
