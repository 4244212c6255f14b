"""Stored runs count only if their logs show that they ran as asked."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.output import read_trial
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results

from tests.unit.plugins.module_utils.benchmark.test_logs import PREFIX, trial
from tests.unit.plugins.module_utils.experiment.test_report import LATENCY, LOG, change_manifests, measured

ENDED = "Randomly-generated workload ended after 34507 ms."
TIMED_OUT = "Timed-out waiting for workload after 70000 milliseconds.\n4 workers failed to complete successfully."


def stored(tmp_path, leader, follower, operation="random_workload", **outcome):
    """A run on two VMs that release 0.4.0 accepted."""
    text = f"systems: lambdafs\nclients: 1\nrepetitions: 1\noperations: {operation}"
    directory = measured(tmp_path / "one", text, **{"operations": {}, "latency_ms": LATENCY, **outcome})
    change_manifests(
        directory,
        plan={"done": "THROUGHPUT", "saving": ["-12", "all"], "followers": 1, "warmup_trials": 0},
        workload={"interleaved.bm.duration": "35000"} if operation == "random_workload" else {},
    )
    (directory / "runs/run-000/leader.log").write_text(f"{PREFIX}{leader}\n{LOG.format(throughput=9)}", "utf-8")
    if follower is not None:
        (directory / "runs/run-000/follower-a.log").write_text(f"{PREFIX}{follower}\n", "utf-8")
    return directory


def problems(directory):
    return "; ".join(read_results(directory)[0].problems)


@pytest.mark.parametrize("end", [ENDED, "Finished randomly-generated workload in 36900 ms."])
def test_a_complete_workload_of_either_branch_is_valid(tmp_path, end):
    assert not problems(stored(tmp_path, f"{end}\nResult queue contains 1 distributed results.", end))


@pytest.mark.parametrize(
    ("leader", "follower", "problem"),
    [
        (TIMED_OUT, ENDED, 'leader.log has "Timed-out waiting for workload after 70000'),
        (ENDED, TIMED_OUT, 'follower-a.log has "Timed-out'),
        (ENDED, "", "follower-a.log does not show the end"),
        (ENDED, None, "logs of 1 of 2 VMs"),
        (ENDED, "Finished randomly-generated workload in 60000 ms.", "took 60 s, expected 35 s"),
        ("Randomly-generated workload ended after 20000 ms.", ENDED, "took 20 s, expected 35 s"),
        (f"{ENDED}\nThere are no distributed results in the queue.", ENDED, "results of 0 of 1 followers"),
        (f"{ENDED}\nResult queue contains 0 distributed results.", ENDED, "results of 0 of 1 followers"),
    ],
)
def test_an_incomplete_workload_is_invalid(tmp_path, leader, follower, problem):
    assert problem in problems(stored(tmp_path, leader, follower))


def test_missing_latencies_are_not_0_and_invalidate_the_run(tmp_path):
    assert read_trial(["12.5", "0", "0", "0", "NaN", "NaN", "0", "70"]).latency_ms is None
    assert "no latencies" in problems(stored(tmp_path, ENDED, ENDED, latency_ms={}))


def test_every_vm_that_generates_load_finishes_every_trial(tmp_path):
    directory = stored(tmp_path, "", trial(8, 0), "write")
    assert "leader.log shows 0 of 1 trials" in problems(directory)
    change_manifests(directory, config={"commanderExecutesToo": False})
    assert not problems(directory)


def test_kills_and_namenodes_after_the_duration_do_not_count(tmp_path):
    kills = [{"second": second, "confirmed": True} for second in (17.5, 35.0)]
    (row,), _ = report_of([stored(tmp_path, ENDED, ENDED, kills=kills, live_namenodes=[2] * 35 + [0, 0])])
    assert (row.killed_namenodes, row.live_namenodes) == (1, 2)
