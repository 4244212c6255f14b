"""Fixtures that give the lab's fake Hadoop a database on the real NDB cluster."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.apply import Wanted, migrate
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login
from pymysql.constants import ER
from pymysql.err import OperationalError

from lab.hadoop import configuration, format_command, inodes, native
from lab.hadoop.database import Database
from lab.hadoop.namespace import Namespace
from lab.hadoop.shared_objects import shared_object
from tests.ndb.cluster import HOST, NdbCluster, free_port
from tests.ndb.schema_databases import Connection, create_account, query
from tests.ndb.schema_run import collection_scripts
from tests.unit.lab.hadoop.configured import write_configuration

DATABASE = "stand_in"
USER, PASSWORD = "stand_in", "correct horse battery"


@pytest.fixture(scope="module")
def sql(ndb: NdbCluster) -> Iterator[Connection]:
    with ndb.connect() as connection:
        yield connection
        query(connection, f"DROP USER IF EXISTS '{USER}'@'%'")


@pytest.fixture(scope="module", autouse=True)
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """A distribution with NDB's client library."""
    directory = tmp_path_factory.mktemp("hadoop")
    (directory / "lib/native").mkdir(parents=True)
    (directory / "lib/native" / native.LIBRARY).write_bytes(shared_object())
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HADOOP_HOME", str(directory))
        yield


@pytest.fixture(scope="module")
def conf(ndb: NdbCluster, sql: Connection, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return create_database(ndb, sql, tmp_path_factory.mktemp("conf"))


def create_database(ndb: NdbCluster, sql: Connection, directory: Path) -> Path:
    """A configuration for a database with the schema, and an account that must use TLS."""
    wanted = Wanted(DATABASE, deployments=2, confirm_loss=frozenset())
    migrate(Login(socket=str(ndb.socket)), collection_scripts(), wanted, dry=False)
    sql.select_db(DATABASE)
    create_account(sql, USER, PASSWORD, DATABASE)
    query(sql, f"GRANT SELECT ON ndbinfo.* TO '{USER}'@'%'")
    return write_configuration(
        directory,
        sql=(HOST, ndb.sql_port),
        account=(USER, PASSWORD),
        database=DATABASE,
        connectstring=ndb.connectstring,
        file_system=(HOST, free_port()),
    )


@pytest.fixture
def database(conf: Path) -> Iterator[Database]:
    opened = Database(configuration.load(conf).login)
    yield opened
    opened.close()


@pytest.fixture
def namespace(conf: Path, database: Database) -> Namespace:
    assert format_command.run(conf) == 0
    return Namespace(database)


def add_files(sql: Connection, directory: int, ids: range) -> None:
    """Insert empty files in bulk, which is faster than any NameNode."""
    parent = replace(inodes.root(1, 1, 0), id=directory)
    places = ", ".join(["%s"] * (len(inodes.COLUMNS) + 1))
    insert = f"INSERT INTO hdfs_inodes ({', '.join(inodes.COLUMNS)}, quota_enabled) VALUES ({places})"  # noqa: S608

    def is_inserted(values: list[tuple[object, ...]]) -> bool:
        try:
            cursor.executemany(insert, values)
        except OperationalError as error:
            if error.args[0] != ER.GET_TEMPORARY_ERRMSG:  # such as a redo log that is full until the next checkpoint
                raise
            return False
        return True

    with sql.cursor() as cursor:
        for start in range(0, len(ids), 1000):
            files = (inodes.child(parent, f"{one:024}", 2, one, 0, None) for one in ids[start : start + 1000])
            values = [(*replace(file, is_dir=False).values(), 0) for file in files]
            assert poll(partial(is_inserted, values), bool, 120)
        cursor.execute("UPDATE hdfs_inodes SET children_num = children_num + %s WHERE id = %s", [len(ids), directory])
