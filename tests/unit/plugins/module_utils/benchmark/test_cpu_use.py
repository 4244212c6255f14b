"""The CPU use of a benchmark's tiers."""

import subprocess
import sys
from time import time
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.cpu_sampler import PROGRAM, cpu_use_in
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.cpu_use import cpu_facts
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.pod_cpu import cpu_times

# Three trials of 0.5 s
TRIALS = [[start, start + 0.5] for start in (10.75, 16.25, 21.75)]


def facts(tiers, percents, pods=(None, None), periods=TRIALS, seconds=1.2):
    samples = [{"item": host, "percent": one, "sampled_seconds": seconds, "vcpus": 4} for host, one in percents.items()]
    hostvars = {host: {"private_ip_address": f"address of {host}"} for hosts in tiers.values() for host in hosts}
    return cpu_facts({"namenodes": [], **tiers}, [*samples, {"item": "lost"}], pods, periods, hostvars)


def test_the_sampler_runs_as_a_program():
    began = time()
    text = subprocess.check_output([sys.executable, "-I", "-S", "-c", PROGRAM, "1"], text=True)
    assert len(text.splitlines()) == 10
    assert 0 <= cpu_use_in(text, [[began, time()]])["percent"] <= 100


def test_a_vm_that_is_busy_only_during_short_trials_is_at_100_percent():
    def busy_ticks(moment):
        return round(100 * sum(min(max(moment - start, 0), end - start) for start, end in TRIALS))

    lines = (
        f"{tick / 100} {busy_ticks(tick / 100)} 0 0 {tick - busy_ticks(tick / 100)} 0 0 0 0\n"
        for tick in range(0, 3000, 10)
    )
    text = "".join(lines) + "30.0 3"
    assert cpu_use_in(text, TRIALS) == {"percent": 100, "sampled_seconds": 1.2}
    assert cpu_use_in(text, [[10.75, 10.85]]) == {"percent": None, "sampled_seconds": 0}


def test_a_tier_has_the_use_of_its_busiest_member():
    percents = dict.fromkeys("abc", 20) | {"d": 95}
    assert facts({"namenodes": [*"abcd"], "ndb": ["a"]}, percents)["cpu_percent"] == {"namenodes": 95, "ndb": 20}


def test_a_member_without_samples_leaves_only_saturation_certain():
    found = facts({"clients": ["a", "lost"], "ndb": ["b", "lost"]}, {"a": 90, "b": 20})
    assert found["cpu_percent"] == {"clients": 90}
    brief = facts({"clients": ["a"]}, {"a": 90}, seconds=0.4)
    assert (brief["cpu_percent"], brief["cpu_sampled_seconds"]) == ({}, {"clients": 0.4})


def pod(seconds, moment):
    return {"cores": 2, "seconds": 2 * seconds, "time": moment}


@pytest.mark.parametrize(
    ("periods", "after", "percent"),
    [
        (TRIALS, {"a": pod(1.92, 30)}, None),  # 30% in the trials, and a little around them
        ([[5, 305]], {"a": pod(90, 320)}, 30),
        ([[5, 305]], {"a": pod(305, 320)}, 95),
        ([[5, 305]], {"a": pod(260, 320)}, None),  # between 80% and 87%
        ([[5, 305]], {"a": pod(90, 290)}, None),  # an outdated counter
        ([[5, 305]], {"a": pod(90, 320), "b": {"cores": 2}}, None),  # a pod without one
        ([[5, 305]], {"b": pod(90, 320)}, None),  # a pod has ended
        ([], {"a": pod(90, 320)}, None),
    ],
)
def test_pods_have_a_value_only_if_it_holds_whatever_they_did_around_the_trials(periods, after, percent):
    assert facts({}, {}, ({"a": pod(0, 0)}, after), periods)["cpu_percent"].get("namenodes") == percent


def test_the_vcpus_of_hopsfs_and_the_tiers_that_share_a_host_are_recorded():
    hopsfs = facts({"clients": ["a"], "namenodes": ["b", "c"], "ndb": ["b", "c"]}, dict.fromkeys("abc", 1))
    assert (hopsfs["namenode_vcpus"], hopsfs["shared_hosts"]) == (8, [["namenodes", "ndb"]])
    lambdafs = facts({"clients": ["a"], "ndb": ["b"]}, {}, (None, {"pod": {"node_address": "address of a"}}))
    assert (lambdafs["namenode_vcpus"], lambdafs["shared_hosts"]) == (None, [["clients", "namenodes"]])


def test_the_cpu_time_of_a_pod_is_awaited_until_it_covers_the_run():
    spec = {"nodeName": "node", "containers": [{"resources": {"limits": {"cpu": "550m"}}}]}
    status = {"phase": "Running", "hostIP": "10.0.0.1"}
    pods = [{"metadata": {"name": name}, "spec": spec, "status": status} for name in ("wsk-0", "wsk-1")]
    line = 'container_cpu_usage_seconds_total{container="user-action",namespace="openwhisk",pod="wsk-0"} %s\n'
    answers = iter([line % "1.5 99000", line % "2.5e+01 101000"])
    release = SimpleNamespace(name="owdev", select=lambda *_: pods, read=lambda _path: next(answers).encode())
    known = {"cores": 0.55, "node_address": "10.0.0.1"}
    assert cpu_times(release, 100, 10) == {"wsk-0": {**known, "seconds": 25, "time": 101}, "wsk-1": known}
