"""Times backup.yml and restore.yml at two sizes, against bare START BACKUP and ndb_restore on the same rows.

Runs in a lab of its own. Usage: PYTHONPATH=collections python -m bench.backup [ROWS]   (100000, and ten times that)
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.management import Address, Management
from rich.console import Console
from rich.table import Table

from tests.e2e.harness.site import Site, running_site
from tests.e2e.services.backups import BACKUP, CONFIRMED, DATA_NODES, RESTORE, SMALL, TABLE, rows
from tests.e2e.services.database import DATABASE, MANAGER, sql

SETTINGS = (
    *SMALL,
    "lambdafs_zookeeper_count=1",
    "ndb_mgmd_datanode_memory_mb=4096",
    "ndb_mgmd_data_memory=600M",
    "ndb_mgmd_fragment_log_file_size=64M",
    "ndb_mgmd_redo_buffer=32M",
    "ndb_mgmd_transaction_memory=128M",
    "ndb_mgmd_total_send_buffer_memory=64M",
    "ndb_mgmd_long_message_buffer=32M",
    "backup_accept_collapse=true",
    "backup_before_restore=false",
)
_BATCH_ROWS = 4000
_HUNDRED = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)"
Figures = tuple[float, float]
"""Seconds, and the peak memory of the largest process of the control node in MiB."""


def _fill(site: Site, count: int) -> None:
    """Add rows with a path and 32 incompressible bytes."""
    for start in range(rows(site), count, _BATCH_ROWS):
        path = f"CONCAT('/{start}/', a.i, '/', b.i)"
        added = f"SELECT {path}, UNHEX(SHA2({path}, 256)) FROM n a, n b WHERE b.i <= {_BATCH_ROWS // 100}"  # noqa: S608
        sql(site, f"INSERT INTO {TABLE} {_HUNDRED} {added}")


def _timed(call: Callable[[], object]) -> Figures:
    started = time.monotonic()
    call()
    return time.monotonic() - started, 0


def _play(site: Site, *arguments: str) -> Figures:
    started = time.monotonic()
    with tempfile.TemporaryFile() as log:
        command = site.command(*arguments)
        run = subprocess.Popen(command, cwd=site.checkout, env=site.environment, stdin=subprocess.DEVNULL, stdout=log)
        _pid, status, usage = os.wait4(run.pid, 0)
        run.returncode = os.waitstatus_to_exitcode(status)
        if run.returncode:
            log.seek(0)
            sys.exit(log.read().decode()[-3000:])
    return time.monotonic() - started, usage.ru_maxrss / 1024


def _measure(site: Site, backup_id: int) -> dict[str, Figures]:
    manager = site.instance(MANAGER)[1]

    def bare_backup() -> None:
        with Management(Address(manager), 3600) as server:
            server.start_backup(backup_id)

    def load(node_id: int) -> None:
        options = f"-c {manager} -n {node_id} -b {backup_id} --restore-data --include-databases={DATABASE}"
        path = f"/data/ndb/BACKUP/BACKUP-{backup_id}"
        site.ssh(site.instance(DATA_NODES[node_id - 3]), f"sudo ndb_restore {options} --backup-path={path}")

    found = {"backup, bare": _timed(bare_backup)}
    places = {"directory": f"backup_location={site.state_root}/backups", "S3": "backup_location=s3://bench"}
    found["backup, directory, no checksums"] = _play(
        site, BACKUP, "-e", places["directory"], "-e", "backup_checksums=false backup_name=" + str(backup_id)
    )
    for name, place in places.items():
        found[f"backup, {name}"] = _play(site, BACKUP, "-e", place)
    site.play(RESTORE, "--tags", "drill", "-e", places["directory"]).succeeded()  # installs ndb_restore
    sql(site, f"TRUNCATE {TABLE}")
    with ThreadPoolExecutor() as pool:
        found["restore, bare"] = _timed(lambda: list(pool.map(load, (3, 4))))
    for name, place in places.items():
        found[f"restore, {name}"] = _play(site, RESTORE, "-e", place, *CONFIRMED)
    return found


def main() -> None:
    """Measure, and print the table."""
    small = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
    with tempfile.TemporaryDirectory() as root, running_site("bench", Path(root), *SETTINGS) as site:
        site.play("site.yml").succeeded()
        site.client("s3").create_bucket(Bucket="bench")
        results = []
        for backup_id, count in enumerate((small, 10 * small), start=1):
            _fill(site, count)
            results.append(_measure(site, backup_id))
    table = Table("", f"{small} rows, s", f"{10 * small} rows, s", "added time / bare", "control node, MiB")
    added = {name: results[1][name][0] - results[0][name][0] for name in results[0]}
    for name, seconds in added.items():
        ratio = seconds / added[f"{name.partition(',')[0]}, bare"]
        memory = " and ".join(f"{result[name][1]:.0f}" for result in results if result[name][1])
        table.add_row(name, *(f"{result[name][0]:.1f}" for result in results), f"{ratio:.2f}", memory)
    Console().print(table)


if __name__ == "__main__":
    main()
