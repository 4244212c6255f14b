"""Writes backups into a store, as the role does."""

from __future__ import annotations

import gzip
import hashlib
import io
import tarfile

from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import read_catalog
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import DirectoryStore
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import plan_backup, seal

NOW = 1_797_735_600
PIECE = "BACKUP-1.tar.gz.00000"


def sha256(content):
    return hashlib.sha256(content).hexdigest()


def ndb(rows=1000):
    tables = [{"database": "db", "name": "hdfs_inodes", "rows": rows}]
    usage = {"memory": 1, "tablespaces": {}, "replicas": 2}
    return {"version": "8.4.8", "node_ids": [3, 4], "databases": {"db": ""}, "tables": tables, **usage}


def node_files(backup_id, node_id, threads=2):
    """The names of the files that a data node writes."""
    name = f"BACKUP-{backup_id}"
    directories = [f"{name}/{name}-PART-{n}-OF-{threads}" for n in range(1, threads + 1)] if threads > 1 else [name]
    files = (f"{name}-0.{node_id}.Data", f"{name}.{node_id}.ctl", f"{name}.{node_id}.log")
    return [f"{directory}/{file}" for directory in directories for file in files]


def archive(names):
    """A compressed archive of empty files."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as packed:
        for name in names:
            packed.addfile(tarfile.TarInfo(name))
    return gzip.compress(content.getvalue(), mtime=0)


def in_directory(parent, origin):
    directory = DirectoryStore(parent / "own", origin)

    def put(_name, path, data):
        (directory.work / path).parent.mkdir(parents=True, exist_ok=True)
        (directory.work / path).write_bytes(data)

    return directory, put


def write(place, now, rows=1000, name="", accepts=False, keep=None, contents=None, claimed=None, transfer=None):
    """Write a backup.

    `contents` has the names in each node's archive, and `claimed` those that the node reports instead. `transfer`
    changes what the store receives of node 4's archive; None loses it.
    """
    store, put = place
    new = plan_backup(read_catalog(store), name, "", now)
    store.begin(new["name"])
    (store.work / "znodes.gz").write_bytes(b"tree")
    parts = []
    for node_id, names in (contents or {node_id: node_files(new["time"], node_id) for node_id in (3, 4)}).items():
        data = archive(names)
        if stored := transfer(data) if transfer and node_id == 4 else data:
            put(new["name"], f"ndb/{node_id}/{PIECE}", stored)
        files = [{"name": PIECE, "size": len(data), "sha256": sha256(data)}]
        parts.append({"node_id": node_id, "bytes": 9, "files": files, "contents": (claimed or {}).get(node_id, names)})
    content = {"znodes": 2, "accepts_collapse": accepts, "ndb": ndb(rows), "parts": parts}
    return seal(store, "own", new | {"keep": keep}, content)
