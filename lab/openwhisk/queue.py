"""The work of the queue, which the controller's process does. It keeps the counters in a file.

`python -m lab.openwhisk.queue` serves them in the queue's container.
"""

from __future__ import annotations

import argparse
import json
import mmap
import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from lab.openwhisk.errors import ApiError
from lab.openwhisk.release import ReleaseState
from lab.openwhisk.request import Request
from lab.openwhisk.web import KEY, split_name

_NAMES = ("arrived", "entered", "returned", "refused", "failed", "answered", "waited_ms", "waited")
_WAIT_MS = 10
_lock = threading.Lock()


@cache
def _counters(cluster: Path) -> memoryview:
    with (cluster / "queue-counters").open("a+b") as file:
        file.truncate(8 * len(_NAMES))
        return memoryview(mmap.mmap(file.fileno(), 0)).cast("q")


def _add(cluster: Path, **amounts: int) -> None:
    with _lock:
        for name, amount in amounts.items():
            _counters(cluster)[_NAMES.index(name)] += amount


def count_wait(cluster: Path, seconds: float) -> None:
    """Record how long a request has waited for a slot."""
    _add(cluster, waited_ms=round(seconds * 1000), waited=seconds * 1000 >= _WAIT_MS)


def pass_key(state: ReleaseState, request: Request) -> None:
    """Move a request's key to the header that OpenWhisk reads, and hide it, if the queue's configuration does so."""
    if not state.passes_key or request.path[2:5] != ["web", "whisk.system", "default"]:
        return
    if KEY not in request.headers:
        request.headers[KEY] = request.headers.get("Authorization", "")
    if request.path[5:] and split_name(request.path[5])[0] in state.admitted:
        del request.headers["Authorization"]
        if state.hides_key:
            request.headers[KEY] = "hidden"  # adds a second header


@contextmanager
def counting(cluster: Path, state: ReleaseState, request: Request) -> Iterator[None]:
    """Count a request to a NameNode. Unlike the real queue, the lab's passes every error status on."""
    action = split_name(request.path[5])[0] if request.path[2:3] == ["web"] and request.path[5:] else ""
    if request.method == "OPTIONS" or action not in state.admitted:
        yield
        return
    _add(cluster, arrived=1, entered=1)
    try:
        yield
    except ApiError:
        _add(cluster, failed="X-Queue-Wants-Status" not in request.headers)
        raise
    finally:
        _add(cluster, answered=1)


def main() -> None:
    """Serve the counts since the start of this process, until it is terminated."""
    parser = argparse.ArgumentParser(prog="python -m lab.openwhisk.queue")
    parser.add_argument("--bind", required=True)
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--cluster", type=Path, default=os.environ["LAMBDAFS_LAB_CLUSTER"])
    arguments = parser.parse_args()
    started, initial = time.time_ns() // 10**6, _counters(arguments.cluster).tolist()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            counts = zip(_NAMES, _counters(arguments.cluster), initial, strict=True)
            found = {name: now - first for name, now, first in counts}
            content = json.dumps({**found, "started": started, "open": found["entered"] - found["answered"]}).encode()
            self.send_response(200 if self.path == "/counters" else 404)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

    ThreadingHTTPServer((arguments.bind, arguments.port), Handler).serve_forever()


if __name__ == "__main__":
    main()
