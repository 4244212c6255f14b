# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Requests to a server on loopback that sends scripted responses."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client import (
    Access,
    Client,
    Pieces,
    Refused,
    Retryable,
    WhiskError,
    api_path,
    error_message,
    parse_host,
    trust,
)


@dataclass
class Script:
    """The responses to send (None closes the connection), the requests so far, and the number of connections."""

    responses: list[tuple[int, bytes] | None] = field(default_factory=list)
    requests: list[tuple[str, str, bytes, dict[str, str]]] = field(default_factory=list)
    connections: int = 0
    port: int = 0


@pytest.fixture
def script() -> Iterator[Script]:
    scripted = Script()

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def setup(self) -> None:
            super().setup()
            scripted.connections += 1

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            pass

        def _response(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
            scripted.requests.append((self.command, self.path, body, dict(self.headers)))
            response = scripted.responses.pop(0)
            if response is None:
                self.close_connection = True
                return
            status, content = response
            self.send_response(status)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_PUT = do_DELETE = _response  # noqa: N815

        def handle(self) -> None:
            try:
                super().handle()
            except ConnectionError:
                self.close_connection = True

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        scripted.port = server.server_address[1]
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield scripted
        server.shutdown()
        thread.join()


@pytest.fixture
def client(script: Script) -> Client:
    return Client(Access(f"127.0.0.1:{script.port}", False, "uuid:secret", trust(None, True), 10))


def test_requests_carry_the_key_and_share_a_connection(script: Script, client: Client) -> None:
    script.responses = [(200, b"[1]"), (200, b"{}")]
    assert client.get("/a", limit=1, code=False) == [1]
    client.request("PUT", "/b", {"overwrite": True}, Pieces([b'{"a":', memoryview(b"1}")]))
    (_, target, _, headers), (_, put, body, _) = script.requests
    assert (target, put, body) == ("/a?limit=1&code=false", "/b?overwrite=true", b'{"a":1}')
    assert headers["Authorization"] == "Basic dXVpZDpzZWNyZXQ="
    assert script.connections == 1


def test_the_key_is_sent_only_where_it_is_needed(script: Script, client: Client) -> None:
    script.responses = [(200, b"{}")]
    client.request("GET", "/invokers", authorized=False)
    assert "Authorization" not in script.requests[0][3]


def test_a_large_response_to_a_change_is_left_unread(script: Script, client: Client) -> None:
    script.responses = [(200, b" " * 5_000_000), (200, b"{}")]
    assert client.request("PUT", "/a", body=Pieces([b"{}"])).body == b""
    assert client.get("/b") == {}
    assert script.connections == 2


def test_a_large_response_to_a_get_is_read(script: Script, client: Client) -> None:
    script.responses = [(200, b'"' + b"a" * 1_000_000 + b'"')]
    assert len(client.get("/a")) == 1_000_000


@pytest.mark.parametrize(
    ("status", "body", "message"),
    [
        (400, b'{"error": "kind is not supported", "code": "1"}', "GET /a: HTTP 400: kind is not supported"),
        (409, b'{"error": "resource already exists", "code": "1"}', "GET /a: HTTP 409: resource already exists"),
        (413, b"<html><head><title>413 Too Large</title></head></html>", "GET /a: HTTP 413: 413 Too Large"),
        (401, b"", "GET /a: HTTP 401: Unauthorized"),
    ],
)
def test_an_error_includes_the_server_message(
    script: Script, client: Client, status: int, body: bytes, message: str
) -> None:
    script.responses = [(status, body)]
    with pytest.raises(Refused) as rejection:
        client.get("/a")
    assert (str(rejection.value), rejection.value.status) == (message, status)


@pytest.mark.parametrize(
    ("status", "body"),
    [
        (409, b'{"error": "Concurrent modification to resource detected.", "code": "1"}'),
        (400, b'{"error": "There was an error processing your request.", "code": "1"}'),
        (503, b""),
        (502, b"<html>"),
    ],
)
def test_transient_errors_are_retryable(script: Script, client: Client, status: int, body: bytes) -> None:
    script.responses = [(status, body)]
    with pytest.raises(Retryable, match=f"HTTP {status}"):
        client.request("PUT", "/a", body=Pieces([b"{}"]))


def test_a_non_json_response_is_reported(script: Script, client: Client) -> None:
    script.responses = [(200, b"<html>Welcome</html>")]
    with pytest.raises(WhiskError, match="found b'<html>Welcome</html>', expected JSON"):
        client.get("/a")


def test_a_get_on_a_connection_that_was_closed_is_sent_again(script: Script, client: Client) -> None:
    script.responses = [(200, b"1"), None, (200, b"2")]
    assert [client.get("/a"), client.get("/a")] == [1, 2]
    assert script.connections == 2


def test_a_change_whose_response_was_lost_is_not_sent_again(script: Script, client: Client) -> None:
    script.responses = [(200, b"1"), None]
    client.get("/a")
    with pytest.raises(Retryable, match="PUT /a: no response from"):
        client.request("PUT", "/a", body=Pieces([b"{}"]))
    assert [method for method, *_ in script.requests] == ["GET", "PUT"]


def test_an_unreachable_server_is_named() -> None:
    nobody = Client(Access("127.0.0.1:1", False, "uuid:secret", trust(None, True), 1))
    with pytest.raises(Retryable, match=r"127\.0\.0\.1:1: .*refused") as unreachable:
        nobody.get("/a")
    assert "secret" not in str(unreachable.value)


def test_repr_omits_the_key() -> None:
    assert "secret" not in repr(Access("h", True, "uuid:secret", trust(None, True), 1))


@pytest.mark.parametrize(
    ("text", "host", "tls"),
    [
        ("owdev.example.com", "owdev.example.com", True),
        ("10.0.0.1:31001", "10.0.0.1:31001", True),
        ("http://10.0.0.1", "10.0.0.1", False),
        ("https://owdev.example.com/", "owdev.example.com", True),
    ],
)
def test_hosts(text: str, host: str, tls: bool) -> None:
    assert parse_host(text) == (host, tls)


@pytest.mark.parametrize("text", ["", "ftp://host", "https://host/api/v1", "https://user@host"])
def test_an_invalid_host_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="expected HOST"):
        parse_host(text)


def test_an_unreadable_ca_bundle_is_rejected() -> None:
    with pytest.raises(ValueError, match="ca_file /absent cannot be used"):
        trust("/absent", True)


def test_error_messages_and_paths() -> None:
    assert error_message(b'{"error": {"statusCode": 1}}', "x") == '{"statusCode": 1}'
    assert error_message(b"[]", "Bad Gateway") == "Bad Gateway"
    assert api_path("namespaces", "_", "actions", "a/b c") == "/api/v1/namespaces/_/actions/a%2Fb%20c"
