"""A web server for a test's files."""

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

_IP_FREEBIND = 15


class _Server(ThreadingHTTPServer):
    def server_bind(self) -> None:
        """A lab's bridge gets its address only with the first VM."""
        self.socket.setsockopt(socket.IPPROTO_IP, _IP_FREEBIND, 1)
        super().server_bind()


@contextmanager
def serving(
    directory: Path, address: str = "127.0.0.1", handler: type[SimpleHTTPRequestHandler] = SimpleHTTPRequestHandler
) -> Iterator[str]:
    """The URL of a directory, served at an address of this machine."""
    with _Server((address, 0), partial(handler, directory=directory)) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"http://{address}:{server.server_port}"
        finally:
            server.shutdown()
