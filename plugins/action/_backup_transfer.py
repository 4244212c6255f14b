# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._backup_transfer)."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ..module_utils.backup.s3 import S3Store
from ..module_utils.backup.store import BackupError, Store, create_private
from ..module_utils.common.checksums import BLOCK_BYTES
from ..module_utils.ndb.part_contents import part_problem
from ..module_utils.ndb.part_files import PIECE_BYTES, below, is_intact, mib
from ..plugin_utils.backup_action import STORE_SPEC, with_store
from ..plugin_utils.job_action import JobAction

_SPEC = STORE_SPEC | {
    "direction": {"type": "str", "choices": ["save", "restore"], "required": True},
    "name": {"type": "str", "required": True},
    "id": {"type": "int", "required": True},
    "node": {"type": "dict", "required": True},
    "checkpoint_bytes": {"type": "int", "default": 0},
    "job": {"type": "str", "required": True},
}
_ATTEMPTS = 3
_QUOTED_BYTES = 80


class ActionModule(JobAction):
    """Transfers parts between a data node and the store: by presigned URL for S3, otherwise over the connection."""

    _supports_async = False

    def perform(self) -> dict[str, Any]:
        """Transfer in the given `direction`."""
        _validation, given = self.validate_argument_spec(_SPEC)
        if self._task.check_mode:
            return {"changed": True}
        work = self._save if given["direction"] == "save" else self._restore
        return with_store(given["store"], self._loader.get_basedir(), partial(work, given))

    def _save(self, given: Mapping[str, Any], store: Store) -> dict[str, Any]:
        node, job = given["node"], given["job"]
        part = {"id": given["id"], "data_dir": node["data_dir"]}
        packed = self.call("_ndb_backup_part", part | {"state": "packed", "job": f"{job}-pack"})
        if problem := part_problem(packed["contents"], given["id"], node["id"]):
            raise BackupError(
                f"On {self._target}, {problem}, expected all files that this node wrote: check that the host's address"
                " and connection variables reach that data node, and run again. No backup was written or removed"
            )
        files, directory = packed["files"], f"ndb/{node['id']}"
        if isinstance(store, S3Store):
            uploads = list(store.uploads(given["name"], directory, files))
            self.call("_ndb_backup_part", part | {"state": "uploaded", "files": uploads, "job": job, "wait": False})
        else:
            needed, free = sum(file["size"] for file in files), shutil.disk_usage(store.work).free
            if free < needed:
                raise BackupError(
                    f"{store.url} has {mib(free)} free, expected {mib(needed)} for the part of data node {node['id']}:"
                    " free space, or set backup_location"
                )
            create_private(store.work / directory)
            for number, file in enumerate(files):
                if number:
                    self.report(f"fetched {number} of {len(files)} pieces")
                self._fetch(part, file, below(store.work / directory, file["name"]))
        described = {key: packed[key] for key in ("bytes", "contents", "files")}
        return {"changed": True, "part": {"node_id": node["id"]} | described}

    def _fetch(self, part: dict[str, Any], file: Mapping[str, Any], target: Path) -> None:
        remote = self._remote_file()
        export = part | {"state": "exported", "files": [{"name": file["name"]}], "dest": remote}
        for _attempt in range(_ATTEMPTS):
            self.call("_ndb_backup_part", export)
            self.reconnecting(lambda: self._connection.fetch_file(remote, str(target)))
            if is_intact(target, file["size"], file["sha256"]):
                return
        if (surplus := target.stat().st_size - file["size"]) > 0:
            with target.open("rb") as stream:
                greeting = stream.read(min(surplus, _QUOTED_BYTES)).decode(errors="replace")
            raise BackupError(
                f"The shell on {self._target} added {greeting!r} to a transferred file, expected no output without a"
                " terminal: remove it from ~/.bashrc"
            )
        raise BackupError(
            f"{target} differs from the file on the data node, expected an exact copy: check the disks of both hosts"
        )

    def _restore(self, given: Mapping[str, Any], store: Store) -> dict[str, Any]:
        node, name, job = given["node"], given["name"], given["job"]
        files = node["files"]
        share = {"id": given["id"], "data_dir": node["data_dir"], "files": files}
        sizes = {"unpacked_bytes": node["unpacked_bytes"], "checkpoint_bytes": given["checkpoint_bytes"]}
        preparation = sizes | {"state": "prepared", "job": f"{job}-prepare"}
        incomplete = self.call("_ndb_restore_part", share | preparation)["incomplete"]
        if isinstance(store, S3Store):
            share["files"] = [file | {"url": store.download_url(name, file["name"])} for file in files]
        else:
            for file in files:
                for offset in range(incomplete.get(file["name"], file["size"]), file["size"], PIECE_BYTES):
                    if file["size"] >= PIECE_BYTES:
                        self.report(f"sending {file['name']} from {mib(offset)}")
                    self._send(share | {"files": [file]}, store.local(name, []) / file["name"], offset)
        self.call("_ndb_restore_part", share | {"state": "staged", "job": job, "wait": False})
        return {"changed": True}

    def _send(self, share: dict[str, Any], source: Path, offset: int) -> None:
        """Send one slice, so that the temporary directory of the VM needs no room for a whole file of format 1."""
        remote = self._remote_file()
        with source.open("rb") as stream, tempfile.NamedTemporaryFile() as piece:
            stream.seek(offset)
            for _block in range(PIECE_BYTES // BLOCK_BYTES):
                piece.write(stream.read(BLOCK_BYTES))
            piece.flush()
            self.reconnecting(lambda: self._transfer_file(piece.name, remote))
        self.call("_ndb_restore_part", share | {"state": "received", "src": remote, "offset": offset})

    def _remote_file(self) -> str:
        """A file in the task's temporary directory, which belongs to the SSH user."""
        directory = self._connection._shell.tmpdir or self.reconnecting(self._make_tmp_path)
        return f"{directory.rstrip('/')}/piece"
