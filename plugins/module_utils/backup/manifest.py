# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The manifest of a stored backup, and verification of its files."""

from __future__ import annotations

import hashlib
import json
import re
from collections import deque
from collections.abc import Generator, Iterator, Mapping
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from typing import Any

from ..common.advice import abridged, file_advice
from ..ndb.own_tables import OWN_TABLES
from ..ndb.part_contents import owner_problem, part_problem
from ..ndb.part_files import ARCHIVE_ERRORS, open_archive
from .earlier_formats import ndb_of, part_suffixes
from .store import SUMS, UNFINISHED, BackupError, Store

FORMAT = 3
MANIFEST = "manifest.json"
ZNODES = "znodes.gz"
TIME_FORMAT = "%Y-%m-%dT%H:%M:%SZ"
_SUM = re.compile(r"([0-9a-fA-F]{64}) [ *](.+)")
_MAX_LISTED = 5
# Small, because a listing reads only the beginning of an archive
_READ_BYTES = 2**16


@dataclass(frozen=True)
class Backup:
    """A stored backup.

    Attributes:
        name: name of its directory.
        problem: why it cannot be restored; empty if no problem is known.
        format: 1 to 3.
        cluster: the deployment that it belongs to.
        time: when it began, in seconds since 1970. Format 1 can be off by the time zone of the control node.
        sequence: orders the deployment's backups even if the clock was wrong; 0 in format 1.
        accepts_collapse: whether its operator has declared that it is expected to have far fewer rows.
        znodes: number of znodes.
        ndb: what M(lambdafs.cluster.ndb_backup) returned, with `id`, `part_bytes` and `part_contents`; empty without
            NDB.
        files: `size` and `sha256` by path.
        origin: account, region and project of its deployment, or its ID on own machines; empty before format 3.
        is_accessible: false if the problem is that its files may not be read, so that it may well be intact.
        added: the files in its directory that its checksums do not list, and that are therefore somebody else's.
        keep: the last value of backup_keep that a run had set; None if there was none.
        records_keep: false up to 0.10.0, whose backups may have been taken with any backup_keep.
    """

    name: str
    problem: str = ""
    format: int = FORMAT
    cluster: str = ""
    time: int = 0
    sequence: int = 0
    accepts_collapse: bool = False
    znodes: int = 0
    ndb: Mapping[str, Any] = field(default_factory=dict)
    files: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    origin: str = ""
    is_accessible: bool = True
    added: tuple[str, ...] = ()
    keep: int | None = None
    records_keep: bool = True

    @property
    def rows(self) -> int:
        """Number of file system rows at the start of the backup."""
        return sum(table["rows"] for table in self.ndb.get("tables", ()) if table["name"] not in OWN_TABLES)

    @property
    def has_files(self) -> bool:
        """Whether a file system has more than its root directory."""
        return any(table["name"] == "hdfs_inodes" and table["rows"] > 1 for table in self.ndb.get("tables", ()))

    @property
    def summary(self) -> str:
        """The backup's time, row count and size, as one line."""
        time = datetime.fromtimestamp(self.time, UTC).strftime("%Y-%m-%d %H:%M:%S UTC")
        size = sum(file["size"] for file in self.files.values()) / 2**20
        tables = len(self.ndb.get("tables", ()))
        origin = f", from {self.origin}" if self.origin else ""
        return f"{time}, {self.rows} rows in {tables} tables, {self.znodes} znodes, {size:,.1f} MiB{origin}"

    @property
    def archives(self) -> list[int]:
        """The data nodes whose part is a compressed archive."""
        return list(self.ndb.get("node_ids", ())) if self.format > 1 else []

    def part(self, node_id: int) -> list[str]:
        """The files that one data node wrote."""
        return sorted(path for path in self.files if path.startswith(f"ndb/{node_id}/"))


def parse_sums(text: str) -> dict[str, str]:
    """Checksums by path, from the format of sha256sum.

    Raises:
        ValueError: a line has another format.
    """
    sums = {}
    for line in filter(None, re.split(r"\r?\n", text.removeprefix("\ufeff"))):
        found = _SUM.fullmatch(line)
        if not found:
            raise ValueError(f"{SUMS} has the line {line[:80]!r}")
        sums[found[2]] = found[1].lower()
    return sums


def format_sums(sums: Mapping[str, str]) -> str:
    """The text that `sha256sum --check` reads."""
    return "".join(f"{sums[path]}  {path}\n" for path in sorted(sums))


def load(store: Store, name: str, sizes: Mapping[str, int]) -> Backup:
    """Load a backup, with any `problem` that its manifest, its file sizes and the start of its parts reveal."""
    absent = [file for file in (SUMS, MANIFEST) if file not in sizes]
    if absent and sizes:  # a directory that may not be listed also has no files
        return Backup(name, f"{' and '.join(absent)} missing")
    backup = Backup(name)
    try:
        with store.open(name, SUMS) as sums, store.open(name, MANIFEST) as manifest:
            backup = parse(name, sums.read(), manifest.read(), sizes)
        return backup if backup.problem else replace(backup, problem=shorten(list(_foreign_parts(store, backup))))
    except BackupError as error:
        return replace(backup, problem=str(error), is_accessible=False)
    except PermissionError as error:
        return replace(backup, problem=f"{error}, expected to read it: {file_advice(error, '')}", is_accessible=False)
    except OSError as error:
        return replace(backup, problem=str(error))


def parse(name: str, sums_file: bytes, manifest_file: bytes, sizes: Mapping[str, int]) -> Backup:
    """Parse a backup from its checksum file and manifest."""
    try:
        sums = parse_sums(sums_file.decode("utf-8"))
        if sums.get(MANIFEST) != hashlib.sha256(manifest_file).hexdigest():
            return Backup(name, f"{MANIFEST} does not match {SUMS}")
        manifest = json.loads(manifest_file)
        if manifest["format"] not in range(1, FORMAT + 1):
            return Backup(name, f"format {manifest['format']} needs a newer release of the collection")
        backup = Backup(
            name,
            format=manifest["format"],
            cluster=manifest["cluster"],
            origin=str(manifest.get("origin", "")),
            time=int(datetime.strptime(manifest["time"], TIME_FORMAT).replace(tzinfo=UTC).timestamp()),
            sequence=int(manifest.get("sequence", 0)),
            accepts_collapse=bool(manifest.get("accepts_collapse")),
            keep=None if manifest.get("keep") is None else int(manifest["keep"]),
            records_keep="keep" in manifest,
            znodes=int(manifest["znodes"]),
            ndb=ndb_of(manifest),
            files={path: {"size": sizes.get(path, 0), "sha256": checksum} for path, checksum in sums.items()},
            # In S3, a key that ends with a slash is a directory
            added=tuple(sorted(path for path in sizes.keys() - {*sums, SUMS, UNFINISHED} if not path.endswith("/"))),
        )
        gaps = [f"{path} missing" for path in sums if path not in sizes]
        gaps += [
            f"{path} truncated" for path, size in manifest.get("sizes", {}).items() if sizes.get(path, size) != size
        ]
        gaps += filter(None, _incomplete_parts(backup))
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        return Backup(name, f"unreadable ({type(error).__name__}: {error})")
    return replace(backup, problem=shorten(gaps))


def verify(store: Store, backup: Backup, paths: list[str]) -> str:
    """Read these files of a backup once, and check the files in each data node's archive that is among them.

    Returns:
        A message about unreadable or corrupt files and wrong parts, or an empty string.
    """
    parts = {node_id: backup.part(node_id) for node_id in backup.archives if {*backup.part(node_id)} <= {*paths}}
    others = sorted({*paths}.difference(*parts.values()))
    problems: list[str] = []
    for node_id, group in (*((0, [path]) for path in others), *parts.items()):
        differing: list[str] = []
        blocks = _read(store, backup, group, differing)
        try:
            problem = _archive_problem(blocks, backup.ndb["id"], node_id) if node_id else ""
            deque(blocks, maxlen=0)  # reads the rest
        except (BackupError, OSError) as error:
            problem = f"{f'ndb/{node_id}' if node_id else group[0]} unreadable ({error})"
        problems += differing or filter(None, [problem])
    return shorten(problems)


def shorten(lines: list[str]) -> str:
    """Join the first few lines, and add the number of the others."""
    return abridged(lines, _MAX_LISTED)


def _incomplete_parts(backup: Backup) -> Iterator[str]:
    if backup.znodes and ZNODES not in backup.files:
        yield f"{ZNODES} missing"
    if backup.ndb and not (backup.ndb["tables"] and backup.ndb["node_ids"]):
        yield "no tables"
    kinds = part_suffixes(backup.format)
    for node_id in backup.ndb.get("node_ids", ()):
        if not all(any(path.endswith(kind) for path in backup.part(node_id)) for kind in kinds):
            yield f"the part of data node {node_id} missing"
        elif backup.format == 1:
            yield part_problem([path.split("/", 2)[2] for path in backup.part(node_id)], backup.ndb["id"], node_id)
        elif "part_contents" in backup.ndb:
            yield part_problem(backup.ndb["part_contents"][str(node_id)], backup.ndb["id"], node_id)


def _foreign_parts(store: Store, backup: Backup) -> Iterator[str]:
    """Check the first file in each archive whose files the manifest does not list, as up to 0.10.0."""
    for node_id in () if "part_contents" in backup.ndb else backup.archives:
        blocks = _read(store, backup, backup.part(node_id), [])
        try:
            with closing(blocks), open_archive(blocks, _READ_BYTES) as archive:
                first = archive.next()
        except ARCHIVE_ERRORS as error:
            yield _corrupt(node_id, error)
        else:
            yield from filter(None, [owner_problem([first.name] if first else [], node_id)])


def _archive_problem(blocks: Iterator[bytes], backup_id: int, node_id: int) -> str:
    try:
        with open_archive(blocks, _READ_BYTES) as archive:
            return part_problem(archive.getnames(), backup_id, node_id)
    except ARCHIVE_ERRORS as error:
        return _corrupt(node_id, error)


def _corrupt(node_id: int, error: Exception) -> str:
    return f"the part of data node {node_id} cannot be unpacked ({error})"


def _read(store: Store, backup: Backup, paths: list[str], differing: list[str]) -> Generator[bytes, None, None]:
    """Yield the blocks of these files, and add a line to `differing` for each file with another checksum."""
    for path in paths:
        digest = hashlib.sha256()
        with store.open(backup.name, path) as stream:
            for block in iter(partial(stream.read, _READ_BYTES), b""):
                digest.update(block)
                yield block
        if digest.hexdigest() != backup.files[path]["sha256"]:
            differing.append(f"{path} does not match {SUMS}")
