"""Serves OCI archives as a mirror of every registry. Nodes pull any other image from its own registry.

An imported image would not do: for a tag that can move, the kubelet queries the registry at every start.
"""

from __future__ import annotations

import json
import re
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer
from urllib.parse import parse_qsl, urlsplit

from lab.node import archives

PORT = 5000
_PATH = re.compile(r"/v2/(.+)/(manifests|blobs)/([^/]+)")


class Mirror(ThreadingTCPServer):
    """The pull endpoints of the distribution API, for the archives in a directory and its subdirectories."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64

    def __init__(self, address: tuple[str, int], directory: Path) -> None:
        super().__init__(address, _Handler)
        self._directory = directory

    def find(self, *keys: str) -> archives.Blob | None:
        """The blob of a digest or an image's name. Archives are read each time, so they can be replaced."""
        files = sorted([*self._directory.glob("*.tar"), *self._directory.glob("*/*.tar")])
        return next((blobs[key] for blobs in map(archives.read, files) for key in keys if key in blobs), None)


class _Handler(BaseHTTPRequestHandler):
    server: Mirror

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        registry = dict(parse_qsl(url.query)).get("ns")
        asked = _PATH.fullmatch(url.path)
        # An archive may name its image without a registry
        blob = asked and self.server.find(asked[3], f"{registry}/{asked[1]}:{asked[3]}", f"{asked[1]}:{asked[3]}")
        if not asked or not blob:
            self.send_error(HTTPStatus.NOT_FOUND, "Not in LAMBDAFS_LAB_IMAGES")
            return
        with blob.archive.open("rb") as stream:
            self.send_response_only(HTTPStatus.OK)
            if asked[2] == "manifests":
                stream.seek(blob.offset)
                self.send_header("Content-Type", archives.media_type(json.loads(stream.read(blob.size))))
            self.send_header("Docker-Content-Digest", blob.digest)
            self.send_header("Content-Length", str(blob.size))
            self.end_headers()
            if self.command == "GET":
                self.connection.sendfile(stream, blob.offset, blob.size)

    def do_HEAD(self) -> None:
        self.do_GET()
