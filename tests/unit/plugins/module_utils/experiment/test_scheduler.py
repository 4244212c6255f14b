"""Experiments with and without OpenWhisk's scheduler."""

from __future__ import annotations

import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results

from tests.unit.plugins.module_utils.experiment.test_report import ONE_RUN, change_manifests, measured


def plan(directory, scheduler, results):
    definition = read_definition(directory)
    definition["deployment"]["scheduler"] = scheduler
    return plan_of(definition, results)["systems"]


@pytest.mark.parametrize(("settings", "was_on"), [({}, True), ({"eks_openwhisk_scheduler": "false"}, False)])
def test_a_stored_run_of_lambdafs_counts_only_for_its_own_mode(tmp_path, settings, was_on):
    directory = measured(tmp_path / "one", ONE_RUN)
    change_manifests(directory, settings=settings)
    assert [row.scheduler for row in report_of([directory])[0]] == [was_on, None]
    for scheduler, left in ((was_on, []), (not was_on, ["lambdafs"])):
        assert [
            name for name, part in plan(directory, scheduler, read_results(directory)).items() if part["sizes"]
        ] == left


def test_each_mode_is_a_series(tmp_path):
    directory, other = (measured(tmp_path / name / "one", f"{ONE_RUN}systems: lambdafs") for name in "ab")
    change_manifests(other, labels=plan(other, False, [])["lambdafs"]["sizes"][0]["runs"][-1]["labels"])
    shutil.move(other / "runs/run-000", directory / "runs/run-001")
    names = [text.get_text() for text in figure_of(report_of([directory])[0]).legends[0].texts]
    assert [name.rpartition(", ")[2] for name in names] == ["with scheduler", "without scheduler"]


def test_the_auto_scaling_limit_turns_the_scheduler_on(tmp_path):
    limit = "eks_openwhisk_concurrent_invocations"
    directory = measured(tmp_path / "one", f"{ONE_RUN}systems: lambdafs\naxis: {{{limit}: 4}}")
    (off,), (on,) = (plan(directory, scheduler, [])["lambdafs"]["sizes"] for scheduler in (False, True))
    assert on["variables"] == {limit: 4, "eks_openwhisk_pause_grace": "24 hours"}
    assert off["variables"] == on["variables"] | {"eks_openwhisk_scheduler": True}
    assert off["runs"] == on["runs"]
