# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads what an unfinished restore or password rotation has left on an SQL node, and which file systems it has."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Any

from .sql_connection import SqlError, SqlServer, text
from .tables import DRILL_PREFIX, MARK, is_being_restored, read_note

_OLD_PASSWORDS = "SELECT 1 FROM mysql.user WHERE User = %s AND User_attributes->>'$.additional_password' IS NOT NULL"
_FILE_SYSTEMS = "SELECT TABLE_SCHEMA FROM information_schema.TABLES WHERE TABLE_NAME = 'hdfs_inodes'"


def read_marks(server: SqlServer | None, data_dir: Path, account: str) -> dict[str, Any]:
    """The result of the module _ndb_marks_info. If the server does not respond, its data directory is inspected."""
    on_disk = (data_dir / MARK).is_dir()
    found: dict[str, Any] = {"serves": False, "restoring": on_disk, "note": None, "old_password": False}
    if server is not None:
        with suppress(SqlError):  # after an error, the remaining fields keep their initial values
            databases = (text(name) for (name,) in server.query(_FILE_SYSTEMS))
            file_systems = [name for name in databases if not name.startswith(DRILL_PREFIX)]
            found.update(restoring=is_being_restored(server), serves=True, file_systems=file_systems)
            found["old_password"] = bool(server.query(_OLD_PASSWORDS, [account]))
            found["note"] = read_note(server) if found["restoring"] else ""
    return found
