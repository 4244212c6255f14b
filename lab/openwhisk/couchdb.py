"""A fake of the few endpoints of CouchDB 2.3 that show what it holds: `python -m lab.openwhisk.couchdb`.

The data is the controller's store, which is in this pod's volume.
"""

from __future__ import annotations

import argparse
import json
import os
import secrets
import shutil
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from lab.openwhisk.request import parse_target
from lab.openwhisk.store import Store, stored_names

MARKER = "ow_kube_couchdb_initialized_marker"
"""The database that the chart's Job creates last. Here it is a file in the volume."""
_ACTIONS, _SUBJECTS = "test_whisks", "test_subjects"


def is_initialized(volume: Path) -> bool:
    """Whether OpenWhisk's databases exist. A volume from an earlier version of the lab has entities, but no marker."""
    return (volume / MARKER).exists() or bool(stored_names(volume))


def wipe_and_initialize(volume: Path) -> None:
    """Do what the chart's Job init-couchdb does."""
    shutil.rmtree(volume)
    volume.mkdir(mode=0o700)
    Store(volume).prepare()
    (volume / MARKER).touch()


def databases(volume: Path) -> list[str]:
    """The names of the databases."""
    marker = [MARKER] if (volume / MARKER).exists() else []
    return [*marker, "test_activations", _SUBJECTS, _ACTIONS] if is_initialized(volume) else []


def _documents(volume: Path) -> dict[tuple[str, ...], Any]:
    """The responses about documents, by path. The subjects are always those of the chart."""
    subjects = ("guest", "whisk.system")
    listed = {_ACTIONS: ["_design/whisks.v2.1.0", *stored_names(volume)], _SUBJECTS: ["_design/subjects", *subjects]}
    found: dict[tuple[str, ...], Any] = {(_SUBJECTS, name): {"namespaces": [{"name": name}]} for name in subjects}
    for database, names in listed.items():
        found[database, "_all_docs"] = {"total_rows": len(names), "offset": 0, "rows": [{"id": name} for name in names]}
    return found if is_initialized(volume) else {}


def server(address: tuple[str, int], volume: Path, admin: dict[str, str]) -> ThreadingHTTPServer:
    """A server whose administrator has this `name` and `password`."""
    cookie = f"AuthSession={secrets.token_hex(16)}"

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"  # as CouchDB, it leaves the connection open

        def do_POST(self) -> None:
            given = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            if self.path == "/_session" and given == admin:
                self._send(200, {"ok": True, "name": admin["name"], "roles": ["_admin"]})
            else:
                self._send(401, {"error": "unauthorized", "reason": "Name or password is incorrect."})

        def do_GET(self) -> None:
            path, _query = parse_target(self.path)
            if path == ["_all_dbs"]:
                self._send(200, databases(volume))
            elif (found := _documents(volume).get(tuple(path))) is None:
                self._send(404, {"error": "not_found", "reason": "Database does not exist."})
            elif self.headers.get("Cookie") != cookie:
                self._send(401, {"error": "unauthorized", "reason": "You are not authorized to access this db."})
            else:
                self._send(200, found)

        def _send(self, status: int, body: Any) -> None:
            content = json.dumps(body).encode()
            self.send_response(status)
            if self.command == "POST" and status == 200:
                self.send_header("Set-Cookie", f"{cookie}; Version=1; Path=/; HttpOnly")
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

    return ThreadingHTTPServer(address, Handler)


def main() -> None:
    """Serve until the process is terminated."""
    parser = argparse.ArgumentParser(prog="python -m lab.openwhisk.couchdb")
    parser.add_argument("--bind", required=True)
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--data", type=Path, required=True)
    arguments = parser.parse_args()
    admin = {"name": os.environ["COUCHDB_USER"], "password": os.environ["COUCHDB_PASSWORD"]}
    server((arguments.bind, arguments.port), arguments.data, admin).serve_forever()


if __name__ == "__main__":
    main()
