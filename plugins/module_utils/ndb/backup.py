# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Takes a backup of an NDB cluster. The data nodes write it, and its expected content is read from an SQL node."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..common.detached_job import no_progress
from ..common.polling import poll
from .cluster_view import Cluster, unmet_conditions
from .management import Management, ManagementError, Node
from .own_tables import LOCK_TABLE
from .part_files import SPARE_BYTES, mib
from .row_bounds import Writes, bounds, read_counters, writes_between
from .sql_connection import SqlServer, quoted, text
from .table_checksums import VERSION
from .tables import (
    DRILL_PREFIX,
    Content,
    Table,
    TableCreator,
    is_being_restored,
    read_content,
    read_databases,
    read_tables,
)
from .usage import Space, checkpoints_of, read_configuration, read_memory, read_primary_rows, read_tablespaces

# The management server's error while another backup is running
_BUSY = "A backup is already running"
_BUSY_SECONDS = 60.0


class Refused(Exception):
    """No backup can be taken now; the message says why and what to do."""


@dataclass(frozen=True)
class Backup:
    """The content of a backup.

    Attributes:
        version: of NDB.
        node_ids: of the data nodes, each of which has written a part.
        databases: the CREATE statements, by name.
        tables: all of them.
        content: of the tables, by full name, as it was when the backup began.
        changed: full names of the tables that were written to during the backup.
        writes: to those tables.
        usage: `memory` and `tablespaces` in bytes, summed over all data nodes, and the number of `replicas`.
    """

    version: str
    node_ids: Sequence[int]
    databases: dict[str, str]
    tables: Sequence[Table]
    content: dict[str, Content]
    changed: set[str]
    writes: Mapping[str, Writes] = field(default_factory=dict)
    usage: Mapping[str, Any] = field(default_factory=dict)


def require_whole(cluster: Cluster) -> None:
    """Reject a cluster whose backup would lack a part. NDB runs only while each node group has a started node.

    Raises:
        Refused: no data node is started, one is starting or stopping, or versions differ.
    """
    started = _started(cluster)
    changing = [node.id for node in cluster.nodes if node.kind == "datanode" and node.connected and not node.started]
    if changing or not started:
        found = "; ".join(unmet_conditions(cluster, "started", changing))
        raise Refused(f"{found}: wait for the data nodes, or start them with playbooks/start.yml, and run again")
    versions = sorted({node.version for node in started})
    if len(versions) > 1:
        raise Refused(f"data nodes run {' and '.join(versions)}, expected one version: finish the upgrade first")


def _started(cluster: Cluster) -> list[Node]:
    return [node for node in cluster.nodes if node.started]


def _needed_disk(server: SqlServer, memory: Mapping[int, Space], checkpoints: Mapping[int, int]) -> dict[int, int]:
    """For each data node, the size of its part plus the possible growth of its checkpoints."""
    rows, configuration = read_primary_rows(server), read_configuration(server)
    on_disk = sum(space.used for space in read_tablespaces(server).values())
    needed = {}
    for node_id, space in memory.items():
        largest = checkpoints_of(space.used, configuration)
        needed[node_id] = rows.get(node_id, 0) + on_disk + max(largest - checkpoints.get(node_id, largest), 0)
    return needed


def _require_disk_space(sizes: Mapping[int, int], free: Mapping[int, int]) -> None:
    """Reject a backup if a data node has less free disk space than the size given for it."""
    for node_id, size in sorted(sizes.items()):
        if node_id not in free:
            raise Refused(
                f"data node {node_id} is started but its VM is unreachable, expected to collect its part of the "
                "backup: restore SSH access to it and run again"
            )
        needed = size + SPARE_BYTES
        if free[node_id] < needed:
            raise Refused(
                f"data node {node_id} has {mib(free[node_id])} of disk free besides its redo log, expected"
                f" {mib(needed)} for the backup and the growth of its checkpoints: free space or enlarge its volume"
            )


def require_stable_schema(server: SqlServer, tables: Sequence[Table]) -> None:
    """Reject a schema that is being changed, and tables that are only partially restored.

    Raises:
        Refused: a schema change or a restore is in progress.
        SqlError: the SQL node returned an error.
    """
    if is_being_restored(server):
        raise Refused(
            "a restore was interrupted or is running, expected complete tables: finish it with playbooks/restore.yml"
        )
    for table in tables:
        if table.name == LOCK_TABLE:
            rows = server.query(f"SELECT owner FROM {quoted(table.database, table.name)} WHERE id = 1")  # noqa: S608
            if rows and text(rows[0][0]):
                raise Refused(
                    f"the schema of {table.database} is being changed by {text(rows[0][0])}, expected it to be "
                    "unlocked: wait for that run, or run site.yml to finish it"
                )


def take(
    server: SqlServer,
    look: Callable[[], Cluster],
    backup_id: int,
    checksums: bool,
    timeout: float,
    free: Mapping[int, int] | None = None,
    progress: Callable[[str], None] = no_progress,
    checkpoints: Mapping[int, int] | None = None,
) -> Backup:
    """Drop what a drill left behind, start a backup on the started data nodes, and wait for it to finish.

    Args:
        server: an SQL node.
        look: queries the management servers for the cluster's state.
        backup_id: the ID of the new backup.
        checksums: whether to read all rows, for their checksums.
        timeout: seconds to wait for the backup.
        free: bytes of disk by node id, for each data node whose part can be collected; None skips that check.
        progress: gets the current step.
        checkpoints: their current bytes by node id, to keep room for their growth.

    Raises:
        Refused: the cluster, its tables or NDB itself do not allow it.
        SqlError: the SQL node returned an error.
        OSError: the management server does not answer.
    """
    cluster = look()
    require_whole(cluster)
    TableCreator(server, DRILL_PREFIX, _BUSY_SECONDS, dry=False, progress=progress).remove_drills()
    tables = read_tables(server)
    require_stable_schema(server, tables)
    if not tables:
        raise Refused("NDB has no tables, expected the schema: restore a backup, or create it with site.yml")
    memory, tablespaces = read_memory(server), read_tablespaces(server)
    if free is not None:
        _require_disk_space(_needed_disk(server, memory, checkpoints or {}), free)
    before = read_counters(server)
    content = read_content(server, tables, checksums, progress)
    progress("the data nodes are writing the backup")
    write(cluster, backup_id, timeout)
    # A node that was lost just before the data nodes began has written nothing
    if _started(look()) != _started(cluster):
        raise Refused("a data node started or stopped during the backup, expected the same nodes: run again")
    writes = writes_between(before, read_counters(server))
    if writes is None or read_tables(server) != tables:
        raise Refused("the schema was changed during the backup, expected no change: run again")
    started, replicas = _started(cluster), read_configuration(server)["NoOfReplicas"]
    groups = {node.node_group: memory[node.id].used for node in started if node.node_group is not None}
    usage = {
        "memory": sum(groups.values()) * replicas,
        "tablespaces": {name: space.used * len(groups) * replicas for name, space in tablespaces.items()},
        "replicas": replicas,
    }
    node_ids = [node.id for node in started]
    databases = read_databases(server, tables)
    return Backup(started[0].version, node_ids, databases, tables, content, set(writes), writes, usage)


def abort(cluster: Cluster, backup_id: int, timeout: float) -> None:
    """Abort an abandoned backup if it is still running.

    Raises:
        OSError: the management server does not answer.
        ManagementError: no data node does.
    """
    if cluster.view:
        with Management(cluster.view.address, timeout) as manager:
            manager.abort_backup(backup_id)


def write(cluster: Cluster, backup_id: int, timeout: float) -> None:
    """Run the backup on the data nodes, first waiting briefly for another backup to finish.

    Raises:
        Refused: the backup failed.
        OSError: the management server does not answer in time.
    """
    if cluster.view is None:
        raise AssertionError("the caller has checked that a management server responds")
    address = cluster.view.address

    def begin() -> str:
        try:
            with Management(address, timeout) as manager:
                manager.start_backup(backup_id)
        except ManagementError as error:
            return str(error)
        return ""

    problem = poll(begin, lambda output: _BUSY not in output, _BUSY_SECONDS)
    if problem:
        advice = "wait for the running backup to finish" if _BUSY in problem else "see the log of the management server"
        raise Refused(f"{problem}; expected the data nodes to write backup {backup_id}: {advice}, then run again")


def as_result(backup: Backup) -> dict[str, Any]:
    """What the module returns."""
    return {
        "version": backup.version,
        "node_ids": list(backup.node_ids),
        "databases": backup.databases,
        "tables": [_table_result(backup, table) for table in backup.tables],
        **backup.usage,
    }


def _table_result(backup: Backup, table: Table) -> dict[str, Any]:
    content = backup.content[table.full_name]
    fewest, most = bounds(content.rows, backup.writes.get(table.full_name, Writes()))
    return {
        "database": table.database,
        "name": table.name,
        "create": table.create,
        "rows": content.rows,
        "min_rows": fewest,
        "max_rows": most,
        "checksum": content.checksum,
        "checksum_version": VERSION,
        "changed": table.full_name in backup.changed,
    }
