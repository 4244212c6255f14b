# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tells a user's tables from those of the deployment and of MySQL."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ..ndb.drill_marks import mark_of
from ..ndb.own_tables import LOCK_TABLE, OWN_TABLES
from ..ndb.schema.scripts import Scripts
from ..ndb.tables import MARK

NDB_TABLE = "ndbcluster table"
_OF_THE_SERVER = frozenset({"information_schema", "mysql", "ndbinfo", "performance_schema", "sys"})


def without_own_tables(found: Mapping[str, Any], scripts: Scripts, databases: Collection[str]) -> dict[str, Any]:
    """Return the result of _teardown_losses_info: what neither MySQL nor the deployment has created.

    Args:
        found: the result of `inspect_host`.
        scripts: the scripts of the schema.
        databases: the file systems' databases according to the settings.
    """
    # The run may lack the setting for a database. A user's copy of one has the lock table too, but no grant
    locked = {database for database, name, _kind in found["objects"] if name == LOCK_TABLE}
    managed = {*databases, *locked.intersection(found["granted"])}
    skipped = {*_OF_THE_SERVER, MARK, *(name for name in found["databases"] if mark_of(name) in found["databases"])}
    known = scripts.known_tables | OWN_TABLES

    def is_ours(database: str, name: str, kind: str) -> bool:
        return database in managed and kind == NDB_TABLE and (name in known or bool(scripts.deployment_table(name)))

    listed = {(database, name) for database, name, _kind in found["objects"]}
    unlisted = {tuple(file) for file in found["files"] if tuple(file[:2]) not in listed}
    foreign = [list(one) for one in (*found["objects"], *unlisted) if one[0] not in skipped and not is_ours(*one)]
    return {
        **{key: found[key] for key in ("has_data_node", "kept_results", "sql_problem")},
        "foreign": sorted(foreign),
        # An SQL node that has ever joined the cluster has NDB's own tables
        "lists_ndb": any(kind == NDB_TABLE for _database, _name, kind in found["objects"]),
    }
