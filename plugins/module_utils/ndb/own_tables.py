# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The tables that the collection adds to a file system's schema."""

from __future__ import annotations

HISTORY_TABLE = "flyway_schema_history"
LOCK_TABLE = "lambdafs_schema_lock"
OWN_TABLES = frozenset({HISTORY_TABLE, LOCK_TABLE})
