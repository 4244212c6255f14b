"""The teardown's plan, a verification and a restore mean the same backup by the newest one."""

from __future__ import annotations

import shutil
from contextlib import suppress
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.action.backup_info import _inspect
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import (
    choose,
    describe_newest,
    read_catalog,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import prune
from hypothesis import given
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.backup.stores import NOW, in_directory, write
from tests.unit.plugins.module_utils.backup.test_retention import DAY, SEEDED, taken


def inspect(store, query, name=""):
    return _inspect({"store": {"cluster": "own"}, "query": query, "name": name, "data_nodes": []}, store)


@pytest.mark.parametrize("name", ["before-teardown", "before-restore-20261220T030000Z"])
def test_a_restore_does_not_skip_a_newer_backup_with_a_name(place, name):
    store, nightly = place[0], write(place, NOW - 7 * DAY)
    write(place, NOW, 50_000, name)
    with pytest.raises(BackupError, match=f"-e backup_name={name}"):
        inspect(store, "open")
    assert inspect(store, "verify")["name"] == name
    assert f"/{name} " in inspect(store, "list")["newest"]
    assert [inspect(store, "open", one)["name"] for one in (name, nightly.name)] == [name, nightly.name]
    later = write(place, NOW + 1, 50_000)
    assert inspect(store, "open")["name"] == later.name


def test_the_safety_backup_of_a_new_file_system_verifies(tmp_path):
    place = in_directory(tmp_path, "id")
    write(place, NOW)
    safety = write(place, NOW + 1, 1, "before-restore-1")
    assert inspect(place[0], "verify")["name"] == safety.name


@SEEDED
@given(st.lists(st.tuples(st.booleans(), st.sampled_from(["here", "there"]), st.booleans()), min_size=1, max_size=6))
def test_the_default_is_the_last_complete_backup_and_the_one_that_the_teardown_names(runs):
    backups = []
    for night, (is_named, origin, is_damaged) in enumerate(runs):
        name = f"n{night}" if is_named else ""
        backups = taken(backups, NOW + night * DAY, name=name, origin=origin, problem="cut" if is_damaged else "")
    complete, chosen = [one for one in backups if not one.problem], None
    with suppress(BackupError):
        chosen = choose(backups, "", "own", "", "here")
    if runs[-1] == (False, "here", False):
        assert chosen == backups[-1]
    if chosen:
        assert chosen == complete[-1]
        line = describe_newest(backups, "own", "", "here", NOW)
        assert f"/{chosen.name} " in line or not any(one.origin == "here" for one in complete)


def link(path, target):
    path.symlink_to(target.name)


@pytest.mark.parametrize("second", [link, lambda path, target: shutil.copytree(target, path)], ids=["link", "copy"])
def test_latest_does_not_stand_in_for_the_last_backup_with_files(tmp_path, second):
    place = in_directory(tmp_path, "id")
    store, good = place[0], write(place, NOW, 90)
    second(Path(store.url, "latest"), Path(store.url, good.name))
    assert inspect(store, "open")["name"] == good.name
    assert prune(store, "own", write(place, NOW + 1, 1).name, 1, 0, NOW) == []


@pytest.mark.parametrize("name", ["latest", "20270101T000000Z", "0"])
@pytest.mark.parametrize("is_moved", [False, True])
def test_a_link_to_a_listed_backup_is_no_backup(tmp_path, name, is_moved):
    place = in_directory(tmp_path, "id")
    store, backup = place[0], write(place, NOW)
    path = Path(store.url, backup.name)
    if is_moved:
        path.symlink_to(path.rename(tmp_path / "moved"))
    link(path.with_name(name), path)
    assert read_catalog(store) == [backup]
    with pytest.raises(BackupError, match="exists"):
        store.begin(name)
