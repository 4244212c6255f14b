"""A database for each file system fits into the lab's data nodes, and an SQL node reports both."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.marks import read_marks
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.apply import Wanted, migrate
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login, SqlServer
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.usage import read_memory, read_memory_of_databases

from tests.ndb.cluster import NdbCluster
from tests.ndb.schema_run import collection_scripts

DATABASES = ("of_lambdafs", "of_hopsfs")
DRILLED = "drill_of_hopsfs"


@pytest.fixture(scope="module")
def server(ndb: NdbCluster) -> Iterator[SqlServer]:
    login = Login(socket=str(ndb.socket))
    for name in DATABASES:
        migrate(login, collection_scripts(), Wanted(name, deployments=4), dry=False)
    server = SqlServer(login)
    server.query(f"CREATE DATABASE {DRILLED}")
    server.query(f"CREATE TABLE {DRILLED}.hdfs_inodes (id INT PRIMARY KEY) ENGINE=NDB")
    yield server
    for name in (*DATABASES, DRILLED):
        server.query(f"DROP DATABASE {name}")


def test_the_file_systems_are_reported_without_those_of_a_drill(server: SqlServer, tmp_path: Path) -> None:
    assert {*DATABASES, DRILLED}.intersection(read_marks(server, tmp_path, "hops")["file_systems"]) == {*DATABASES}


def test_both_schemas_and_their_drill_leave_room_for_rows(server: SqlServer) -> None:
    nodes, used = read_memory(server), read_memory_of_databases(server)
    assert 0 < 2 * sum(used[name] for name in DATABASES) < 0.8 * sum(node.total for node in nodes.values())
