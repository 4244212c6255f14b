# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists what a host holds besides the deployment's own data. Runs there, as root."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from ..ndb.sql_connection import PYMYSQL_ERROR, Login, SqlError, SqlServer, text
from ..own_teardown.host import Host, entries
from ..own_teardown.names import SQL_TABLES
from ..own_teardown.servers import find_servers
from ..vms.installed import read_installed

KEPT_RESULTS = "lambdafs-results"
"""The directory in a driver's home to which the role benchmark copies the results of a job of AWX."""
_ENABLED = "/etc/systemd/system/multi-user.target.wants/ndb-sql.service"
# The dictionary answers this also while the data nodes are down
_OBJECTS = """
SELECT TABLE_SCHEMA, TABLE_NAME, IF(ENGINE IS NULL, 'view', CONCAT(ENGINE, ' table')) FROM information_schema.TABLES
UNION ALL SELECT ROUTINE_SCHEMA, ROUTINE_NAME, 'routine' FROM information_schema.ROUTINES
UNION ALL SELECT EVENT_SCHEMA, EVENT_NAME, 'event' FROM information_schema.EVENTS
UNION ALL SELECT TRIGGER_SCHEMA, TRIGGER_NAME, 'trigger' FROM information_schema.TRIGGERS
"""
# Files that only describe or index a table, whose rows are in another file
_AUXILIARY = re.compile(r".+\.(sdi|CSM|MYI)|fts_[0-9a-f]{16}_.+", re.IGNORECASE)


def inspect_host(host: Host) -> dict[str, Any]:
    """The result of the module _teardown_losses_info, before its action plugin drops the deployment's tables."""
    servers = find_servers(host, read_installed(host.root))
    found: dict[str, Any] = {
        "has_data_node": "ndb-datanode.service" in servers.units,
        "kept_results": [str(run) for run in sorted(host.root.glob(f"home/*/{KEPT_RESULTS}/*/*"))],
        "files": [table for directory in servers.sql_directories for table in _stored_tables(directory)],
        "objects": [],
        "databases": [],
        "granted": [],
        "sql_problem": "",
    }
    # With neither a socket nor a dictionary, the SQL node was never initialized, or a teardown has deleted its data.
    # A node that site.yml has retired is disabled and cannot answer, so only its files count
    dictionaries = [directory / "mysql.ibd" for directory in servers.sql_directories]
    signs = [*servers.sql_sockets, *(dictionaries if host.path(_ENABLED).is_symlink() else ())]
    if servers.sql_sockets and any(path.exists() for path in signs):
        found |= {"sql_problem": "PyMySQL is missing"} if PYMYSQL_ERROR else _catalog(servers.sql_sockets[0])
    found["files"] = [file for file in found["files"] if not _is_encoded_name(file, found["objects"])]
    return found


def _is_encoded_name(file: Sequence[str], objects: Sequence[Sequence[str]]) -> bool:
    """Whether a file is that of a listed table. MySQL writes letters such as é as @0p, by a table of its own."""
    parts = re.split(r"@\w\w", "/".join(file[:2]))
    pattern = r"[^\x00-\x7f]".join(map(re.escape, parts))
    return len(parts) > 1 and any(re.fullmatch(pattern, "/".join(one[:2])) for one in objects)


def _catalog(socket: Path) -> dict[str, Any]:
    server = SqlServer(Login(str(socket)))
    try:
        server.execute("SET SESSION lock_wait_timeout = 30, max_execution_time = 60000")
        return {
            "objects": [list(map(text, row)) for row in server.query(_OBJECTS)],
            "databases": [text(name) for (name,) in server.query("SHOW DATABASES")],
            "granted": [text(name) for (name,) in server.query("SELECT DISTINCT Db FROM mysql.db")],
        }
    except SqlError as error:
        return {"sql_problem": error.messages[0]}
    finally:
        server.close()


def _stored_tables(directory: Path) -> Iterator[list[str]]:
    """Yield database, name and kind for each file with rows that a teardown deletes with the dictionary."""
    databases = [path for path in entries(directory) if not path.is_symlink()]
    for path in (*databases, *(file for database in databases for file in entries(database))):
        is_table = re.fullmatch(SQL_TABLES, path.relative_to(directory).as_posix()) and not path.is_symlink()
        if is_table and not _AUXILIARY.fullmatch(path.name) and path.stat().st_uid == directory.stat().st_uid:
            name = _decoded(path.stem.partition("#")[0])  # each partition has a file
            is_shared = path.parent == directory
            yield ["", name, "tablespace"] if is_shared else [_decoded(path.parent.name), name, "table"]


def _decoded(name: str) -> str:
    """MySQL writes a special character into a file name as @ and its code point."""
    return re.sub(r"@([0-9a-f]{4})", lambda found: chr(int(found[1], 16)), name)
