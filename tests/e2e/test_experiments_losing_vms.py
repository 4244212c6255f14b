"""An experiment whose driver or client drops out continues or says how to, and leaves no VM running."""

from __future__ import annotations

import re
from contextlib import nullcontext

import pytest

from tests.e2e.aws.scaling import HOPSFS_CLIENTS, group_sizes, identities, running
from tests.e2e.harness.faults import outage, play_with_fault, unreachable
from tests.e2e.harness.journals import failing
from tests.e2e.harness.result import Task
from tests.e2e.harness.site import COMPLETE_DEPLOYMENTS
from tests.e2e.services.backups import follow_advice
from tests.e2e.services.drivers import DRIVER, HOPSFS_DRIVER
from tests.e2e.services.experiments import (
    EXPERIMENT,
    FEW_FILES,
    MEASURING,
    ONE_SHORT_RUN,
    SHORT_WRITE,
    has_figure,
    save_experiment,
    table,
)
from tests.e2e.services.openwhisk import Platform, action_names

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def site(measured):
    return measured


@pytest.fixture(scope="module")
def platform(site):
    return Platform(site)


@failing("lambdafs-benchmark-*")
def test_a_failed_experiment_of_hopsfs_alone_reports_its_vms_and_the_printed_command_finishes_it(site):
    runs = "operations: [write]\naxis: {threads: 3}\n" + ONE_SHORT_RUN.replace("threads: 2, ", "")
    wanted = save_experiment(site, "baseline", f"systems: [hopsfs]\nclients: 1\n{runs}{FEW_FILES}")

    def report_after_the_loss_of_the_driver(task, *arguments):
        lost = play_with_fault(site, task, lambda _pid: unreachable(site, HOPSFS_DRIVER), EXPERIMENT, *arguments)
        return lost.failed(HOPSFS_DRIVER).cost_report

    report = report_after_the_loss_of_the_driver(Task("Apply the new group sizes"), *wanted)
    assert group_sizes(site) == [0, 1, 1]
    assert re.search(r"HopsFS clients +\$\d", report), report
    assert report_after_the_loss_of_the_driver(MEASURING, *wanted, "-e", "lambdafs_ssh_timeout=30")
    assert group_sizes(site) == [0, 0, 0], "a run that fails while it measures removes its VMs"
    (command,) = [line for line in report.splitlines() if EXPERIMENT in line]
    follow_advice(site, command).succeeded()
    (row,) = table(site, "baseline")
    assert (row["system"], row["clients"], row["axis_value"]) == ("hopsfs", "1", "3")
    assert has_figure(site, "baseline")
    assert group_sizes(site) == [0, 0, 0]


@failing("lambdafs-benchmark-*")
def test_a_series_whose_driver_drops_out_with_a_terminated_client_continues(site):
    """Ansible treats the driver as unreachable if a task that it delegates cannot connect."""
    wanted = save_experiment(site, "lost", f"systems: hopsfs\nclients: 1\n{SHORT_WRITE}")

    def terminate(_pid):
        (client,) = identities(running(site, Component=HOPSFS_CLIENTS))
        site.client("ec2").terminate_instances(InstanceIds=[client])
        return nullcontext()

    arguments = (*wanted, "-e", "lambdafs_ssh_timeout=20")
    result = play_with_fault(site, Task("Record the start time"), terminate, EXPERIMENT, *arguments).succeeded()
    assert re.search(rf"{HOPSFS_DRIVER} +:.*unreachable=1", result.output)
    assert len(table(site, "lost")) == 1
    assert group_sizes(site) == [0, 0, 0]
    assert "$" not in result.cost_report


@pytest.mark.parametrize(
    ("system", "driver", "content", "values"),
    [
        ("lambdafs", DRIVER, "namenode_deployments: [2]\noperations: {mkdir: {spread: same}}", ["2"]),
        ("hopsfs_cache", HOPSFS_DRIVER, "axis: {hopsfs_namenodes: [1, 2]}\noperations: [reads_v2]", ["1", "2"]),
    ],
    ids=["lambdafs", "hopsfs_cache"],
)
def test_an_experiment_varies_the_namenodes_and_survives_an_outage(site, platform, system, driver, content, values):
    wanted = save_experiment(
        site, "namenodes-" + system, f"systems: {system}\nclients: 0\n{content}\n{ONE_SHORT_RUN}{FEW_FILES}"
    )
    result = play_with_fault(site, MEASURING, lambda _pid: outage(site, driver), EXPERIMENT, *wanted).succeeded()
    assert not result.of_task(Task("Retry the benchmark"))
    rows = table(site, "namenodes-" + system)
    assert [row["axis_value"] for row in rows if float(row["throughput_ops_per_s"]) > 0] == values
    assert (set(platform.actions()), group_sizes(site)) == (action_names(COMPLETE_DEPLOYMENTS), [0, 0, 0])
