# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checksums of tables, computed by the SQL node in one scan.

Version 1 is CHECKSUM TABLE. On NDB it also reads what a NULL column has left over from the previous row, so equal
tables can differ when their rows are scanned in another order. Version 2 is a sum of the checksums of the rows.
"""

from __future__ import annotations

from .sql_connection import SqlServer, quoted, text

LEGACY_VERSION = 1
VERSION = 2
_COLUMNS = """
SELECT COLUMN_NAME, DATA_TYPE FROM information_schema.COLUMNS
WHERE TABLE_SCHEMA = %s AND TABLE_NAME = %s ORDER BY ORDINAL_POSITION
"""
# As text, a FLOAT is rounded to six digits, and a TIMESTAMP depends on the time zone
_EXACT = {"float": "{} + 0e0", "timestamp": "UNIX_TIMESTAMP({})"}


def read_checksum(server: SqlServer, database: str, table: str, version: int) -> int:
    """The checksum of a table. Backups store it, so a different formula needs a new version."""
    name = quoted(database, table)
    if version == LEGACY_VERSION:
        return int(server.query(f"CHECKSUM TABLE {name} EXTENDED")[0][1])
    columns = server.query(_COLUMNS, [database, table])
    values = (_EXACT.get(text(kind), "{}").format(quoted(text(column))) for column, kind in columns)
    # A checksum for each value avoids conversions between character sets, and the length limit of CONCAT_WS
    fields = ", ".join(f"IFNULL(CRC32({value}), -1)" for value in values)
    return int(server.query(f"SELECT SUM(CRC32(CONCAT_WS(',', {fields}))) FROM {name}")[0][0] or 0)  # noqa: S608
