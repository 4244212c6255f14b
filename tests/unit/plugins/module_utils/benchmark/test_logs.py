"""Counting failed operations in logs that have the layout of the utility's two branches."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import check_logs
from hypothesis import given, seed, settings
from hypothesis import strategies as st

PREFIX = "10:00:00.123 [main] INFO  c.g.benrcarver.distributed.Commands - "
TRACE = "java.io.FileNotFoundException: File does not exist: /a\n\tat Commands.readFile(Commands.java:1)\n"


def trial(successful: object, failed: object) -> str:
    """What a VM logs for one trial."""
    return (
        f"{TRACE}{PREFIX}Number of successful operations: {successful}\n{PREFIX}Number of failed operations: {failed}\n"
        f"{PREFIX}Total Throughput: 1234.5 ops/sec.\n{PREFIX}Successful Throughput: 0.0 ops/sec.\n"
    )


@pytest.mark.parametrize(("failed", "count"), [("65536", 65536), ("65536.0", 65536), ("1.2E7", 12_000_000)])
def test_a_run_in_which_everything_failed_is_invalid(tmp_path: Path, failed: str, count: int) -> None:
    (tmp_path / "leader.log").write_text(trial(0, failed), encoding="utf-8")
    assert check_logs(tmp_path, 0, 1) == {
        "operations": {"successful": 0, "failed": count},
        "problems": [f"{count} of {count} operations failed (100%), which is above the limit of 1%"],
    }


def test_failures_of_followers_count_and_those_of_the_warm_up_do_not(tmp_path: Path) -> None:
    (tmp_path / "leader.log").write_text(trial(0, 100) + trial(100, 0), encoding="utf-8")
    (tmp_path / "follower-i-1.log").write_text(trial(0, 100) + trial(98, 2), encoding="utf-8")
    assert check_logs(tmp_path, 1, 1) == {"operations": {"successful": 198, "failed": 2}, "problems": []}
    assert check_logs(tmp_path, 1, 0.9)["problems"] != []


@pytest.mark.parametrize(("throughput", "problems"), [("0", ["no operation of a trial succeeded"]), ("12.5", [])])
def test_a_log_without_counts_is_invalid_without_throughput(
    tmp_path: Path, throughput: str, problems: list[str]
) -> None:
    table = f"throughput (ops/sec), cache hits, cache misses\n{throughput} 0 0 0 \ufffd \ufffd 0 60.01\n"
    (tmp_path / "leader.log").write_text(TRACE + table, encoding="utf-8")
    assert check_logs(tmp_path, 0, 1) == {"operations": {}, "problems": problems}


START = f"{PREFIX}Executing randomly-generated workload 1f for duration 60000 ms.\n"
WORKER = "10:00:01.000 [pool-1-thread-2] {} c.g.b.d.w.RandomlyGeneratedWorkload - {}\n"
# What a VM logs for one failed operation of the workload
FAILURES = {
    "trace": TRACE,
    "remote": f"{TRACE}\n\tat Client.call(Client.java:1)\nCaused by: {TRACE}\t... 9 more\n",
    "unchecked": WORKER.format("ERROR", "Exception encountered:") + "java.lang.NullPointerException: null\n",
    "without frames": "java.lang.NullPointerException\n",
    "also logged by the client": f"10:00:01,000 ERROR Client: Exception while submitting create:\n{TRACE}{TRACE}",
    "no status": f"{PREFIX}Received null result from getFileInfo('/a')...\n",
    "rename": WORKER.format("WARN ", "Failed to rename file '/a' to '/b'"),
    "rename with a trace": "java.io.IOException: busy\n\tat benrcarver.distributed.Commands.rename(C.java:1)\n"
    + WORKER.format("WARN ", "Failed to rename file '/a' to '/b'"),
}


def workload(failures: str, end: str = "Randomly-generated workload ended after") -> str:
    """A VM's log, with a failure in the warm-up and one after the end."""
    return f"{TRACE}{START}{failures}{PREFIX}{end} 60000 ms.\n{TRACE}"


@pytest.mark.parametrize("failure", FAILURES.values(), ids=FAILURES)
def test_the_failed_operations_of_the_workload_count(tmp_path: Path, failure: str) -> None:
    results = f"{PREFIX}Num Ops Performed   : 1\n" * 2
    (tmp_path / "leader.log").write_text(workload(failure * 8) + results, encoding="utf-8")
    (tmp_path / "follower-i-1.log").write_text(workload(failure * 90), encoding="utf-8")
    assert check_logs(tmp_path, 0, 1) == {
        "operations": {"successful": 2, "failed": 98},
        "problems": ["98 of 100 operations failed (98%), which is above the limit of 1%"],
    }
    assert check_logs(tmp_path, 0, 98)["problems"] == []


def test_the_workload_of_hopsfs_without_followers_has_only_a_throughput(tmp_path: Path) -> None:
    table = "throughput (ops/sec), cache hits, cache misses\n1.649725 2.500000 60.010000\n"
    log = workload(TRACE, "Finished randomly-generated workload in") + table
    (tmp_path / "leader.log").write_text(log, encoding="utf-8")
    assert check_logs(tmp_path, 0, 1) == {"operations": {"successful": 99, "failed": 1}, "problems": []}


@seed(33)
@settings(deadline=None, max_examples=50)
@given(st.lists(st.sampled_from([*FAILURES.values(), f"{PREFIX}Completed: 5 Released: 9\n"])))
def test_each_failure_of_the_workload_counts_once_in_any_order(
    tmp_path_factory: pytest.TempPathFactory, parts: list[str]
) -> None:
    directory = tmp_path_factory.mktemp("run")
    (directory / "leader.log").write_text(workload("".join(parts)), encoding="utf-8")
    assert check_logs(directory, 0, 1)["operations"]["failed"] == sum(part in FAILURES.values() for part in parts)


@seed(32)
@settings(deadline=None, max_examples=50)
@given(st.lists(st.tuples(st.integers(0, 10**6), st.integers(0, 10**6)), min_size=1), st.binary())
def test_counts_add_up_whatever_else_the_log_has(
    tmp_path_factory: pytest.TempPathFactory, trials: list[tuple[int, int]], noise: bytes
) -> None:
    directory = tmp_path_factory.mktemp("run")
    (directory / "leader.log").write_bytes((noise + b"\n").join(trial(*counts).encode() for counts in trials))
    successful, failed = map(sum, zip(*trials, strict=True))
    assert check_logs(directory, 0, 1)["operations"] == {"successful": successful, "failed": failed}
