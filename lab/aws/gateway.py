"""WSGI middleware in front of moto: requires credentials, serializes and logs requests, honours client tokens."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from time import monotonic
from typing import Any
from urllib.parse import unquote

from lab.aws.api import ApiRequest, error_body, read_request, unsigned_answer

STATE_PATH = "/lab/state"
ADDRESS_PATH = "/lab/address"
WEBHOOK_PATH = "/lab/kubernetes/"
_LOCKED_SERVICES = frozenset({"ec2", "autoscaling", "eks", "elasticloadbalancing"})

Headers = list[tuple[str, str]]
StartResponse = Callable[..., Any]
WsgiApp = Callable[[dict[str, Any], StartResponse], Iterable[bytes]]


@dataclass(frozen=True)
class Answer:
    """A complete HTTP response; `status` is the status line, such as `200 OK`."""

    status: str
    headers: Headers
    body: bytes

    @property
    def code(self) -> int:
        return int(self.status.split()[0])


class Gateway:
    """Passes AWS requests to moto.

    Args:
        app: moto's WSGI application.
        lock: held while EC2 and Auto Scaling work on moto's data.
        api_log: file to which one JSON line is appended for each request.
        on_change: called after a request that may have changed something.
        state: returns the document that is served under /lab/state.
        webhook: handles a document that is posted to a path under /lab/kubernetes/; returns None for an unknown path.
        operator_address: the address from which VMs see this machine, served under /lab/address.
    """

    def __init__(
        self,
        app: WsgiApp,
        lock: threading.RLock,
        api_log: Path,
        on_change: Callable[[], None],
        state: Callable[[], dict[str, Any]],
        webhook: Callable[[str, dict[str, Any]], dict[str, Any] | None],
        operator_address: str,
    ) -> None:
        self._app = app
        self._lock = lock
        self._log_lock = threading.Lock()
        self._api_log = api_log
        self._on_change = on_change
        self._state = state
        self._webhook = webhook
        self._operator_address = operator_address
        self._answers: dict[tuple[str, str, str, str], tuple[str, Answer]] = {}

    def __call__(self, environ: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        if environ["PATH_INFO"] == STATE_PATH:
            answer = _json("200 OK", self._state())
        elif environ["PATH_INFO"] == ADDRESS_PATH:
            answer = Answer("200 OK", [("Content-Type", "text/plain")], f"{self._operator_address}\n".encode())
        elif environ["PATH_INFO"].startswith(WEBHOOK_PATH):
            answer = self._webhook_response(environ)
        else:
            answer = self._aws(environ)
        start_response(answer.status, answer.headers)
        return [answer.body]

    def _webhook_response(self, environ: dict[str, Any]) -> Answer:
        """The response to a webhook request of a Kubernetes API server."""
        body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
        found = self._webhook(environ["PATH_INFO"], json.loads(body))
        return _json("404 Not Found", {}) if found is None else _json("200 OK", found)

    def _aws(self, environ: dict[str, Any]) -> Answer:
        began = monotonic()
        request = parse_request(environ)
        answer = self._answer(request, environ)
        self._log(request, answer, (monotonic() - began) * 1000, environ.get("REMOTE_ADDR", ""))
        if request.changes_something:
            self._on_change()
        return answer

    def _answer(self, request: ApiRequest, environ: dict[str, Any]) -> Answer:
        if not request.is_signed and not request.may_be_unsigned:
            return xml_answer(*unsigned_answer(request.service))
        if request.service not in _LOCKED_SERVICES:
            return buffered_call(self._app, environ)
        with self._lock:
            if not request.client_token:
                return buffered_call(self._app, environ)
            return self._idempotent_call(request, environ)

    def _idempotent_call(self, request: ApiRequest, environ: dict[str, Any]) -> Answer:
        """Execute a request that has a client token, or repeat its earlier response."""
        key = (request.service, request.region, request.action, request.client_token)
        if key in self._answers:
            fingerprint, answer = self._answers[key]
            if fingerprint == request.fingerprint:
                return answer
            if request.service != "eks":  # EKS documents no such error
                message = "The client token was used before with other parameters."
                body = error_body(request.service, "IdempotentParameterMismatch", message)
                return xml_answer("400 Bad Request", body)
        answer = buffered_call(self._app, environ)
        if answer.code < 400:
            self._answers[key] = (request.fingerprint, answer)
        return answer

    def _log(self, request: ApiRequest, answer: Answer, milliseconds: float, peer: str) -> None:
        entry = {
            "time": datetime.now(UTC).isoformat(timespec="milliseconds"),
            "service": request.service,
            "action": request.action,
            "peer": peer,
            "status": answer.code,
            "ms": round(milliseconds, 1),
        }
        with self._log_lock, self._api_log.open("a", encoding="utf-8") as stream:
            stream.write(json.dumps(entry) + "\n")


def parse_request(environ: dict[str, Any]) -> ApiRequest:
    """Parse a request, and buffer its body for the next application."""
    body = environ["wsgi.input"].read(int(environ.get("CONTENT_LENGTH") or 0))
    environ["wsgi.input"] = BytesIO(body)
    headers = {
        name.removeprefix("HTTP_").replace("_", "-").lower(): value
        for name, value in environ.items()
        if isinstance(value, str) and name.startswith(("HTTP_", "CONTENT_"))
    }
    return read_request(environ["REQUEST_METHOD"], environ["PATH_INFO"], headers, environ.get("QUERY_STRING", ""), body)


def only_s3(app: WsgiApp) -> WsgiApp:
    """The application for requests that are signed for S3, by header or by URL; all others are rejected."""

    def filtered(environ: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        signature = environ.get("HTTP_AUTHORIZATION") or unquote(environ.get("QUERY_STRING", ""))
        if "/s3/aws4_request" in signature and not environ["PATH_INFO"].startswith("/lab/"):
            return app(environ, start_response)
        answer = xml_answer("403 Forbidden", error_body("s3", "AccessDenied", "Access Denied"))
        start_response(answer.status, answer.headers)
        return [answer.body]

    return filtered


def xml_answer(status: str, body: bytes) -> Answer:
    """A response with an XML document."""
    return Answer(status, [("Content-Type", "text/xml;charset=UTF-8"), ("Content-Length", str(len(body)))], body)


def _json(status: str, document: dict[str, Any]) -> Answer:
    return Answer(status, [("Content-Type", "application/json")], json.dumps(document).encode())


def buffered_call(app: WsgiApp, environ: dict[str, Any]) -> Answer:
    """Call the application and buffer its response."""
    started: list[tuple[str, Headers]] = []

    def start_response(status: str, headers: Headers, *_: Any) -> None:
        started.append((status, headers))

    chunks = app(environ, start_response)
    try:
        body = b"".join(chunks)
    finally:
        if hasattr(chunks, "close"):
            chunks.close()
    status, headers = started[-1]
    return Answer(status, headers, body)
