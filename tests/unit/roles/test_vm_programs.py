"""Each script that a role installs runs as a program; those of systemd units with their unit's command line."""

from __future__ import annotations

import re
import shlex
import shutil
import socket
import socketserver
import subprocess
import sys
import threading
import urllib.request
from contextlib import contextmanager

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll

from tests.repository import ROOT
from tests.unit.roles.role_templates import content_of, on_server

RUN_BY = {
    "aws_eks/templates/eks_token.sh.j2": "roles/test_eks_token.py",
    "benchmark/files/benchmark_leader.py": "roles/test_benchmark_dialogue.py",
    "driver_vm/templates/lambdafs.sh.j2": "roles/test_driver_vm.py",
    "eks_openwhisk/files/keep_logs.sh": "plugins/module_utils/diagnostics/test_namenode_logs.py",
    "ndb_datanode/files/ndb_stop_node.py": "roles/test_vm_programs.py",
    "ndb_mgmd/files/ndb_await_data_nodes.py": "roles/test_vm_programs.py",
    "zookeeper/files/zookeeper_exporter.py": "roles/test_vm_programs.py",
}
"""The test module that runs each script in a process of its own."""
LIBRARIES = {"benchmark/files/benchmark_namenodes.py", "ndb_datanode/files/ndb_connections.py"}


def test_every_script_of_a_role_has_a_test_that_runs_it():
    scripts = {
        str(path.relative_to(ROOT / "roles"))
        for kind in ("files", "templates")
        for path in ROOT.glob(f"roles/*/{kind}/**/*")
        if path.is_file() and ({".py", ".sh"} & set(path.suffixes) or path.read_bytes().startswith(b"#!"))
        if "__pycache__" not in path.parts
    }
    assert scripts == RUN_BY.keys() | LIBRARIES
    assert [name for name in LIBRARIES if "__main__" in (ROOT / "roles" / name).read_text(encoding="utf-8")] == []
    for script, module in RUN_BY.items():
        text = (ROOT / "tests/unit" / module).read_text(encoding="utf-8")
        assert script.rpartition("/")[2] in text and "subprocess." in text, script


@pytest.fixture
def command_of(tmp_path):
    """Installs a role's scripts in a directory, and returns the Python command of one of its units."""

    def command(role, unit, **given):
        shutil.copytree(ROOT / "roles" / role / "files", tmp_path, dirs_exist_ok=True)
        shutil.copy(ROOT / "plugins/module_utils/ndb/management.py", tmp_path / "ndb_management.py")
        roles = on_server(role, **given)
        roles.variables["hostvars"]["mgm-0"]["private_ip_address"] = "127.0.0.1"
        text = content_of(roles.plan(role), f"{unit}.service")
        (line,) = re.findall(
            r"^ExecSt(?:art|op)=\+?/usr/bin/python3 (?:-B )?/usr/local/lib/lambdafs/(.*)", text, re.MULTILINE
        )
        script, *arguments = shlex.split(line)
        return [sys.executable, "-S", "-E", str(tmp_path / script), *arguments]  # only the standard library

    return command


@contextmanager
def serving(converse):
    """The port of a server that passes the two streams of each connection to a function."""

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            converse(self.rfile, self.wfile)

    with socketserver.TCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


def management_server(state, on_stop=None):
    """Reports the result of `state` for data node 3, and passes the arguments of a stop to `on_stop`."""
    answers = {
        "get mgmd nodeid": lambda _: "get mgmd nodeid reply\nnodeid:1",
        "show config": lambda _: "show config reply\n[SYSTEM]\nConfigGenerationNumber=1",
        "get status": lambda _: f"node status\nnodes: 1\nnode.3.type: NDB\nnode.3.status: {state()}",
        "stop v2": lambda arguments: on_stop(arguments) or "stop reply\nresult: Ok\nstopped: 1",
    }

    def converse(reader, writer):
        while request := list(iter(lambda: reader.readline().decode().strip(), "")):
            writer.write(f"{answers[request[0]](request[1:])}\n\n".encode())

    return serving(converse)


def test_the_shutdown_unit_waits_until_the_last_data_node_has_stopped(command_of):
    states = ["STARTED", "SHUTTING_DOWN", "SHUTTING_DOWN", "NO_CONTACT"]
    with management_server(lambda: states.pop(0)) as port:
        command = command_of("ndb_mgmd", "ndb-mgmd-shutdown", ndb_common_mgmd_port=port)
        subprocess.run(command, check=True, timeout=60)
    assert states == []


def test_the_unit_of_a_data_node_stops_it_through_the_management_server(command_of):
    requests = []

    def stop(arguments):
        requests.append(arguments)
        node.communicate()

    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as node, management_server(lambda: "STARTED", stop) as port:
        command = command_of("ndb_datanode", "ndb-datanode", ndb_common_mgmd_port=port)
        for pid in ("", str(node.pid)):  # systemd passes none if the node has ended by itself
            subprocess.run([word.replace("${MAINPID}", pid) for word in command], check=True, timeout=60)
    assert requests == [["node: 3", "abort: 0", "force: 1"]]


def test_the_exporter_serves_the_metrics_of_its_zookeeper_server(command_of):
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]

    def converse(reader, writer):
        if reader.read(4) == b"mntr":
            writer.write(b"zk_znode_count\t5\n")

    def scrape():
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"http://127.0.0.1:{port}/metrics", timeout=10
            ) as response:
                return response.read().decode()
        except OSError:
            return ""

    with serving(converse) as zookeeper:
        ports = {"zookeeper_metrics_port": port, "zookeeper_client_port": zookeeper}
        with subprocess.Popen(command_of("zookeeper", "zookeeper-exporter", **ports)) as exporter:
            try:
                assert poll(scrape, bool, 30, 0.1) == "# TYPE znode_count gauge\nznode_count 5\n"
            finally:
                exporter.terminate()
