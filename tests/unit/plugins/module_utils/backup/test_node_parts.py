"""Each data node's part is that node's, and whole, also in the backups of earlier releases."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.action.backup_info import _inspect
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import (
    describe,
    describe_newest,
    read_catalog,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import format_sums
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import plan_backup, prune

from tests.unit.plugins.module_utils.backup.stores import NOW, archive, ndb, node_files, sha256, write

GIVEN = {"store": {"cluster": "own"}, "name": "", "data_nodes": []}
NODE_3, NODE_4 = node_files(NOW, 3), node_files(NOW, 4)


def released(place, backup_format, parts, piece_bytes=2**20):
    """Store a backup as 0.10.0 or an earlier release did. `parts` has the names of the files by data node."""
    store, put = place
    new = plan_backup(read_catalog(store), "", "", NOW)
    store.begin(new["name"])
    files = {}
    for node_id, names in parts.items():
        data = archive(names)
        pieces = {
            f"BACKUP-{NOW}.tar.gz.{number:05d}": data[start : start + piece_bytes]
            for number, start in enumerate(range(0, len(data), piece_bytes))
        }
        stored = dict.fromkeys(names, b"rows") if backup_format == 1 else pieces
        files |= {f"ndb/{node_id}/{name}": content for name, content in stored.items()}
    for path, content in files.items():
        put(new["name"], path, content)
    manifest = {"format": backup_format, "cluster": "own", "time": "2026-12-20T03:00:00Z", "znodes": 0}
    manifest |= {"ndb": ndb() | {"id": NOW}} if backup_format == 1 else {"ndb_cluster": ndb() | {"id": NOW}}
    manifest |= {"sequence": new["sequence"]} if backup_format > 1 else {}
    files["manifest.json"] = json.dumps(manifest).encode()
    Path(store.work, "manifest.json").write_bytes(files["manifest.json"])
    sums = format_sums({path: sha256(content) for path, content in files.items()})
    Path(store.work, "SHA256SUMS").write_text(sums, encoding="ascii")
    store.publish(new["name"])
    return new["name"]


@pytest.mark.parametrize(("backup_format", "piece_bytes"), [(1, 1), (2, 2**20), (3, 2**20), (3, 200)])
def test_a_whole_backup_of_an_earlier_release_verifies_and_opens(place, backup_format, piece_bytes):
    name = released(place, backup_format, {3: NODE_3, 4: NODE_4}, piece_bytes)
    assert [_inspect(GIVEN | {"query": query}, place[0])["name"] for query in ("verify", "open")] == [name, name]


@pytest.mark.parametrize("backup_format", [1, 2, 3])
@pytest.mark.parametrize("parts", [{3: NODE_3, 4: NODE_3}, {3: NODE_4, 4: NODE_3}], ids=["twice", "swapped"])
def test_the_part_of_another_node_makes_a_backup_of_an_earlier_release_damaged(place, backup_format, parts):
    store, name = place[0], released(place, backup_format, parts)
    for query in ("verify", "open"):
        with pytest.raises(BackupError, match=f"{name} is damaged .*data node 4 has the files of data node 3"):
            _inspect(GIVEN | {"query": query}, store)
    assert "DAMAGED" in describe(read_catalog(store), "own")[0]


@pytest.mark.parametrize("backup_format", [1, 3])
@pytest.mark.parametrize("lost", [NODE_4[-1:], NODE_4[3:]], ids=["a file", "the files of a thread"])
def test_verification_finds_what_a_part_lacks(place, backup_format, lost):
    released(place, backup_format, {3: NODE_3, 4: [name for name in NODE_4 if name not in lost]})
    with pytest.raises(BackupError, match=f"data node 4 lacks {lost[0]}"):
        _inspect(GIVEN | {"query": "verify"}, place[0])


def test_a_backup_with_a_wrong_part_is_no_copy_for_retention_and_the_teardown(place):
    store = place[0]
    good, bad = write(place, NOW - 1, keep=2), released(place, 3, {3: NODE_3, 4: NODE_3})
    line = describe_newest(read_catalog(store), "own", store.url, "", NOW)
    assert f"{bad} is damaged" in line
    assert f"/{good.name} " in line
    new = write(place, NOW + 1, keep=2)
    assert prune(store, "own", new.name, 2, 0, NOW) == []
    assert prune(store, "own", new.name, 1, 0, NOW) == [good.name]


@pytest.mark.parametrize(
    ("names", "words"),
    [(NODE_3, "has the files of data node 3"), (NODE_4[1:], f"lacks {NODE_4[0]}"), (node_files(7, 4), "lacks")],
)
def test_a_new_backup_with_a_wrong_part_is_not_kept(place, names, words):
    with pytest.raises(BackupError, match=f"data node 4 {words}"):
        write(place, NOW, contents={3: NODE_3, 4: names})
    assert read_catalog(place[0]) == []


def test_verification_reads_the_names_in_the_archives_and_not_in_the_manifest(place):
    write(place, NOW, contents={3: NODE_3, 4: NODE_3}, claimed={3: NODE_3, 4: NODE_4})
    with pytest.raises(BackupError, match="data node 4 has the files of data node 3"):
        _inspect(GIVEN | {"query": "verify"}, place[0])
