"""Clients of both file systems, with the same methods."""

from __future__ import annotations

import json
import os
import socket
import uuid
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Protocol

from lab.hadoop import behavior, inodes
from lab.hadoop.configuration import Configuration
from lab.hadoop.errors import CONNECT, ILLEGAL, IO, REMOTE, HadoopError
from lab.hadoop.operations import PREWARM
from lab.hadoop.tcp_server import TcpServer
from lab.hadoop.users import current_user
from lab.hadoop.web import Web

_PREWARM_THREADS = 4
_CALL_SECONDS = 30.0


class Caller(Protocol):
    """Sends an operation to a NameNode."""

    name: str

    def call(self, operation: str, path: str, arguments: Mapping[str, Any]) -> Any:
        """What the NameNode returned; raises `HadoopError`."""

    def prewarm(self) -> None:
        """Send a no-op to every NameNode; raises `HadoopError`."""

    def close(self) -> None:
        """Close open connections."""


class FileSystem:
    """The client operations of either file system."""

    def __init__(self, caller: Caller) -> None:
        self._caller = caller

    def mkdirs(self, path: str) -> bool:
        return bool(self._caller.call("mkdirs", path, {}))

    def create(self, path: str) -> None:
        """Create an empty file and close it."""
        self._caller.call("create", path, {"overwrite": False})
        self._caller.call("complete", path, {})

    def status(self, path: str) -> dict[str, Any] | None:
        found = self._caller.call("getFileInfo", path, {})
        return dict(found) if found is not None else None

    def listing(self, path: str) -> list[dict[str, Any]]:
        return list(self._caller.call("getListing", path, {})["partialListing"])

    def delete(self, path: str, recursive: bool) -> bool:
        return bool(self._caller.call("delete", path, {"recursive": recursive}))

    def prewarm(self) -> None:
        self._caller.prewarm()

    def close(self) -> None:
        self._caller.close()


def announced_address() -> str:
    """What λFS's client announces: the source address of a route to the internet, or 0.0.0.0. Nothing is sent."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.connect_ex(("8.8.8.8", 10002))
        return str(probe.getsockname()[0])


def is_own_address(address: str) -> bool:
    """Whether this machine has the address."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.bind((address, 0))
        except OSError:
            return False
        return True


class LambdaCaller:
    """λFS: invokes the deployment that a path's directory belongs to, and listens for its NameNodes.

    Raises:
        HadoopError: the configuration cannot be used on this machine.
    """

    def __init__(self, configuration: Configuration) -> None:
        self.name = f"lambdafs-client-{uuid.uuid4()}"
        self._configuration = configuration
        self._web = Web(configuration)
        self._address = announced_address()
        named, _ = configuration.file_system
        if not is_own_address(named):
            raise HadoopError(ILLEGAL, f"fs.default.name names {named}, expected this VM's own address")
        self._server = (
            TcpServer(configuration.number("serverless.tcp.port", 6000))
            if configuration.flag("serverless.tcp.enabled", True)
            else None
        )

    def call(self, operation: str, path: str, arguments: Mapping[str, Any]) -> Any:
        behavior.run_client()
        deployment = inodes.deployment_of(inodes.parent_of(path), self._configuration.deployments)
        return self._invoke(deployment, operation, {"src": path, **arguments})["RESULT"]

    def prewarm(self) -> None:
        """Invoke every deployment once and check that its NameNode connects back.

        Raises:
            HadoopError: one does not respond, reports another number of deployments, or does not connect.
        """
        deployments = range(self._configuration.all_deployments)
        with ThreadPoolExecutor(_PREWARM_THREADS) as pool:
            answers = list(pool.map(lambda number: self._invoke(number, PREWARM, {}), deployments))
        own = self._configuration.deployments
        for number, answer in zip(deployments, answers, strict=True):
            counted = answer.get("DEPLOYMENTS")
            if counted != own:
                raise HadoopError(
                    IO,
                    f"serverless.deployments.max is {own} here and {counted} for the NameNode of deployment {number},"
                    " expected the same number",
                )

    def close(self) -> None:
        if self._server is not None:
            self._server.close()

    def _invoke(self, deployment: int, operation: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
        identity = str(uuid.uuid4())
        value = {
            "op": operation,
            "fsArgs": dict(arguments),
            "clientName": self.name,
            "isClientInvoker": True,
            "requestId": identity,
            "INVOKER_IDENTITY": self.name,
            "clientInternalIp": self._address,
            "TCP_PORT": [self._server.port] if self._server else [],
            "UDP_PORT": [],
            "tcpEnabled": self._server is not None,
            "udpEnabled": False,
            "CONSISTENCY_PROTOCOL_ENABLED": True,
            "LOG_LEVEL": 0,
            "BENCHMARK_MODE": False,
        }
        answer = self._web.invoke(deployment, value)
        if answer["EXCEPTIONS"]:
            raise HadoopError(REMOTE, f"namenode{deployment}: {'; '.join(map(str, answer['EXCEPTIONS']))}")
        seconds = self._configuration.number("serverless.tcp.timeout", 12_000) / 1000
        if self._server is not None and self._server.await_namenode(identity, seconds) != deployment:
            raise HadoopError(
                CONNECT,
                f"the NameNode of deployment {deployment} did not connect to {self._address}:{self._server.port}"
                f" within {seconds:g} s",
            )
        return answer


class HopsCaller:
    """HopsFS: uses the first NameNode that responds."""

    def __init__(self, configuration: Configuration) -> None:
        self.name = f"DFSClient_{os.getpid()}_{uuid.uuid4()}"
        host, port = configuration.file_system
        listed = configuration.properties.get("dfs.namenodes.rpc.addresses", "")
        others = [
            (name, int(number))
            for name, _, number in (entry.strip().rpartition(":") for entry in listed.split(",") if entry)
        ]
        self._addresses = list(dict.fromkeys([(host, port), *others]))

    def call(self, operation: str, path: str, arguments: Mapping[str, Any]) -> Any:
        request = {
            "op": operation,
            "fsArgs": {"src": path, **arguments},
            "clientName": self.name,
            "user": current_user(),
        }
        failures = []
        for host, port in self._addresses:
            try:
                answer = send_request(host, port, request)
            except (OSError, ValueError) as error:
                failures.append(f"{host}:{port}: {error}")
                continue
            if answer["EXCEPTIONS"]:
                raise HadoopError(REMOTE, "; ".join(answer["EXCEPTIONS"]))
            return answer["RESULT"]
        raise HadoopError(CONNECT, f"no NameNode answers: {'; '.join(failures)}")

    def prewarm(self) -> None:
        self.call(PREWARM, "/", {})

    def close(self) -> None:
        """Nothing is open between two calls."""


def send_request(host: str, port: int, request: Mapping[str, Any]) -> dict[str, Any]:
    """Send one line of JSON to a HopsFS NameNode and return its response.

    Raises:
        OSError: it cannot be reached.
        ValueError: its response is invalid.
    """
    with socket.create_connection((host, port), _CALL_SECONDS) as connection:
        connection.sendall(json.dumps(request).encode() + b"\n")
        with connection.makefile("rb") as stream:
            line = stream.readline()
    answer = json.loads(line or b"null")
    if not isinstance(answer, dict) or not {"RESULT", "EXCEPTIONS"} <= set(answer):
        raise ValueError(f"answer {line[:200]!r}, expected a NameNode's")
    return answer


def open_file_system(configuration: Configuration) -> FileSystem:
    """A client of the configured file system."""
    is_lambda = "serverless.endpoint" in configuration.properties
    return FileSystem(LambdaCaller(configuration) if is_lambda else HopsCaller(configuration))
