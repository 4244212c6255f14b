# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Determines the schema version of a database from its history, or from its tables if it has no history."""

from __future__ import annotations

from dataclasses import dataclass, field

from .catalogue import Catalogue
from .compare import drift_lines, same, shape_differences
from .flyway import HistoryRow, Version
from .scripts import Migration, Scripts
from .shape import Shapes

SHOWN = 8

FORMER_CHECKSUMS = {"V2.8.2.1__hopsfs.sql": -1018393755}
"""Checksums from before `hdfs_variables` got its default value; Flyway itself may have applied those scripts."""


class UnknownDatabase(Exception):
    """A database that was not created by these scripts; it is not changed."""


@dataclass(frozen=True)
class MigrationState:
    """The migration state of a database.

    Attributes:
        version: its version; None if the baseline must be created or completed.
        done: how many statements of the next step have taken effect already.
        recorded: whether the history records this version.
        drift: tables that differ from this version, with one line per difference.
    """

    version: Version | None
    done: int = 0
    recorded: bool = True
    drift: dict[str, list[str]] = field(default_factory=dict)


def own_shapes(scripts: Scripts, catalogue: Catalogue) -> Shapes:
    """The database's tables that belong to any schema version; other tables are ignored."""
    known = scripts.known_tables
    return {name: table for name, table in catalogue.tables.items() if name in known}


def _fits(wanted: Shapes, found: Shapes) -> bool:
    return wanted.keys() == found.keys() and all(same(table, found[name]) for name, table in wanted.items())


def _differences(wanted: Shapes, found: Shapes) -> int:
    return sum(map(len, shape_differences(wanted, found).values()))


def recorded_version(scripts: Scripts, history: tuple[HistoryRow, ...]) -> Version | None:
    """The newest version in the history.

    Raises:
        UnknownDatabase: the history contains a failure, an unknown version, or a different script.
    """
    steps = {step.version: step for step in scripts.steps}
    newest: Version | None = None
    for row in history:
        if not row.success:
            raise UnknownDatabase(
                f"the history records that {row.script} failed, expected success: repair the database manually, then "
                "run 'flyway repair'"
            )
        if row.version is None:
            continue
        step = steps.get(row.version)
        if step is None:
            raise UnknownDatabase(
                f"the history contains version {row.version}, expected at most {scripts.baseline.version}: use a "
                "newer release of the collection"
            )
        if row.script == step.file and row.checksum not in (None, step.checksum, FORMER_CHECKSUMS.get(row.script)):
            raise UnknownDatabase(
                f"{row.script} was applied with checksum {row.checksum}, expected {step.checksum}: use the scripts "
                "that the database was created with"
            )
        newest = row.version if newest is None or newest < row.version else newest
    return newest


def find_migration_state(scripts: Scripts, catalogue: Catalogue) -> MigrationState:
    """The migration state of the database.

    Raises:
        UnknownDatabase: see `recorded_version`; or it has no history and matches no version.
    """
    found = own_shapes(scripts, catalogue)
    version = recorded_version(scripts, catalogue.history)
    if version is not None:
        return _recorded_state(scripts, version, found)
    if not found:
        return MigrationState(None)
    for step in reversed(scripts.steps):
        if _fits(step.after, found):
            return MigrationState(step.version, recorded=False)
    final = scripts.baseline.after
    if all(same(final.get(name), table) for name, table in found.items()):
        return MigrationState(None)
    raise _unknown(scripts.steps, found)


def _recorded_state(scripts: Scripts, version: Version, found: Shapes) -> MigrationState:
    """Return how far the migration after `version` has got: the first of its states that the tables match.

    A statement that changes no table definition is therefore repeated.
    """
    place = [step.version for step in scripts.steps].index(version)
    states: tuple[Shapes, ...] = (scripts.steps[place].after,)
    if place + 1 < len(scripts.steps):
        states = scripts.steps[place + 1].states
    for done, state in enumerate(states):
        if _fits(state, found):
            return MigrationState(version, done)
    nearest = min(states, key=lambda state: _differences(state, found))
    return MigrationState(version, drift=shape_differences(nearest, found))


def _unknown(steps: tuple[Migration, ...], found: Shapes) -> UnknownDatabase:
    nearest = min(reversed(steps), key=lambda step: _differences(step.after, found))
    lines = drift_lines(shape_differences(nearest.after, found))
    more = f"; and {len(lines) - SHOWN} more" if len(lines) > SHOWN else ""
    return UnknownDatabase(
        f"the database has no history and matches no known version; the closest is {nearest.version}, which differs: "
        f"{'; '.join(lines[:SHOWN])}{more}. Fix these differences, or use another database; nothing was changed"
    )
