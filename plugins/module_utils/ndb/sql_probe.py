# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes, reads and deletes a test row through one SQL node."""

from __future__ import annotations

import time
import uuid
from dataclasses import dataclass

from .capacity import memory_shortages
from .memory import memory_by_node
from .sql_connection import Login, SqlError, SqlServer, retry

# A table of HopsFS that the file systems do not read
TABLE = "hdfs_path_memcached"
# NameNodes run this query at startup, and exit if it is denied
MEMORY = "SELECT memory_type, node_id, used, total FROM ndbinfo.memoryusage"
TABLEACCESS_DENIED = 1142


class ProbeFailed(Exception):
    """The SQL node lost the row, the connection is not encrypted, or NDB has no room for new rows."""


@dataclass(frozen=True)
class ProbeResult:
    """The connection's cipher (empty over a socket) and the duration of the test."""

    cipher: str
    milliseconds: float


def probe(login: Login, database: str, patience: float) -> ProbeResult:
    """Write, read and delete a row, and read NDB's memory usage.

    Args:
        login: the SQL node and the account.
        database: name of the database; a checked name.
        patience: seconds to keep retrying after transient errors.

    Raises:
        ProbeFailed: the row that was read differs, a TCP connection is not encrypted, or DataMemory is full.
        SqlError: the SQL node returned an error or is unreachable.
    """
    server = SqlServer(login)
    table = f"`{database}`.`{TABLE}`"
    path = f"lambdafs.cluster probe {uuid.uuid4()}"
    try:
        status = retry(lambda: server.query("SHOW STATUS LIKE 'Ssl_cipher'"), patience)
        cipher = str(status[0][1]) if status else ""
        if not cipher and not login.socket:
            raise ProbeFailed(f"{login}: the connection is not encrypted, expected TLS: run the configure stage")
        started = time.monotonic()
        retry(
            lambda: server.execute(
                f"REPLACE INTO {table} (path, inodeids) VALUES (%s, %s)",  # noqa: S608
                [path, path.encode()],
            ),
            patience,
        )
        rows = retry(
            lambda: server.query(f"SELECT inodeids FROM {table} WHERE path = %s", [path]),  # noqa: S608
            patience,
        )
        retry(lambda: server.execute(f"DELETE FROM {table} WHERE path = %s", [path]), patience)  # noqa: S608
        milliseconds = (time.monotonic() - started) * 1000
        if [row[0] for row in rows] != [path.encode()]:
            raise ProbeFailed(
                f"{login}: {len(rows)} rows were read after one was written to {table}, expected exactly that row"
            )
        _read_memory(server, patience)
        # The test row may have fitted into a page that its table already has
        for shortage in memory_shortages(retry(lambda: memory_by_node(server), patience)):
            if shortage["is_exhausted"]:
                raise ProbeFailed(f"{login}: {shortage['message']}")
    finally:
        server.close()
    return ProbeResult(cipher, round(milliseconds, 1))


def _read_memory(server: SqlServer, timeout: float) -> None:
    try:
        retry(lambda: server.query(MEMORY), timeout)
    except SqlError as error:
        if error.number != TABLEACCESS_DENIED:
            raise
        raise ProbeFailed(
            f"{error}; expected SELECT on ndbinfo, without which no NameNode starts: run the configure stage"
        ) from error
