# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes a backup, and applies retention. A backup is listed only once complete; older ones are removed after that."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from ..common.checksums import sha256_of
from .catalog import read_catalog
from .manifest import FORMAT, MANIFEST, TIME_FORMAT, Backup, format_sums, parse
from .retention import collapses, dispensable, expired, expired_by_default, of_origin, rotated, with_predecessors
from .store import SUMS, TIMED_NAME, BackupError, Store, file_sizes, timed_name

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,199}")
_NDB_KEYS = ("version", "node_ids", "databases", "tables", "memory", "tablespaces", "replicas")


def plan_backup(backups: Sequence[Backup], name: str, prefix: str, now: float) -> dict[str, Any]:
    """Return the `name`, `time` and `sequence` of the next backup. The default name is the prefix and the UTC time.

    Raises:
        BackupError: the name is invalid or taken.
    """
    taken = {backup.name for backup in backups}
    if name and (not _NAME.fullmatch(name) or TIMED_NAME.fullmatch(name)):
        raise BackupError(
            f"backup_name is '{name}', expected letters, digits, dots, dashes and underscores, and not a timestamp "
            "name, which retention would remove: choose another, or leave it empty"
        )
    if name in taken:
        raise BackupError(f"The backup {name} exists, expected a new name: choose another backup_name")
    time = int(now)
    while (timed := prefix + timed_name(time)) in taken:
        time += 1
    # The sequence number is at least the time, so that the backup also sorts after backups that are unreadable now
    sequence = max([time, *(backup.sequence + 1 for backup in backups)])
    return {"name": name or timed, "time": time, "sequence": sequence}


def seal(store: Store, cluster: str, new: Mapping[str, Any], content: Mapping[str, Any]) -> Backup:
    """Write manifest and checksums, and publish the backup if it is complete.

    Args:
        store: holds the files.
        cluster: name of the deployment.
        new: what `plan_backup` returned, and the `keep` to record.
        content: `znodes`, `accepts_collapse`, `ndb` (the result of ndb_backup) and `parts` (of _backup_transfer).

    Raises:
        BackupError: the backup is incomplete.
    """
    parts, ndb = content["parts"], content["ndb"]
    pieces = {f"ndb/{part['node_id']}/{file['name']}": file for part in parts for file in part["files"]}
    own = {path: size for path, size in file_sizes(store.work).items() if not path.startswith("ndb/")}
    sums = {path: file["sha256"] for path, file in pieces.items()} | {
        path: sha256_of(store.work / path) for path in own
    }
    described = {
        "id": new["time"],
        "part_bytes": {str(part["node_id"]): part["bytes"] for part in parts},
        "part_contents": {str(part["node_id"]): part["contents"] for part in parts},
    }
    manifest = {
        "format": FORMAT,
        "cluster": cluster,
        "origin": store.origin,
        "time": datetime.fromtimestamp(new["time"], UTC).strftime(TIME_FORMAT),
        "sequence": new["sequence"],
        "accepts_collapse": content["accepts_collapse"],
        "keep": new["keep"],
        "znodes": content["znodes"],
        "ndb_cluster": described | {key: ndb[key] for key in _NDB_KEYS} if ndb else {},
        "sizes": own | {path: file["size"] for path, file in pieces.items()},
    }
    if "file_systems" in ndb:
        manifest["ndb_cluster"]["file_systems"] = ndb["file_systems"]
    (store.work / MANIFEST).write_text(json.dumps(manifest, indent=2) + "\n", encoding="ascii")
    (store.work / SUMS).write_text(format_sums(sums | {MANIFEST: sha256_of(store.work / MANIFEST)}), encoding="utf-8")
    texts = [(store.work / file).read_bytes() for file in (SUMS, MANIFEST)]
    backup = parse(new["name"], texts[0], texts[1], store.written(new["name"]))
    if backup.problem:
        raise BackupError(f"The new backup is incomplete ({backup.problem}) and is not kept: run again")
    store.publish(new["name"])
    return backup


def prune(store: Store, cluster: str, name: str, keep: int | None, keep_days: int, now: float) -> list[str]:
    """Check that the named backup is complete, then remove the expired backups and return their names.

    `keep` is None if this run omits backup_keep.

    Raises:
        BackupError: the named backup is incomplete, or has lost most rows.
    """
    backups = read_catalog(store)
    new = next((backup for backup in backups if backup.name == name and not backup.problem), None)
    if new is None:
        raise BackupError(f"{store.url}/{name} is not a complete backup, expected one before older ones are removed")
    series = rotated(with_predecessors(backups, store.origin), cluster)
    normal = collapses(series).get(name)
    if normal:
        raise BackupError(
            f"{store.url}/{name} was written, but has {new.rows} rows, expected about the {normal.rows} of"
            f" {normal.name}. No backup is removed until this is resolved. After a data loss, run restore.yml with"
            f" -e backup_name={normal.name}. If the rows were deleted on purpose, run once with"
            " -e backup_accept_collapse=true"
        )
    own = {backup.name for backup in of_origin(backups, store.origin) if not backup.added} - {name}
    if keep is None:
        due = expired_by_default(series, new.keep, keep_days, now)
    else:
        due = expired(series, keep, keep_days, now)
    candidates = [backup for backup in due if backup.name in own]
    names = [backup.name for backup in dispensable(backups, candidates, series[-1] if series else new)]
    for old in names:
        store.remove(old)
    return names
