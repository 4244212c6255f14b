"""A Kubernetes API on loopback that authenticates bearer tokens and serves GET and DELETE requests."""

from __future__ import annotations

import base64
import json
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

from lab.kubernetes import pki

ADMIN = "admin"


@dataclass
class Api:
    """The state of the server. `objects` are its responses by path, and `requests` the paths that were requested."""

    endpoint: str
    authority: str
    kubeconfig: Path
    tokens: set[str] = field(default_factory=lambda: {ADMIN})
    objects: dict[str, Any] = field(default_factory=dict)
    requests: list[str] = field(default_factory=list)

    def respond(self, method: str, path: str, authorization: str) -> tuple[HTTPStatus, Any]:
        self.requests.append(path)
        is_known = authorization.removeprefix("Bearer ") in self.tokens
        if is_known and path in self.objects:
            return HTTPStatus.OK, self.objects.pop(path) if method == "DELETE" else self.objects[path]
        status = HTTPStatus.NOT_FOUND if is_known else HTTPStatus.UNAUTHORIZED
        return status, {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": status}


@contextmanager
def kubernetes_api(directory: Path) -> Iterator[Api]:
    """A running server, whose certificates and kubeconfig are in the directory."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            status, body = api.respond(self.command, self.path.partition("?")[0], self.headers.get("Authorization", ""))
            content = body if isinstance(body, bytes) else json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        def do_DELETE(self) -> None:
            self.do_GET()

    files = pki.Files(directory)
    pki.make(files, [], ["127.0.0.1"])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files.server, files.server_key)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        authority = base64.b64encode(files.ca.read_bytes()).decode()
        api = Api(f"https://127.0.0.1:{server.server_port}", authority, directory / "kubeconfig")
        api.objects["/version"] = {"major": "1", "minor": "34", "gitVersion": "v1.34.0"}
        api.objects["/api"] = {"kind": "APIVersions", "versions": ["v1"]}
        kubeconfig = {
            "clusters": [{"name": "it", "cluster": {"server": api.endpoint, "certificate-authority-data": authority}}],
            "users": [{"name": "it", "user": {"token": ADMIN}}],
            "contexts": [{"name": "it", "context": {"cluster": "it", "user": "it"}}],
            "current-context": "it",
        }
        api.kubeconfig.write_text(json.dumps(kubeconfig), encoding="utf-8")
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield api
        finally:
            server.shutdown()
