"""An experiment's directory, in the fake Hadoop on a real NDB cluster."""

from __future__ import annotations

from contextlib import ExitStack, closing

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.capacity import INODE_BYTES
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.inodes import Inodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.workspace import (
    MARKER,
    Workspace,
    WorkspaceError,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login, SqlServer
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.usage import read_free_memory
from pymysql import OperationalError
from pymysql.constants import ER

from lab.hadoop import inodes as rows
from lab.hadoop import operations, shell
from lab.hadoop.cache import Cache
from lab.hadoop.clients import FileSystem
from lab.hadoop.namespace import Namespace
from tests.ndb.fake_hadoop import DATABASE, add_files, conf, database, home, namespace, sql
from tests.ndb.schema_databases import query

__all__ = ["conf", "database", "home", "namespace", "sql"]

PATH = "/benchmark/deep/experiment.lambdafs"


class NameNodes:
    """NameNodes with caches, which a client selects by the parent's path."""

    def __init__(self, database, caches):
        self._namespaces = [Namespace(database, cache) for cache in caches]
        self.client = FileSystem(self)

    def call(self, operation, path, arguments):
        selected = self._namespaces[rows.deployment_of(rows.parent_of(path), len(self._namespaces))]
        return operations.perform(selected, operation, {"src": path, **arguments}, "me")

    def dfs(self, words):
        return "failed" if shell.run(self.client, words) else ""


@pytest.fixture
def namenodes(request, namespace, database, tmp_path):
    deployments = {"lambdafs": 10, "hopsfs_cache": 0}[getattr(request, "param", "lambdafs")]
    with ExitStack() as stack:
        caches = (Cache(str(tmp_path / "caches"), "", number, deployments) for number in range(deployments or 1))
        yield NameNodes(database, [stack.enter_context(closing(cache)) for cache in caches])


@pytest.fixture
def inodes(ndb, namespace):
    with closing(Inodes(Login(socket=str(ndb.socket)), DATABASE)) as opened:
        yield opened


@pytest.fixture
def workspace(inodes):
    return Workspace(PATH, 2, 3, inodes)


def stored(sql):
    return query(sql, "SELECT id, parent_id, name, children_num FROM hdfs_inodes ORDER BY id")


@pytest.mark.parametrize("namenodes", ["lambdafs", "hopsfs_cache"], indirect=True)
def test_a_tree_that_is_deleted_and_recreated_through_the_caches_loses_directories(workspace, namenodes, inodes):
    for words in (["-mkdir", "-p"], ["-rm", "-r"], ["-mkdir", "-p"]):
        assert namenodes.dfs([*words, *sorted(workspace.tree, reverse="-rm" in words)]) == ""
    assert not all(map(inodes.find, workspace.tree))


@pytest.mark.parametrize("namenodes", ["lambdafs", "hopsfs_cache"], indirect=True)
def test_each_run_finds_the_same_namespace_and_reads_its_own_writes(workspace, namenodes, inodes, sql):
    original = stored(sql)
    workspace.create(namenodes.dfs)
    namenodes.client.create(f"{PATH}/prepared/file")
    prepared = stored(sql)
    for run in range(3):
        for directory in (*workspace.tree, f"{workspace.unused_path()}/host"):
            namenodes.client.create(f"{directory}/file{run}")
            assert f"{directory}/file{run}" in {entry["path"] for entry in namenodes.client.listing(directory)}
        add_files(sql, inodes.find(workspace.tree[0]).id, range(10_000, 11_200))
        assert workspace.reset(check_mode=True) and workspace.reset()
        assert stored(sql) == prepared
    assert not workspace.reset()
    workspace.remove()
    assert stored(sql) == original


@pytest.mark.parametrize(("before", "meanwhile"), [("/benchmark", "/"), ("/", "/benchmark/mine")])
def test_a_parent_stays_if_the_user_created_or_uses_it(workspace, namenodes, namespace, inodes, before, meanwhile):
    namespace.mkdirs(before)
    workspace.create(namenodes.dfs)
    namespace.mkdirs(meanwhile)
    workspace.remove()
    assert inodes.find(before) and inodes.find(meanwhile) and not inodes.find("/benchmark/deep")


def test_the_directory_of_release_0_3_0_is_removed_without_its_parents(workspace, namenodes, inodes):
    namenodes.dfs(["-mkdir", "-p", f"{PATH}/{MARKER}", f"{PATH}/scratch/a/b"])
    workspace.remove()
    assert inodes.resolve(PATH)[-1][1:3] == ("/benchmark/deep", 0)


@pytest.mark.parametrize(
    ("is_ours", "name"), [(False, "scratch"), (False, "thesis"), (True, "thesis"), (True, "scratch/dir0")]
)
def test_a_directory_with_user_files_is_not_touched(workspace, namenodes, sql, is_ours, name):
    if is_ours:
        workspace.create(namenodes.dfs)
    namenodes.client.create(f"{PATH}/{name}/file")
    query(sql, "UPDATE hdfs_inodes SET size = 1 WHERE name = 'file'")
    before = stored(sql)
    for change in (workspace.reset, workspace.remove, lambda: workspace.create(namenodes.dfs)):
        with pytest.raises(WorkspaceError, match=f"{PATH}/{name}"):
            change()
    assert stored(sql) == before


def test_only_the_leases_of_deleted_files_are_released(workspace, namenodes, sql):
    workspace.create(namenodes.dfs)
    leases = [(1, f"{PATH}/scratch/a"), (2, f"{PATH}/scratch/b"), (2, f"{PATH}-mine/c")]
    with sql.cursor() as cursor:
        cursor.execute("INSERT INTO hdfs_leases (holder_id, holder, count) VALUES (1, 'killed', 1), (2, 'user', 2)")
        cursor.executemany("INSERT INTO hdfs_lease_paths (holder_id, path) VALUES (%s, %s)", leases)
    workspace.remove()
    assert [
        *query(sql, "SELECT holder_id, path FROM hdfs_leases LEFT JOIN hdfs_lease_paths USING (holder_id)")
    ] == leases[2:]
    assert [*query(sql, "SELECT count FROM hdfs_leases")] == [(1,)]


def after_the_scan(monkeypatch, inodes, change):
    """Let another client change the tree just before the first deletion."""
    empty = inodes.empty

    def change_and_empty(*arguments):
        monkeypatch.setattr(inodes, "empty", empty)
        change()
        return empty(*arguments)

    monkeypatch.setattr(inodes, "empty", change_and_empty)


@pytest.mark.parametrize("step", ["reset", "remove"])
def test_a_directory_that_is_moved_out_keeps_its_files(workspace, namenodes, inodes, sql, monkeypatch, step):
    def move():
        statement = "UPDATE hdfs_inodes SET partition_id = %s, parent_id = %s WHERE name = 'saved'"
        with sql.cursor() as cursor:
            cursor.execute(statement, [inodes.find("/mine").id] * 2)
        namenodes.client.create("/mine/saved/new")

    workspace.create(namenodes.dfs)
    namenodes.client.mkdirs("/mine")
    namenodes.client.create(f"{PATH}/scratch/dir0/saved/below/old")
    after_the_scan(monkeypatch, inodes, move)
    getattr(workspace, step)()
    assert inodes.find("/mine/saved/new") and inodes.find("/mine/saved/below/old")


@pytest.mark.parametrize("moved", ["saved", "below"])
def test_a_directory_cannot_be_moved_out_while_its_files_are_deleted(
    workspace, namenodes, inodes, sql, monkeypatch, moved
):
    workspace.create(namenodes.dfs)
    namenodes.client.mkdirs("/mine")
    namenodes.client.create(f"{PATH}/scratch/dir0/saved/below/old")
    below, mine = inodes.find(f"{PATH}/scratch/dir0/saved/below").id, inodes.find("/mine").id
    execute, errors = SqlServer.execute, []

    def move_and_execute(server, statement, values=()):
        if statement.startswith("DELETE") and values[0] == below and not errors:
            with sql.cursor() as cursor, pytest.raises(OperationalError) as refusal:
                cursor.execute(
                    "UPDATE hdfs_inodes SET partition_id = %s, parent_id = %s WHERE name = %s", [mine, mine, moved]
                )
            errors.append(refusal.value.args[0])
        return execute(server, statement, values)

    monkeypatch.setattr(SqlServer, "execute", move_and_execute)
    workspace.reset()
    assert (errors, inodes.entries("/mine", 1)) == ([ER.LOCK_WAIT_TIMEOUT], [])


@pytest.mark.parametrize("directory", ["scratch", "scratch/dir0"])
def test_a_directory_that_is_created_late_leaves_no_orphans(workspace, namenodes, inodes, sql, monkeypatch, directory):
    workspace.create(namenodes.dfs)
    before = stored(sql)
    after_the_scan(monkeypatch, inodes, lambda: namenodes.client.create(f"{PATH}/{directory}/late/below/file"))
    workspace.reset()
    assert stored(sql) == before


def test_a_parent_with_an_extended_attribute_stays(workspace, namenodes, inodes, sql):
    workspace.create(namenodes.dfs)
    query(sql, "UPDATE hdfs_inodes SET num_user_xattrs = 1 WHERE name = 'benchmark'")
    workspace.remove()
    assert inodes.resolve(PATH)[-1][1:3] == ("/benchmark", 0)


@pytest.mark.parametrize(("error", "named"), [("", "caches"), ("no NameNode", "no NameNode")])
def test_a_command_that_creates_nothing_is_an_error(workspace, error, named):
    with pytest.raises(WorkspaceError, match=named):
        workspace.create(lambda _words: error)


def test_it_waits_for_a_starting_namenode_and_creates_nothing_without_the_marker(workspace, namenodes, inodes):
    errors = ["Leader Node still not started", "Connection refused"]

    def dfs(words):
        if errors and words[3:]:
            namenodes.dfs(words[:2] + words[3:])
        return errors.pop() if errors else namenodes.dfs(words)

    with pytest.raises(WorkspaceError, match="refused"):
        workspace.create(dfs)
    workspace.create(dfs)
    assert all(map(inodes.find, workspace.tree))


def test_a_directory_whose_entries_a_workload_has_miscounted_leaves_no_orphans(workspace, namenodes, sql):
    workspace.create(namenodes.dfs)
    before = stored(sql)
    namenodes.client.create(f"{workspace.unused_path()}/miscounted/file")
    query(sql, "UPDATE hdfs_inodes SET children_num = 0 WHERE name = 'miscounted'")
    workspace.reset()
    assert stored(sql) == before


def test_a_missing_scratch_directory_is_an_error_without_a_tree_too(inodes, namespace):
    namespace.mkdirs(f"{PATH}/{MARKER}")
    with pytest.raises(WorkspaceError, match="scratch is missing"):
        Workspace(PATH, 0, 0, inodes).reset()


def test_the_estimated_memory_of_an_inode_is_above_the_real_one(inodes, sql):
    count, before = 20_000, read_free_memory(inodes.server)
    add_files(sql, rows.ROOT_ID, range(10, 10 + count))
    used = (before - read_free_memory(inodes.server)) / count
    query(sql, "TRUNCATE hdfs_inodes")
    # 270 to 285 bytes, depending on the pages that earlier tests have left partly used
    assert 0.6 * INODE_BYTES < used <= INODE_BYTES
