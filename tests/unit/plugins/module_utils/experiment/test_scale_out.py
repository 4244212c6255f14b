"""The key scale_out, with which λFS adds NameNodes under load."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import plan_of

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_file import problems
from tests.unit.roles.role_templates import Roles

CONCURRENCY, POOL = "eks_openwhisk_namenode_concurrency", "eks_openwhisk_pool_memory_mb"
BASE = "clients: 1\noperations: reads_v2\nscale_out: true\n"
PAPER_NAMENODE_MB = 20000


def points(text, system="lambdafs", scheduler=False):
    deployment = {"scheduler": scheduler, "tuning": {CONCURRENCY: 22}}
    return plan_of(read_experiment(text.encode(), "x.yml") | {"deployment": deployment}, [])["systems"][system]["sizes"]


def test_each_point_starts_from_one_namenode_per_deployment_in_a_pool_that_evicts_none():
    found = points(BASE + "axis: {threads: [1, 2]}")
    assert len(found) == 2
    for point in found:
        assert point["reconfigure"] and point["starts_namenodes"]
        assert point["variables"][CONCURRENCY] == 4 and point["variables"][POOL] >= 1000 * PAPER_NAMENODE_MB
        labeled = {name: str(value) for name, value in point["variables"].items()}
        assert all(run["labels"]["tuning"] == labeled for run in point["runs"])


def test_an_axis_sets_the_concurrency():
    found = points(BASE + f"systems: lambdafs\naxis: {{{CONCURRENCY}: [8, 16]}}")
    assert [(point["variables"][CONCURRENCY], POOL in point["variables"]) for point in found] == [(16, True), (8, True)]


@pytest.mark.parametrize(
    ("text", "system", "scheduler"),
    [
        (BASE, "hopsfs", False),
        (BASE, "lambdafs", True),
        (BASE.replace("true", "false"), "lambdafs", False),
        (BASE + "systems: lambdafs\naxis: {eks_openwhisk_concurrent_invocations: [4]}", "lambdafs", False),
    ],
)
def test_it_changes_neither_hopsfs_nor_a_run_with_the_scheduler(text, system, scheduler):
    assert points(text, system, scheduler) == points(text.replace("scale_out", "# "), system, scheduler)


def test_text_is_rejected():
    assert "scale_out" in str(problems(BASE.replace("true", "'no'")))


@pytest.mark.parametrize("name", ["clients", "mixed", "operations", "threads"])
def test_the_comparisons_with_hopsfs_at_the_size_of_the_paper_scale_out(name):
    text = (ROOT / f"roles/experiment/files/{name}-paper.yml").read_text(encoding="utf-8")
    assert all(point["variables"][CONCURRENCY] == 4 for point in points(text))


@pytest.mark.parametrize(("pool", "restarted"), [(0, ["owdev-invoker"]), (9000, ["owdev-controller", "owdev-invoker"])])
def test_the_controller_forgets_the_requests_to_namenodes_that_no_node_had_room_for(pool, restarted):
    role = Roles("settings", "eks_openwhisk", _eks_openwhisk_capacity={"pool_memory_mb": 8192}, **{POOL: pool})
    assert role.value("__eks_openwhisk_restarting") == restarted
