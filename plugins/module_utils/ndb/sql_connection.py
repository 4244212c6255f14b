# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A PyMySQL connection to an SQL node, over its Unix socket or over TLS."""

from __future__ import annotations

import re
import ssl
import time
import traceback
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, TypeVar

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from ..common.tls import client_context
from .sql_errors import advice, is_lost, is_temporary

try:
    import pymysql

    PYMYSQL_ERROR = None
except ImportError:
    PYMYSQL_ERROR = traceback.format_exc()

LOGIN_SPEC: dict[str, dict[str, Any]] = {
    "login_socket": {"type": "path"},
    "login_host": {"type": "str"},
    "login_port": {"type": "int", "default": 3306},
    "login_user": {"type": "str", "default": "root"},
    "login_password": {"type": "str", "default": "", "no_log": True},
    "login_ca": {"type": "path"},
    "login_timeout": {"type": "int", "default": 10},
}
LOGIN_CHOICE = [("login_socket", "login_host")]
DATABASE_NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_$]{0,63}")

# PyMySQL releases differ in the collation that they choose, which servers then refuse to mix with their own
COLLATION = "SET NAMES utf8mb4 COLLATE utf8mb4_0900_ai_ci"

FIRST_PAUSE = 0.25
LONGEST_PAUSE = 5.0

Rows = Sequence[Sequence[Any]]
T = TypeVar("T")


def quoted(*names: str) -> str:
    """Quote SQL identifiers and join them with dots."""
    return ".".join(f"`{name.replace('`', '``')}`" for name in names)


@dataclass(frozen=True)
class Login:
    """How to connect to an SQL node; with a socket, host and TLS are ignored."""

    socket: str = ""
    host: str = ""
    port: int = 3306
    user: str = "root"
    password: str = ""
    ca: str = ""
    timeout: int = 10

    def __str__(self) -> str:
        return self.socket or f"{self.host}:{self.port}"


class SqlError(Exception):
    """An SQL node refused a statement, or could not be reached.

    Attributes:
        number: the server's error number; 2002 to 2013 without a connection.
        messages: its message and the server's warnings.
    """

    def __init__(self, number: int, messages: Sequence[str], where: str) -> None:
        self.number = number
        self.messages = tuple(messages)
        text = "; ".join(" ".join(message.split()) for message in messages)
        super().__init__(f"{where}: error {number}: {text}{advice(messages)}")

    @property
    def lost(self) -> bool:
        """Whether the connection was lost."""
        return is_lost(self.number)

    @property
    def temporary(self) -> bool:
        """Whether a retry may succeed."""
        return is_temporary(self.number, self.messages)


def sql_module(options: Mapping[str, Any]) -> AnsibleModule:
    """A module with the login options and its own options."""
    return AnsibleModule(
        argument_spec={**LOGIN_SPEC, **options},
        required_one_of=LOGIN_CHOICE,
        mutually_exclusive=LOGIN_CHOICE,
        supports_check_mode=True,
    )


def login_of(parameters: Mapping[str, Any]) -> Login:
    """The login that a module's parameters describe."""
    return Login(
        parameters["login_socket"] or "",
        parameters["login_host"] or "",
        parameters["login_port"],
        parameters["login_user"],
        parameters["login_password"],
        parameters["login_ca"] or "",
        parameters["login_timeout"],
    )


def require_pymysql(module: AnsibleModule) -> None:
    """Fail the module if PyMySQL is missing."""
    if PYMYSQL_ERROR:
        module.fail_json(msg=missing_required_lib("PyMySQL"), exception=PYMYSQL_ERROR)


def require_database_name(module: AnsibleModule, name: str) -> None:
    """Fail the module if a database name is not a plain identifier."""
    if not DATABASE_NAME.fullmatch(name):
        module.fail_json(
            msg=f"database is {name!r}, expected at most 64 letters, digits and underscores: choose another name"
        )


def tls_context(ca: str) -> ssl.SSLContext:
    """A TLS context. With a CA, the server's certificate is verified, but its host name is not."""
    context = client_context(cafile=ca or None)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_REQUIRED if ca else ssl.CERT_NONE
    return context


class SqlServer:
    """A connection that is opened on first use, and reopened after it was lost."""

    def __init__(self, login: Login) -> None:
        self._login = login
        self._connection: Any = None
        self._database = ""

    def query(self, sql: str, values: Sequence[Any] | None = None) -> Rows:
        """The rows that a statement returns.

        Raises:
            SqlError: the SQL node returned an error or is unreachable.
        """
        _count, rows = self._send(sql, values)
        return rows

    def execute(self, sql: str, values: Sequence[Any] | None = None) -> int:
        """How many rows a statement changed.

        Raises:
            SqlError: the SQL node returned an error or is unreachable.
        """
        count, _rows = self._send(sql, values)
        return count

    def use(self, database: str) -> None:
        """Select the default database.

        Raises:
            SqlError: there is none of that name, or no connection.
        """
        try:
            connection = self._open()
            if database != self._database:
                connection.select_db(database)
                self._database = database
        except (pymysql.err.MySQLError, OSError) as error:
            raise self._failure(error) from error

    def close(self) -> None:
        """Close the connection, if there is one."""
        connection, self._connection, self._database = self._connection, None, ""
        if connection is not None:
            with suppress(pymysql.err.MySQLError, OSError):
                connection.close()

    def _send(self, sql: str, values: Sequence[Any] | None) -> tuple[int, Rows]:
        try:
            with self._open().cursor() as cursor:
                count = cursor.execute(sql, values)
                rows = cursor.fetchall()
                while cursor.nextset():
                    pass
        except (pymysql.err.MySQLError, OSError) as error:
            raise self._failure(error) from error
        return int(count), rows

    def _open(self) -> Any:
        if self._connection is None:
            login = self._login
            target: dict[str, Any] = {"unix_socket": login.socket}
            if not login.socket:
                target = {"host": login.host, "port": login.port, "ssl": tls_context(login.ca)}
            connect = partial(
                pymysql.connect,
                user=login.user,
                password=login.password,
                charset="utf8mb4",
                autocommit=True,
                init_command=COLLATION,
                connect_timeout=login.timeout,
                **target,
            )
            # Only read_timeout ends a login to a server that hangs, but it would also end long statements
            connect(read_timeout=login.timeout).close()
            self._connection = connect()
        return self._connection

    def _failure(self, error: Exception) -> SqlError:
        numbered = bool(error.args) and isinstance(error.args[0], int)
        number = error.args[0] if numbered else 0
        messages = [str(error.args[1] if numbered and len(error.args) > 1 else error)]
        if is_lost(number):
            self.close()
        else:
            messages += [text for text in self._warnings() if text not in messages]
        return SqlError(number, messages, str(self._login))

    def _warnings(self) -> list[str]:
        """The server's warnings for the last error; empty without a connection."""
        if self._connection is None:
            return []
        try:
            with self._connection.cursor() as cursor:
                cursor.execute("SHOW WARNINGS")
                return [str(message) for _level, _code, message in cursor.fetchall()]
        except (pymysql.err.MySQLError, OSError):
            self.close()
            return []


def retry(call: Callable[[], T], patience: float) -> T:
    """Return the call's result, retrying with backoff after transient errors for up to `patience` seconds.

    Raises:
        SqlError: a permanent error, or the last transient one.
    """
    deadline = time.monotonic() + patience
    pause = FIRST_PAUSE
    while True:
        try:
            return call()
        except SqlError as error:
            if not error.temporary or time.monotonic() + pause > deadline:
                raise
        time.sleep(pause)
        pause = min(pause * 2, LONGEST_PAUSE)


def text(value: Any) -> str:
    """A value as a string; the server returns some values as bytes."""
    return value.decode() if isinstance(value, bytes) else str(value)
