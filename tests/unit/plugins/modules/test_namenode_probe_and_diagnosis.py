"""The modules that invoke a NameNode and report why it did not start, against servers on loopback."""

from __future__ import annotations

import base64
import json
import ssl
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.modules import _openwhisk_namenode_diagnosis, _whisk_namenode_probe

from lab.kubernetes import pki
from tests.unit.kubernetes_api import kubernetes_api
from tests.unit.plugins.modules.running import run

KEY, PASSWORD = "uuid:of-the-namenodes", "Hush7HushDatabase"
CRASH = 400, {"error": "There was an error processing your request."}
PENDING = 202, {"error": "Response not yet ready."}
RESULT = 200, {"NAME_NODE_ID": 1}
Capture = pytest.CaptureFixture[str]


@pytest.fixture
def openwhisk(tmp_path: Path) -> Iterator[tuple[dict[str, str], list[Any]]]:
    """The probe's options, and the list of the responses that are left."""
    responses: list[Any] = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            is_action = self.path.startswith("/api/v1/web/whisk.system/default/namenode0?")
            status, body = responses.pop(0) if is_action and KEY in self.headers["Authorization"] else (401, {})
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    files = pki.Files(tmp_path)
    pki.make(files, [], ["127.0.0.1"])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files.server, files.server_key)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        host = f"127.0.0.1:{server.server_port}"
        yield {"api_host": host, "ca_file": str(files.ca), "key": KEY, "action": "namenode0"}, responses
        server.shutdown()


@pytest.mark.parametrize(
    ("given", "timeout", "named"),
    [([RESULT], 0, ""), ([CRASH], 0, "HTTP 400"), ([PENDING], 0, "HTTP 202"), ([PENDING, RESULT], 60, "")],
)
def test_the_probe_repeats_a_request_only_within_its_timeout(
    openwhisk: tuple[dict[str, str], list[Any]], capsys: Capture, given: list[Any], timeout: int, named: str
) -> None:
    options, responses = openwhisk
    responses += given
    problem = run(_whisk_namenode_probe, capsys, **options, timeout=timeout)["problem"]
    assert named in problem
    assert bool(problem) == bool(named)
    assert responses == []


@pytest.mark.parametrize(("age", "failure", "fails"), [(0, "", True), (600, "", False), (600, "HTTP 400", True)])
def test_the_diagnosis_has_the_new_exception_of_a_deleted_pod_without_secrets(
    tmp_path: Path, capsys: Capture, age: int, failure: str, fails: bool
) -> None:
    now = time.time()
    logged = datetime.fromtimestamp(now - age, UTC).isoformat()
    line = f"{logged} stderr F java.io.IOException: cannot use {PASSWORD} or license7key\n".encode()
    properties = base64.b64encode(f"mysqlserver.password={PASSWORD}\n".encode()).decode()
    keeper = {
        "metadata": {"name": "keeper"},
        "spec": {"nodeName": "node"},
        "status": {"conditions": [{"type": "Ready", "status": "True"}]},
    }
    logs = "/api/v1/nodes/node/proxy/logs/lambdafs/ow"
    with kubernetes_api(tmp_path) as api:
        api.objects |= {
            "/api/v1/namespaces/ow/secrets": {
                "items": [{"metadata": {"name": "config"}, "data": {"ndb-config.properties": properties}}]
            },
            "/api/v1/namespaces/ow/pods": {"items": [keeper]},
            f"{logs}/index": f"{int(now)} {len(line)} gone_1.log\n".encode(),
            f"{logs}/gone_1.log": line,
        }
        release = {"kubeconfig": str(api.kubeconfig), "namespace": "ow", "release": "owdev", "timeout": 0}
        result = run(
            _openwhisk_namenode_diagnosis, capsys, **release, since=now, failure=failure, hidden=["license7key"]
        )
    assert result.get("failed", False) == fails, result
    assert ("java.io.IOException: cannot use" in result.get("msg", "")) == (age == 0)
    assert PASSWORD not in str(result) and "license7key" not in str(result)
