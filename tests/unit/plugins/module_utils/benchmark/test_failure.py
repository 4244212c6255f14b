"""The message for a run without a result."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.failure import benchmark_failure

FATAL = 'Exception in thread "main" java.lang.OutOfMemoryError: Java heap space'


def test_the_failed_follower_among_many_is_quoted(tmp_path):
    for number in range(9):
        (tmp_path / f"follower-{number}.log").write_text("INFO connected\n", encoding="utf-8")
    (tmp_path / "follower-9.log").write_text(f"{FATAL}\n\tat Main.error\n\nERROR closing\n", encoding="utf-8")
    message = benchmark_failure({"problems": ["9 of 10 followers connected, expected all"]}, "write", str(tmp_path))
    assert f'follower-9.log: "{FATAL}"' in message
    assert (message.count("expected"), message.count("follower-")) == (1, 3)
    assert "follower" not in benchmark_failure({"phase": "running"}, "write", str(tmp_path)).replace(str(tmp_path), "")
