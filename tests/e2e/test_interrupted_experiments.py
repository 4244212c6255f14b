"""An experiment that is killed, or whose terminal is closed, is resumed or abandoned, and restores the deployment."""

from __future__ import annotations

import json
import re
import shlex

import pytest

from tests.e2e.aws.scaling import NAMENODES, group_sizes, running
from tests.e2e.harness.journals import failing
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import terminal
from tests.e2e.services.drivers import DRIVER, HOPSFS_DRIVER, driver_properties, hadoop_properties, on_driver
from tests.e2e.services.experiments import (
    EXPERIMENT,
    FEW_FILES,
    LAMBDAFS_ALONE,
    MEASURING,
    ONE_SHORT_RUN,
    SHORT_WRITE,
    has_figure,
    results,
    save_experiment,
    table,
)
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

CACHE = "serverless.metadatacache.enabled"
CTRL_C = "\x03"
STEP_SECONDS = 1200


@pytest.fixture(scope="module")
def site(measured):
    return measured


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


def manifests(site, name):
    """The time at which each run's manifest was written."""
    return {path: path.stat().st_mtime_ns for path in results(site, name).glob("runs/*/manifest.json")}


def caches(platform):
    """Whether λFS's NameNodes are configured with the cache, and whether they were started with it."""
    return platform.namenode_properties()[CACHE] == "true", "lambdafs.cluster/cache" in json.dumps(platform.actions())


def test_an_interrupted_experiment_restores_the_release_of_openwhisk(site, platform):
    def millicpus():
        invoker = json.dumps(platform.kubectl("get", "statefulset", "owdev-invoker")["spec"])
        return re.findall(r"max-millicpus='(\d+)'", invoker)

    setting = "eks_openwhisk_namenode_millicpus"
    too_large = save_experiment(site, "large", f"{LAMBDAFS_ALONE}{SHORT_WRITE}axis: {{{setting}: [7000, 500]}}\n")
    wanted = save_experiment(site, "cpu", f"{LAMBDAFS_ALONE}{SHORT_WRITE}axis: {{{setting}: [1500, 500]}}\n")
    revisions = platform.revisions()
    site.play(EXPERIMENT, *too_large).failed("7000 millicores", "lambdafs_eks_invoker_count")
    site.play(EXPERIMENT, *wanted, "-e", f"{setting}=1000").failed(setting, " -e")
    assert platform.revisions() == revisions
    # Each value has one run
    assert site.play_until_task(EXPERIMENT, 2, 0, *wanted, task=Task("Record the start time"))
    assert millicpus() == ["500"]
    done = manifests(site, "cpu")
    (unfinished,) = site.report()["unfinished"]
    assert "λFS" in unfinished["state"]
    assert "VM" not in unfinished["state"]
    site.play("playbooks/verify.yml").rejected("λFS", "experiment_file=cpu.yml")
    site.play("playbooks/scale.yml", "--check").succeeded()
    assert caches(platform) == (True, True)
    refusal = site.play("playbooks/benchmark.yml", "-e", "benchmark_name=write").failed("experiment_file=cpu.yml")
    assert caches(platform) == (False, False)
    assert "benchmark_name" not in refusal.errors
    assert millicpus() == ["1000"]
    site.play(EXPERIMENT, *wanted).succeeded()
    assert manifests(site, "cpu").items() > done.items()
    assert len(manifests(site, "cpu")) == len(done) + 1
    assert millicpus() == ["1000"]
    assert [row["axis_value"] for row in table(site, "cpu")] == ["500", "1500"]


@failing("lambdafs-benchmark-*")
def test_an_interrupted_experiment_is_resumed_and_plotted(site):
    """Two systems and two numbers of clients; the kill is in λFS's second measured run."""
    wanted = save_experiment(site, "small", f"clients: [1, 2]\noperations: [stat]\n{ONE_SHORT_RUN}{FEW_FILES}")
    assert site.play_until_task(EXPERIMENT, 4, 0.5, *wanted, task=Task("Start the followers"))
    done = manifests(site, "small")
    assert len(done) == 3
    mine = "/benchmark/experiment.lambdafs/mine"
    on_driver(site, f"hdfs dfs -touchz {mine}")
    site.play(EXPERIMENT, *wanted).failed(mine)
    assert group_sizes(site) == [0, 0, 0]
    on_driver(site, f"hdfs dfs -rm {mine}")
    resumed = site.play(EXPERIMENT, *wanted).succeeded()
    assert "3 of 4" in resumed.of_task(Task("Report the remaining runs, duration and cost"))
    assert manifests(site, "small").items() > done.items()
    assert group_sizes(site) == [0, 0, 0]
    rows = table(site, "small")
    found = [(row["system"], row["clients"]) for row in rows]
    assert found == [(system, clients) for system in ("lambdafs", "hopsfs") for clients in "12"]
    assert all(float(row["throughput_ops_per_s"]) > 0 and float(row["latency_p99_ms"]) > 0 for row in rows)
    assert {(row["failed_ops"], row["warmup_trials"], row["caveat"]) for row in rows} == {("0", "1", "emulated lab")}
    assert all(float(row["lifetime_usd_per_million_ops"]) >= float(row["use_usd_per_million_ops"]) for row in rows)
    assert len({(row["system"], row["namespace_inodes"]) for row in rows}) == 2
    assert has_figure(site, "small")
    site.play(EXPERIMENT, *wanted).unchanged()


@failing("lambdafs-benchmark-*")
def test_a_closed_terminal_and_ctrl_c_turn_the_caches_off_and_one_command_abandons(site, platform, tmp_path):
    content = f"systems: [lambdafs, hopsfs_cache]\nclients: 0\n{SHORT_WRITE}".replace(
        "prepare: {", "prepare: {subtree_root: /elsewhere, "
    )
    command = shlex.join(site.command(EXPERIMENT, *save_experiment(site, "abandoned", content)))
    log, before = tmp_path / "log", (driver_properties(site), driver_properties(site, HOPSFS_DRIVER))
    environment = site.environment | {"ANSIBLE_LOG_PATH": str(log)}

    def start(type_in, runs):
        log.write_text("", encoding="utf-8")
        type_in(command)
        wait_for(lambda: log.read_text(encoding="utf-8").count(MEASURING.name) >= runs, "the run", STEP_SECONDS, 0.1)
        assert caches(platform) == (True, True)

    def await_end():
        wait_for(lambda: not (site.state / "lock").read_text(encoding="utf-8"), "the lock's release", STEP_SECONDS)

    def hopsfs_caches():
        (vm,) = running(site, Component=NAMENODES)
        started_with = site.ssh(
            (vm["InstanceId"], vm["PrivateIpAddress"]), "sudo cat /run/hopsfs-namenode/hdfs-site.xml"
        )
        return hadoop_properties(started_with)["metadatacache.enabled"] == "true"

    def left():
        units = "systemctl list-units --all --plain --no-legend 'lambdafs-benchmark-*'"
        script = f"{units}; ls -d /var/tmp/lambdafs-* /run/lambdafs-benchmark-* 2>/dev/null; exit 0"
        return "".join(site.ssh(site.instance(vm), script) for vm in (DRIVER, HOPSFS_DRIVER, "ndb-manager-node-0"))

    with terminal(site.checkout, environment) as type_in:
        start(type_in, 1)
    await_end()
    assert caches(platform) == (False, False)
    with terminal(site.checkout, environment) as type_in:
        start(type_in, 2)
        assert hopsfs_caches()
        type_in(CTRL_C)
        await_end()
    assert (caches(platform), hopsfs_caches(), group_sizes(site)) == ((False, False), False, [0, 0, 1])
    assert "lambdafs-benchmark" in left()
    assert "experiment.hopsfs" in on_driver(site, "hdfs dfs -ls /elsewhere", HOPSFS_DRIVER)

    done = manifests(site, "abandoned")
    (site.checkout / "abandoned.yml").unlink()
    site.shell("ansible-playbook playbooks/experiment.yml --tags abandon").succeeded()
    assert (group_sizes(site), site.report()["unfinished"]) == ([0, 0, 0], [])
    assert re.findall(r"lambdafs-(?:benchmark|variants)\S*", left()) == []
    assert "elsewhere" not in on_driver(site, "hdfs dfs -ls /")
    assert (driver_properties(site), driver_properties(site, HOPSFS_DRIVER)) == before
    assert (manifests(site, "abandoned"), len(done)) == (done, 1)
    site.play(EXPERIMENT, "--tags", "abandon").unchanged()
