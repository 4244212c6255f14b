# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans the statements that bring a database up to date."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from ..own_tables import LOCK_TABLE
from .catalogue import Catalogue
from .compare import same, table_differences
from .ddl import Statement
from .flyway import BASELINE_TEXT, HistoryRow, Version, history_statement
from .format_default import ADD_DEFAULT, lacks_default
from .migration_state import MigrationState, find_migration_state, own_shapes
from .scripts import Migration, Scripts
from .shape import Table


@dataclass(frozen=True)
class Action:
    """A statement to send, or a row of the history to write.

    Attributes:
        sql: the statement, or a description of the row.
        verb: as in `Statement`, or record, or default for the statement of `format_default`.
        tables: the resulting table definitions; None for a dropped table.
        record: the row to write, whose rank is given when it is written.
        losing: tables whose rows are deleted.
    """

    sql: str
    verb: str
    tables: Mapping[str, Table | None] = field(default_factory=dict)
    record: HistoryRow | None = None
    losing: tuple[str, ...] = ()


@dataclass(frozen=True)
class Plan:
    """The planned actions, and the state that was found.

    Attributes:
        version: the version that the database has now; None if it has none.
        adopted: whether the database was created by other means and is being adopted.
        actions: the actions, in order.
        drift: tables that differ from their definition, with one line per difference.
        surplus: tables of deployments beyond the desired number.
        losing: tables whose rows the actions would lose.
        prepared: whether database, history and lock exist.
        deferred: statements that wait for the next format, because they would disrupt running NameNodes.
    """

    version: Version | None
    adopted: bool
    actions: tuple[Action, ...]
    drift: Mapping[str, list[str]]
    surplus: tuple[str, ...]
    losing: tuple[str, ...]
    prepared: bool
    deferred: tuple[str, ...] = ()

    def statements(self, database: str) -> list[str]:
        """The statements as text, including those that create the history and lock tables."""
        if not self.actions:
            return []
        return [*([] if self.prepared else preparations(database)), *(action.sql for action in self.actions)]


def preparations(database: str) -> list[str]:
    """The statements that create the database and the history and lock tables if they are missing."""
    return [
        f"CREATE DATABASE IF NOT EXISTS `{database}`",
        history_statement(database),
        f"CREATE TABLE IF NOT EXISTS `{database}`.`{LOCK_TABLE}` (\n"
        "  id TINYINT NOT NULL,\n"
        "  owner VARCHAR(200) NOT NULL DEFAULT '',\n"
        "  beat BIGINT NOT NULL DEFAULT 0,\n"
        "  PRIMARY KEY (id)\n"
        ") ENGINE=ndbcluster DEFAULT CHARSET=latin1 COLLATE=latin1_bin",
    ]


def lock_row(database: str) -> str:
    """The statement that creates the lock's row if it is missing."""
    return f"INSERT IGNORE INTO `{database}`.`{LOCK_TABLE}` (id) VALUES (1)"  # noqa: S608 # a checked name


def _record(version: Version, description: str, kind: str, script: str, number: int | None) -> Action:
    row = HistoryRow(0, version, description, kind, script, number, success=True)
    return Action(f"-- version {version} is recorded ({kind})", "record", record=row)


def _baseline_record(version: Version) -> Action:
    """The row that Flyway's own command `baseline` would write."""
    return _record(version, BASELINE_TEXT, "BASELINE", BASELINE_TEXT, None)


def _action(statement: Statement, before: Mapping[str, Table], after: Mapping[str, Table]) -> Action:
    touched = {*statement.names, *(name for name in after if name not in before)}
    changes = {name: after.get(name) for name in touched} if statement.verb not in ("data", "truncate") else {}
    if statement.verb in ("logfile_group", "tablespace"):
        changes = {}
    losing = statement.names if statement.loses_rows else ()
    return Action(statement.sql, statement.verb, changes, losing=losing)


def _migration_actions(migration: Migration, catalogue: Catalogue, done: int) -> Iterator[Action]:
    """The statements of a script from the given one on, except those that create an existing disk object."""
    existing = {"logfile_group": catalogue.logfile_groups, "tablespace": catalogue.tablespaces}
    for number, statement in enumerate(migration.statements):
        if number >= done and statement.names[0] not in existing.get(statement.verb, ()):
            yield _action(statement, migration.states[number], migration.states[number + 1])


def _baseline_actions(scripts: Scripts, catalogue: Catalogue) -> Iterator[Action]:
    for action in _migration_actions(scripts.baseline, catalogue, 0):
        if not action.tables or not all(name in catalogue.tables for name in action.tables):
            yield action
    yield _baseline_record(scripts.baseline.version)


def _step_actions(scripts: Scripts, catalogue: Catalogue, state: MigrationState) -> Iterator[Action]:
    if state.version is None:
        return
    if not state.recorded:
        yield _baseline_record(state.version)
    done = state.done
    for step in scripts.steps:
        if state.version < step.version:
            yield from _migration_actions(step, catalogue, done)
            yield _record(step.version, step.name.description, "SQL", step.file, step.checksum)
            done = 0


def missing_deployment_tables(scripts: Scripts, catalogue: Catalogue, deployments: int) -> list[Action]:
    """The statements that create the missing tables of the deployments."""
    return [
        Action(template.statement(number), "create", {f"{template.prefix}{number}": template.table})
        for number in range(deployments)
        for template in scripts.templates
        if f"{template.prefix}{number}" not in catalogue.tables
    ]


def surplus_tables(scripts: Scripts, catalogue: Catalogue, deployments: int) -> list[str]:
    """The tables of deployments beyond the desired number, sorted by deployment."""
    owners = {name: scripts.deployment_table(name) for name in catalogue.tables}
    numbers = {name: owner[1] for name, owner in owners.items() if owner is not None and owner[1] >= deployments}
    return sorted(numbers, key=lambda name: (numbers[name], name))


def deployment_drift(scripts: Scripts, catalogue: Catalogue) -> dict[str, list[str]]:
    """The tables of deployments that differ from their template."""
    found: dict[str, list[str]] = {}
    for name, table in catalogue.tables.items():
        owner = scripts.deployment_table(name)
        if owner is not None and not same(owner[0].table, table):
            found[name] = table_differences(owner[0].table, table)
    return found


def make_plan(scripts: Scripts, catalogue: Catalogue, deployments: int, prune: bool, in_use: bool = True) -> Plan:
    """Compare the current state with the desired state.

    Args:
        scripts: the desired state.
        catalogue: the current state.
        deployments: number of deployments that have their own tables.
        prune: whether to drop the tables of surplus deployments.
        in_use: whether the database holds a file system that has to keep running.

    Raises:
        UnknownDatabase: the database was not created by these scripts, or its history does not match them.
    """
    state = find_migration_state(scripts, catalogue)
    surplus = surplus_tables(scripts, catalogue, deployments)
    actions: list[Action] = []
    if state.version is None:
        actions += _baseline_actions(scripts, catalogue)
    else:
        actions += _step_actions(scripts, catalogue, state)
    needs_default = lacks_default(catalogue.tables) and not lacks_default(scripts.baseline.after)
    if needs_default and not in_use:
        actions.append(Action(ADD_DEFAULT, "default"))
    actions += missing_deployment_tables(scripts, catalogue, deployments)
    if prune:
        actions += [Action(f"DROP TABLE IF EXISTS {name}", "drop", {name: None}, losing=(name,)) for name in surplus]
    present = {*own_shapes(scripts, catalogue), *surplus}
    losing = [name for action in actions for name in action.losing if name in present]
    return Plan(
        state.version,
        adopted=not state.recorded,
        actions=tuple(actions),
        drift={**state.drift, **deployment_drift(scripts, catalogue)},
        surplus=tuple(surplus),
        losing=tuple(dict.fromkeys(losing)),
        prepared=catalogue.has_own_tables,
        deferred=(ADD_DEFAULT,) if needs_default and in_use else (),
    )
