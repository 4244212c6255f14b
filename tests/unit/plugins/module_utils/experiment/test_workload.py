"""Latency distributions and timelines of the Spotify workload, from files in the utility's formats."""

from __future__ import annotations

import csv
import io
import tracemalloc
from collections.abc import Iterable
from datetime import datetime, timedelta
from itertools import accumulate
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.rate_limiter import load_of_vm
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload import (
    WorkloadRun,
    workload_runs,
    workload_tables,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.experiment.test_report import LATENCY, PRICES, VM_PRICE, drawn, measured

WORKLOAD = "clients: 1\nrepetitions: 1\noperations: random_workload\n"
NAMENODE_SECOND = (5 * 0.03827 + 12 * 0.00512) / 3600


def limiter(samples: Iterable[tuple[int, int]]) -> list[str]:
    """The rate limiter's lines, from milliseconds and completed operations. They begin just before midnight."""
    start = datetime.fromisoformat("2026-11-29 23:59:59")
    return [
        f"{(start + timedelta(milliseconds=time)).isoformat(' ', 'milliseconds').replace('.', ',')} [pool-1-thread-1]"
        f" INFO limiter.DistributionRateLimiter: Completed: {count} Released: 3125\n"
        for time, count in samples
    ]


def workload(folder: Path, copies: int = 1, **outcome: object) -> Path:
    """One run each of λFS and HopsFS, on a leader and a follower."""
    measured(folder, WORKLOAD, latency_ms=LATENCY, live_namenodes=[2, 4, 4], **outcome)
    names = (("getFileInfo", "create"), ("STAT FILE", "STAT DIR"))
    for run, files in zip(sorted((folder / "runs").iterdir()), names, strict=True):
        with (run / "leader.log").open("a", encoding="utf-8") as log:
            log.writelines(limiter([(0, 0), (1000, 100), (2000, 2000), (3000, 7)]))
        (run / "follower-i-1.log").write_text("".join(limiter([(0, 0), (1000, 50), (2000, 0)])), encoding="utf-8")
        data = run / "random_workload_data" / "id"
        data.mkdir(parents=True)
        lines = "1700000000000,0\n1700000000001,12\n1700000000002,12\n" * copies
        for name in files:
            (data / f"{name}.txt").write_text(lines, encoding="ascii")
        (data / "ALL_OPS.dat").write_text(lines * len(files), encoding="ascii")
    return folder


def read(folder: Path) -> list[WorkloadRun]:
    return workload_runs(report_of([folder], PRICES)[0])


def throughput_of(lines):
    return [second.completed for second in load_of_vm(lines)]


def test_throughput_is_read_from_logback_lines_without_a_date() -> None:
    lines = [
        f"{time} [pool-6-thread-2] INFO  c.g.b.d.w.l.DistributionRateLimiter - Completed: {count} Released: 23\n"
        for time, count in (("23:59:59.000", 0), ("23:59:59.250", 9), ("00:00:00.500", 10), ("00:00:01.000", 3))
    ]
    assert throughput_of(lines) == [15, 7]


def test_latencies_of_both_branches_are_counted_by_operation(tmp_path: Path) -> None:
    lambdafs, hopsfs = read(workload(tmp_path / "one"))
    assert lambdafs.latencies == {"stat": {0: 1, 12: 2}, "create request": {0: 1, 12: 2}}
    assert hopsfs.latencies == {"stat": {0: 2, 12: 4}}


def test_the_timeline_adds_up_all_vms_and_accumulates_each_cost(tmp_path: Path) -> None:
    lambdafs, hopsfs = read(workload(tmp_path / "one"))
    assert [(one.throughput_ops_per_s, one.live_namenodes) for one in lambdafs.timeline] == [(150, 2), (2000, 4)]
    last = lambdafs.timeline[-1]
    assert last.lifetime_usd == pytest.approx(6 * NAMENODE_SECOND, abs=1e-8)
    # At 8 ms, 1.2 requests are in flight in the first second and 16 in the next
    assert last.use_usd == pytest.approx((1.2 + 4) * NAMENODE_SECOND, abs=1e-8)
    assert last.servers_usd == pytest.approx(2 * 2.6 / 3600, abs=1e-8)
    assert hopsfs.timeline[-1].lifetime_usd == hopsfs.timeline[-1].use_usd == round(2 * 2 * VM_PRICE / 3600, 8)


@pytest.mark.slow
def test_tables_and_figures_have_both_systems(tmp_path: Path) -> None:
    runs = read(workload(tmp_path / "one"))
    tables = {
        name: list(csv.DictReader(io.StringIO(text)))
        for name, text in workload_tables(runs, [run.row for run in runs]).items()
    }
    assert [tables["latency"][-1][key] for key in ("system", "latency_ms", "count")] == ["hopsfs", "12", "4"]
    assert [row["second"] for row in tables["timeline"]] == ["1", "2", "1", "2"]
    images = workload_images(runs)
    assert drawn({"svg": images["latency.svg"]}) == {"lambdafs-stat", "lambdafs-create request", "hopsfs-stat"}
    assert {"lambdafs-live_namenodes", "hopsfs-servers_usd"} <= drawn({"svg": images["timeline.svg"]})
    assert {"panels/distribution-stat.pdf", "panels/timeline-namenodes.pdf", "timeline-caption.txt"} <= images.keys()
    assert "hopsfs-lifetime_usd" not in drawn({"svg": images["timeline.svg"]})
    assert "panels/timeline-namenode-cost.pdf" in images


@pytest.mark.slow
def test_only_confirmed_kills_are_in_the_timeline(tmp_path: Path) -> None:
    kills = [{"second": 0.4, "confirmed": False}, {"second": 0.9, "left_second": 1.1, "confirmed": True}]
    lambdafs, _hopsfs = read(workload(tmp_path / "one", kills=kills))
    assert ([one.killed_namenodes for one in lambdafs.timeline], lambdafs.row.killed_namenodes) == ([1, 0], 1)
    lines = drawn({"svg": workload_images([lambdafs])["timeline.svg"]})
    assert {name for name in lines if name[-1].isdigit()} == {"lambdafs-kill-1", "lambdafs-left-2"}


def test_a_run_without_the_raw_files_has_no_figure(tmp_path: Path) -> None:
    assert workload_images(read(measured(tmp_path / "one", WORKLOAD))) == {}


def test_memory_does_not_grow_with_the_number_of_requests(tmp_path: Path) -> None:
    peaks = []
    for copies in (1000, 10_000):
        directory = workload(tmp_path / f"of-{copies}", copies)
        tracemalloc.start()
        assert read(directory)[0].latencies["stat"].total() == 3 * copies
        peaks.append(tracemalloc.get_traced_memory()[1])
        tracemalloc.stop()
    assert peaks[1] < 2 * peaks[0]


def test_lines_that_are_more_than_a_second_apart_do_not_inflate_the_throughput() -> None:
    assert throughput_of(limiter((1250 * step, 1250) for step in range(5))) == pytest.approx([1000] * 5)


@seed(32)
@settings(deadline=None, max_examples=100)
@given(st.lists(st.tuples(st.integers(1, 3000), st.integers(0, 10**6))), st.text())
def test_every_completed_operation_is_in_one_second(steps: list[tuple[int, int]], noise: str) -> None:
    times = list(accumulate((gap for gap, _count in steps), initial=0))
    counts = [0, *(count for _gap, count in steps)]
    lines = limiter([*zip(times, counts, strict=True), (times[-1] + 1000, 0)])
    assert sum(throughput_of([noise, *lines, noise])) == pytest.approx(sum(counts))
