"""The password of the file systems' account is changed while clients use it, through two SQL nodes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pymysql
import pytest
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_sql_password as ndb_sql_password

from tests.ndb.cluster import NdbCluster
from tests.ndb.modules import run_module
from tests.ndb.second_sql_node import second_sql_node

NAME = "renewed"
SALT = "0123456789abcdefghij"


def change(socket: str, **options: Any) -> dict[str, Any]:
    return run_module(ndb_sql_password, login_socket=socket, name=NAME, **options)


def accepts(socket: str, password: str) -> bool:
    """Whether the SQL node accepts this password for the account."""
    try:
        pymysql.connect(unix_socket=socket, user=NAME, password=password).close()
    except pymysql.err.OperationalError as error:
        assert error.args[0] == 1045, error
        return False
    return True


@pytest.fixture
def account(ndb: NdbCluster) -> Iterator[str]:
    """An account that all SQL nodes know, with the password old; yields the socket of the first."""
    with ndb.connect() as connection, connection.cursor() as cursor:
        cursor.execute(f"CREATE USER {NAME}@'%' IDENTIFIED BY 'old'")
        cursor.execute(f"GRANT NDB_STORED_USER ON *.* TO {NAME}@'%'")
        yield str(ndb.socket)
        cursor.execute(f"DROP USER {NAME}@'%'")


def test_both_passwords_are_valid_on_every_sql_node_until_the_old_one_is_discarded(
    ndb: NdbCluster, account: str
) -> None:
    with second_sql_node(ndb) as second:
        assert accepts(second, "old")
        planned = change(account, password="new", salt=SALT, _ansible_check_mode=True)  # noqa: S106 - of a test
        assert (planned["changed"], planned["is_current"], accepts(account, "new")) == (True, False, False)
        changed = change(account, password="new", salt=SALT)  # noqa: S106
        assert (changed["changed"], changed["old_valid"]) == (True, False)
        assert [accepts(socket, word) for socket in (account, second) for word in ("old", "new")] == [True] * 4
        # The other node has nothing to do, and a second run must not forget the old password
        assert not change(second, password="new", salt=SALT)["changed"]  # noqa: S106
        again = change(account, password="new", salt=SALT)  # noqa: S106
        assert (again["changed"], again["is_current"], again["old_valid"]) == (False, True, True)
        assert change(account, discard_old=True)["changed"]
        assert [accepts(socket, "old") for socket in (account, second)] == [False, False]
        assert [accepts(socket, "new") for socket in (account, second)] == [True, True]
        assert not change(account, discard_old=True)["changed"]


def test_a_missing_account_is_not_created(ndb: NdbCluster) -> None:
    assert change(str(ndb.socket), password="new", salt=SALT)["exists"] is False  # noqa: S106
