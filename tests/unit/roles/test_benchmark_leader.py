"""The program that drives the menu of the benchmark utility's leader."""

from __future__ import annotations

import json
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.plan import BENCHMARKS
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.polling import poll
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import edit
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import KEY_PROPERTY
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.repository import ROOT, load_program

PROGRAM = "roles/benchmark/files/benchmark_leader.py"
UTILITY = Path(__file__).with_name("utility.py")


load_program("roles/benchmark/files/benchmark_namenodes.py")  # the leader imports it
leader = load_program(PROGRAM)


def run(tmp_path: Path, mode: str = "lambdafs", port: int = 0, **plan: Any) -> tuple[int, dict[str, Any]]:
    """Run the utility through the program; returns its exit code and the outcome that it wrote."""
    (tmp_path / "plan.json").write_text(json.dumps(plan_of(mode, port, **plan)), encoding="utf-8")
    files = [str(tmp_path / "plan.json"), str(tmp_path / "outcome.json")]
    code = subprocess.run([sys.executable, str(ROOT / PROGRAM), *files], check=False, timeout=60).returncode
    return code, outcome(tmp_path)


def plan_of(mode: str, port: int, **changes: Any) -> dict[str, Any]:
    return {
        "argv": [sys.executable, str(UTILITY), mode, str(port)],
        "directory": "/",
        "number": 17,
        "answers": ["2", "3"],
        "done": BENCHMARKS["write"].done,
        "followers": 0,
        "port": port,
        "follower_seconds": 20,
        **changes,
    }


def outcome(tmp_path: Path) -> dict[str, Any]:
    file = tmp_path / "outcome.json"
    found: dict[str, Any] = json.loads(file.read_text(encoding="utf-8")) if file.exists() else {}
    return found


@pytest.fixture
def port() -> Iterator[int]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        number: int = server.getsockname()[1]
    yield number


@pytest.mark.parametrize("system", ["lambdafs", "hopsfs"])
def test_every_question_is_answered_and_the_throughput_is_read(tmp_path: Path, system: str) -> None:
    code, found = run(tmp_path, system)
    assert (code, found["phase"], found["problems"], found["exit_code"]) == (0, "ended", [], 0)
    assert found["throughput"] == [100.5, 200.5, 300.5]
    assert found["started"] <= found["ended"]


def test_latencies_are_requested_and_reported_as_percentiles(tmp_path: Path) -> None:
    code, found = run(tmp_path, saving=["-12", "all"], directory=str(tmp_path))
    assert (code, found["problems"], len(found["throughput"])) == (0, [], 3)
    assert found["latency_ms"] == {"count": 100, "mean": 50.5, "p50": 50.0, "p95": 95.0, "p99": 99.0}
    assert found["latency_counts"] == {f"{value}.0": 1 for value in range(1, 101)}
    assert list((tmp_path / "latencies").iterdir()) == []


@seed(20261222)
@settings(deadline=None, max_examples=100)
@given(st.lists(st.integers(0, 10**6), min_size=1))
def test_percentiles_are_values_that_occurred(values: list[int]) -> None:
    told = leader.latencies(leader.count_latencies([f"{value}.0\n" for value in values] + ["NaN\n", ""]))
    ordered = sorted(values)
    assert told["count"] == len(values)
    assert [told[name] for name in ("p50", "p95", "p99")] == [
        ordered[-(-len(values) * percent // 100) - 1] for percent in (50, 95, 99)
    ]


def test_the_recorded_properties_lack_the_key(tmp_path: Path) -> None:
    site = tmp_path / "hdfs-site.xml"
    site.write_text(edit(None, "xml", {KEY_PROPERTY: "id:key", "serverless.tcp.port": "6000"}), encoding="utf-8")
    assert run(tmp_path, hdfs_site=str(site))[1]["properties"] == {"serverless.tcp.port": "6000"}


def test_a_leader_that_waits_long_is_not_stopped_early(tmp_path: Path) -> None:
    code, found = run(tmp_path, "impatient")
    assert (code, found["problems"], len(found["throughput"])) == (0, [], 3)


def test_an_exception_is_a_failure_though_the_exit_code_is_0(tmp_path: Path) -> None:
    code, found = run(tmp_path, "raises")
    assert (code, found["exit_code"]) == (1, 0)
    assert any("Exception encountered: no NameNode" in problem for problem in found["problems"])
    assert "2 answers were not asked for, expected all to be" in found["problems"]
    assert "the leader printed no 'THROUGHPUT', expected a result" in found["problems"]


@pytest.mark.parametrize(("logger", "is_failure"), [("Commander", True), ("w.RandomlyGeneratedWorkload", False)])
def test_an_exception_of_one_operation_of_the_workload_does_not_abort_it(logger: str, is_failure: bool) -> None:
    dialogue = leader.Dialogue(26, [], "")
    dialogue.choose()
    dialogue.feed(f"10:00:01.000 [main] ERROR c.g.b.d.{logger} - Exception encountered:\n")
    assert bool(dialogue.problems) == is_failure


def test_an_unexpected_question_is_a_failure(tmp_path: Path) -> None:
    code, found = run(tmp_path, answers=["2"])
    assert code == 1
    assert found["problems"][0] == "the leader asks 'How many trials?', expected no further question"


def test_a_leader_that_dies_is_reported(tmp_path: Path) -> None:
    code, found = run(tmp_path, "dies")
    assert (code, found["exit_code"]) == (1, 3)
    assert found["problems"] == [
        "the leader ended before the benchmark was over",
        "the leader ended with exit code 3, expected 0",
    ]


def test_a_leader_whose_main_thread_has_died_is_not_waited_for(tmp_path: Path) -> None:
    code, found = run(tmp_path, "hangs")
    assert (code, found["phase"]) == (1, "ended")
    assert found["problems"] == ['Exception in thread "main" java.lang.OutOfMemoryError: Java heap space']


def test_the_benchmark_begins_when_every_follower_is_connected(tmp_path: Path, port: int) -> None:
    (tmp_path / "plan.json").write_text(json.dumps(plan_of("lambdafs", port, followers=2)), encoding="utf-8")
    files = [str(tmp_path / "plan.json"), str(tmp_path / "outcome.json")]
    process = subprocess.Popen([sys.executable, str(ROOT / PROGRAM), *files])
    try:
        assert poll(lambda: outcome(tmp_path).get("phase"), lambda phase: phase == "waiting", 20, 0.2) == "waiting"
        with socket.create_connection(("127.0.0.1", port)):
            with pytest.raises(subprocess.TimeoutExpired):
                process.wait(2)
            with socket.create_connection(("127.0.0.1", port)):
                assert process.wait(20) == 0
    finally:
        process.kill()
        process.wait()
    assert outcome(tmp_path)["throughput"] == [100.5, 200.5, 300.5]


def test_followers_that_do_not_connect_are_a_failure(tmp_path: Path, port: int) -> None:
    code, found = run(tmp_path, port=port, followers=1, follower_seconds=1)
    assert (code, found["phase"]) == (1, "ended")
    assert found["problems"] == ["0 of 1 followers connected within 1 s, expected all of them"]


def test_a_leader_that_starts_slowly_has_lost_no_followers(
    tmp_path: Path, port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    silence, read = [b""] * 3, leader.Leader.read
    monkeypatch.setattr(leader.Leader, "read", lambda self, seconds: silence.pop() if silence else read(self, seconds))
    monkeypatch.setattr(leader, "_SETTLE_SECONDS", 0)
    leader.run(plan_of("lambdafs", port, followers=1, follower_seconds=0), leader.Outcome(tmp_path / "outcome.json"))
    assert outcome(tmp_path)["problems"] == ["0 of 1 followers connected within 0 s, expected all of them"]


def test_a_lost_follower_is_a_failure(tmp_path: Path, port: int) -> None:
    code, found = run(tmp_path, "loses", port)
    assert code == 1
    assert found["problems"][0].endswith("Lost connection to follower at 10.0.0.2")


def test_a_leader_that_waits_for_lost_followers_is_terminated(tmp_path: Path, port: int) -> None:
    (tmp_path / "plan.json").write_text(json.dumps(plan_of("waits", port, followers=2)), encoding="utf-8")
    files = [str(tmp_path / "plan.json"), str(tmp_path / "outcome.json")]
    process = subprocess.Popen([sys.executable, str(ROOT / PROGRAM), *files])
    try:
        poll(lambda: outcome(tmp_path).get("phase"), lambda phase: phase == "waiting", 20, 0.2)
        with socket.create_connection(("127.0.0.1", port)):
            with socket.create_connection(("127.0.0.1", port)):
                assert poll(lambda: outcome(tmp_path)["phase"], lambda phase: phase == "running", 20, 0.2) == "running"
            assert process.wait(30) == 1
    finally:
        process.kill()
        process.wait()
    assert outcome(tmp_path)["problems"] == ["1 of 2 followers ended during the benchmark, expected all to stay"]


def test_followers_that_the_leader_reports_are_counted() -> None:
    dialogue = leader.Dialogue(17, [], "")
    dialogue.feed(
        "What would you like to do?\n> 00:11  INFO: [kryonet] FollowerConnection[null] connected: /10.0.0.9\n"
    )
    dialogue.feed("00:12  INFO: [kryonet] FollowerConnection[null] connected: /10.0.0.8\n")
    dialogue.feed("00:13  INFO: [kryonet] FollowerConnection[null] disconnected: /10.0.0.8\n")
    assert (dialogue.waiting, dialogue.connected) == (True, 2)


def test_a_workload_that_hangs_is_measured_for_its_duration_only(monkeypatch: pytest.MonkeyPatch) -> None:
    dialogue = leader.Dialogue(26, [], "")
    dialogue.choose()
    monkeypatch.setattr(leader, "monotonic", iter([100, 172]).__next__)
    dialogue.feed("Executing randomly-generated workload 1f-2e for duration 35000 ms.\nWhat would you like to do?\n> ")
    assert (dialogue.measured_from, dialogue.measured_until) == (100, 135)


def test_the_periods_of_load_are_the_measured_trials(monkeypatch: pytest.MonkeyPatch) -> None:
    dialogue = leader.Dialogue(20, [], "", warmup=[["20"]])
    dialogue.choose()
    monkeypatch.setattr(leader, "monotonic", iter([100, 101, 107]).__next__)
    trial = "12:00:00.000 [main] INFO  c.g.b.d.Commands - Benchmark completed in 500ms. Joining the 8 threads now...\n"
    dialogue.feed(f"{trial}What would you like to do?\n> \n{trial}{trial}")
    assert dialogue.periods() == [(100.5, 101), (106.5, 107)]


def test_output_may_arrive_in_any_chunks() -> None:
    dialogue = leader.Dialogue(8, ["/"], "")
    assert dialogue.feed("What would you like to do?\n> ") == []
    assert dialogue.waiting
    assert dialogue.choose() == "8"
    pieces = ["Subtree root ", "directory:\n", " ", ">", "Is this", " okay? [y/N]\n >"]
    assert [dialogue.feed(piece) for piece in pieces] == [[], [], [], ["/"], [], ["abort"]]


def test_a_log_line_inside_the_menu_is_not_a_question() -> None:
    dialogue = leader.Dialogue(17, ["2"], "")
    assert dialogue.feed("What would you like to do?\nDEBUG [Server] We now have 2 Followers connected.\n> ") == []
    assert (dialogue.waiting, dialogue.choose()) == (True, "17")
    assert dialogue.feed("How many threads?\n> ") == ["2"]
    assert dialogue.feed("What would you like to do?\nWARN [Server] Lost contact.\n> ") == ["0"]
    assert (dialogue.leaving, dialogue.problems) == (True, [])


def test_only_connections_to_the_port_are_counted() -> None:
    table = (
        "  sl  local_address rem_address   st\n"
        "   0: 0100007F:1F40 0100007F:C001 01 0\n"
        "   1: 0100007F:1F40 00000000:0000 0A 0\n"
        "   2: 0100007F:C001 0100007F:1F40 01 0\n"
    )
    table6 = "  sl\n   0: 0000000000000000FFFF00000100000A:1F40 0000000000000000FFFF00000200000A:C002 01 0\n"
    assert leader.connections([table, table6], 8000) == 2
