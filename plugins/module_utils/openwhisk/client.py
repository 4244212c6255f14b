# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A client for the OpenWhisk API, with one connection per thread.

It uses the standard library's HTTP client, because a PUT is sent in chunks from one buffer that all threads share, and
because its response, which repeats the action's code, is left unread.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import ssl
import threading
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote, urlencode, urlsplit

from ..common.tls import client_context

_CHUNK = 256 * 1024
# Responses up to this size are read, so that the connection can be reused
_SMALL = 64 * 1024
# A web action whose container fails to start or crashes returns 400, where an authenticated invocation returns 502
_TRANSIENT = ((409, "concurrent modification"), (400, "error processing your request"))
_UNAVAILABLE = (502, 503, 504)
# The queue returns a NameNode's error status only to a request with this header
WANTS_STATUS = "X-Queue-Wants-Status"
_TITLE = re.compile(rb"<title>\s*(.*?)\s*</title>", re.IGNORECASE | re.DOTALL)


class WhiskError(Exception):
    """The API rejected a request or could not be reached. The text names the request and the reason."""


class Refused(WhiskError):
    """A response with status 400 or above, with the server's own message."""

    def __init__(self, request: str, status: int, words: str) -> None:
        super().__init__(f"{request}: HTTP {status}: {words}")
        self.status = status
        self.words = words


class Retryable(WhiskError):
    """An unknown outcome, a concurrent modification, or a failed container. Read the state again and retry."""


@dataclass(frozen=True)
class Access:
    """The address and credentials of the API.

    Attributes:
        host: name or address, with `:PORT` if it is not the scheme's default.
        tls: whether to use TLS.
        auth: `UUID:SECRET`; never part of a message.
        context: how certificates are checked.
        timeout: seconds for connecting and for each read of a response.
        web_key: the NameNodes' key, which requests without `auth` have instead.
    """

    host: str
    tls: bool
    auth: str = field(repr=False)
    context: ssl.SSLContext
    timeout: float
    web_key: str = field(default="", repr=False)


@dataclass(frozen=True)
class Response:
    """A response with a status below 400, and its body if it was read."""

    status: int
    body: bytes

    def json(self) -> Any:
        """The body's JSON."""
        return json.loads(self.body)


@dataclass(frozen=True)
class Pieces:
    """A body in pieces that are sent without being copied."""

    pieces: Sequence[bytes | memoryview]

    def __len__(self) -> int:
        return sum(len(piece) for piece in self.pieces)

    def __iter__(self) -> Iterator[bytes | memoryview]:
        for piece in self.pieces:
            for start in range(0, len(piece), _CHUNK):
                yield piece[start : start + _CHUNK]


def parse_host(text: str) -> tuple[str, bool]:
    """Parse `HOST`, `HOST:PORT` or an HTTP(S) URL into the host with its port, and whether to use TLS.

    Raises:
        ValueError: the text has none of these forms.
    """
    parts = urlsplit(text if "://" in text else f"https://{text}")
    if parts.scheme not in ("http", "https") or not parts.hostname or parts.path not in ("", "/") or parts.username:
        raise ValueError(f"api_host is {text!r}, expected HOST, HOST:PORT, http://HOST or https://HOST")
    return parts.netloc, parts.scheme == "https"


def trust(ca_file: str | None, validate_certs: bool) -> ssl.SSLContext:
    """Return the TLS context: it verifies certificates against `ca_file` or the system's CAs, or not at all.

    Raises:
        ValueError: the bundle cannot be read.
    """
    try:
        context = client_context(cafile=ca_file)
    except OSError as error:
        raise ValueError(f"ca_file {ca_file} cannot be used ({error}), expected PEM certificates") from error
    if not validate_certs:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def error_message(body: bytes, reason: str) -> str:
    """The error message of a response: the error in a JSON body, the title of a page, or the HTTP reason phrase."""
    try:
        error = json.loads(body)["error"]
    except (ValueError, KeyError, TypeError):
        title = _TITLE.search(body)
        return title[1].decode("utf-8", "replace") if title else reason
    return error if isinstance(error, str) else json.dumps(error)


def api_path(*segments: str) -> str:
    """A path below `/api/v1`, its segments encoded."""
    return "/api/v1/" + "/".join(quote(segment, safe="") for segment in segments)


class Client:
    """A client for one API server. It can be shared between threads."""

    def __init__(self, access: Access) -> None:
        self._access = access
        self._local = threading.local()
        self._headers = {
            "Accept": "application/json",
            "Authorization": f"Basic {base64.b64encode(access.auth.encode()).decode()}",
        }
        web_key = {"Authorization": f"Basic {access.web_key}"} if access.web_key else {}
        self._web_headers = {"Accept": "application/json", **web_key}

    def get(self, path: str, **query: Any) -> Any:
        """GET a path and return its JSON.

        Raises:
            WhiskError: the request failed or returned no JSON.
        """
        response = self.request("GET", path, query)
        try:
            return response.json()
        except ValueError as error:
            raise WhiskError(
                f"GET {path}: found {response.body[:80]!r}, expected JSON from the OpenWhisk API: check api_host"
            ) from error

    def request(
        self,
        method: str,
        path: str,
        query: Mapping[str, Any] | None = None,
        body: Pieces | None = None,
        authorized: bool = True,
    ) -> Response:
        """Send a request and read its response. Of a large response, only the status is returned.

        Args:
            method: the HTTP method.
            path: absolute, encoded.
            query: its parameters; booleans as the API writes them.
            body: JSON.
            authorized: whether the API key is sent.

        Raises:
            Refused: the server returned 400 or above.
            Retryable: the outcome is unknown, or the server reported a concurrent modification or a failed container.
        """
        with self.response(method, path, query, body, authorized) as response:
            length = response.length
            if length is None or length <= _SMALL or method == "GET":
                return Response(response.status, response.read())
            self._close()
            return Response(response.status, b"")

    @contextmanager
    def response(
        self,
        method: str,
        path: str,
        query: Mapping[str, Any] | None = None,
        body: Pieces | None = None,
        authorized: bool = True,
    ) -> Iterator[http.client.HTTPResponse]:
        """Send a request and yield its response, to be read in the block. See `request`."""
        target = f"{path}?{urlencode({name: _text(value) for name, value in query.items()})}" if query else path
        label = f"{method} {path}"
        headers = dict(self._headers if authorized else self._web_headers)
        headers[WANTS_STATUS] = "true"
        if body is not None:
            headers.update({"Content-Type": "application/json", "Content-Length": str(len(body))})
        try:
            response = self._exchange(method, target, body, headers)
            if response.status >= 400:
                raise _error_for(label, response.status, error_message(response.read(_SMALL), response.reason))
            yield response
        except ssl.SSLCertVerificationError as error:
            raise WhiskError(
                f"{self._access.host}: certificate verification failed ({error.verify_message}), expected a "
                "certificate that ca_file or the system trusts: set ca_file to the certificate or its CA"
            ) from error
        except (OSError, http.client.HTTPException) as error:
            raise Retryable(
                f"{label}: no response from {self._access.host}: {error or type(error).__name__}"
            ) from error
        finally:
            self._close_unless_read()

    def _exchange(
        self, method: str, target: str, body: Iterable[bytes | memoryview] | None, headers: Mapping[str, str]
    ) -> http.client.HTTPResponse:
        """Send a request and wait for the response headers. A GET on a connection that the server closed is retried."""
        fresh = self._connection().sock is None
        try:
            return self._exchange_once(method, target, body, headers)
        except (ConnectionError, http.client.BadStatusLine):
            self._close()
            if fresh or method != "GET":
                raise
        return self._exchange_once(method, target, body, headers)

    def _exchange_once(
        self, method: str, target: str, body: Iterable[bytes | memoryview] | None, headers: Mapping[str, str]
    ) -> http.client.HTTPResponse:
        connection = self._connection()
        try:
            connection.request(method, target, body=body, headers=headers)
        except (BrokenPipeError, ConnectionResetError):
            # A server that rejects a body responds before it has read it
            if connection.sock is None or body is None:
                raise
        response = connection.getresponse()
        self._local.response = response
        return response

    def _connection(self) -> http.client.HTTPConnection:
        """The calling thread's connection."""
        connection: http.client.HTTPConnection | None = getattr(self._local, "connection", None)
        if connection is None:
            access = self._access
            connection = (
                http.client.HTTPSConnection(access.host, timeout=access.timeout, context=access.context)
                if access.tls
                else http.client.HTTPConnection(access.host, timeout=access.timeout)
            )
            self._local.connection = connection
        return connection

    def _close(self) -> None:
        """Close the calling thread's connection; the next request opens another."""
        self._connection().close()
        self._local.response = None

    def _close_unless_read(self) -> None:
        """Close the connection if its response is unread or missing."""
        response: http.client.HTTPResponse | None = getattr(self._local, "response", None)
        if response is None or not response.isclosed():
            self._close()
        self._local.response = None


def _text(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _error_for(label: str, status: int, message: str) -> WhiskError:
    """The exception for a response with status 400 or above."""
    if status in _UNAVAILABLE or any(status == code and text in message.lower() for code, text in _TRANSIENT):
        return Retryable(f"{label}: HTTP {status}: {message}")
    return Refused(label, status, message)
