# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The default of `hdfs_variables.value`, without which a format by ClusterJ 9 empties the tables and then fails.

HopsFS's own scripts and those of the first release lack it at the same schema version, so the column itself shows
whether a database needs it. NDB adds a default by copying the table, which invalidates it for running NameNodes: the
statement is sent only while the database holds no file system, or right before a format.
"""

from __future__ import annotations

from .shape import Shapes

VARIABLES_TABLE = "hdfs_variables"
# NDB 8.0.27 accepts the change in place, but then keeps it out of its own dictionary, which ClusterJ reads
ADD_DEFAULT = f"ALTER TABLE {VARIABLES_TABLE} MODIFY value VARBINARY(500) NOT NULL DEFAULT '', ALGORITHM=COPY"


def lacks_default(tables: Shapes) -> bool:
    """Whether the column exists and has no default."""
    column = tables[VARIABLES_TABLE].column("value") if VARIABLES_TABLE in tables else None
    return column is not None and column.default is None
