# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Applies a plan on a server; a run can be interrupted and resumed at any point."""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import dataclass, replace

from ..own_tables import HISTORY_TABLE
from ..sql_connection import LONGEST_PAUSE, Login, SqlError, SqlServer, retry
from ..tables import NO_SUCH_TABLE, is_being_restored
from .catalogue import Catalogue, catalogue_query, parse_catalogue
from .compare import drift_lines, same
from .flyway import HistoryRow
from .format_default import VARIABLES_TABLE, lacks_default
from .lock import SchemaLock, gate
from .plan import Action, Plan, lock_row, make_plan, preparations
from .scripts import Scripts

NO_SUCH_DATABASE = 1049


class Refused(Exception):
    """The database is not in the state that the change needs; nothing was changed."""


@dataclass(frozen=True)
class Wanted:
    """The desired state of a database, and what a run is allowed to do.

    Attributes:
        database: its name, which must have been checked.
        deployments: number of deployments that have their own tables.
        prune: whether to drop the tables of surplus deployments.
        confirm_loss: tables whose rows may be lost.
        accept_drift: whether to continue if tables have drifted.
        patience: seconds to keep retrying a statement after transient errors.
        lock_timeout: seconds to wait for another run.
        lock_expiry: seconds without a heartbeat after which the lock of another run expires.
        before_format: whether the file system is about to be formatted, so that nothing is deferred.
    """

    database: str
    deployments: int
    prune: bool = False
    confirm_loss: frozenset[str] = frozenset()
    accept_drift: bool = False
    patience: float = 300
    lock_timeout: float = 600
    lock_expiry: float = 30
    before_format: bool = False


@dataclass(frozen=True)
class Outcome:
    """What was found, and what was done or would be done."""

    plan: Plan
    statements: list[str]


def read_catalogue(server: SqlServer, database: str) -> Catalogue:
    """Read the catalog of a database; one query if the history and lock tables exist.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
    """
    try:
        rows = server.query(catalogue_query(database, own_tables=True))
    except SqlError as error:
        if error.number not in (NO_SUCH_DATABASE, NO_SUCH_TABLE):
            raise
        rows = server.query(catalogue_query(database, own_tables=False))
    return parse_catalogue(rows)


def has_effect(action: Action, catalogue: Catalogue) -> bool:
    """Whether the catalog shows that an action took effect; one that it cannot show counts as not done."""
    if action.record is not None:
        version = action.record.version
        return any(row.version == version and row.success for row in catalogue.history)
    if action.verb == "default":
        return not lacks_default(catalogue.tables)
    if action.verb == "logfile_group":
        return bool(catalogue.logfile_groups)
    if action.verb == "tablespace":
        return bool(catalogue.tablespaces)
    return bool(action.tables) and all(same(table, catalogue.tables.get(name)) for name, table in action.tables.items())


def tables_with_rows(server: SqlServer, database: str, tables: Collection[str]) -> list[str]:
    """The tables that contain at least one row.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
    """
    if not tables:
        return []
    parts = [f"SELECT '{name}', EXISTS (SELECT 1 FROM `{database}`.`{name}`)" for name in tables]  # noqa: S608
    return [str(name) for name, filled in server.query(" UNION ALL ".join(parts)) if filled]


def defers_default(server: SqlServer, database: str, catalogue: Catalogue) -> bool:
    """Whether a database with a file system lacks the default of `format_default`; queries only if it does.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
    """
    return lacks_default(catalogue.tables) and bool(tables_with_rows(server, database, [VARIABLES_TABLE]))


def _refuse(server: SqlServer, wanted: Wanted, plan: Plan) -> None:
    """Check that the plan may be applied.

    Raises:
        Refused: a restore is unfinished, the tables have drifted, or the plan would lose rows without confirmation.
    """
    if (plan.drift or plan.actions) and is_being_restored(server):
        raise Refused(
            "a restore was interrupted or is running, expected complete tables: finish it with playbooks/restore.yml;"
            " nothing was changed"
        )
    if plan.drift and not wanted.accept_drift:
        raise Refused(
            f"tables differ from schema version {plan.version}: {'; '.join(drift_lines(dict(plan.drift)))}. Fix them, "
            "or accept the drift with on_drift=warn; nothing was changed"
        )
    unconfirmed = [name for name in plan.losing if name not in wanted.confirm_loss]
    filled = tables_with_rows(server, wanted.database, unconfirmed)
    if filled:
        raise Refused(
            f"{', '.join(filled)} would lose rows, expected empty tables: save the rows that you need, then list the "
            "tables in confirm_loss; nothing was changed"
        )


class _Run:
    """The part of a run that makes changes, under the lock."""

    def __init__(self, server: SqlServer, lock: SchemaLock, wanted: Wanted) -> None:
        self._server = server
        self._lock = lock
        self._wanted = wanted
        self._started = time.monotonic()

    def execute(self, plan: Plan) -> None:
        for action in plan.actions:
            self._do(action)

    def _do(self, action: Action) -> None:
        """Execute one statement. After an error, check in the catalog whether it took effect anyway."""
        deadline = time.monotonic() + self._wanted.patience
        while True:
            try:
                self._send(action)
            except SqlError as error:
                left = deadline - time.monotonic()
                catalogue = retry(lambda: read_catalogue(self._server, self._wanted.database), max(left, LONGEST_PAUSE))
                if has_effect(action, catalogue):
                    return
                if not error.temporary or left <= 0:
                    raise
                time.sleep(min(1.0, max(left, 0)))
            else:
                return

    def _send(self, action: Action) -> None:
        self._lock.check()
        self._server.use(self._wanted.database)
        if action.record is None:
            self._server.execute(action.sql)
        else:
            self._write(action.record)

    def _write(self, row: HistoryRow) -> None:
        now = time.monotonic()
        self._server.execute(
            f"INSERT INTO {HISTORY_TABLE} (installed_rank, version, description, type, script, checksum, installed_by,"  # noqa: S608
            " execution_time, success) SELECT COALESCE(MAX(installed_rank), 0) + 1, %s, %s, %s, %s, %s,"
            f" SUBSTRING_INDEX(CURRENT_USER(), '@', 1), %s, 1 FROM {HISTORY_TABLE}",
            [str(row.version), row.description, row.kind, row.script, row.checksum, int((now - self._started) * 1000)],
        )
        self._started = now


def current_plan(server: SqlServer, scripts: Scripts, wanted: Wanted) -> Plan:
    """The plan for the database as it is now.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
        UnknownDatabase: see `make_plan`.
    """
    catalogue = retry(lambda: read_catalogue(server, wanted.database), wanted.patience)
    in_use = not wanted.before_format and retry(
        lambda: defers_default(server, wanted.database, catalogue), wanted.patience
    )
    return make_plan(scripts, catalogue, wanted.deployments, wanted.prune, in_use)


def _prepare(server: SqlServer, database: str) -> None:
    """Create the database and the history and lock tables, unless another run has just created them."""
    if not read_catalogue(server, database).has_own_tables:
        for statement in preparations(database):
            server.execute(statement)


def migrate(login: Login, scripts: Scripts, wanted: Wanted, dry: bool) -> Outcome:
    """Migrate the database to the scripts' version, unless `dry`; one query if it is up to date.

    Raises:
        Refused: the change would lose rows, or tables have drifted.
        LockLost: another run is changing the schema.
        SqlError: the SQL node returned an error or is unreachable.
        UnknownDatabase: see `make_plan`.
    """
    server = SqlServer(login)
    try:
        plan = current_plan(server, scripts, wanted)
        _refuse(server, wanted, plan)
        if dry or not plan.actions:
            return Outcome(plan, plan.statements(wanted.database))
        beats = SqlServer(login)
        if not plan.prepared:
            with gate(beats, wanted.lock_timeout):
                retry(lambda: _prepare(server, wanted.database), wanted.patience)
        retry(lambda: server.execute(lock_row(wanted.database)), wanted.patience)
        lock = SchemaLock(server, beats, wanted.database, wanted.lock_expiry)
        with lock.held(wanted.lock_timeout):
            current = current_plan(server, scripts, wanted)
            _refuse(server, wanted, current)
            _Run(server, lock, wanted).execute(current)
        return Outcome(plan, replace(current, prepared=plan.prepared).statements(wanted.database))
    finally:
        server.close()
