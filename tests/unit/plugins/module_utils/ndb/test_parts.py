"""The files of a part on a data node: packed, transferred over a bad connection, staged and loaded."""

from __future__ import annotations

import io
import random
import shutil
import subprocess
import tarfile
import threading
import tracemalloc
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.detached_job import no_progress
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import part_http, part_loading
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_files import (
    SPARE_BYTES,
    PartError,
    pack,
    unpack,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_loading import StagedParts
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_saving import SavedPart

DATA = random.Random(1).randbytes(50_000)  # noqa: S311
FILES = [f"BACKUP-7/BACKUP-7-PART-1-OF-1/BACKUP-7{ending}" for ending in ("-0.3.Data", ".3.ctl", ".3.log")]
ROWS = FILES[0]


def written(tmp_path, data=DATA):
    source = tmp_path / "BACKUP-7"
    (tmp_path / ROWS).parent.mkdir(parents=True)
    for name, content in zip(FILES, (data, b"control", b""), strict=True):
        (tmp_path / name).write_bytes(content)
    return source


def packed(tmp_path):
    return pack(written(tmp_path), tmp_path / "packed", no_progress, 7000)


def test_the_pieces_unpack_by_our_code_and_by_tar(tmp_path):
    found = packed(tmp_path)
    pieces = sorted((tmp_path / "packed").iterdir())
    assert ([file["name"] for file in found["files"]], found["bytes"]) == ([path.name for path in pieces], 50_007)
    assert (len(pieces), found["contents"]) == (8, FILES)
    unpack(pieces, tmp_path / "ours", no_progress)
    assert (tmp_path / "ours" / ROWS).read_bytes() == DATA
    joined = b"".join(path.read_bytes() for path in pieces)
    assert subprocess.run(["tar", "-xzO"], input=joined, capture_output=True, check=True).stdout == DATA + b"control"


def test_packing_needs_little_more_disk_than_the_part_even_if_it_does_not_compress(tmp_path):
    data, used = random.Random(2).randbytes(24 * 2**20 + 1), []  # noqa: S311

    def measure(_text):
        used.append(sum(path.stat().st_blocks * 512 for path in tmp_path.rglob("*")))

    pack(written(tmp_path, data), tmp_path / "packed", measure, 2**20)
    assert len(data) < max(used) < 1.1 * len(data)
    unpack(sorted((tmp_path / "packed").iterdir()), tmp_path / "out", no_progress)
    assert (tmp_path / "out" / ROWS).read_bytes() == data


def test_a_part_is_packed_once_and_never_from_leftovers_of_an_interruption(tmp_path):
    part = SavedPart(tmp_path, tmp_path / "marks", 7)
    written(tmp_path / "BACKUP")
    assert part.pack(no_progress) == part.pack(no_progress)
    part.remove()
    written(tmp_path / "BACKUP")
    with pytest.raises(InterruptedError):
        part.pack(Mock(side_effect=InterruptedError))
    with pytest.raises(PartError, match="contains no backup"):
        part.pack(no_progress)
    part.remove()
    assert list((tmp_path / "BACKUP").iterdir()) == []


def test_memory_does_not_grow_with_the_part(tmp_path):
    def peak(directory, size):
        directory.mkdir()
        with (written(directory).parent / ROWS).open("wb") as file:
            file.truncate(size)
        tracemalloc.start()
        pack(directory / "BACKUP-7", directory / "packed", no_progress)
        unpack(sorted((directory / "packed").iterdir()), directory / "out", no_progress)
        found = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        return found

    assert peak(tmp_path / "large", 80 * 2**20) < 1.5 * peak(tmp_path / "small", 8 * 2**20)


@pytest.mark.parametrize(("name", "kind"), [("../x", tarfile.REGTYPE), ("/x", tarfile.REGTYPE), ("x", tarfile.SYMTYPE)])
def test_only_plain_files_inside_the_part_are_unpacked(tmp_path, name, kind):
    member = tarfile.TarInfo(name)
    member.type = kind
    with tarfile.open(tmp_path / "piece", "w:gz") as archive:
        archive.addfile(member, io.BytesIO())
    with pytest.raises(PartError, match="choose another backup_name"):
        unpack([tmp_path / "piece"], tmp_path / "out", no_progress)


def test_a_new_backup_aborts_and_removes_an_interrupted_one(tmp_path):
    aborted = []
    SavedPart(tmp_path, tmp_path / "marks", 1).reserve(aborted.append)
    (tmp_path / "BACKUP/BACKUP-1").mkdir()
    (tmp_path / "BACKUP/BACKUP-9").mkdir()
    SavedPart(tmp_path, tmp_path / "marks", 2).reserve(aborted.append)
    assert (aborted, [path.name for path in (tmp_path / "BACKUP").iterdir()]) == ([1], ["BACKUP-9"])


@pytest.fixture
def share(tmp_path):
    files = [{**file, "name": f"ndb/3/{file['name']}"} for file in packed(tmp_path)["files"]]
    return StagedParts(tmp_path, 7, files), files


def test_staging_resumes_and_verifies(tmp_path, share):
    parts, files = share
    sources = sorted((tmp_path / "packed").iterdir())
    assert parts.prepare(0) == {file["name"]: 0 for file in files}
    for file, source in zip(files[1:], sources[1:], strict=True):
        parts.receive(file["name"], source, 0)
    for half, offset in ((sources[0].read_bytes()[:100], 0), (sources[0].read_bytes()[100:], 100)):
        assert parts.prepare(0) == {files[0]["name"]: offset}
        (tmp_path / "slice").write_bytes(half)
        parts.receive(files[0]["name"], tmp_path / "slice", offset)
    parts.stage(no_progress)
    assert (tmp_path / "BACKUP/restore/BACKUP-7/ndb/3" / ROWS).read_bytes() == DATA
    parts.receive(files[2]["name"], sources[1], 0)
    with pytest.raises(PartError, match="does not match SHA256SUMS"):
        parts.stage(no_progress)
    assert parts.prepare(0) == {files[2]["name"]: 0}


def test_staging_rejects_the_part_of_another_node(tmp_path):
    files = [{**file, "name": f"ndb/4/{file['name']}"} for file in packed(tmp_path)["files"]]
    parts = StagedParts(tmp_path, 7, files)
    parts.prepare(0)
    for file, source in zip(files, sorted((tmp_path / "packed").iterdir()), strict=True):
        parts.receive(file["name"], source, 0)
    with pytest.raises(PartError, match="data node 4 has the files of data node 3"):
        parts.stage(no_progress)


def test_only_staged_parts_are_removed(tmp_path, share):
    root = tmp_path / "BACKUP/restore"
    mine = [root / "notes", root / "BACKUP-5/BACKUP-5.3.ctl"]
    for file in (*mine, root / "BACKUP-6/ndb/3/piece"):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.touch()
    share[0].prepare(0)
    assert not (root / "BACKUP-6/ndb/3/piece").exists()
    assert (share[0].remove(), share[0].remove()) == (True, False)
    assert set(root.rglob("*")) == {*mine, root / "BACKUP-5"}
    mine[0].unlink()
    mine[1].unlink()
    assert not share[0].remove()
    assert not root.exists()


def test_a_disk_too_small_for_the_unpacked_parts_is_rejected(tmp_path, share):
    with pytest.raises(PartError, match="share of the backup"):
        share[0].prepare(shutil.disk_usage(tmp_path).total)


def test_parts_leave_room_for_the_redo_log_and_the_growth_of_checkpoints(tmp_path, share, monkeypatch):
    mib = 2**20
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: Mock(free=SPARE_BYTES + 100 * mib))
    for name, size in (("D8/DBLQH/S0.FragLog", 41 * mib), ("LCP/0/T9F0.Data", 4 * mib)):
        path = tmp_path / "ndb_3_fs" / name
        path.parent.mkdir(parents=True)
        with path.open("wb") as file:
            file.write(b"x" * min(size, 4 * mib))
            file.truncate(size)
    assert SavedPart(tmp_path, tmp_path / "marks", 1).reserve(Mock()) // mib == SPARE_BYTES // mib + 100 - 37
    share[0].prepare(10 * mib, 56 * mib)
    with pytest.raises(PartError, match="54 MiB for the growth of its checkpoints"):
        share[0].prepare(10 * mib, 58 * mib)


@pytest.mark.parametrize(
    ("error", "attempts"), [("Temporary error: 410: REDO log files overloaded", 3), ("Permanent error: 827: Out of", 1)]
)
def test_a_part_is_loaded_again_after_an_overload_only(tmp_path, share, monkeypatch, error, attempts):
    monkeypatch.setattr(part_loading, "_ATTEMPTS", [(count, 0) for count, _pause in part_loading._ATTEMPTS])
    program = ["sh", "-c", f'echo "$4" >> {tmp_path}/calls; echo {error}; test "$4" = --parallelism=32', "ndb_restore"]
    if attempts == 1:
        with pytest.raises(PartError, match="exited with 1 for part 3, expected 0: Permanent error: 827"):
            share[0].load(program, no_progress)
    else:
        share[0].load(program, no_progress)
    assert len((tmp_path / "calls").read_text().split()) == attempts


@pytest.mark.parametrize(
    ("content", "mode", "words"),
    [
        ("#!/bin/sh\n", 0o644, "Permission denied"),
        ("\x7fELF", 0o755, "Exec format error"),
        ("#!/bin/sh\nkill -ILL $$\n", 0o755, "exited with -4"),
    ],
)
def test_a_program_that_cannot_run_fails_the_trial_run(tmp_path, share, content, mode, words):
    program = tmp_path / "ndb_restore"
    program.write_text(content, encoding="ascii")
    program.chmod(mode)
    with pytest.raises(PartError, match=words):
        share[0].dry_run(str(program), "127.0.0.1:9", no_progress)


class Unreliable(BaseHTTPRequestHandler):
    """Sends 20,000 bytes of each download, and is busy at the first upload."""

    def do_GET(self):
        start = int(self.headers["Range"].removeprefix("bytes=").rstrip("-"))
        self.server.seen.append(start)
        self.answer(206, DATA[start:], 20_000)

    def do_PUT(self):
        self.server.seen.append(self.rfile.read(int(self.headers["Content-Length"])))
        if "expired" in self.path:
            self.answer(403, b"<Error><Code>ExpiredToken</Code><Signature>expired</Signature></Error>")
        else:
            self.answer(503 if len(self.server.seen) == 1 else 200, b"")

    def answer(self, status, body, sent=None):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:sent])


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(part_http, "_PAUSES", (0, 0, 0))
    with HTTPServer(("127.0.0.1", 0), Unreliable) as running:
        running.seen, running.url = [], f"http://127.0.0.1:{running.server_port}"
        threading.Thread(target=running.serve_forever, args=(0.01,), daemon=True).start()
        yield running
        running.shutdown()


def test_a_download_continues_where_the_connection_broke(tmp_path, server):
    part_http.download(server.url, tmp_path / "piece", len(DATA))
    assert ((tmp_path / "piece").read_bytes(), server.seen) == (DATA, [0, 20_000, 40_000])


def test_an_upload_is_retried_unless_it_is_rejected(tmp_path, server):
    (tmp_path / "piece").write_bytes(DATA)
    part_http.upload(tmp_path / "piece", server.url, {})
    assert server.seen == [DATA, DATA]
    with pytest.raises(PartError, match="S3 returned 403 ExpiredToken, expected") as raised:
        part_http.upload(tmp_path / "piece", f"{server.url}/?signature=expired", {})
    assert len(server.seen) == 3
    assert "ignature" not in str(raised.value)
