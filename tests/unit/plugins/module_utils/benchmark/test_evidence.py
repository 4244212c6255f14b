"""What makes a run invalid, and what is only reported."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark import release_queries
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.evidence import Evidence
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.readiness import benchmark_host_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError

from tests.unit.plugins.module_utils.benchmark.test_logs import trial

HOST = {"item": "driver", "checksum": "a", "program_checksum": "b", "classes": {}, "units": [], "facts": {}}
HOST |= {"java": "8", "hadoop": ["3"], "versions": {"ndb": "9.7.4"}}
QUERIED = {"queue": {"queues": {}}, "cpu": {"pods": {}}, "pods": {"has_cache": True, "stayed_pending": []}}
FOUND = {
    "hosts": [HOST],
    "collected": [{"outcome": {"phase": "ended", "problems": []}}],
    "samples": [],
    "before": QUERIED,
    "after": QUERIED,
    "journals": [],
    "begin": "2027-01-05T120000Z",
}


def judged(directory, limit=5, done="THROUGHPUT", followers=0, **changes):
    """The manifest's entries and the notices of a run in which 5% of the operations failed."""
    (directory / "leader.log").write_text(f"{trial(95, 5)}throughput (ops/sec), cache hits\n9 1 1\n", encoding="utf-8")
    facts = {"system": "lambdafs", "versions": {}, "plan": {"done": done, "warmup_trials": 0, "followers": followers}}
    evidence = Evidence(**FOUND | changes)
    found = evidence.completed(facts, directory, limit, {"namenodes": ["nn"]}, {"nn": {}})
    return found, evidence.notices(bool(done))


@pytest.mark.parametrize(
    ("changes", "named"),
    [
        ({"limit": 4}, "5 of 100"),
        ({"collected": [{}]}, "not started"),
        ({"collected": [{"outcome": {"phase": "ended", "problems": ["reported"]}}]}, "reported"),
        ({"followers": 1}, "1 of 2 VMs"),
        ({"samples": [{"item": "nn", "unreachable": True}]}, "NameNode nn"),
        ({"before": {"msg": "401"}}, "401"),
        ({"after": QUERIED | {"queue": {"msg": "401"}}}, "401"),
        ({"after": QUERIED | {"pods": {"stayed_pending": ["wsk-1"]}}}, "wsk-1"),
    ],
)
def test_each_kind_of_evidence_can_invalidate_a_run(tmp_path, changes, named):
    (problem,) = judged(tmp_path, **changes)[0]["outcome"]["problems"]
    assert named in problem


def test_a_run_is_valid_without_its_cpu_use_and_its_namenodes_logs(tmp_path):
    after = QUERIED | {"cpu": {"msg": "no metrics"}, "logs": {"msg": "no logs"}}
    found, (cpu, logs) = judged(tmp_path, after=after, journals=[{"item": "nn", "msg": "no journal"}])
    assert (found["outcome"]["problems"], found["namenode_cache"]) == ([], True)
    assert cpu.endswith(": no metrics")
    assert logs.endswith(": no logs; no journal")
    assert judged(tmp_path)[1] == []


def test_a_run_has_the_live_versions(tmp_path):
    found, _notices = judged(tmp_path, after=QUERIED | {"pods": QUERIED["pods"] | {"images": ["java8action:1"]}})
    assert found["versions"] == {"ndb": "9.7.4", "namenode_images": ["java8action:1"], "java": ["8"], "hadoop": ["3"]}


def test_a_preparation_needs_no_answer_from_kubernetes(tmp_path):
    found, notices = judged(tmp_path, done="", before={"skipped": True}, after={"msg": "401"})
    assert (found["outcome"]["problems"], found["cpu_percent"], len(notices)) == ([], {}, 1)


@pytest.mark.parametrize("error", [KubernetesError("401"), KeyError("401")])
def test_a_failed_query_does_not_prevent_the_next(monkeypatch, error):
    monkeypatch.setattr(release_queries, "cpu_times", Mock(side_effect=error))
    given = {"queries": ["cpu", "queue"], "after": 0, "timeout": 1}
    found = release_queries.query_release(Mock(select=Mock(return_value=[])), given)
    assert "401" in found["cpu"]["msg"]
    assert found["queue"] == {"queues": {}}


@pytest.mark.parametrize(
    ("follower", "named"),
    [
        ({"item": "i-1", "unreachable": True}, "i-1 cannot be reached"),
        (HOST | {"item": "i-1", "program_checksum": ""}, "/utility.jar is not on i-1"),
        (HOST | {"item": "i-1", "checksum": "c"}, "c on i-1"),
        (HOST | {"item": "i-1", "units": [{"name": "one", "state": "running", "since": "noon"}]}, "one on i-1 since"),
    ],
)
def test_a_vm_that_is_not_ready_is_named(follower, named):
    assert benchmark_host_problems([HOST], "/utility.jar", {}, True) == []
    (problem,) = benchmark_host_problems([HOST, follower], "/utility.jar", {}, True)
    assert named in problem
