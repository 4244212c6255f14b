"""The real nginx and HAProxy with the configuration of a rendered release, in front of a fake controller."""

import json
import socket
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.haproxy import PORT

from lab.files import exclusive
from lab.kubernetes import packages
from lab.openwhisk.handlers import Invocation
from lab.openwhisk.pool import Pools
from lab.openwhisk.release import Invoker
from lab.settings import cache_root
from lab.software import mmdebstrap
from lab.software.ndb_bundle import LOADER

CONCURRENCY = 4
WEB = "/api/v1/web/whisk.system/default/"
JSON = {"Content-Type": "application/json"}
RESULT = {**JSON, "x-openwhisk-activation-id": "0" * 32}
# A stable release of Debian keeps its series of HAProxy
_SUITE = "trixie"
_NGINX = (
    packages.Package(
        "nginx-1.21.3-hf848003_1.tar.bz2",
        "3391b767bdba0e08e53eedd31cfd3d444a7d52cf0b65a69b6ee1b2e241c4f04a",
        ("nginx",),
        "sbin",
    ),
    packages.Package(
        "pcre-8.45-h9c3ff4c_0.tar.bz2",
        "8f35c244b1631a4f31fb1d66ab6e1d9bfac0ca9b679deced1112c7225b3ad138",
        ("libpcre.so.1",),
        "lib",
    ),
)


class Controller(ThreadingHTTPServer):
    """Starts containers by OpenWhisk's rule, in an open pool. NameNodes respond only once `is_warm` is set.

    While `refusal` is a status, it answers with that and runs nothing. `failure` is the status and the headers of the
    response to a request that has run; the status 0 closes the connection.
    """

    request_queue_size = 128

    def __init__(self):
        super().__init__(("127.0.0.1", 0), _Handler, bind_and_activate=False)
        self.server_bind()
        self.is_warm = threading.Event()
        self.containers = []
        self.invocations, self.answered = [], []
        self.refusal, self.refused, self.failure = 0, [], None
        self.pools = Pools(self._start, lambda _directory: None)
        self._thread = threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True)

    def listen(self):
        self.server_activate()
        self._thread.start()

    def stop(self):
        """`shutdown` waits forever for a server that has not started."""
        if self._thread.is_alive():
            self.shutdown()

    def handle_error(self, request, client_address):
        """A proxy that is killed resets its connections."""
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(request, client_address)

    def _start(self, _invoker, invocation, number):
        self.containers.append(invocation.name)
        return Path(str(number))


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        action = self.path.removeprefix(WEB).partition("?")[0].removesuffix(".json")
        if status := self.server.refusal:
            self.server.refused.append(time.monotonic())
            self._respond(status, JSON)
            return
        invocation = Invocation("whisk.system", action, "", "", 1, CONCURRENCY, 120000, {}, "", Path())
        self.server.invocations.append(action)
        with self.server.pools.container(Invoker("", "uid", "", "", "", is_healthy=True), invocation):
            self.server.is_warm.wait()
        self._respond(*self.server.failure or (200, RESULT))
        self.server.answered.append(action)

    def do_OPTIONS(self):
        self._respond(self.server.refusal or 200, JSON)

    def _respond(self, status, headers):
        self.close_connection = not status
        if status:
            with suppress(ConnectionError):
                self.send_response(status)
                for name, value in {**headers, "Content-Length": "0"}.items():
                    self.send_header(name, value)
                self.end_headers()

    def log_message(self, *_arguments):
        """Keep the output of a failed test short."""


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def _is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def program(name):
    """The command for `haproxy` or `nginx`. Both are unpacked into the lab's cache, and use Debian's libraries."""
    directory = cache_root() / "proxies"
    with exclusive(directory):
        root = mmdebstrap.once(_SUITE, directory / _SUITE, ["haproxy"], lambda *_, **__: None, *mmdebstrap.EXTRACT)
    libraries = root / "usr/lib/x86_64-linux-gnu"
    loader = [str(libraries / LOADER), "--library-path", str(libraries)]
    if name == "haproxy":
        return [*loader, str(root / "usr/sbin/haproxy")]
    nginx = packages.ensure(lambda *_, **__: None, *_NGINX)
    return [*loader, "--preload", str(nginx / "libpcre.so.1"), str(nginx / "nginx")]


@dataclass(frozen=True)
class Proxies:
    """The port of nginx, and the port and process of HAProxy."""

    port: int
    queue_port: int
    queue: subprocess.Popen


@contextmanager
def proxies(directory, nginx_config, haproxy_config, controller):
    """Run both, on loopback. The log of HAProxy is `queue.log` in the directory."""
    port, queue_port, address = free_port(), free_port(), f"127.0.0.1:{controller.server_port}"
    temporary = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    local = {
        "owdev-controller.openwhisk.svc:8080": address,
        "listen 80;": f"listen 127.0.0.1:{port}; {temporary}",
        f"127.0.0.1:{PORT}": f"127.0.0.1:{queue_port}",
    }
    for old, new in local.items():
        nginx_config = nginx_config.replace(old, new)
    (directory / "nginx.conf").write_text(nginx_config)
    (directory / "haproxy.cfg").write_text(haproxy_config.replace(f":{PORT}", f"127.0.0.1:{queue_port}"))
    foreground = "daemon off; master_process off; user nobody nogroup; pid nginx.pid; error_log stderr;"
    commands = {
        port: [*program("nginx"), "-p", directory, "-c", "nginx.conf", "-e", "stderr", "-g", foreground],
        queue_port: [*program("haproxy"), "-db", "-f", directory / "haproxy.cfg"],
    }
    with ExitStack() as stack:
        log = stack.enter_context((directory / "queue.log").open("w"))
        for listened, command in commands.items():
            process = stack.enter_context(subprocess.Popen(command, env={"CONTROLLER": address}, stdout=log))
            stack.callback(process.kill)
            assert poll(lambda port=listened: _is_listening(port), bool, 30, 0.02), json.dumps(command, default=str)
        yield Proxies(port, queue_port, process)
