"""Backups in a directory and in S3: one is complete or is not kept."""

from __future__ import annotations

import json
from itertools import product
from pathlib import Path
from unittest.mock import Mock

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import (
    choose,
    damage_warnings,
    describe,
    read_catalog,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import (
    format_sums,
    parse,
    parse_sums,
    verify,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.s3 import S3Store
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import prune
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.backup.stores import NOW, PIECE, in_directory, ndb, node_files, sha256, write

SEEDED = settings(derandomize=True, max_examples=200, deadline=None)


def test_a_sealed_backup_is_listed_and_verifies(place):
    backup = write(place, NOW)
    assert read_catalog(place[0]) == [backup]
    assert (backup.problem, backup.rows, verify(place[0], backup, list(backup.files))) == ("", 1000, "")
    assert not place[0].clean()
    assert read_catalog(place[0]) == [backup]


@pytest.mark.parametrize(
    ("fault", "words"),
    [
        ({"contents": {3: node_files(NOW, 3)}}, "the part of data node 4 missing"),
        ({"transfer": lambda _data: None}, f"ndb/4/{PIECE} missing"),
        ({"transfer": lambda data: data[:-1]}, f"ndb/4/{PIECE} truncated"),
    ],
)
def test_an_incomplete_backup_is_not_kept(place, fault, words):
    with pytest.raises(BackupError, match=words):
        write(place, NOW, **fault)
    assert read_catalog(place[0]) == []
    assert place[0].clean()
    assert place[0].written("20261220T030000Z") == {}


def test_damage_of_the_same_size_is_found_by_reading(place):
    backup = write(place, NOW, transfer=lambda data: data[::-1])
    assert verify(place[0], backup, list(backup.files)) == f"ndb/4/{PIECE} does not match SHA256SUMS"


def test_pruning_needs_a_complete_new_backup_without_a_collapse(place):
    store = place[0]
    first, second = write(place, NOW), write(place, NOW - 9 * 3600)
    with pytest.raises(BackupError, match="is not a complete backup"):
        prune(store, "own", "20270101T000000Z", 1, 0, NOW)
    assert prune(store, "own", second.name, 1, 0, NOW) == [first.name]
    empty = write(place, NOW + 1, rows=0)
    with pytest.raises(BackupError, match=f"-e backup_name={second.name}"):
        prune(store, "own", empty.name, 1, 0, NOW)
    assert read_catalog(store) == [second, empty]


def damage(store, name, file, kind):
    """Delete, overwrite or lock away a file of a backup; returns a function that repairs it."""
    with store.open(name, file) as stream:
        content = stream.read()
    if isinstance(store, S3Store):
        client, where = boto3.client("s3", "us-east-1"), {"Bucket": "backups", "Key": f"mine/own/{name}/{file}"}
        client.delete_object(**where)
        if kind == "overwritten":
            client.put_object(**where, Body=b"x")
        elif kind == "unreadable":
            client.put_object(**where, Body=content, StorageClass="GLACIER")
        return lambda: client.put_object(**where, Body=content)
    path = Path(store.url, name, file)
    path.unlink()
    if kind == "overwritten":
        path.write_bytes(b"x")
    elif kind == "unreadable":
        path.symlink_to("/proc/self/mem")  # a regular file whose first byte gives an I/O error, also for root
    return lambda: (path.unlink(missing_ok=True), path.write_bytes(content))


@pytest.mark.parametrize(
    ("file", "kind"),
    [
        *product(["SHA256SUMS", "manifest.json"], ["deleted", "overwritten", "unreadable"]),
        *product([f"ndb/3/{PIECE}"], ["deleted", "overwritten"]),
    ],
)
def test_a_damaged_backup_is_reported_and_kept_and_affects_no_other(place, file, kind):
    store = place[0]
    good, damaged = write(place, NOW), write(place, NOW + 1)
    repair = damage(store, damaged.name, file, kind)
    backups = read_catalog(store)
    is_archived = isinstance(store, S3Store) and kind == "unreadable"
    label, verdict = ("UNREADABLE", "cannot be read") if is_archived else ("DAMAGED", "is damaged")
    assert [line.split(":")[0] for line in describe(backups, "own") if label in line] == [damaged.name]
    assert damaged.name in damage_warnings(backups, "")[0]
    with pytest.raises(BackupError, match=f"{damaged.name} {verdict}"):
        choose(backups, "", "own", "")
    assert choose(backups, good.name, "own", "") == good

    store.clean()
    new = write(place, NOW + 2)
    assert prune(store, "own", new.name, 1, 0, NOW) == [good.name]
    assert choose(read_catalog(store), "", "own", "") == new
    repair()
    assert read_catalog(store) == [damaged, new]
    assert damage_warnings(read_catalog(store), "") == []


def test_a_backup_is_newer_than_those_that_were_unreadable_when_it_was_taken(place):
    earlier = [write(place, NOW), write(place, NOW + 1)]
    repairs = [damage(place[0], backup.name, "manifest.json", "unreadable") for backup in earlier]
    new = write(place, NOW + 2)
    for repair in repairs:
        repair()
    assert read_catalog(place[0]) == [*earlier, new]


def test_verification_names_an_unreadable_file(place):
    backup = write(place, NOW)
    damage(place[0], backup.name, "znodes.gz", "unreadable")
    assert "znodes.gz" in verify(place[0], backup, list(backup.files))


def test_an_interrupted_removal_leaves_no_damaged_backup(place, monkeypatch):
    store = place[0]
    backup = write(place, NOW)
    with monkeypatch.context() as patch:
        patch.setattr(S3Store, "_delete_marked", Mock(side_effect=InterruptedError))
        patch.setattr("shutil.rmtree", Mock(side_effect=InterruptedError))
        with pytest.raises(InterruptedError):
            store.remove(backup.name)
    assert (read_catalog(store), store.clean(), store.written(backup.name), store.clean()) == ([], True, {}, False)


def test_a_complete_backup_in_s3_loses_the_marker_of_a_killed_run(s3, tmp_path):
    for file in ("SHA256SUMS", ".unfinished"):
        s3.put_object(Bucket="backups", Key=f"own/b/{file}", Body=b"")
    store = S3Store("s3://backups", "own", tmp_path, tmp_path / "copies", "us-east-1")
    assert (store.clean(), store.list()) == (True, {"b": {"SHA256SUMS": 0}})


def test_runs_that_share_the_staging_directory_keep_their_own_files(s3, tmp_path):
    def run(name, location="s3://backups"):
        return S3Store(location, "own", tmp_path / "staging", tmp_path / name, "us-east-1")

    s3.put_object(Bucket="backups", Key="own/old/znodes.gz", Body=b"tree")
    restore, check, elsewhere = run("restore"), run("check"), run("elsewhere", "s3://backups/elsewhere")
    copy = restore.local("old", ["znodes.gz"]) / "znodes.gz"
    restore.clean()
    restore.begin("safety")
    checked = check.local("old", ["znodes.gz"])
    check.remove_copies()
    elsewhere.clean()
    assert copy.exists()
    assert restore.work.exists()
    assert not checked.exists()


def test_s3_objects_are_encrypted_and_those_of_others_stay(s3, tmp_path):
    for key in ("own/notes/x", "own/20261101T030000Z/.unfinished", "own-2/20261101T030000Z/.unfinished"):
        s3.put_object(Bucket="backups", Key=key, Body=b"")
    store = S3Store("s3://backups", "own", tmp_path, tmp_path / "copies", "us-east-1")
    store.clean()
    assert [one["Key"] for one in s3.list_objects_v2(Bucket="backups")["Contents"]] == [
        "own-2/20261101T030000Z/.unfinished",
        "own/notes/x",
    ]
    store.begin("b")
    (upload,) = store.uploads("b", "ndb/3", [{"name": PIECE, "sha256": sha256(b"")}])
    assert upload["headers"]["x-amz-server-side-encryption"] == "AES256"
    assert "SignedHeaders=host%3Bx-amz-checksum-sha256%3Bx-amz-server-side-encryption" in upload["url"]


def test_the_kms_key_of_a_bucket_is_not_overridden(s3, tmp_path):
    rule = {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": "key"}}
    s3.put_bucket_encryption(Bucket="backups", ServerSideEncryptionConfiguration={"Rules": [rule]})
    store = S3Store("s3://backups", "own", tmp_path, tmp_path / "copies", "us-east-1")
    store.begin("b")
    (upload,) = store.uploads("b", "ndb/3", [{"name": PIECE, "sha256": sha256(b"")}])
    assert list(upload["headers"]) == ["x-amz-checksum-sha256"]


def format_1(node_ids=(3, 4), **changes):
    described = ndb() | {"id": 1} | changes
    manifest = json.dumps(
        {"format": 1, "cluster": "own", "time": "2026-12-20T03:00:00Z", "znodes": 0, "ndb": described}
    )
    paths = [f"ndb/{node_id}/{name}" for node_id in node_ids for name in node_files(1, node_id, threads=1)]
    sums = dict.fromkeys(paths, sha256(b"")) | {"manifest.json": sha256(manifest.encode())}
    return parse("b", format_sums(sums).encode(), manifest.encode(), dict.fromkeys(sums, 1))


def test_format_1_opens_unless_a_part_was_skipped():
    assert (format_1().problem, format_1().time) == ("", NOW)
    assert format_1(node_ids=[3]).problem == "the part of data node 4 missing"


@pytest.mark.parametrize(("number", "problem"), [(2, ""), (3, ""), (4, "format 4 needs a newer release")])
def test_every_format_up_to_the_current_one_opens(number, problem):
    content = {"format": number, "cluster": "own", "time": "2026-12-20T03:00:00Z", "znodes": 0, "ndb_cluster": {}}
    manifest = json.dumps(content).encode()
    backup = parse("b", format_sums({"manifest.json": sha256(manifest)}).encode(), manifest, {"manifest.json": 1})
    assert backup.problem.removesuffix(" of the collection") == problem


def test_a_later_format_restores_a_database_that_is_named_like_that_of_a_drill():
    described = ndb() | {"id": 1, "databases": {"db": "", "drill_db": ""}}
    content = {"format": 2, "cluster": "own", "time": "2026-12-20T03:00:00Z", "znodes": 0, "ndb_cluster": described}
    manifest = json.dumps(content).encode()
    files = {path: file["sha256"] for path, file in format_1().files.items()} | {"manifest.json": sha256(manifest)}
    backup = parse("b", format_sums(files).encode(), manifest, dict.fromkeys(files, 1))
    assert list(backup.ndb["databases"]) == ["db", "drill_db"]


def test_drill_tables_in_format_1_are_not_restored():
    names = ("db", "drill_db", "drill_drill_db", "drill_press")
    tables = [{"database": name, "name": "t", "rows": 1} for name in names]
    backup = format_1(databases=dict.fromkeys(names, ""), tables=tables)
    assert (list(backup.ndb["databases"]), backup.rows) == (["db", "drill_press"], 2)


@SEEDED
@given(
    st.dictionaries(st.text(st.characters(min_codepoint=32, codec="utf-8"), min_size=1), st.binary().map(sha256)),
    st.sampled_from(["\n", "\r\n"]),
    st.sampled_from(["", "\ufeff"]),
)
def test_checksums_are_read_as_written_with_any_line_ending(sums, ending, mark):
    assert parse_sums(mark + format_sums(sums).replace("\n", ending)) == sums


KEYS = st.sampled_from(["format", "cluster", "time", "znodes", "ndb", "ndb_cluster", "tables", "databases", "sizes"])
JSON = st.recursive(
    st.none() | st.integers(0, 2) | st.text(max_size=3), lambda one: st.lists(one) | st.dictionaries(KEYS, one)
)


@SEEDED
@given(st.binary() | JSON.map(lambda value: json.dumps(value).encode()))
def test_a_broken_manifest_is_a_problem_and_no_crash(manifest):
    sums = format_sums({"manifest.json": sha256(manifest)}).encode()
    assert parse("b", sums, manifest, {"manifest.json": 1}).problem


def test_a_deployment_of_the_same_name_neither_expires_nor_is_restored_or_skipped_by_default(place_of):
    ours, theirs = place_of("1/us-east-1/P"), place_of("1/eu-west-1/P")
    write(place_of(""), NOW)
    first = write(ours, NOW + 1)
    assert choose(read_catalog(theirs[0]), "", "own", "", theirs[0].origin) == first
    write(theirs, NOW + 2, rows=10, accepts=True)
    second = write(ours, NOW + 3)
    newest = write(theirs, NOW + 4, rows=10)
    assert prune(ours[0], "own", second.name, 1, 0, NOW) == [first.name]
    backups = read_catalog(ours[0])
    assert choose(backups, "", "own", "", theirs[0].origin) == newest
    with pytest.raises(BackupError, match=f"{newest.name}, is from another deployment"):
        choose(backups, "", "own", "", ours[0].origin)
    assert [line for line in describe(backups, "own") if "COLLAPSE" in line] == []


def test_backups_without_an_origin_expire_where_no_other_deployment_writes(place_of):
    old, ours = write(place_of(""), NOW), place_of("1/us-east-1/P")
    assert prune(ours[0], "own", write(ours, NOW + 1).name, 1, 0, NOW) == [old.name]


def test_a_data_loss_is_detected_against_backups_of_0_6_0_on_own_machines(place_of):
    old, ours = write(place_of("//P"), NOW), place_of("id")
    empty = write(ours, NOW + 1, rows=1)
    backups = read_catalog(ours[0])
    with pytest.raises(BackupError, match=old.name):
        prune(ours[0], "own", empty.name, 1, 0, NOW)
    with pytest.raises(BackupError, match="data loss"):
        choose(backups, "", "own", "", "id")
    assert ["COLLAPSE" in line for line in describe(backups, "own")] == [False, True]


def test_backups_of_0_6_0_on_own_machines_may_be_foreign(place_of):
    theirs, ours = place_of("//P"), place_of("id")
    write(theirs, NOW)
    first, second = write(ours, NOW + 1), write(ours, NOW + 2)
    write(theirs, NOW + 3)
    assert prune(ours[0], "own", second.name, 1, 0, NOW) == [first.name]
    with pytest.raises(BackupError, match="is from another deployment"):
        choose(read_catalog(ours[0]), "", "own", "", "id")


def test_cleaning_leaves_the_running_backup_of_a_deployment_of_the_same_name(place_of):
    (ours, _put), (theirs, put) = place_of("1/us-east-1/P"), place_of("1/eu-west-1/P")
    theirs.begin("running")
    put("running", f"ndb/3/{PIECE}", b"rows")
    assert not ours.clean()
    assert f"ndb/3/{PIECE}" in theirs.written("running")
    place_of("")[0].begin("killed")
    assert ours.clean()


@pytest.mark.parametrize("name", ["", "before-teardown"])
@pytest.mark.parametrize(
    ("before", "after", "rows", "left"),
    [
        ("id", "new-id", 1000, 9),
        ("id", "new-id", 3, 1),
        ("1/us-east-1/P", "1/us-east-1/P", 3, 1),
        ("1/us-east-1/P", "1/eu-west-1/P", 1000, 9),
        ("1/us-east-1/P", "id", 1000, 1),
    ],
)
def test_a_new_file_system_does_not_displace_the_backup_of_the_former(tmp_path, name, before, after, rows, left):
    good, ours = write(in_directory(tmp_path, before), NOW, rows, name=name), in_directory(tmp_path, after)
    for night in (1, 2):
        empty = write(ours, NOW + night, left)
        prune(ours[0], "own", empty.name, 1, 0, NOW)
    backups = read_catalog(ours[0])
    assert backups == [good, empty]
    with pytest.raises(BackupError, match=f"{empty.name}.*{good.name}"):
        choose(backups, "", "own", "", after)
    assert ["COLLAPSE" in line for line in describe(backups, "own")] == [False, True]
    restored = write(ours, NOW + 3, rows)
    assert choose(read_catalog(ours[0]), "", "own", "", after) == restored


@pytest.mark.parametrize("left", [1, 9])
def test_an_accepted_collapse_outlasts_retention(tmp_path, left):
    former, ours = write(in_directory(tmp_path, "id"), NOW), in_directory(tmp_path, "new-id")
    accepted = write(ours, NOW + 1, left, accepts=True)
    for night in (2, 3):
        newest = write(ours, NOW + night, left)
        prune(ours[0], "own", newest.name, 1, 0, NOW)
    backups = read_catalog(ours[0])
    assert (backups, choose(backups, "", "own", "", "new-id")) == ([former, accepted, newest], newest)


def test_a_backup_to_which_files_were_added_is_kept_and_reported(place):
    store, old = place[0], write(place, NOW)
    if isinstance(store, S3Store):
        place[1](old.name, "notes.txt", b"mine")
    else:
        Path(store.url, old.name, "notes.txt").write_bytes(b"mine")
    assert prune(store, "own", write(place, NOW + 1).name, 1, 0, NOW) == []
    backups = read_catalog(store)
    assert choose(backups, old.name, "own", "").name == old.name
    assert f"{old.name}/notes.txt" in damage_warnings(backups, "")[0]


def test_a_backup_that_was_moved_away_loses_only_its_link(tmp_path):
    place = in_directory(tmp_path, "id")
    link = Path(place[0].url, write(place, NOW).name)
    link.symlink_to(link.rename(tmp_path / "moved"))
    assert prune(place[0], "own", write(place, NOW + 1).name, 1, 0, NOW) == [link.name]
    assert (tmp_path / "moved/SHA256SUMS").exists()
    assert not place[0].clean()
