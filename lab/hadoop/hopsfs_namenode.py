"""HopsFS's NameNode: responds to each line of JSON with one line, and keeps its row in hdfs_le_descriptors.

It opens the port of the web server as HopsFS does, but responds to every HTTP request with the status 501.
"""

from __future__ import annotations

import json
import logging
import signal
import socketserver
import threading
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import FrameType
from typing import Any, TypeVar

from pymysql.constants import ER
from pymysql.cursors import Cursor

from lab.hadoop import configuration, native, operations
from lab.hadoop.cache import Cache
from lab.hadoop.database import Database
from lab.hadoop.errors import ACCESS, CONNECT, ILLEGAL, IO, STORAGE, HadoopError
from lab.hadoop.log import java_trace
from lab.hadoop.namespace import TABLES, Namespace
from lab.hadoop.users import current_user

HEARTBEAT_SECONDS = 2.0
_EVERY_ADDRESS = "0.0.0.0"  # noqa: S104
_Bound = TypeVar("_Bound")
_log = logging.getLogger("namenode.NameNode")


def answer(namespace: Namespace, line: bytes, superuser: str) -> dict[str, Any]:
    """The response to one request, a line of JSON with `op`, `fsArgs`, `clientName` and `user`.

    The superuser owns all directories, with mode rwxr-xr-x, so no other user can write.
    """
    try:
        try:
            request = json.loads(line)
            name, arguments = str(request["op"]), dict(request.get("fsArgs") or {})
        except (ValueError, KeyError, TypeError) as error:
            raise HadoopError(ILLEGAL, f"request {line[:200]!r}, expected JSON with op and fsArgs") from error
        if name == operations.PREWARM:
            return {"RESULT": True, "EXCEPTIONS": []}
        user = str(request.get("user") or "")
        if operations.writes(name) and user != superuser:
            raise HadoopError(
                ACCESS, f'Permission denied: user={user}, access=WRITE, inode="/":{superuser}:supergroup:drwxr-xr-x'
            )
        result = operations.perform(namespace, name, arguments, str(request.get("clientName") or ""))
    except HadoopError as error:
        return {"RESULT": None, "EXCEPTIONS": [str(error)]}
    return {"RESULT": result, "EXCEPTIONS": []}


class _Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128

    def __init__(self, address: tuple[str, int], namespace: Namespace) -> None:
        self.namespace = namespace
        self.superuser = current_user()
        super().__init__(address, _Connection)


class _Connection(socketserver.StreamRequestHandler):
    server: _Server

    def handle(self) -> None:
        # A client that has disconnected needs no response
        with suppress(ConnectionError):
            for line in self.rfile:
                self.wfile.write(
                    json.dumps(answer(self.server.namespace, line, self.server.superuser)).encode() + b"\n"
                )


def web_server(loaded: configuration.Configuration) -> ThreadingHTTPServer:
    """Bind the web server. No property turns it off."""
    host, _colon, port = loaded.text("dfs.namenode.http-address", f"{_EVERY_ADDRESS}:50070").rpartition(":")
    host = loaded.properties.get("dfs.namenode.http-bind-host", "").strip() or host
    return _bind(host, int(port), lambda address: ThreadingHTTPServer(address, BaseHTTPRequestHandler))


class Descriptor:
    """This NameNode's row in hdfs_le_descriptors, with a heartbeat counter."""

    def __init__(self, database: Database, address: str, port: int, web: tuple[str, int]) -> None:
        self._database = database
        self._rpc = f"{address}:{port}"
        self._http = f"{address if web[0] == _EVERY_ADDRESS else web[0]}:{web[1]}"
        self._id = 0

    def register(self) -> int:
        """Register, replacing an earlier NameNode with this address; returns the id."""

        def work(cursor: Cursor) -> int:
            cursor.execute("DELETE FROM hdfs_le_descriptors WHERE rpc_addresses = %s", [self._rpc])
            cursor.execute("SELECT COALESCE(MAX(id), 0) + 1 FROM hdfs_le_descriptors")
            row = cursor.fetchone()
            number = int(row[0]) if row else 1
            cursor.execute(
                "INSERT INTO hdfs_le_descriptors (id, counter, rpc_addresses, http_address) VALUES (%s, 1, %s, %s)",
                [number, self._rpc, self._http],
            )
            return number

        # NameNodes that start together compute the same id
        self._id = self._database.run(work, retried=[ER.DUP_ENTRY])
        return self._id

    def heartbeat(self) -> None:
        """Increment the counter, and register again if the row is gone."""

        def work(cursor: Cursor) -> int:
            return cursor.execute("UPDATE hdfs_le_descriptors SET counter = counter + 1 WHERE id = %s", [self._id])

        if not self._database.run(work):
            self.register()

    def deregister(self) -> None:
        """Remove the row."""
        self._database.run(lambda cursor: cursor.execute("DELETE FROM hdfs_le_descriptors WHERE id = %s", [self._id]))


def run(directory: Path) -> int:
    """Serve until SIGTERM; returns the exit status."""
    _log.info("STARTUP_MSG: Starting NameNode (stand-in)")
    try:
        loaded = configuration.load(directory)
        host, port = loaded.file_system
        native.check()
        database = Database(loaded.login)
        namespace = Namespace(database, Cache() if loaded.flag("metadatacache.enabled", True) else None)
        _check(database, namespace)
        web = web_server(loaded)
        server = _bind(host, port, lambda address: _Server(address, namespace))
    except HadoopError as error:
        _log.error("Failed to start namenode.\n%s", java_trace(error))
        logging.getLogger("util.ExitUtil").info("Exiting with status 1: %s", error)
        return 1
    threading.Thread(target=web.serve_forever, daemon=True).start()
    try:
        _serve(server, Descriptor(database, host, port, web.socket.getsockname()))
    finally:
        server.server_close()
        database.close()
    _log.info("SHUTDOWN_MSG: Shutting down NameNode at %s:%s", host, port)
    return 0


def _check(database: Database, namespace: Namespace) -> None:
    """Check that the schema is complete and the file system is formatted."""
    database.check_memory()
    missing = database.tables(TABLES)
    if missing:
        raise HadoopError(STORAGE, f"{database.login}: table {missing[0]} does not exist")
    if not namespace.is_formatted():
        raise HadoopError(IO, f"{database.login}: NameNode is not formatted.")


def _bind(host: str, port: int, server: Callable[[tuple[str, int]], _Bound]) -> _Bound:
    try:
        return server((host, port))
    except OSError as error:
        raise HadoopError(CONNECT.replace("Connect", "Bind"), f"cannot listen at {host}:{port}: {error}") from error


def _serve(server: _Server, descriptor: Descriptor) -> None:
    ended = threading.Event()

    def end(number: int, frame: FrameType | None) -> None:
        ended.set()

    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, end)
    _log.info("NameNode %s serves at %s:%s", descriptor.register(), *server.server_address[:2])
    threading.Thread(target=server.serve_forever, daemon=True).start()
    while not ended.wait(HEARTBEAT_SECONDS):
        try:
            descriptor.heartbeat()
        except HadoopError as error:
            # NDB may recover; until then every request gets the error
            _log.error("no heartbeat: %s", error)
    server.shutdown()
    with suppress(HadoopError):
        descriptor.deregister()
