"""A backup of a cluster in use, restored into the same one and into others with more and fewer data nodes."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from time import sleep
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import Management
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_contents import part_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_files import SPARE_BYTES
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login, SqlServer, retry
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.table_checksums import (
    LEGACY_VERSION,
    VERSION,
    read_checksum,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.usage import (
    read_memory,
    read_primary_rows,
    schema_objects,
)
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_restore_info as ndb_restore_info
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_restore_part as ndb_restore_part
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_tables as ndb_tables
from ansible_collections.lambdafs.cluster.plugins.modules import ndb_backup, ndb_tables_info

from tests.ndb.cluster import NdbCluster
from tests.ndb.modules import run_module
from tests.ndb.schema_databases import fragments_of, query
from tests.ndb.schema_rows import fill
from tests.ndb.schema_run import start

DATABASE = "vanilla_hopsfs"
DRILL = "drill_"
STORED_CHECKSUM = 6487078011
"""Backups contain checksums of version 2, so their formula must not change."""


class Writer(threading.Thread):
    """Inserts rows one by one, reassigns their unique names, and records those whose commit was acknowledged."""

    def __init__(self, ndb: NdbCluster) -> None:
        super().__init__(daemon=True)
        self._connection = ndb.connect(database=DATABASE)
        self._stopped = threading.Event()
        self.acknowledged: list[int] = []

    def run(self) -> None:
        number = 1000
        while not self._stopped.is_set():
            number += 1
            with self._connection.cursor() as cursor:
                cursor.execute("UPDATE hdfs_users SET name = %s WHERE id = %s", (f"was last {number}", number - 1))
                cursor.execute("INSERT INTO hdfs_users (id, name) VALUES (%s, 'last')", [number])
            self.acknowledged.append(number)

    def stop(self) -> None:
        self._stopped.set()
        self.join()
        self._connection.close()


class Backup:
    """The module's result for a backup, and where the data nodes wrote it."""

    def __init__(self, ndb: NdbCluster, number: int) -> None:
        self.number = number
        self.directory = ndb.data_directory / "BACKUP" / f"BACKUP-{number}"
        self.result = run_module(ndb_backup, connectstring=ndb.connectstring, id=number, login_socket=str(ndb.socket))
        assert "failed" not in self.result, self.result

    def run_ndb_restore(self, ndb: NdbCluster, **arguments: Any) -> dict[str, Any]:
        """Stage all parts, and run the module on them."""
        staged = self.directory.parents[1] / "BACKUP" / "restore" / self.directory.name / "ndb"
        for node_id in self.result["node_ids"]:
            (staged / str(node_id)).mkdir(parents=True, exist_ok=True)
            if not (link := staged / str(node_id) / self.directory.name).exists():
                link.symlink_to(self.directory)
        return run_module(
            ndb_restore_part,
            id=self.number,
            data_dir=str(self.directory.parents[1]),
            files=[{"name": f"ndb/{node_id}/x", "size": 0, "sha256": ""} for node_id in self.result["node_ids"]],
            program=ndb.program("ndb_restore"),
            connectstring=ndb.connectstring,
            **arguments,
        )

    def restore(self, ndb: NdbCluster, prefix: str = "") -> None:
        """Do what the role backup does."""
        given = {
            "databases": self.result["databases"],
            "tables": self.result["tables"],
            "login_socket": str(ndb.socket),
        }
        created = run_module(ndb_tables, state="bare", prefix=prefix, **given)
        assert "failed" not in created, created
        loaded = self.run_ndb_restore(ndb, state="loaded", databases=[DATABASE], prefix=prefix)
        assert "failed" not in loaded, loaded
        verified = run_module(ndb_tables, state="verified", prefix=prefix, **given)
        assert "failed" not in verified, verified
        if not prefix:
            assert self.check(ndb)["restoring"] is True
            assert run_module(ndb_tables, state="finished", **given)["changed"] is True
            assert run_module(ndb_tables, state="whole", **given)["changed"] is False

    def check(self, ndb: NdbCluster, drill: bool = False) -> dict[str, Any]:
        """What is checked before a restore."""
        given = {"connectstring": ndb.connectstring, "login_socket": str(ndb.socket), "databases": [DATABASE]}
        return run_module(ndb_restore_info, backup=self.result, deployments=2, drill=drill, **given)

    def differences(self, ndb: NdbCluster, prefix: str = "") -> list[str]:
        """Tables that differ although they were not written to during the backup."""
        found = run_module(
            ndb_tables_info, databases=[f"{prefix}{DATABASE}"], checksums=True, login_socket=str(ndb.socket)
        )
        assert "failed" not in found, found
        return [
            table["name"]
            for table in self.result["tables"]
            if not table["changed"]
            and found["tables"][f"{prefix}{DATABASE}.{table['name']}"]
            != {key: table[key] for key in ("rows", "checksum")}
        ]


def add_files(connection: Any) -> None:
    """Inodes of which some are open, and blobs; both with NULLs, non-ASCII names and gaps from deleted rows."""
    query(connection, "CREATE TABLE contents (id INT PRIMARY KEY, name VARCHAR(40), data LONGBLOB) ENGINE=NDB")
    with connection.cursor() as cursor:
        cursor.executemany(
            "INSERT INTO hdfs_inodes (partition_id, parent_id, name, id, client_name, quota_enabled, is_dir,"
            " under_construction) VALUES (%s, %s, %s, %s, %s, %s, %s, %s)",
            [(n % 37, n % 37, f"café-{n}", n, None if n % 3 else f"client-{n}", 0, 0, 0) for n in range(100, 1200)],
        )
        cursor.executemany(
            "INSERT INTO contents VALUES (%s, %s, %s)",
            [(n, f"λ-文件-{n}" if n % 2 else None, bytes([n]) * n * 300 if n % 3 else None) for n in range(60)],
        )
    query(connection, "DELETE FROM hdfs_inodes WHERE id % 11 = 0")
    query(connection, "DELETE FROM contents WHERE id % 11 = 0")


@contextmanager
def running(programs: Path, directory: Path, data_nodes: int) -> Iterator[NdbCluster]:
    """A cluster with the whole schema."""
    with NdbCluster(programs, directory, data_nodes) as cluster:
        cluster.start()
        process = start(str(cluster.socket), database=DATABASE, deployments=2)
        _out, error = process.communicate()
        assert process.returncode == 0, error
        yield cluster


@pytest.fixture(scope="module")
def source(ndb_programs: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[NdbCluster]:
    """A cluster with a row in every table."""
    with running(ndb_programs, tmp_path_factory.mktemp("source"), 2) as cluster:
        with cluster.connect(database=DATABASE) as connection:
            fill(connection, DATABASE)
            add_files(connection)
        yield cluster


@pytest.fixture(scope="module")
def written(source: NdbCluster) -> tuple[Backup, set[int]]:
    """A backup that was taken while a client wrote, and the rows that were acknowledged before."""
    writer = Writer(source)
    writer.start()
    while len(writer.acknowledged) < 300:
        sleep(0.1)
    before = set(writer.acknowledged)
    backup = Backup(source, 1797711166)
    writer.stop()
    assert len(writer.acknowledged) > len(before)
    assert [table["name"] for table in backup.result["tables"] if table["changed"]] == ["hdfs_users"]
    return backup, before


def users(ndb: NdbCluster) -> set[int]:
    with ndb.connect(database=DATABASE) as connection:
        return {number for (number,) in query(connection, "SELECT id FROM hdfs_users")}


def test_a_part_needs_exactly_the_files_that_its_data_node_writes(written: tuple[Backup, set[int]]) -> None:
    backup = written[0]
    for node_id, other in ((3, 4), (4, 3)):
        names = {str(path.relative_to(backup.directory.parent)) for path in backup.directory.rglob(f"*.{node_id}.*")}
        assert part_problem(names, backup.number, node_id) == ""
        assert f"files of data node {node_id}" in part_problem(names, backup.number, other)
        assert all(name in part_problem(names - {name}, backup.number, node_id) for name in names)


def test_a_drill_restores_alongside_the_live_rows(source: NdbCluster, written: tuple[Backup, set[int]]) -> None:
    backup, _before = written
    now = users(source)
    backup.restore(source, DRILL)
    assert backup.differences(source, DRILL) == []
    given = {"databases": backup.result["databases"], "login_socket": str(source.socket), "prefix": DRILL}
    assert run_module(ndb_tables, state="absent", **given)["changed"] is True
    assert run_module(ndb_tables, state="absent", **given)["changed"] is False
    assert users(source) == now


def test_the_trial_run_writes_no_row_and_fails_for_a_part_that_it_cannot_read(
    source: NdbCluster, written: tuple[Backup, set[int]]
) -> None:
    backup, before = written
    with source.connect(database=DATABASE) as connection:
        query(connection, f"DELETE FROM hdfs_users WHERE id = {min(before)}")  # noqa: S608
    rehearsed = backup.run_ndb_restore(source, state="rehearsed")
    assert "failed" not in rehearsed, rehearsed
    assert min(before) not in users(source)
    control = next(backup.directory.rglob("*.4.ctl"))
    hidden = control.rename(control.with_suffix(".hidden"))
    rehearsed = backup.run_ndb_restore(source, state="rehearsed")
    hidden.rename(control)
    assert "for part 4" in rehearsed["msg"]


def test_a_table_that_was_written_to_fails_the_comparison_when_it_is_empty(
    source: NdbCluster, written: tuple[Backup, set[int]]
) -> None:
    backup, before = written
    (table,) = [table for table in backup.result["tables"] if table["changed"]]
    assert len(before) - 10 < table["min_rows"] <= table["rows"] < table["max_rows"]
    assert table["rows"] <= len(users(source))
    assert table["max_rows"] - table["rows"] <= len(users(source) - before) + 10
    given = {"databases": backup.result["databases"], "tables": [table], "login_socket": str(source.socket)}
    run_module(ndb_tables, state="bare", prefix=DRILL, **given)
    assert "hdfs_users has 0 rows instead of" in run_module(ndb_tables, state="verified", prefix=DRILL, **given)["msg"]
    run_module(ndb_tables, state="absent", prefix=DRILL, **given)


def test_the_checksum_changes_with_every_value_but_not_with_the_time_zone(source: NdbCluster) -> None:
    server = SqlServer(Login(str(source.socket)))
    server.execute("CREATE DATABASE sums")
    server.execute(
        "CREATE TABLE sums.t (id INT PRIMARY KEY, a VARCHAR(9), b VARCHAR(9) CHARSET latin1, data LONGBLOB, f FLOAT,"
        " bits BIT(9), time TIMESTAMP NULL) ENGINE=NDB"
    )
    changes = [
        *("a = ''", "a = NULL, b = ''", "a = '-1'", "a = 'x', b = 'y'", "a = 'y', b = 'x'", "a = 'xy', b = ''"),
        *("a = 'λ'", "a = 'Λ'", "b = 'é'", "b = 'e'", "f = 1.0000001", "f = 1.0000002", "bits = 256", "bits = 257"),
        *("data = REPEAT(x'ff', 99999)", "data = CONCAT(REPEAT(x'ff', 99998), x'fe')", "time = '2026-01-01'"),
    ]
    statements = [
        "DELETE FROM sums.t",
        "INSERT INTO sums.t (id) VALUES (1), (2)",
        *(f"UPDATE sums.t SET {change} WHERE id = 1" for change in changes),  # noqa: S608
        "UPDATE sums.t SET a = IF(id = 1, NULL, 'Λ')",
    ]
    checksums = []
    for statement in (*statements, "SET time_zone = '+09:00'"):
        server.execute(statement)
        checksums.append(read_checksum(server, "sums", "t", VERSION))
    server.execute("DROP DATABASE sums")
    assert len(set(checksums)) == len(statements)
    assert checksums[-2:] == [STORED_CHECKSUM] * 2


def test_a_data_node_needs_disk_space_for_its_share_of_the_rows(source: NdbCluster) -> None:
    server = SqlServer(Login(str(source.socket)))
    server.execute("CREATE DATABASE large")
    server.execute("CREATE TABLE large.t (id INT PRIMARY KEY, a VARBINARY(1000), b BLOB) ENGINE=NDB")
    numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)"
    for start_id in range(0, 4000, 100):
        values = f"SELECT i + {start_id}, RANDOM_BYTES(1000), REPEAT('b', 4000) FROM n"  # noqa: S608
        retry(partial(server.execute, f"INSERT INTO large.t {numbers} {values}"), 60)
    estimates, memory = read_primary_rows(server), read_memory(server)
    given = {"connectstring": source.connectstring, "login_socket": str(source.socket), "id": 6}
    given["free_bytes"] = {str(node_id): SPARE_BYTES + space.used * 3 // 4 for node_id, space in memory.items()}
    without_checkpoints = run_module(ndb_backup, checkpoint_bytes={"3": 0, "4": 0}, **given)
    with_checkpoints = run_module(ndb_backup, checkpoint_bytes={"3": 2**30, "4": 2**30}, **given)
    backup = Backup(source, 5)
    server.execute("DROP DATABASE large")
    assert "growth of its checkpoints" in without_checkpoints["msg"]
    assert "failed" not in with_checkpoints, with_checkpoints
    for node_id in source.data_node_ids:
        size = sum(path.stat().st_size for path in backup.directory.rglob(f"*.{node_id}.Data"))
        assert size < estimates[node_id] < 0.55 * memory[node_id].used


def test_data_that_a_restore_would_drop_without_a_backup_is_reported(
    source: NdbCluster, written: tuple[Backup, set[int]]
) -> None:
    backup, _before = written
    kinds = {"VIEW v": "AS SELECT 1", "TABLE t": "(id INT) ENGINE=InnoDB", "PROCEDURE p": "() SELECT 1"}
    with source.connect(database=DATABASE) as connection:
        for name, rest in kinds.items():
            query(connection, f"CREATE {name} {rest}")
        found, drill_result = backup.check(source), backup.check(source, drill=True)
        for name in kinds:
            query(connection, f"DROP {name}")
    assert f"InnoDB table {DATABASE}.t, procedure {DATABASE}.p, view {DATABASE}.v" in found["msg"]
    assert f"{DATABASE}.hdfs_users" in drill_result["filled"]


def test_the_count_of_schema_objects_is_just_below_what_ndb_needs(written: tuple[Backup, set[int]]) -> None:
    """`schema_limits` has the numbers that were counted in NDB."""
    objects, attributes = schema_objects(table["create"] for table in written[0].result["tables"])
    assert 0.9 < objects / (77 + 102 + 4 + 5 * 2) <= 1
    assert 0.9 < attributes / (692 + 21 * 2) <= 1


def test_a_backup_is_restored_into_the_same_cluster(source: NdbCluster, written: tuple[Backup, set[int]]) -> None:
    backup, before = written
    backup.restore(source)
    assert backup.differences(source) == []
    assert before <= users(source)
    with source.connect(database=DATABASE) as connection:
        query(connection, "INSERT INTO hdfs_users (name) VALUES ('new')")
        with pytest.raises(Exception, match="Duplicate entry"):
            query(connection, "INSERT INTO hdfs_users (name) VALUES ('new')")


def compare_as_earlier_release(backup: Backup, source: NdbCluster, target: NdbCluster) -> dict[str, Any]:
    """Verify the target against the checksums that formats 1 and 2 would have stored for the source."""
    server = SqlServer(Login(str(source.socket)))
    tables = [
        {key: value for key, value in table.items() if key != "checksum_version"}
        | {"checksum": read_checksum(server, DATABASE, table["name"], LEGACY_VERSION)}
        for table in backup.result["tables"]
    ]
    given = {"databases": backup.result["databases"], "tables": tables, "login_socket": str(target.socket)}
    return run_module(ndb_tables, state="verified", **given)


def test_a_backup_is_restored_into_twice_the_data_nodes_and_back(
    source: NdbCluster, written: tuple[Backup, set[int]], ndb_programs: Path, tmp_path: Path
) -> None:
    backup, before = written
    with running(ndb_programs, tmp_path / "four", 4) as cluster:
        backup.restore(cluster)
        assert backup.differences(cluster) == []
        assert "see the warnings for" in compare_as_earlier_release(backup, source, cluster)["summary"]
        assert before <= users(cluster)
        with cluster.connect() as connection:
            fragments = fragments_of(connection, DATABASE)
        second = Backup(cluster, 7)
    assert fragments["hdfs_users"] == 4
    assert second.result["node_ids"] == [3, 4, 5, 6]
    second.restore(source)
    assert second.differences(source) == []
    assert before <= users(source)


def test_unsupported_backups_are_rejected(source: NdbCluster) -> None:
    given = {"connectstring": source.connectstring, "login_socket": str(source.socket)}
    taken = run_module(ndb_backup, id=1797711166, **given)
    assert "file already exists" in taken["msg"]
    with source.connect(database=DATABASE) as connection:
        query(connection, "UPDATE lambdafs_schema_lock SET owner = 'somebody' WHERE id = 1")
        assert "is being changed by somebody" in run_module(ndb_backup, id=8, **given)["msg"]
        query(connection, "UPDATE lambdafs_schema_lock SET owner = '' WHERE id = 1")
        query(connection, "CREATE DATABASE lambdafs_restore")
        assert "a restore was interrupted or is running" in run_module(ndb_backup, id=8, **given)["msg"]
        query(connection, "DROP DATABASE lambdafs_restore")
    source.kill(4)
    source.wait("stopped", [4])
    assert "data node 3 has 0 MiB of disk free" in run_module(ndb_backup, id=8, free_bytes={"3": 1}, **given)["msg"]
    assert run_module(ndb_backup, id=8, **given)["node_ids"] == [3]
    source.launch(4)
    source.wait_started()


def test_an_abandoned_backup_is_aborted_by_the_next(source: NdbCluster) -> None:
    with Management(source.addresses[0], 30) as manager:
        manager.do("start backup", {"completed": 1, "backupid": 20, "backuppoint": 0})
    ended = run_module(ndb_backup, state="aborted", id=20, connectstring=source.connectstring)
    assert "failed" not in ended, ended
    Backup(source, 21)
