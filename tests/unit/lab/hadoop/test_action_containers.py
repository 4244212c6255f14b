"""Containers of λFS's actions, with a server in the place of podman's container that keeps to the same protocol."""

from __future__ import annotations

import base64
import json
import os
import re
import socket
import threading
from collections.abc import Iterator
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from lab.hadoop import action_containers
from lab.hadoop.action_containers import ActionFailed, Containers
from lab.machines import podman
from lab.openwhisk.handlers import Invocation
from lab.settings import LabSettings
from tests.unit.lab.hadoop.configured import write_configuration

# The address of namenode3 in it is one of the loopback network
LAB = LabSettings("own", "127.0.0.0/24", 5009)
ADDRESS = "127.0.0.250"
SITE = {"serverless.endpoint": "http://127.0.0.1/namenode", "serverless.zookeepers.hosts": "127.0.0.1:2181"}


class Runtime(BaseHTTPRequestHandler):
    """OpenWhisk's protocol: `given` holds what came; an action with the value `fails` fails."""

    given: list[tuple[str, Any]]

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.given.append((self.path, body))
        failed = self.path == "/run" and "fails" in body["value"]
        answer = json.dumps({"error": "no NameNode"} if failed else {"statusCode": 200, "body": body["value"]})
        text = (answer if self.path == "/run" else "OK").encode()
        self.send_response(502 if failed else 200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *arguments: Any) -> None:
        pass


@pytest.fixture
def started(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Containers, list[str], list[Any]]]:
    """Containers, the commands that podman got, and the requests that the container got."""
    commands: list[str] = []
    requests: list[Any] = []
    server = ThreadingHTTPServer((ADDRESS, 0), type("Recorded", (Runtime,), {"given": requests}))
    threading.Thread(target=server.serve_forever, daemon=True).start()

    def record(*arguments: str, stdin: str | None = None) -> str:
        commands.append(" ".join(arguments))
        return "running" if arguments[0] == "ps" else ""

    monkeypatch.setattr(podman, "podman", record)
    monkeypatch.setattr(action_containers, "PORT", server.server_address[1])
    content = tmp_path / "content"
    (content / "conf").mkdir(parents=True)
    (content / "conf/log4j.properties").touch()
    (content / "signature").touch()
    yield Containers(LAB, "image", content, tmp_path / "actions"), commands, requests
    server.shutdown()
    server.server_close()


def invocation(folder: Path, **parameters: Any) -> Invocation:
    code = folder / "code"
    code.write_bytes(base64.b64encode(b"jar"))
    return Invocation(
        "whisk.system", "namenode3", "generic-namenode:10", "Main", 256, 4, 60_000, parameters, "a" * 32, code
    )


def test_a_container_is_initialised_once_and_anew_for_another_configuration(
    started: tuple[Containers, list[str], list[Any]], tmp_path: Path
) -> None:
    containers, commands, requests = started
    conf = write_configuration(tmp_path / "conf", site=SITE)
    for number in (1, 2):
        assert containers.invoke(invocation(tmp_path, number=number), conf)["body"] == {"number": number}
    assert [path for path, _ in requests] == ["/init", "/run", "/run"]
    assert requests[0][1]["value"]["main"] == "Main"
    assert base64.b64decode(requests[0][1]["value"]["code"]) == b"jar"
    assert requests[1][1]["action_name"] == "/whisk.system/namenode3"
    [run] = [command for command in commands if command.startswith("run")]
    assert f"--ip={ADDRESS}" in run
    mounted = tmp_path / "actions/namenode3/conf"
    assert f"{mounted}:/conf:ro" in run
    assert {path.name for path in mounted.iterdir()} == {
        "core-site.xml",
        "hdfs-site.xml",
        "log4j.properties",
        "ndb-config.properties",
    }
    write_configuration(tmp_path / "conf", site=SITE, database="other")
    containers.invoke(invocation(tmp_path), conf)
    assert [path for path, _ in requests[3:]] == ["/init", "/run"]


def test_what_the_action_says_is_told(started: tuple[Containers, list[str], list[Any]], tmp_path: Path) -> None:
    containers, _, requests = started
    with pytest.raises(ActionFailed, match=r"/run answered with HTTP status 502: .*no NameNode"):
        containers.invoke(invocation(tmp_path, fails=True), write_configuration(tmp_path / "conf", site=SITE))
    with pytest.raises(ActionFailed, match=r"expected serverless\.endpoint and serverless\.zookeepers\.hosts"):
        containers.invoke(invocation(tmp_path), write_configuration(tmp_path / "other"))
    assert len(requests) == 2


def test_an_action_that_failed_gets_another_container(
    started: tuple[Containers, list[str], list[Any]], tmp_path: Path
) -> None:
    containers, commands, requests = started
    conf = write_configuration(tmp_path / "conf", site=SITE)
    with pytest.raises(ActionFailed):
        containers.invoke(invocation(tmp_path, fails=True), conf)
    assert commands[-1].startswith("rm ")
    for _attempt in range(2):
        containers.invoke(invocation(tmp_path), conf)
    assert [path for path, _ in requests] == ["/init", "/run", "/init", "/run", "/run"]


@pytest.mark.parametrize(
    ("running", "found"), [("", "ended"), ("1", rf"gave no answer at {re.escape(ADDRESS)}:\d+ within 0\.5 s \(.+\)")]
)
def test_errors_of_a_program_that_takes_no_action_are_told(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, running: str, found: str
) -> None:
    program = tmp_path / "podman"
    program.write_text(
        f"#!/bin/sh\ncase $1 in\nps) printf '%s' '{running}' ;;\nlogs) echo begun; echo 'no libjli.so' >&2 ;;\nesac\n"
    )
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    content = tmp_path / "content"
    (content / "conf").mkdir(parents=True)
    (content / "signature").touch()
    containers = Containers(LAB, "image", content, tmp_path / "actions")
    action = replace(invocation(tmp_path), timeout_ms=500)
    said = rf"own-namenode3 {found}, expected .+: begun\nno libjli\.so$"
    with socket.socket() as taken, pytest.raises(ActionFailed, match=said):
        # Nothing listens there, and nothing else can
        taken.bind((ADDRESS, 0))
        monkeypatch.setattr(action_containers, "PORT", taken.getsockname()[1])
        containers.invoke(action, write_configuration(tmp_path / "conf", site=SITE))
