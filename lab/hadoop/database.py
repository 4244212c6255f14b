"""Transactions on NDB through an SQL node, over TLS."""

from __future__ import annotations

import ssl
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from time import sleep
from typing import TypeVar

import pymysql
from pymysql.cursors import Cursor

from lab.hadoop.configuration import NdbLogin
from lab.hadoop.errors import STORAGE, HadoopError

CONNECT_SECONDS = 5
RESPONSE_SECONDS = 30
# Lock wait timeout, deadlock, and NDB's own temporary errors
_TEMPORARY = {1205, 1213, 1297}
_ATTEMPTS = 5
_FIRST_PAUSE = 0.05

T = TypeVar("T")


class Database:
    """A thread-safe pool of connections to one SQL node, opened on demand."""

    def __init__(self, login: NdbLogin) -> None:
        self.login = login
        self._idle: list[pymysql.Connection[Cursor]] = []
        self._lock = threading.Lock()

    def run(self, work: Callable[[Cursor], T], retried: Sequence[int] = ()) -> T:
        """Run work in one transaction; retries after a temporary error, and after those with these numbers.

        Raises:
            HadoopError: raised by the work, or the SQL node refused or cannot be reached.
        """
        pause = _FIRST_PAUSE
        for left in reversed(range(_ATTEMPTS)):
            try:
                return self._attempt(work)
            except pymysql.err.MySQLError as error:
                if not left or not error.args or error.args[0] not in {*_TEMPORARY, *retried}:
                    raise self._failure(error) from error
            except OSError as error:
                raise self._failure(error) from error
            sleep(pause)
            pause *= 2
        raise AssertionError("the last attempt returns or raises")

    def tables(self, names: Sequence[str]) -> list[str]:
        """The given tables that are missing from the database."""

        def work(cursor: Cursor) -> set[str]:
            cursor.execute(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = %s", [self.login.database]
            )
            return {str(row[0]) for row in cursor.fetchall()}

        found = self.run(work)
        return [name for name in names if name not in found]

    def check_memory(self) -> None:
        """Query NDB's memory usage, as every NameNode does at startup; it exits if that is denied.

        Raises:
            HadoopError: the account lacks the privilege, or the query failed.
        """
        self.run(
            lambda cursor: cursor.execute(
                "SELECT memory_type, used, total FROM ndbinfo.memoryusage WHERE memory_type = 'Data memory'"
            )
        )

    def close(self) -> None:
        """Close the connections that are not in use."""
        with self._lock:
            idle, self._idle = self._idle, []
        for connection in idle:
            _close(connection)

    def _attempt(self, work: Callable[[Cursor], T]) -> T:
        connection = self._acquire()
        try:
            with connection.cursor() as cursor:
                result = work(cursor)
            connection.commit()
        except HadoopError:
            connection.rollback()
            self._release(connection)
            raise
        except BaseException:
            _close(connection)
            raise
        self._release(connection)
        return result

    def _acquire(self) -> pymysql.Connection[Cursor]:
        while True:
            with self._lock:
                connection = self._idle.pop() if self._idle else None
            if connection is None:
                return self._open()
            try:
                connection.ping(reconnect=False)
            except (pymysql.err.MySQLError, OSError):
                _close(connection)
            else:
                return connection

    def _release(self, connection: pymysql.Connection[Cursor]) -> None:
        with self._lock:
            self._idle.append(connection)

    def _open(self) -> pymysql.Connection[Cursor]:
        login = self.login
        # The image does not trust the CA of the server's certificate
        context = ssl.create_default_context()
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        return pymysql.connect(
            host=login.host,
            port=login.port,
            user=login.user,
            password=login.password,
            database=login.database,
            charset="utf8mb4",
            connect_timeout=CONNECT_SECONDS,
            read_timeout=RESPONSE_SECONDS,
            write_timeout=RESPONSE_SECONDS,
            ssl=context,
        )

    def _failure(self, error: Exception) -> HadoopError:
        numbered = len(error.args) > 1
        detail = f"error {error.args[0]}: {error.args[1]}" if numbered else str(error)
        return HadoopError(STORAGE, f"{self.login}: {detail}")


def _close(connection: pymysql.Connection[Cursor]) -> None:
    with suppress(pymysql.err.MySQLError, OSError):
        connection.close()
