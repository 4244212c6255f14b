"""The leader program, the lab's fake utility and the log parsers together, against a HopsFS NameNode in memory."""

from __future__ import annotations

import json
import os
import shutil
import socketserver
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.completeness import completeness_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import (
    check_logs,
    lines_of,
    measured_trials,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.plan import benchmark_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.rate_limiter import load_of_vm
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import setting_defaults
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import edit

from tests.repository import ROOT

UTILITY = "import sys; from lab.hadoop.interactive_test import main; sys.exit(main(['-n']))"


class NameNode(socketserver.StreamRequestHandler):
    """Has every path except those below /missing."""

    def handle(self) -> None:
        found = not json.loads(self.rfile.readline())["fsArgs"]["src"].startswith("/missing")
        self.wfile.write(json.dumps({"RESULT": {"length": 0} if found else None, "EXCEPTIONS": []}).encode() + b"\n")


@pytest.fixture
def directory(tmp_path: Path) -> Iterator[Path]:
    """The utility's directory, with the configuration of a NameNode that is running."""
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), NameNode) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        files = {
            "hdfs-site.xml": edit(None, "xml", {"metadatacache.enabled": "false", "dfs.replication": "1"}),
            "core-site.xml": edit(None, "xml", {"fs.default.name": f"hdfs://127.0.0.1:{server.server_address[1]}"}),
            "ndb-config.properties": "",
            "config.yaml": f"hdfsConfigFile: {tmp_path}/hdfs-site.xml\n",
        }
        for name, text in files.items():
            (tmp_path / name).write_text(text, encoding="utf-8")
        yield tmp_path
        server.shutdown()


def run(directory: Path, benchmark: str, *paths: str) -> dict[str, Any]:
    """Run a benchmark with one warm-up trial and two measured ones of 2 x 4 operations; returns the outcome."""
    (directory / "paths.txt").write_text("\n".join(paths), encoding="utf-8")
    settings = {**setting_defaults(), "threads": 2, "operations": 4, "trials": 2, "paths_file": "paths.txt"}
    plan = benchmark_plan(benchmark, "hopsfs", settings) | {
        "argv": [sys.executable, "-c", UTILITY],
        "directory": str(directory),
        "hdfs_site": str(directory / "hdfs-site.xml"),
        "followers": 0,
        "follower_seconds": 20,
    }
    (directory / "plan.json").write_text(json.dumps(plan), encoding="utf-8")
    shutil.copytree(ROOT / "roles/benchmark/files", directory, dirs_exist_ok=True)
    with (directory / "leader.log").open("wb") as log:
        subprocess.run(
            [sys.executable, "benchmark_leader.py", "plan.json", "outcome.json"],
            cwd=directory,
            env=os.environ | {"PYTHONPATH": str(ROOT)},
            stdout=log,
            check=False,
            timeout=120,
        )
    outcome: dict[str, Any] = json.loads((directory / "outcome.json").read_text(encoding="utf-8"))
    assert outcome["problems"] == []
    workload = {"interleaved.bm.duration": "2000"} if benchmark == "random_workload" else {}
    assert completeness_problems(directory, {"plan": plan, "outcome": outcome, "workload": workload}) == []
    return outcome


@pytest.mark.parametrize("benchmark", ["stat", "write"])
def test_the_warm_up_runs_in_the_same_process_and_is_in_no_result(directory: Path, benchmark: str) -> None:
    outcome = run(directory, benchmark, "/a")
    assert len(measured_trials(directory, 0)) == 3
    assert [trial.throughput for trial in measured_trials(directory, 1)] == pytest.approx(
        outcome["throughput"], abs=0.01
    )
    assert outcome["latency_ms"]["count"] == 16
    assert check_logs(directory, 1, 0) == {"operations": {"successful": 16, "failed": 0}, "problems": []}
    assert outcome["properties"] == {"metadatacache.enabled": "false"}


def test_failed_operations_do_not_stop_the_utility_but_invalidate_the_run(directory: Path) -> None:
    run(directory, "stat", "/a", "/missing")
    assert check_logs(directory, 1, 1) == {
        "operations": {"successful": 8, "failed": 8},
        "problems": ["8 of 16 operations failed (50%), which is above the limit of 1%"],
    }


def test_the_workload_logs_its_throughput_and_writes_latencies_by_operation(directory: Path) -> None:
    workload = "interleaved.bm.duration: 2000\ninterleaved.read.files.percentage: 100\n"
    workload += "interleaved.bm.iat.distribution: PARETO\n"
    (directory / "workload.yaml").write_text(workload, encoding="utf-8")
    run(directory, "random_workload")
    assert load_of_vm(lines_of(directory / "leader.log"))[0].completed > 0
    assert "READ.txt" in {file.name for file in directory.glob("random_workload_data/*/*")}
    samples = sum(len(file.read_bytes().splitlines()) for file in directory.glob("random_workload_data/*/*"))
    assert check_logs(directory, 0, 0) == {"operations": {"successful": samples, "failed": 0}, "problems": []}


def test_failed_operations_invalidate_a_run_of_the_workload(directory: Path) -> None:
    workload = "interleaved.bm.duration: 2000\ninterleaved.read.files.percentage: 100\nbase.dir: /missing\n"
    (directory / "workload.yaml").write_text(workload, encoding="utf-8")
    run(directory, "random_workload")
    found = check_logs(directory, 0, 1)
    assert min(found["operations"].values()) > 0, found
    assert len(found["problems"]) == 1, found
