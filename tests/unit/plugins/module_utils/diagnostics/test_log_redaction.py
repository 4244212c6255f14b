from __future__ import annotations

import tracemalloc

from ansible_collections.lambdafs.cluster.plugins.module_utils.common.redaction import HIDDEN, Redactor
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics import log_redaction
from ansible_collections.lambdafs.cluster.plugins.module_utils.diagnostics.log_redaction import redact_log

PLANTED = b"correct-horse-battery"
REDACTOR = Redactor([PLANTED.decode()])


def test_a_secret_is_found_at_any_place_and_other_bytes_stay(tmp_path, monkeypatch):
    monkeypatch.setattr(log_redaction, "_BLOCK_BYTES", 16)
    log = tmp_path / "leader.log"
    content = b"".join("λ".encode() * count + PLANTED + b"\xff\r\n" for count in range(40)) + PLANTED
    log.write_bytes(content)
    redact_log(log, REDACTOR)
    assert (log.read_bytes(), list(tmp_path.iterdir())) == (content.replace(PLANTED, HIDDEN.encode()), [log])


def test_memory_does_not_grow_with_the_log(tmp_path, monkeypatch):
    monkeypatch.setattr(log_redaction, "_BLOCK_BYTES", 10_000)
    log = tmp_path / "leader.log"
    log.write_bytes(b"an ordinary line of a log\n" * 120_000 + PLANTED)
    tracemalloc.start()
    try:
        redact_log(log, REDACTOR)
        assert tracemalloc.get_traced_memory()[1] < log.stat().st_size / 4
    finally:
        tracemalloc.stop()
    assert PLANTED not in log.read_bytes()
