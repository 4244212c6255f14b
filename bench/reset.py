"""Times an experiment's reset at two sizes, against bulk inserts of the same files, which no file system matches.

Usage: PYTHONPATH=collections python -m bench.reset [FILES]   (100000, and ten times that)
"""

from __future__ import annotations

import resource
import sys
import tempfile
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from time import monotonic

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.inodes import Inodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.workspace import Workspace
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.sql_connection import Login
from rich.console import Console
from rich.table import Table

from lab.hadoop import configuration
from lab.hadoop.database import Database
from lab.hadoop.namespace import Namespace
from lab.hadoop.shell import parse
from tests.ndb.cluster import NdbCluster, archive_path, unpack
from tests.ndb.fake_hadoop import DATABASE, add_files, create_database

_PARAMETERS = {"DataMemory": "1G", "FragmentLogFileSize": "128M", "RedoBuffer": "32M", "TotalSendBufferMemory": "32M"}
_FIRST_ID = 10_000


def _measure(cluster: NdbCluster, files: int, table: Table) -> None:
    with cluster.connect() as sql, closing(Inodes(Login(socket=str(cluster.socket)), DATABASE)) as inodes:
        conf = create_database(cluster, sql, cluster.directory / "conf")
        namespace = Namespace(Database(configuration.load(conf).login))
        namespace.format("CID-bench")

        def mkdir(words: Sequence[str]) -> str:
            return "" if all(map(namespace.mkdirs, parse(words)[1].paths)) else "failed"

        workspace = Workspace("/benchmark/experiment.lambdafs", 4, 4, inodes)
        workspace.create(mkdir)
        tree, empty = [inodes.resolve(path)[-1].id for path in workspace.tree], inodes.count()
        for directories in (tree, tree[:1]):
            for count in (files, 10 * files):
                started = monotonic()
                for index, directory in enumerate(directories):
                    add_files(sql, directory, range(_FIRST_ID + index, _FIRST_ID + count, len(directories)))
                written = monotonic()
                workspace.reset()
                seconds = monotonic() - written
                if inodes.count() != empty:
                    sys.exit(f"{inodes.count()} inodes are left, expected {empty}")
                memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
                ratio = seconds / (written - started)
                table.add_row(f"{count:,}", str(len(directories)), f"{seconds:.1f}", f"{ratio:.2f}", str(memory))


def main() -> None:
    """Print the table."""
    table = Table("files", "directories", "s", "ratio", "peak MiB", title="Reset, two data nodes", title_justify="left")
    with tempfile.TemporaryDirectory() as directory:
        programs = unpack(archive_path(), Path(directory) / "programs")
        with NdbCluster(programs, Path(directory) / "cluster", parameters=_PARAMETERS) as cluster:
            cluster.start()
            _measure(cluster, int(sys.argv[1]) if sys.argv[1:] else 100_000, table)
    Console(width=100).print(table)


if __name__ == "__main__":
    main()
