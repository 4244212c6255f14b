# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.catalogue import Catalogue
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.flyway import Version
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.migration_state import (
    MigrationState,
    UnknownDatabase,
    find_migration_state,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.shape import Table

from tests.unit.plugins.module_utils.ndb.schema.cases import FINAL, OLDEST, database, row, scripts, step

VERSIONS = [str(step.version) for step in scripts().steps]


def state_of(catalogue: Catalogue) -> MigrationState:
    return find_migration_state(scripts(), catalogue)


@pytest.mark.parametrize("version", VERSIONS)
def test_a_database_without_history_is_identified_by_its_shape(version: str) -> None:
    found = state_of(database(step(version).after, deployments=3))
    # Of two versions with one shape the newer would be detected, and its steps skipped: there are none
    assert found == MigrationState(Version(version), recorded=False)


@pytest.mark.parametrize("version", VERSIONS)
def test_the_history_is_trusted_if_the_shape_matches(version: str) -> None:
    assert state_of(database(step(version).after, row(version))) == MigrationState(Version(version))


@pytest.mark.parametrize("version", VERSIONS[1:])
def test_an_interrupted_step_is_detected_at_every_statement(version: str) -> None:
    migration = step(version)
    before = VERSIONS[VERSIONS.index(version) - 1]
    for number, state in enumerate(migration.states):
        found = state_of(database(state, row(before)))
        assert found.version == Version(before)
        assert not found.drift
        assert migration.states[found.done] == state
        repeated = migration.statements[found.done : number]
        assert all(statement.verb in ("data", "truncate", "logfile_group", "tablespace") for statement in repeated)


def test_no_tables_or_only_foreign_tables_are_an_empty_database() -> None:
    assert state_of(Catalogue()) == MigrationState(None)
    assert state_of(database({"somebody_else": Table(())})) == MigrationState(None)


def test_an_interrupted_baseline_is_resumed() -> None:
    final = step(FINAL).after
    for count in (1, 20, len(final) - 1):
        found = state_of(database(dict(list(final.items())[:count])))
        assert found.version in (None, Version("3.2.0.0"))


def test_drift_is_reported_against_the_nearest_state() -> None:
    shapes = dict(step(FINAL).after)
    del shapes["hdfs_users_groups"]
    inodes = shapes["hdfs_inodes"]
    shapes["hdfs_inodes"] = replace(inodes, indexes={k: v for k, v in inodes.indexes.items() if k != "pidex"})
    found = state_of(database(shapes, row(FINAL)))
    assert found.drift == {
        "hdfs_inodes": ["index pidex is missing, expected (parent_id)"],
        "hdfs_users_groups": ["the table is missing"],
    }


def test_an_unknown_database_is_rejected_with_the_nearest_version() -> None:
    shapes = dict(step("2.8.2.6").after)
    del shapes["hdfs_storages"]
    with pytest.raises(UnknownDatabase, match=r"the closest is 2\.8\.2\.6.*hdfs_storages: the table is missing"):
        state_of(database(shapes))


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"version": Version("4.0")}, "contains version 4.0, expected at most 3.2.0.0.1"),
        ({"success": False, "script": "V1__x.sql"}, "V1__x.sql failed"),
        ({"script": "V2.8.2.1__hopsfs.sql", "checksum": 1}, "was applied with checksum 1, expected"),
    ],
)
def test_an_inconsistent_history_is_rejected(change: dict[str, Any], message: str) -> None:
    with pytest.raises(UnknownDatabase) as error:
        state_of(database(step(OLDEST).after, replace(row(OLDEST), **change)))
    assert message in str(error.value)


def test_foreign_repeatable_scripts_are_ignored() -> None:
    history = (row(FINAL), replace(row(FINAL), rank=2, version=None, script="R__views.sql", checksum=5))
    assert state_of(database(step(FINAL).after, *history)) == MigrationState(Version(FINAL))


def test_a_database_that_flyway_created_with_the_first_release_is_recognized() -> None:
    shapes = dict(step(OLDEST).after)
    columns = tuple(replace(column, default=None) for column in shapes["hdfs_variables"].columns)
    shapes["hdfs_variables"] = replace(shapes["hdfs_variables"], columns=columns)
    released = replace(row(OLDEST), script="V2.8.2.1__hopsfs.sql", checksum=-1018393755)
    assert state_of(database(shapes, released)) == MigrationState(Version(OLDEST))
