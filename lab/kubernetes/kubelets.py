"""The kubelets' HTTPS API: the logs of containers, the files in /var/log, and port forwarding."""

from __future__ import annotations

import re
import shutil
import ssl
import threading
from collections.abc import Mapping
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.parse import parse_qsl, unquote, urlsplit

from lab.kubernetes import addresses, node_logs, port_forwarding
from lab.kubernetes.api import Api, path_of
from lab.kubernetes.control_plane import ControlPlane, loopback
from lab.kubernetes.nodes import KUBELET_PORT

Response = tuple[HTTPStatus, bytes]
_NOT_FOUND = HTTPStatus.NOT_FOUND, b"404 page not found\n"


class Kubelets:
    """One server for each node of a cluster."""

    def __init__(self, plane: ControlPlane, api: Api) -> None:
        self._plane = plane
        self._api = api
        self._servers: dict[str, _Kubelet] = {}

    def update(self, nodes: Mapping[str, str]) -> None:
        """Serve these nodes, given by name with their addresses. A node that is gone loses its files."""
        for name in set(self._servers) - set(nodes):
            server = self._servers.pop(name)
            server.shutdown()
            server.server_close()
            addresses.release(self._plane.lab, str(server.server_address[0]))
            shutil.rmtree(node_logs.root(self._plane.directory, name), ignore_errors=True)
        for name in set(nodes) - set(self._servers):
            addresses.hold(self._plane.lab, nodes[name])
            self._servers[name] = _Kubelet(self._plane, self._api, name, nodes[name])
            threading.Thread(target=self._servers[name].serve_forever, daemon=True).start()


class _Kubelet(ThreadingTCPServer):
    """Accepts only clients with a certificate of the cluster."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64

    def __init__(self, plane: ControlPlane, api: Api, node: str, address: str) -> None:
        super().__init__((address, KUBELET_PORT), _Handler)
        self._cluster, self._api, self._node = plane.directory, api, node
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(plane.files.server, plane.files.server_key)
        context.load_verify_locations(plane.files.ca)
        context.verify_mode = ssl.CERT_REQUIRED
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)

    def container_log(self, namespace: str, name: str, container: str, query: Mapping[str, str]) -> Response:
        """The output of a container; empty if it runs nothing."""
        pod = self._api.get(path_of("api/v1/pods", namespace, name))
        if pod is None:
            return _NOT_FOUND
        if pod["status"]["phase"] == "Pending":
            return HTTPStatus.BAD_REQUEST, f'container "{container}" in pod "{name}" is waiting to start'.encode()
        action = node_logs.container_log(self._cluster, pod, container)
        process = self._cluster / "pods" / pod["metadata"]["uid"] / f"{container}.log"
        lines = process.read_bytes().splitlines(keepends=True) if process.exists() else []
        if action.exists():
            lines = [line.split(b" ", 3)[-1] for line in action.read_bytes().splitlines(keepends=True)]
        content = b"".join(lines[max(len(lines) - int(query.get("tailLines", len(lines))), 0) :])
        return HTTPStatus.OK, content[: int(query.get("limitBytes", len(content)))]

    def addresses_of(self, namespace: str, name: str) -> list[str]:
        """Where the processes of a pod may listen."""
        address = (self._api.get(path_of("api/v1/pods", namespace, name)) or {}).get("status", {}).get("podIP")
        return [loopback(address), address] if address else []

    def file(self, name: str, byte_range: str) -> Response:
        """A file in /var/log, or its end."""
        directory = node_logs.directory(self._cluster, self._node).resolve()
        path = (directory / name).resolve()
        if not path.is_relative_to(directory) or not path.is_file():
            return _NOT_FOUND
        if suffix := re.fullmatch(r"bytes=(-[1-9]\d*)", byte_range):
            return HTTPStatus.PARTIAL_CONTENT, path.read_bytes()[int(suffix[1]) :]
        return HTTPStatus.OK, path.read_bytes()


class _Handler(BaseHTTPRequestHandler):
    server: _Kubelet

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        match unquote(url.path).split("/")[1:]:
            case ["containerLogs", namespace, pod, container]:
                status, content = self.server.container_log(namespace, pod, container, dict(parse_qsl(url.query)))
            case ["portForward", namespace, pod]:
                port, key = int(dict(parse_qsl(url.query))["port"]), self.headers["Sec-WebSocket-Key"]
                port_forwarding.serve(self.connection, key, self.server.addresses_of(namespace, pod), port)
                return
            case ["logs", *parts]:
                status, content = self.server.file("/".join(parts), self.headers.get("Range", ""))
            case _:
                status, content = _NOT_FOUND
        self.send_response_only(status)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)
