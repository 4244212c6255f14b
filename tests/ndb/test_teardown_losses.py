"""What a teardown finds on a real SQL node that has a user's tables beside the file system's."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.drill_marks import mark_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.apply import Wanted, migrate
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.units import SIGNATURES, UNIT_DIR
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.host import Host
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.host import inspect_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.teardown_losses.tables import without_own_tables

from tests.ndb.cluster import SQL_NODE
from tests.ndb.schema_databases import create_account, query
from tests.ndb.schema_run import collection_scripts

OURS, THEIRS, COPY, DRILL = "losses_fs", "losses-lab", "losses_copy", "drill_losses_fs"
DATABASES = (OURS, THEIRS, COPY, DRILL, mark_of(DRILL))
KEY = "(id INT PRIMARY KEY)"
STATEMENTS = (
    *(f"CREATE DATABASE `{name}`" for name in DATABASES[1:]),
    f"CREATE TABLE {OURS}.notes {KEY} ENGINE=NDB",
    f"CREATE TABLE {COPY}.lambdafs_schema_lock LIKE {OURS}.lambdafs_schema_lock",
    f"CREATE TABLE {DRILL}.notes LIKE {OURS}.notes",
    f"USE `{THEIRS}`",
    "CREATE TABLE `my runs` (id INT PRIMARY KEY, note TEXT, FULLTEXT (note))",
    f"CREATE TABLE parts {KEY} PARTITION BY HASH (id) PARTITIONS 2",
    f"CREATE TABLE old {KEY} ENGINE=MyISAM",
    "CREATE VIEW recent AS SELECT * FROM old",
    "CREATE PROCEDURE report() SELECT 1",
)


@pytest.fixture(scope="module")
def server(ndb):
    migrate(Login(socket=str(ndb.socket)), collection_scripts(), Wanted(OURS, 2), dry=False)
    with ndb.connect() as connection:
        create_account(connection, "losses", "secret", OURS)
        for statement in STATEMENTS:
            query(connection, statement)
        yield ndb
        query(connection, "DROP USER losses")
        for name in DATABASES:
            query(connection, f"DROP DATABASE `{name}`")


def inspected(server, root, socket, is_enabled=True):
    """The result for a run that does not know the name of the file system's database."""
    (root / "my.cnf").write_text(f"datadir = {server.node_directory(SQL_NODE)}\nsocket = {socket}\n", encoding="utf-8")
    unit = root / UNIT_DIR[1:] / "ndb-sql.service"
    unit.parent.mkdir(parents=True)
    unit.write_text(f"{SIGNATURES[unit.name]} --defaults-file={root}/my.cnf\n", encoding="utf-8")
    if is_enabled:
        (wants := unit.with_name("multi-user.target.wants")).mkdir()
        (wants / unit.name).symlink_to(unit)
    found = without_own_tables(inspect_host(Host(str, root)), collection_scripts(), [])
    # Other modules share the cluster
    return found | {"foreign": [tuple(one) for one in found["foreign"] if one[0] in (*DATABASES, "mysql", "sys", "")]}


def test_everything_of_the_user_is_listed_and_nothing_of_the_deployment(server, tmp_path):
    found = inspected(server, tmp_path, server.socket)
    assert (found["sql_problem"], found["lists_ndb"]) == ("", True)
    assert found["foreign"] == [
        (THEIRS, "my runs", "InnoDB table"),
        (THEIRS, "old", "MyISAM table"),
        (THEIRS, "parts", "InnoDB table"),
        (THEIRS, "recent", "view"),
        (THEIRS, "report", "routine"),
        (COPY, "lambdafs_schema_lock", "ndbcluster table"),
        (OURS, "notes", "ndbcluster table"),
    ]


@pytest.mark.parametrize("is_enabled", [True, False], ids=["down", "retired"])
def test_without_an_answer_the_files_give_the_same_names(server, tmp_path, is_enabled):
    found = inspected(server, tmp_path, tmp_path / "missing.sock", is_enabled)
    assert bool(found["sql_problem"]) == is_enabled
    assert found["lists_ndb"] is False
    assert found["foreign"] == [(THEIRS, name, "table") for name in ("my runs", "old", "parts")]
