# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reports the version, tables and drift of a schema, and the tables of its deployments."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from ..sql_connection import Login, SqlServer
from .apply import defers_default, read_catalogue
from .catalogue import Catalogue
from .plan import make_plan
from .scripts import Scripts


@dataclass(frozen=True)
class SchemaReport:
    """The state of a schema; fields as ndb_schema_info documents them."""

    exists: bool
    version: str
    version_wanted: str
    current: bool
    tables: list[dict[str, Any]]
    drift: dict[str, list[str]]
    missing: list[str]
    surplus: list[str]
    lock: str
    deferred: list[str] = field(default_factory=list)


def read_report(login: Login, scripts: Scripts, database: str, deployments: int, count_rows: bool) -> SchemaReport:
    """Read the report from an SQL node.

    Raises:
        SqlError: the SQL node returned an error or is unreachable.
        UnknownDatabase: the database was not created by these scripts.
    """
    server = SqlServer(login)
    try:
        catalogue = read_catalogue(server, database)
        rows = _count_rows(server, database, sorted(catalogue.tables)) if count_rows else {}
        in_use = defers_default(server, database, catalogue)
    finally:
        server.close()
    return make_report(scripts, catalogue, rows, deployments, in_use)


def make_report(
    scripts: Scripts, catalogue: Catalogue, rows: dict[str, int], deployments: int, in_use: bool = True
) -> SchemaReport:
    """Build the report from a catalog and row counts; see `make_plan` for `in_use`.

    Raises:
        UnknownDatabase: the database was not created by these scripts.
    """
    plan = make_plan(scripts, catalogue, deployments, prune=False, in_use=in_use)
    created = [name for action in plan.actions for name, table in action.tables.items() if table is not None]
    return SchemaReport(
        exists=catalogue.exists,
        version=str(plan.version or ""),
        version_wanted=str(scripts.baseline.version),
        current=not plan.actions and not plan.drift,
        tables=[
            {
                "name": name,
                "engine": table.engine,
                "fragments": catalogue.fragments.get(name, 0),
                "rows": rows.get(name),
            }
            for name, table in sorted(catalogue.tables.items())
        ],
        drift=dict(plan.drift),
        missing=sorted({name for name in created if name not in catalogue.tables}),
        surplus=list(plan.surplus),
        lock=catalogue.lock_owner,
        deferred=list(plan.deferred),
    )


def _count_rows(server: SqlServer, database: str, tables: list[str]) -> dict[str, int]:
    """The rows of each table, counted in one query."""
    if not tables:
        return {}
    parts = [f"SELECT '{name}', COUNT(*) FROM `{database}`.`{name}`" for name in tables]  # noqa: S608
    return {str(name): int(count) for name, count in server.query(" UNION ALL ".join(parts))}
