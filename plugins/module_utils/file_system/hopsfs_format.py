# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Formats a file system if the state of NDB requires it, one run at a time.

The command exits with 0 after most errors, so success is determined from its output and from the database.
"""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.file_lock import try_lock
from ..common.logged_program import Ran, run_logged
from ..common.polling import poll
from ..ndb.own_tables import LOCK_TABLE
from ..ndb.schema.format_default import VARIABLES_TABLE
from ..ndb.schema.lock import SchemaLock, own_name
from ..ndb.schema.plan import lock_row
from ..ndb.sql_connection import PYMYSQL_ERROR, SqlServer, require_pymysql, retry
from .hadoop_classes import namenode_command
from .hopsfs_client_config import HDFS_SITE, DatabaseConfig, WrongConfig, read_database_config
from .hopsfs_namespace import FORMAT_ROW, Namespace, read_namespace

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

OPTIONS = ("-format", "-nonInteractive")
# The lock of another run expires after this many seconds without a heartbeat
LOCK_EXPIRY = 30.0
ERRORS_SHOWN = 3
OUTPUT_SHOWN = 40
# A log4j line at these levels, except log4j's own status messages, or the first line of an uncaught Java exception
_ERROR = re.compile(
    r"(?:^|\s)(?:ERROR|FATAL)\s+(?!StatusLogger\b)|^Exception in thread|^Error: "
    r"|^(?:Caused by: )?(?:[a-z_][\w$]*\.)+[A-Z][\w$]*(?:Exception|Error)(?::|\s*$)"
)


class Refused(Exception):
    """Formatting is not allowed; nothing was changed."""


class SchemaOutdated(Refused):
    """The format is needed, but would empty the tables and then fail; nothing was changed."""


class FormatFailed(Exception):
    """The format was started and failed."""


@dataclass(frozen=True)
class Job:
    """What to format, and how.

    `program` is the distribution's `bin/hdfs`. `reformat` allows formatting a formatted database. `shared_with` names
    another system that uses the same database, if any. `ignored_errors` are regular expressions. Times are in seconds.
    """

    program: str
    conf_dir: str
    log_dir: Path
    lock_file: Path
    reformat: bool
    shared_with: str
    environment: Mapping[str, str]
    ignored_errors: Sequence[str]
    timeout: float
    lock_timeout: float
    patience: float


@dataclass(frozen=True)
class Outcome:
    """The state before and after, whether a format was needed, and how it ran; in check mode it does not run."""

    before: Namespace
    after: Namespace
    needed: bool = False
    log: str = ""
    ran: Ran | None = None


def is_needed(namespace: Namespace, reformat: bool, shared_with: str) -> bool:
    """Whether to format.

    Args:
        namespace: the state of the database.
        reformat: whether the user has confirmed that its inodes may be erased.
        shared_with: another system that uses the same database, empty if none does.

    Raises:
        Refused: the database has no schema, or inodes would be erased without confirmation.
    """
    database = namespace.database
    if namespace.missing:
        raise Refused(
            f"database {database} lacks {', '.join(namespace.missing)}, expected the metadata schema:"
            " run the configure stage"
        )
    finished = namespace.formatted and not namespace.unfinished
    if finished and not reformat:
        return False
    if namespace.beyond_root and not reformat:
        raise Refused(_incomplete_format_message(namespace))
    if shared_with and (finished or namespace.beyond_root):
        raise Refused(
            f"database {database} is also used by {shared_with} and contains {namespace.inodes} inodes, expected an "
            "unshared database for a reformat: remove confirm_format, or set lambdafs_hopsfs_database to another "
            "name; nothing was changed"
        )
    return True


def _incomplete_format_message(namespace: Namespace) -> str:
    """The error message for a database that has inodes but no completed format."""
    found, remedy = "neither a root inode nor a file system ID", ""
    if namespace.unfinished:
        found = f"an unfinished format that was started by {namespace.unfinished}"
        remedy = f"; if no inodes are missing, delete row {FORMAT_ROW} of {namespace.database}.{LOCK_TABLE}"
    return (
        f"database {namespace.database} contains {namespace.inodes} inodes and {found}, expected a formatted database "
        f"or an empty one: if all inodes may be erased, add -e confirm_format with the cluster's name{remedy}; "
        "nothing was changed"
    )


def error_lines(lines: Sequence[str], ignored: Sequence[str] = ()) -> list[str]:
    """The lines of a command's output that indicate errors.

    Args:
        lines: the output.
        ignored: regular expressions of lines that are known not to matter.
    """
    return [
        " ".join(line.split())
        for line in lines
        if _ERROR.search(line) and not any(re.search(pattern, line) for pattern in ignored)
    ]


def require_success(ran: Ran, after: Namespace, log: str, ignored: Sequence[str] = ()) -> None:
    """Raise unless the format succeeded; see `error_lines` for `ignored`.

    Raises:
        FormatFailed: the exit code, the output or the database indicates a failure.
    """
    errors = error_lines(ran.lines, ignored)
    problems = [f"it {ran.ending}"] if ran.timed_out or ran.code else []
    if errors:
        shown = "; ".join(errors[:ERRORS_SHOWN])
        problems.append(f"its output contains {len(errors)} error lines ({shown})")
    if not after.formatted:
        problems.append(f"database {after.database} contains neither a root inode nor a file system ID")
    if problems:
        raise FormatFailed(
            f"hdfs namenode {' '.join(OPTIONS)}: {', '.join(problems)}; expected a formatted database and no error: "
            f"read {log}, fix the cause and run again"
        )


def _require_default(server: SqlServer, database: str, timeout: float) -> None:
    """Check for the column default that `format_default` describes.

    Raises:
        SchemaOutdated: the column has none.
    """
    query = (
        "SELECT 1 FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = %s AND TABLE_NAME = %s"
        " AND COLUMN_NAME = 'value' AND COLUMN_DEFAULT IS NOT NULL"
    )
    if not retry(lambda: server.query(query, [database, VARIABLES_TABLE]), timeout):
        raise SchemaOutdated(
            f"column {database}.{VARIABLES_TABLE}.value has no default, expected an empty one, without which the format"
            " fails after it has emptied the tables: run site.yml with the SQL nodes in the inventory, or the module"
            " ndb_schema with before_format; nothing was changed"
        )


class FormatLock(SchemaLock):
    """The schema lock, held while formatting to exclude other formats and schema changes."""

    def _wait_for_statement(self) -> None:
        """Skip this: the account cannot alter tables, and TRUNCATE waits for a dead run's pending change anyway."""


@contextmanager
def held_file(path: Path, timeout: float) -> Iterator[int]:
    """Hold an exclusive lock on a local file; a child process that inherits the descriptor keeps holding it.

    Raises:
        Refused: another process held it for `timeout` seconds.
    """
    descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
    try:
        if not poll(lambda: try_lock(descriptor), bool, timeout):
            raise Refused(
                f"{path} is still locked by another format after {timeout:g} s, expected it to be free: wait for that "
                "format to finish, then run again; nothing was changed"
            )
        yield descriptor
    finally:
        os.close(descriptor)


def run_format(config: DatabaseConfig, job: Job, ca: str, check_mode: bool) -> Outcome:
    """Format the database if needed, and verify the result.

    Raises:
        Refused: see `is_needed`, `held_file` and `SchemaOutdated`.
        FormatFailed: see `require_success`.
        LockLost: another run works on the database.
        CannotStart: the command cannot be run.
        SqlError: the SQL node returned an error or is unreachable.
    """
    server = SqlServer(config.login(ca))
    beats = SqlServer(config.login(ca))

    def read() -> Namespace:
        return retry(lambda: read_namespace(server, config.database), 0 if check_mode else job.patience)

    try:
        before = read()
        # In check mode the schema may not exist yet
        needed = bool(check_mode and before.missing) or is_needed(before, job.reformat, job.shared_with)
        if check_mode or not needed:
            return Outcome(before, before, needed)
        _require_default(server, config.database, job.patience)
        retry(lambda: server.execute(lock_row(config.database)), job.patience)
        with held_file(job.lock_file, job.lock_timeout) as descriptor:
            lock = FormatLock(server, beats, config.database, LOCK_EXPIRY)
            with lock.held(job.lock_timeout):
                current = read()
                # The confirmation applies only to the file system that existed when the run started
                reformat = job.reformat and current.storage_id == before.storage_id
                if not is_needed(current, reformat, job.shared_with):
                    return Outcome(current, current)
                return _format(server, lock, config, job, current, descriptor)
    finally:
        server.close()


def _format(
    server: SqlServer, lock: FormatLock, config: DatabaseConfig, job: Job, before: Namespace, descriptor: int
) -> Outcome:
    """Run the command. A database row marks the format as started, and remains if the run is interrupted."""
    table = f"`{config.database}`.`{LOCK_TABLE}`"
    lock.check()
    server.execute(f"REPLACE INTO {table} (id, owner) VALUES ({FORMAT_ROW}, %s)", [own_name()])  # noqa: S608
    log = job.log_dir / time.strftime("format-%Y%m%dT%H%M%SZ.log", time.gmtime())
    ran = run_logged(
        [job.program, namenode_command(Path(job.program).parent.parent), *OPTIONS],
        log,
        job.timeout,
        {**job.environment, "HADOOP_CONF_DIR": job.conf_dir},
        secrets=[config.password],
        held_files=[descriptor],
    )
    after = retry(lambda: read_namespace(server, config.database), job.patience)
    require_success(ran, after, str(log), job.ignored_errors)
    erase = f"DELETE FROM {table} WHERE id = {FORMAT_ROW}"  # noqa: S608
    retry(lambda: server.execute(erase), job.patience)
    return Outcome(before, replace(after, unfinished=""), True, str(log), ran)


def run_module(module: AnsibleModule) -> dict[str, Any]:
    """The result of _hopsfs_format. In check mode, a VM that is not configured yet reports a format.

    Raises:
        WrongConfig: the configuration files cannot be used, or name another database.
        Exception: those of `run_format`.
    """
    values = module.params
    conf_dir = Path(values["conf_dir"])
    new = Namespace(values["database"])
    if module.check_mode and (PYMYSQL_ERROR or not (conf_dir / HDFS_SITE).exists()):
        return _result(Outcome(new, new, True))
    config = read_database_config(conf_dir)
    if config.database != values["database"]:
        if module.check_mode:
            return _result(Outcome(new, new, True))
        raise WrongConfig(
            f"{config.path} names database {config.database}, expected {values['database']}: run the configure stage"
        )
    require_pymysql(module)
    job = Job(
        str(Path(values["hadoop_home"]) / "bin/hdfs"),
        str(conf_dir),
        Path(values["log_dir"]),
        Path(values["lock_file"]),
        values["reformat"],
        values["shared_with"],
        {name: str(value) for name, value in values["environment"].items()},
        values["ignored_errors"],
        values["timeout"],
        values["lock_timeout"],
        values["patience"],
    )
    return _result(run_format(config, job, values["login_ca"] or "", module.check_mode))


def describe(namespace: Namespace) -> str:
    """Describe a database for a diff."""
    state = "formatted" if namespace.formatted else "not formatted"
    return f"database {namespace.database}: {state}, {namespace.inodes} inodes\n"


def _result(outcome: Outcome) -> dict[str, Any]:
    ran = outcome.ran
    after = outcome.after if ran else Namespace(outcome.before.database, storage_id="new")
    return {
        "changed": outcome.needed,
        "formatted": outcome.before.formatted,
        "inodes": outcome.before.inodes,
        "log": outcome.log,
        "output": list(ran.lines[-OUTPUT_SHOWN:]) if ran else [],
        "diff": {"before": describe(outcome.before), "after": describe(after)} if outcome.needed else {},
    }
