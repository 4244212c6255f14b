"""An experiment that changes the deployment and injects faults leaves it as it was."""

from __future__ import annotations

import json
from contextlib import nullcontext

import pytest

from tests.e2e.harness.faults import play_with_fault
from tests.e2e.harness.result import Task
from tests.e2e.services.drivers import driver_properties, on_driver
from tests.e2e.services.experiments import (
    EXPERIMENT,
    LAMBDAFS_ALONE,
    results,
    save_experiment,
    table,
)
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

FAULTS = """\
repetitions: 1
warmups: 0
axis: {serverless.task.maxcachesize: 1234}
operations:
  random_workload: {workload_threads: 2, workload_duration_ms: 30000, workload_kill_interval: 15}
"""


@pytest.fixture(scope="module")
def site(measured):
    return measured


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def test_an_experiment_changes_a_setting_kills_namenodes_and_restores_the_deployment(site, platform):
    wanted = save_experiment(site, "faults", LAMBDAFS_ALONE + FAULTS)
    unset = "serverless.task.maxcachesize"
    before, versions, during = (platform.namenode_properties(), driver_properties(site)), platform.versions(), []
    assert unset not in before[0] | before[1]

    def observe(_pid):
        during.append(platform.namenode_properties().get(unset))
        return nullcontext()

    play_with_fault(site, Task("Record the start time"), observe, EXPERIMENT, *wanted).succeeded()
    assert during == ["1234"]
    (row,) = table(site, "faults")
    assert (row["axis"], row["axis_value"]) == (unset, "1234")
    manifest = json.loads((results(site, "faults") / "runs" / row["run"] / "manifest.json").read_text(encoding="utf-8"))
    assert manifest["outcome"]["properties"][unset] == "1234"  # as the client read it
    (kill,) = manifest["outcome"]["kills"]  # the second would be due at the end
    assert kill["left_second"] > kill["second"]
    assert len(manifest["outcome"]["live_namenodes"]) == 30
    timeline = table(site, "faults", "timeline.csv")
    first_kill = [second["killed_namenodes"] for second in timeline].index("1")
    assert sum(float(second["throughput_ops_per_s"]) for second in timeline[first_kill + 1 :]) > 0
    assert "lambdafs-kill-" in (results(site, "faults") / "timeline.svg").read_text(encoding="utf-8")
    assert (platform.namenode_properties(), driver_properties(site)) == before
    assert unset not in on_driver(site, "cat $HADOOP_CONF_DIR/core-site.xml")
    assert platform.versions() != versions
