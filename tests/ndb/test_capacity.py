"""A real cluster whose DataMemory fills up."""

from __future__ import annotations

from contextlib import closing
from itertools import count

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.capacity import memory_shortages, slot_shortages
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory import memory_by_node
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import (
    Login,
    SqlError,
    SqlServer,
    retry,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_probe import TABLE, ProbeFailed, probe
from ansible_collections.lambdafs.cluster.plugins.modules import ndb_cluster_info

from tests.ndb.modules import run_module

DATABASE = "filling"
SETTING = "ndb_mgmd_data_memory"


@pytest.fixture
def login(ndb):
    return Login(socket=str(ndb.socket))


@pytest.fixture
def server(login):
    with closing(SqlServer(login)) as opened:
        opened.execute(f"CREATE DATABASE {DATABASE}")
        opened.use(DATABASE)
        opened.execute("CREATE TABLE filler (id INT PRIMARY KEY, filling VARBINARY(8000)) ENGINE ndbcluster")
        opened.execute(
            f"CREATE TABLE {TABLE} (path VARCHAR(128) PRIMARY KEY, inodeids VARBINARY(99)) ENGINE ndbcluster"
        )
        opened.execute(f"INSERT INTO {TABLE} VALUES " + ", ".join(f"('{row}', '')" for row in range(50)))  # noqa: S608
        yield opened
        retry(lambda: opened.execute(f"DROP DATABASE {DATABASE}"), 60)


def test_memory_is_reported_as_low_before_inserts_fail_and_as_exhausted_when_they_do(server, login):
    states = []

    def record():
        state = [shortage["is_exhausted"] for shortage in memory_shortages(memory_by_node(server))]
        states.extend([] if states[-1:] == [state] else [state])

    with pytest.raises(SqlError, match=SETTING):
        for first in count(0, 100):
            record()
            rows = ", ".join(f"({row}, REPEAT('x', 8000))" for row in range(first, first + 100))
            retry(lambda rows=rows: server.execute(f"INSERT INTO filler VALUES {rows}"), 120)  # noqa: S608
    record()
    assert states == [[], [False], [True]]
    with pytest.raises((ProbeFailed, SqlError), match=SETTING):
        probe(login, DATABASE, 10)


def test_unused_api_slots_are_no_shortage(ndb):
    nodes = run_module(ndb_cluster_info, connectstring=ndb.connectstring)["nodes"]
    assert slot_shortages(nodes) == []
    assert [one["is_exhausted"] for one in slot_shortages(node for node in nodes if node["connected"])] == [True]
