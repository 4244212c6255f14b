"""What is checked before a restore, and how restored tables are compared."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.restore_checks import (
    Target,
    capacity_problems,
    largest_checkpoints,
    replacement_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.row_bounds import (
    Counters,
    Writes,
    bounds,
    compare,
    writes_between,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.tables import Content, Table
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.usage import Space, schema_objects

MIB = 2**20
CREATE = """CREATE TABLE `t` (
  `id` int NOT NULL,
  `name` varchar(9) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `u` (`name`,`id`)
) /*!50100 TABLESPACE `ts_1` STORAGE DISK */ ENGINE=ndbcluster"""
BACKUP = {
    "version": "8.0.26",
    "databases": {"db": ""},
    "memory": 80 * MIB,
    "tablespaces": {"ts_1": 120 * MIB},
    "tables": [{"database": "db", "name": "write_acks_deployment3", "create": CREATE}],
}
LIMITS = {"MaxNoOfTables": 4, "MaxNoOfOrderedIndexes": 4, "MaxNoOfUniqueHashIndexes": 0, "MaxNoOfAttributes": 20}
TARGET = Target(
    "8.0.100",
    {3: Space(40 * MIB, 100 * MIB), 4: Space(40 * MIB, 100 * MIB)},
    {"db": 70 * MIB},
    {"ts_1": Space(60 * MIB, 128 * MIB)},
    LIMITS | {"MinFreePct": 5, "NoOfReplicas": 2, "RecoveryWork": 50},
    [Table("db", "t", CREATE)],
    [],
)


def test_indexes_count_as_objects_and_attributes():
    assert schema_objects([CREATE]) == (4, 10)


@pytest.mark.parametrize(
    ("change", "in_place", "in_a_drill"),
    [
        ({}, "", ""),
        ({"version": "8.0.9"}, "upgrade the cluster first", "upgrade the cluster first"),
        ({"memory": TARGET.memory | {4: Space(58 * MIB, 100 * MIB)}}, "", "Data node 4 has 37 MiB"),
        ({"memory_of_databases": {"other": 120 * MIB}}, "Data node 3 has 35 MiB", ""),
        ({"tablespaces": {"ts_1": Space(70 * MIB, 128 * MIB)}}, "", "ts_1 has 58 MiB available, expected 60"),
        ({"tablespaces": {}}, "no tablespace ts_1", "no tablespace ts_1"),
        ({"configuration": TARGET.configuration | {"MaxNoOfTables": 3}}, "", "7 tables and indexes, expected 8"),
        ({"configuration": TARGET.configuration | {"MaxNoOfAttributes": 19}}, "", "19 attributes, expected 20"),
    ],
)
def test_a_drill_needs_room_beside_the_rows_and_a_restore_in_their_place(change, in_place, in_a_drill):
    for is_drill, words in ((False, in_place), (True, in_a_drill)):
        found = " ".join(capacity_problems(BACKUP, replace(TARGET, **change), is_drill))
        assert (words in found) if words else (found == "")


@pytest.mark.parametrize(("saved", "is_drill", "size"), [(80, True, 120), (20, False, 60), (160, False, 120)])
def test_checkpoints_hold_both_databases_in_a_drill_and_the_larger_in_a_restore(saved, is_drill, size):
    assert largest_checkpoints(BACKUP | {"memory": saved * MIB}, TARGET, is_drill) == size * MIB


def test_a_restore_that_would_be_unusable_or_drop_unsaved_objects_is_rejected():
    assert replacement_problems(BACKUP, TARGET, ["db"], 20) == []
    assert "set lambdafs_namenode_deployments to 4" in replacement_problems(BACKUP, TARGET, ["db"], 3)[0]
    assert "contains the databases db, expected other" in replacement_problems(BACKUP, TARGET, ["other"], 4)[0]
    assert "view db.v" in replacement_problems(BACKUP, replace(TARGET, local_objects=["view db.v"]), ["db"], 4)[0]


def counters(first, second, uncommitted=0):
    """Of one table with two fragments, each on two nodes."""
    replicas = {
        ("db.t", 9, fragment, node): counts for fragment, counts in enumerate((first, second)) for node in (3, 4)
    }
    return Counters(replicas, {9: uncommitted})


def test_writes_count_once_for_all_replicas_and_include_open_transactions():
    before = counters((10, 1, 0), (5, 0, 0))
    assert writes_between(before, before) == {}
    assert writes_between(before, counters((13, 2, 0), (6, 0, 7))) == {"db.t": Writes(4, 1, 7)}
    assert writes_between(counters((10, 1, 0), (5, 0, 0), 2), before) == {"db.t": Writes(2, 2, 2)}
    assert writes_between(before, counters((0, 0, 0), (5, 0, 0))) is None
    assert bounds(100, Writes(4, 1, 7)) == (99, 104)


@pytest.mark.parametrize(
    ("saved", "found", "difference"),
    [
        ({"changed": False}, Content(10**6, 7), ""),
        ({"changed": False}, Content(10**6, 8), "db.t has a different checksum"),
        ({"changed": False, "checksum": None}, Content(10**6 - 1), "db.t has 999999 rows instead of 1000000"),
        ({"changed": False}, None, "db.t is missing"),
        ({"min_rows": 999_990, "max_rows": 1_000_500}, Content(1_000_500, 8), ""),
        ({"min_rows": 999_990, "max_rows": 1_000_500}, Content(0, 0), "db.t has 0 rows instead of 999990 to 1000500"),
    ],
)
def test_every_table_is_compared(saved, found, difference):
    table = {"database": "db", "name": "t", "rows": 10**6, "checksum": 7, "checksum_version": 2, "changed": True}
    table |= saved
    assert "".join(compare([table], {"x_db.t": found} if found else {}, "x_").differences) == difference


def test_format_1_has_no_bounds_so_that_a_loss_is_a_warning():
    table = {"database": "db", "name": "t", "rows": 900, "checksum": 7, "changed": True}
    (doubt,) = compare([table], {"db.t": Content(0)}, "").doubts
    assert doubt.startswith("db.t has 0 rows, and had 900 when the backup began")


@pytest.mark.parametrize(
    ("found", "differences", "doubts"), [(Content(900, 7), 0, 0), (Content(900, 8), 0, 1), (Content(899, 8), 1, 0)]
)
def test_a_checksum_of_an_earlier_release_only_warns(found, differences, doubts):
    table = {"database": "db", "name": "t", "rows": 900, "checksum": 7, "changed": False}
    result = compare([table], {"db.t": found}, "")
    assert (len(result.differences), len(result.doubts)) == (differences, doubts)
