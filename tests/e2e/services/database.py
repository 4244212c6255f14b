"""Queries a site's SQL node as root."""

from __future__ import annotations

import base64
import json
import shlex
from pathlib import Path
from typing import Any

from tests.e2e.harness.site import Site

MANAGER = "ndb-manager-node-0"
DATABASE = "vanilla_hopsfs"
HOPSFS_DATABASE = "hopsfs_metadata"
SHARED_DATABASE = f"lambdafs_hopsfs_database={DATABASE}"
"""The setting with which both file systems use one database, as they did by default up to release 0.10.0."""
_CLIENT = """
import json, sys, pymysql
connection = pymysql.connect(unix_socket="/run/lambdafs-mysqld/mysqld.sock", user="root", autocommit=True)
cursor = connection.cursor()
cursor.execute(sys.argv[1])
print(json.dumps(cursor.fetchall(), default=str))
"""


def sql_command(statement: str) -> str:
    """The shell command with which root runs a statement on an SQL node."""
    program = f"import base64; exec(base64.b64decode('{base64.b64encode(_CLIENT.encode()).decode()}'))"
    return f"python3 -c {shlex.quote(program)} {shlex.quote(statement)}"


def sql(site: Site, statement: str) -> list[list[Any]]:
    """Run a statement as root over the SQL node's local socket; returns the rows."""
    answer = site.ssh(site.instance(MANAGER), f"sudo {sql_command(statement)}")
    rows: list[list[Any]] = json.loads(answer)
    return rows


def password_file(site: Site) -> Path:
    """Where the control node keeps the account's password."""
    return site.state / "ndb_password"


def has_format_default(site: Site) -> bool:
    """Whether the schema has the default that a format needs."""
    (row,) = sql(site, f"SHOW COLUMNS FROM {DATABASE}.hdfs_variables LIKE 'value'")
    return row[4] is not None
