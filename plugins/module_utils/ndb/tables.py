# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the user tables in NDB, and recreates them from the server's definitions.

NDB's native backup restores its tables only into a cluster with the same topology, so they are created with SQL from
the output of SHOW CREATE TABLE. Rows are loaded one part at a time and may violate unique keys and foreign keys until
the last part, so those keys are added afterwards.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from ..common.detached_job import no_progress
from .drill_marks import NameTaken, mark_of, name_problems
from .own_tables import OWN_TABLES
from .sql_connection import SqlError, SqlServer, quoted, retry, text
from .table_checksums import VERSION, read_checksum

MARK = "lambdafs_restore"
"""A marker database that exists while others are being restored."""
DRILL_PREFIX = "drill_"
"""Prefix of the databases that a drill restores alongside the live ones."""
_NOTE = f"{MARK}.note"
NO_SUCH_TABLE = 1146
_LIST = f"""
SELECT TABLE_SCHEMA, TABLE_NAME FROM information_schema.TABLES
WHERE ENGINE = 'ndbcluster' AND TABLE_SCHEMA NOT IN ('mysql', 'sys', 'ndbinfo', '{MARK}')
ORDER BY TABLE_SCHEMA, TABLE_NAME
"""  # noqa: S608 - the name is ours
_NO_KEY_FOR_AUTO_INCREMENT = 1075
# The next auto-increment value, which changes with new rows
_NEXT = re.compile(r"(?m)^(\) ENGINE=\w+) AUTO_INCREMENT=\d+")
_LATER = re.compile(r"  (UNIQUE KEY `|CONSTRAINT `(?:[^`]|``)*` FOREIGN KEY )")


@dataclass(frozen=True)
class Table:
    """A table as a backup stores it: its names and its SHOW CREATE TABLE output."""

    database: str
    name: str
    create: str

    @property
    def full_name(self) -> str:
        """Database and table."""
        return f"{self.database}.{self.name}"


@dataclass(frozen=True)
class Content:
    """A table's row count and order-independent checksum; the checksum is None if it was not requested."""

    rows: int
    checksum: int | None = None


def split_create(create: str) -> tuple[str, list[str], list[str]]:
    """Split a table definition into the definition without unique keys and foreign keys, and those keys.

    The server writes each of them on a line of its own.
    """
    lines = create.split("\n")
    end = next((number for number, line in enumerate(lines) if line.startswith(")")), len(lines))
    kept: list[str] = []
    unique: list[str] = []
    foreign: list[str] = []
    for line in lines[1:end]:
        found = _LATER.match(line)
        kind = kept if found is None else unique if found[1].startswith("UNIQUE") else foreign
        kind.append(line.strip().rstrip(","))
    return "\n".join([lines[0], ",\n".join(f"  {line}" for line in kept), *lines[end:]]), unique, foreign


def read_databases(server: SqlServer, tables: Sequence[Table]) -> dict[str, str]:
    """The SHOW CREATE DATABASE output for the tables' databases."""
    names = sorted({table.database for table in tables})
    return {name: text(server.query(f"SHOW CREATE DATABASE {quoted(name)}")[0][1]) for name in names}


def read_tables(server: SqlServer, databases: Sequence[str] = ()) -> list[Table]:
    """All user tables in NDB, or only those of the given databases.

    Raises:
        SqlError: the SQL node returned an error.
    """
    names = [(text(database), text(name)) for database, name in server.query(_LIST)]
    return [
        Table(*pair, _NEXT.sub(r"\1", text(server.query(f"SHOW CREATE TABLE {quoted(*pair)}")[0][1])))
        for pair in names
        if not databases or pair[0] in databases
    ]


def read_content(
    server: SqlServer,
    tables: Sequence[Table],
    checksums: bool,
    progress: Callable[[str], None] = no_progress,
    checksum_version: int = VERSION,
) -> dict[str, Content]:
    """The row count and checksum of each table, by full name; checksums read every row."""
    found: dict[str, Content] = {}
    for number, table in enumerate(tables, start=1):
        progress(f"reading table {number} of {len(tables)}, {table.full_name}")
        name = quoted(table.database, table.name)
        rows = int(server.query(f"SELECT COUNT(*) FROM {name}")[0][0])  # noqa: S608 - quoted
        checksum = read_checksum(server, table.database, table.name, checksum_version) if checksums else None
        found[table.full_name] = Content(rows, checksum)
    return found


def is_own(table: Table) -> bool:
    """Whether a table contains only schema bookkeeping, and no file system data."""
    return table.name in OWN_TABLES


def read_names(server: SqlServer) -> set[str]:
    """The names of all databases."""
    return {text(name) for (name,) in server.query("SELECT SCHEMA_NAME FROM information_schema.SCHEMATA")}


def is_being_restored(server: SqlServer) -> bool:
    """Whether databases are incomplete because a restore is running or was interrupted."""
    return MARK in read_names(server)


def read_note(server: SqlServer) -> str:
    """The note that an unfinished restore stored in its marker; empty if there is none."""
    try:
        return "".join(text(note) for (note,) in server.query(f"SELECT note FROM {_NOTE}"))  # noqa: S608
    except SqlError as error:
        if error.number != NO_SUCH_TABLE:
            raise
    return ""


def drill_databases(names: Iterable[str]) -> list[str]:
    """The databases that are named like a drill's copy of another database in the list."""
    present = set(names)
    return sorted(present & {DRILL_PREFIX + name for name in present})


class TableCreator:
    """Recreates databases and tables, replacing the existing ones.

    Args:
        server: the connection.
        prefix: prefix for the database names, to create a copy alongside them.
        patience: seconds to keep retrying a statement after transient errors.
        dry: whether to skip executing the statements.
        progress: gets the beginning of each statement.

    Attributes:
        changed: whether there was any statement to execute.
    """

    def __init__(
        self, server: SqlServer, prefix: str, patience: float, dry: bool, progress: Callable[[str], None] = no_progress
    ) -> None:
        self._progress = progress
        self._server = server
        self._prefix = prefix
        self._timeout = patience
        self._dry = dry
        self.changed = False

    def _do(self, statement: str, database: str = "", values: Sequence[str] | None = None) -> None:
        def send() -> None:
            if database:
                self._server.use(self._prefix + database)
            self._server.execute(statement, values)

        self.changed = True
        self._progress(statement.partition("(")[0].strip())
        if not self._dry:
            retry(send, self._timeout)

    def remove(self, databases: Iterable[str]) -> None:
        """Drop databases with all their data. With a drill's prefix, only those that a drill has created."""
        present = read_names(self._server)
        for name in databases:
            marks = self._marks(name)
            if present.issuperset(marks):
                for one in filter(present.__contains__, (self._prefix + name, *marks)):
                    self._do(f"DROP DATABASE IF EXISTS {quoted(one)}")

    def remove_drills(self) -> None:
        """Drop what interrupted drills have left, also the copy of a database that no longer exists."""
        present = read_names(self._server)
        originals = {*present, *(name.removeprefix(DRILL_PREFIX) for name in present)}
        self.remove(sorted(filter(self._marks, originals)))

    def _marks(self, database: str) -> list[str]:
        return [mark_of(self._prefix + database)] if self._prefix == DRILL_PREFIX else []

    def create_without_keys(self, databases: Mapping[str, str], tables: Sequence[Table], note: str = "") -> None:
        """Create databases and tables without the keys that a partial load could violate, and store the note.

        Raises:
            NameTaken: a drill would replace someone else's database.
        """
        copies = [self._prefix + name for name in databases if self._marks(name)]
        if problems := name_problems(copies, read_names(self._server)):
            raise NameTaken("; ".join(problems))
        if not self._prefix:
            self._do(f"CREATE DATABASE IF NOT EXISTS {quoted(MARK)}")
            if note:
                self._do(f"CREATE TABLE IF NOT EXISTS {_NOTE} (id INT PRIMARY KEY, note VARCHAR(2000)) ENGINE=NDB")
                self._do(f"REPLACE INTO {_NOTE} VALUES (1, %s)", values=[note])  # noqa: S608
        self.remove(databases)
        for name, create in databases.items():
            for mark in self._marks(name):
                self._do(f"CREATE DATABASE IF NOT EXISTS {quoted(mark)}")
            # A statement whose response was lost is sent again
            definition = f"DATABASE IF NOT EXISTS {quoted(self._prefix + name)}"
            self._do(create.replace(f"DATABASE {quoted(name)}", definition, 1))
        for table in tables:
            bare, unique, _foreign = split_create(table.create)
            try:
                self._create(table, bare)
            except SqlError as error:
                if error.number != _NO_KEY_FOR_AUTO_INCREMENT:
                    raise
                self._create(table, bare.replace("\n)", "".join(f",\n  {line}" for line in unique) + "\n)", 1))

    def _create(self, table: Table, create: str) -> None:
        self._do(create.replace("CREATE TABLE ", "CREATE TABLE IF NOT EXISTS ", 1), table.database)

    def finish(self, tables: Sequence[Table]) -> None:
        """Add the keys and remove the marker."""
        self.add_keys(tables)
        self.remove_mark()

    def add_keys(self, tables: Sequence[Table]) -> None:
        """Add the keys that are missing, foreign keys last."""
        for statement in missing_keys(tables, read_tables(self._server)):
            self._do(statement)

    def remove_mark(self) -> None:
        """Declare the restore finished."""
        if is_being_restored(self._server):
            self._do(f"DROP DATABASE IF EXISTS {quoted(MARK)}")


def missing_keys(wanted: Sequence[Table], present: Sequence[Table]) -> list[str]:
    """The statements that add the missing unique keys, and then the missing foreign keys."""
    here = {table.full_name: table.create for table in present}
    statements: list[str] = []
    for kind in (1, 2):
        for table in wanted:
            missing = [line for line in split_create(table.create)[kind] if line not in here.get(table.full_name, "")]
            if missing:
                name = quoted(table.database, table.name)
                statements.append(f"ALTER TABLE {name} {', '.join(f'ADD {line}' for line in missing)}")
    return statements
