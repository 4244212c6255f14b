"""The CPU use of a benchmark's tiers."""

import subprocess
import sys
from time import time
from types import SimpleNamespace

from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_sampler import PROGRAM, busy_percent
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._cpu_use import cpu_use, sampled_vms
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._pod_cpu import cpu_times

TIERS = {"clients": ["driver", "client"], "namenodes": [], "ndb": ["data"], "zookeeper": ["lost"]}


def test_the_sampler_runs_as_a_program():
    began = time()
    text = subprocess.check_output([sys.executable, "-I", "-S", "-c", PROGRAM, "2"], text=True)
    (percent,) = busy_percent(text, [began, time()])
    assert 0 <= percent <= 100


def test_only_the_seconds_of_the_measurement_count():
    ticks = [(0, 0), (100, 0), (125, 75), (215, 85), (215, 185)]
    text = "".join(f"{second}.0 {user} 0 0 {idle} 0 0 0 0\n" for second, (user, idle) in enumerate(ticks)) + "5.0 3"
    assert busy_percent(text, [1.5, 2.5]) == [25, 90]
    assert busy_percent(text, [1.5]) == []


def test_a_tier_has_the_use_of_its_busiest_member_while_the_trials_ran(tmp_path):
    rows = "".join(f"10.0 1 1 0.5 1.0 1.0 1.0 {seconds}\n" for seconds in (8.0, 1.0, 1.0))
    (tmp_path / "leader.log").write_text(f"throughput (ops/sec), cache hits\n{rows}", encoding="utf-8")
    percents = {"driver": [90, 0, 0, 100], "client": [50, 50, 50, 50], "data": [10, 2, 2, 30]}
    samples = [{"item": host, "percent": percent} for host, percent in percents.items()] + [{"item": "lost"}]
    before, after = (
        {"warm": {"seconds": 100}},
        {"warm": {"seconds": 112, "cores": 3}, "new": {"seconds": 3, "cores": 3}},
    )
    assert cpu_use(TIERS, samples, [before, after], str(tmp_path), 1) == {"clients": 95, "namenodes": 40, "ndb": 20}
    assert "namenodes" not in cpu_use(TIERS, samples, [None, after], str(tmp_path), 1)


def test_the_number_of_sampled_vms_does_not_grow_with_a_tier():
    assert sampled_vms({"clients": [*"abcdefgh"], "ndb": [*"az"]}) == [*"abcz"]


def test_the_cpu_time_of_a_pod_is_awaited_until_it_covers_the_run():
    container = {"resources": {"limits": {"cpu": "550m"}}}
    pod = {
        "metadata": {"name": "wsk-0"},
        "spec": {"nodeName": "node", "containers": [container]},
        "status": {"phase": "Running"},
    }
    line = 'container_cpu_usage_seconds_total{container="user-action",namespace="openwhisk",pod="wsk-0"} %s\n'
    answers = iter([line % "1.5 99000", line % "2.5e+01 101000"])
    release = SimpleNamespace(name="owdev", select=lambda *_: [pod], read=lambda _path: next(answers).encode())
    assert cpu_times(release, 100, 10) == {"wsk-0": {"cores": 0.55, "seconds": 25, "time": 101}}
