"""A run without backup_keep or backup_keep_days deletes no backup that the earlier runs would have kept."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import read_catalog
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import format_sums, parse_sums
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.retention import last_keep
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import prune

from tests.unit.plugins.module_utils.backup.stores import NOW, in_directory, sha256, write


@pytest.fixture
def place(tmp_path, monkeypatch):
    monkeypatch.setattr("os.fsync", lambda _descriptor: None)
    return in_directory(tmp_path, "id")


def nights(place, count, keep=None, keep_days=0):
    """Take backups, and return the names of those that remain."""
    store = place[0]
    for _night in range(count):
        recorded = last_keep(read_catalog(store), "own", store.origin) if keep is None else keep
        now = max((backup.time for backup in read_catalog(store)), default=NOW) + 86400
        prune(store, "own", write(place, now, keep=recorded).name, keep, keep_days, now)
    return [backup.name for backup in read_catalog(store)]


def as_released(store):
    """Remove from all manifests what 0.10.0 did not record."""
    for path in Path(store.url).glob("*/manifest.json"):
        content = json.dumps({key: value for key, value in json.loads(path.read_bytes()).items() if key != "keep"})
        path.write_text(content, encoding="ascii")
        sums = path.with_name("SHA256SUMS")
        checksums = parse_sums(sums.read_text(encoding="ascii")) | {path.name: sha256(content.encode())}
        sums.write_text(format_sums(checksums), encoding="ascii")


@pytest.mark.parametrize(("keep", "left"), [(None, 7), (10, 10), (0, 21), (1, 7)])
def test_the_last_value_applies_but_a_lower_one_than_the_default_only_when_it_is_set(place, keep, left):
    nights(place, 10, keep)
    assert len(nights(place, 11)) == left
    assert len(nights(place, 1, 2)) == 2


def test_the_value_of_another_deployment_does_not_apply(place, tmp_path):
    nights(place, 9, 9)
    nights(in_directory(tmp_path, "other"), 1, 1)
    assert len(nights(place, 1)) == 10


@pytest.mark.parametrize(("earlier", "later"), [(3, 7), (9, 9)])
def test_the_backups_of_0_10_0_stay_until_the_value_is_set(place, earlier, later):
    released = nights(place, earlier, 0)
    as_released(place[0])
    left = nights(place, 10)
    assert (left[:earlier], len(left)) == (released, earlier + later)
    assert len(nights(place, 1, 7)) == 7


def test_the_age_limit_applies_to_the_backups_of_0_10_0_only_when_it_is_set(place):
    nights(place, 4, 0)
    as_released(place[0])
    assert (len(nights(place, 1, keep_days=2)), len(nights(place, 3))) == (3, 6)
