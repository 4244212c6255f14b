"""A container registry on loopback that keeps to the registries' HTTP API V2, with tokens as Docker Hub wants them."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

DIGEST = f"sha256:{'a' * 64}"
FORM = "application/vnd.docker.distribution.manifest.list.v2+json"


@dataclass
class Registry:
    """What it holds and how it behaves.

    Attributes:
        images: `repository:tag` → media type of the manifest.
        challenge: `Bearer`, `Basic` or empty for none.
        status: answered to everything, if not 0.
        wait: set to let requests go on that are held up; None holds up none.
        login: the header `Authorization` that a private registry requires.
    """

    images: dict[str, str] = field(default_factory=dict)
    challenge: str = "Bearer"
    status: int = 0
    wait: threading.Event | None = None
    asked: list[str] = field(default_factory=list)
    address: str = ""
    login: str = ""


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    registry: Registry

    def do_HEAD(self) -> None:
        repository, version = self.path.removeprefix("/v2/").split("/manifests/")
        form = self.registry.images.get(f"{repository}:{version}")
        self.registry.asked.append(f"{repository}:{version}")
        basic = self.registry.challenge == "Basic"
        expected = self.registry.login if basic else f"Bearer {repository}"
        if self.registry.wait:
            self.registry.wait.wait()
        if self.registry.status:
            self._answer(self.registry.status)
        elif self.registry.challenge and self.headers.get("Authorization") != expected:
            self._challenge(repository)
        elif form is None:
            self._answer(404)
        else:
            self._answer(200, {"Content-Type": form, "Docker-Content-Digest": DIGEST})

    def do_GET(self) -> None:
        if self.headers.get("Authorization", "") != self.registry.login:
            self._answer(401)
            return
        asked = parse_qs(urlsplit(self.path).query)
        repository = asked["scope"][0].split(":")[1]
        # As Docker Hub does: everybody gets a token, but none that opens what is not there
        known = any(image.startswith(f"{repository}:") for image in self.registry.images)
        body = json.dumps({"token": repository if known and asked["service"] == ["hub"] else "useless"}).encode()
        self._answer(200, {"Content-Type": "application/json"}, body)

    def _challenge(self, repository: str) -> None:
        realm = f'realm="http://{self.registry.address}/token",service="hub",scope="repository:{repository}:pull"'
        self._answer(401, {"WWW-Authenticate": f"{self.registry.challenge} {realm}"})

    def _answer(self, status: int, headers: dict[str, str] | None = None, body: bytes = b"") -> None:
        self.send_response(status)
        for name, value in {**(headers or {}), "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Say nothing."""


@contextmanager
def serving(registry: Registry) -> Iterator[Registry]:
    """Serve it on a free port of 127.0.0.1."""
    handler = type("Handler", (_Handler,), {"registry": registry})
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        server.daemon_threads = True
        # A client that waits no longer closes its connection
        server.handle_error = lambda *_: None  # type: ignore[method-assign]
        registry.address = f"127.0.0.1:{server.server_port}"
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
        thread.start()
        try:
            yield registry
        finally:
            if registry.wait:
                registry.wait.set()
            server.shutdown()
            thread.join()
