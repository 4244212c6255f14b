"""Retention over time zones, wrong clocks and changing sizes."""

from __future__ import annotations

import time
from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import (
    choose,
    describe,
    describe_newest,
    shares,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.manifest import Backup
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.retention import collapses, expired, rotated
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import plan_backup
from hypothesis import given, settings
from hypothesis import strategies as st

DAY, NOW = 86400, 1_797_735_600
SEEDED = settings(derandomize=True, max_examples=150, deadline=None)


def taken(backups, now, rows=1000, name="", **fields):
    """The backups with one more."""
    new = plan_backup(backups, name, "", now)
    ndb = {"tables": [{"name": "hdfs_inodes", "rows": rows}]}
    return [*backups, replace(Backup(new["name"], "", 2, "own", new["time"], new["sequence"], ndb=ndb), **fields)]


def released(backups, now, zone_hours):
    """The backups with one of format 1, whose time was off by the time zone."""
    return taken(backups, now - zone_hours * 3600, format=1, sequence=0)


def nightly(*rows):
    backups = []
    for night, count in enumerate(rows):
        backups = taken(backups, NOW + night * DAY, count)
    return backups


def gone(backups, keep, days=0, now=NOW):
    return expired(rotated(backups, "own"), keep, days, now)


@pytest.mark.parametrize("zone", ["UTC", "Asia/Tokyo", "America/Los_Angeles", "Pacific/Kiritimati"])
def test_the_name_is_the_time_in_utc(zone):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", zone)
        time.tzset()
        name = plan_backup([], "", "", NOW)["name"]
    time.tzset()
    assert name == "20261220T030000Z"


@SEEDED
@given(
    zone=st.integers(-12, 14),
    old=st.integers(0, 5),
    runs=st.lists(st.tuples(st.integers(-400 * DAY, 400 * DAY), st.integers(0, 10**9)), min_size=1, max_size=12),
    keep=st.integers(0, 4),
    days=st.integers(0, 3),
)
def test_whatever_the_clock_and_the_sizes_the_newest_and_the_last_normal_backup_stay(zone, old, runs, keep, days):
    backups = taken([], NOW - 900 * DAY, name="by-hand", sequence=0)
    for hour in range(old, 0, -1):
        backups = released(backups, NOW - hour * 3600, zone)
    for skew, rows in runs:
        backups = taken(backups, NOW + skew, rows)
        collapsed = collapses(rotated(backups, "own"))
        removed = gone(backups, keep, days, NOW + skew)
        assert backups[-1] not in removed
        assert backups[0] not in removed
        if backups[-1].name in collapsed:
            assert removed == []
        elif rows > 1:  # more than the root directory
            assert choose(backups, "", "own", "") == backups[-1]
        normal = [one for one in backups[1:] if one.name not in collapsed]
        if not days:
            assert not any(one in removed for one in normal[-keep:])
        if keep and backups[-1].name not in collapsed:
            assert all(one in removed for one in normal[:-keep])
        backups = [one for one in backups if one not in removed]
        assert len({one.name for one in backups}) == len(backups)


@SEEDED
@given(zone=st.integers(-12, 14), age=st.integers(0, 10 * DAY), days=st.integers(1, 7))
def test_a_misdated_backup_never_expires_early(zone, age, days):
    backups = taken(released([], NOW - age, zone), NOW)
    if age <= days * DAY:
        assert gone(backups, 0, days) == []
    if age > (days + 2) * DAY:
        assert gone(backups, 0, days) == backups[:1]


def test_an_empty_database_never_displaces_the_good_backups():
    backups = nightly(9000, 9100, *[12] * 30)
    assert gone(backups, 2, 3, NOW + 40 * DAY) == []
    assert "COLLAPSE" in describe(backups, "own")[-1]
    with pytest.raises(BackupError, match=f"has 12 rows, expected about the 9100 of {backups[1].name}"):
        choose(backups, "", "own", "")
    assert choose(backups, backups[-1].name, "own", "") == backups[-1]


def test_pruning_resumes_after_a_restore_or_when_the_collapse_is_accepted():
    backups = nightly(9000, 9100, 12, 12, 9100)
    assert gone(backups, 2) == backups[:1]
    accepted = taken(backups[:4], NOW + 9 * DAY, 12, accepts_collapse=True)
    assert gone(accepted, 1) == backups[:4]


def test_damaged_and_foreign_backups_neither_count_nor_expire():
    backups = taken(taken(nightly(1000), NOW + DAY, problem="a part missing"), NOW + 2 * DAY, cluster="other")
    assert gone(backups, 1) == []
    with pytest.raises(BackupError, match="is damaged"):
        choose(backups, "", "own", "")
    with pytest.raises(BackupError, match="belongs to other, expected own"):
        choose(backups, backups[-1].name, "own", "")
    later = taken(backups, NOW + 3 * DAY)
    assert (gone(later, 1), choose(later, "", "own", "")) == (backups[:1], later[-1])


@pytest.mark.parametrize("name", ["../up", ".hidden", "a b", "x\n", "20261220T030000Z", "by-hand"])
def test_a_name_that_is_unsafe_or_taken_is_rejected(name):
    with pytest.raises(BackupError, match="choose another"):
        plan_backup(taken([], NOW, name="by-hand"), name, "", NOW)


@pytest.mark.parametrize("hosts", [1, 2, 3, 4, 8])
def test_each_part_is_loaded_once_however_many_data_nodes_there_are(hosts):
    files = {f"ndb/{node_id}/x": {"size": 1, "sha256": ""} for node_id in (3, 4, 5, 33)}
    found = shares(Backup("b", ndb={"node_ids": [3, 4, 5, 33]}, files=files), [{"host": n} for n in range(hosts)])
    assert sorted(file["name"] for share in found for file in share["files"]) == sorted(files)
    assert len(found) == min(hosts, 4)


def test_the_newest_backup_is_a_complete_one_of_this_deployment():
    backups = taken(taken([], NOW - DAY, origin="here"), NOW, name="mine", origin="here")
    for fields in (
        {"origin": "elsewhere"},
        {"origin": "here", "cluster": "other"},
        {"origin": "here", "problem": "cut"},
    ):
        backups = taken(backups, NOW + DAY, **fields)
    line = describe_newest(backups, "own", "/backups", "here", NOW + 2 * DAY + 3 * 3600 + 10)
    assert " 2d3h " in line
    assert "/backups/mine " in line
    assert "/backups/" not in describe_newest(backups, "own", "/backups", "new", NOW)
