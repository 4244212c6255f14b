"""A proxy in front of the API server that validates every request and response against the contract."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from tests.openwhisk.contract import Exchange, violations
from tests.openwhisk.target import connect

# Headers that are not forwarded
_HOP = ("host", "connection", "server", "date", "content-length", "transfer-encoding")


class Recorder:
    """The number of exchanges by method and status, and the contract violations among them."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.seen: Counter[tuple[str, int]] = Counter()
        self.violations: list[str] = []
        self.peak_bytes = 0
        self._bytes = 0
        self._lock = threading.Lock()

    @contextmanager
    def in_flight(self, size: int) -> Iterator[None]:
        """Count a request body towards `peak_bytes`, the most that the server had to process at once."""
        with self._lock:
            self._bytes += size
            self.peak_bytes = max(self.peak_bytes, self._bytes)
        try:
            yield
        finally:
            with self._lock:
                self._bytes -= size

    def record(self, exchange: Exchange) -> None:
        """Count and validate an exchange."""
        found = violations(exchange)
        with self._lock:
            self.seen[exchange.method, exchange.status] += 1
            self.violations += found


@contextmanager
def recording(url: str, ca_file: str | None = None) -> Iterator[Recorder]:
    """A proxy in front of the server at `url`."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            pass

        def _forward(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
            headers = {name: value for name, value in self.headers.items() if name.lower() not in _HOP}
            connection = connect(url, ca_file)
            with recorder.in_flight(len(body)):
                connection.request(self.command, self.path, body or None, headers)
                response = connection.getresponse()
                content = response.read()
            connection.close()
            recorder.record(Exchange(self.command, self.path, body, response.status, dict(response.headers), content))
            self.send_response(response.status)
            for name, value in response.headers.items():
                if name.lower() not in _HOP:
                    self.send_header(name, value)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            # The modules close the connection instead of reading a large response
            with suppress(ConnectionError):
                self.wfile.write(content)

        do_GET = do_PUT = do_POST = do_DELETE = do_OPTIONS = _forward  # noqa: N815

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as proxy:
        recorder = Recorder(f"http://127.0.0.1:{proxy.server_address[1]}")
        thread = threading.Thread(target=proxy.serve_forever)
        thread.start()
        yield recorder
        proxy.shutdown()
        thread.join()
