"""The key scale_out, and the room that the included experiments have for NameNodes."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import room_for_actions

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_file import problems
from tests.unit.plugins.module_utils.openwhisk.test_capacity import instance
from tests.unit.plugins.module_utils.openwhisk.test_capacity_plan import limits, plan
from tests.unit.roles.role_templates import Roles

BASE = "clients: 1\noperations: reads_v2\nscale_out: true\n"
INSTANCES = {"r5.4xlarge": instance(16, 128, 8, 30), "r5.2xlarge": instance(8, 64, 4, 15)}
INCLUDED = sorted(
    path
    for path in ROOT.glob("roles/experiment/files/*.yml")
    if "lambdafs" in path.read_text().split("systems")[1].split("\n")[0]
)


def points(text, system="lambdafs", scheduler=False):
    deployment = {"scheduler": scheduler, "tuning": {}}
    return plan_of(read_experiment(text.encode(), "x.yml") | {"deployment": deployment}, [])["systems"][system]["sizes"]


def test_each_point_starts_from_one_namenode_per_deployment_and_shares_the_room_among_the_loaded_ones():
    found = points(BASE + "systems: lambdafs\nnamenode_deployments: [1, 2]")
    assert [point["load"] for point in found] == [{"is_mixed": False, "deployments": count} for count in (2, 1)]
    for point in found:
        assert point["reconfigure"] and point["changes_release"] and point["starts_namenodes"]
        assert all(run["labels"]["tuning"] == {"scale_out": "true"} for run in point["runs"])


def test_the_spotify_workload_loads_all_deployments_at_once():
    assert points(BASE.replace("reads_v2", "[reads_v2, random_workload]"))[0]["load"]["is_mixed"] is True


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


def capacity_at(point, size):
    variables = point["variables"]
    value = Roles("settings", lambdafs_size=size).value
    return plan(
        value("lambdafs_eks_invoker_count"),
        {"lambdafs_size": size, **variables},
        room_for_actions(INSTANCES[value("lambdafs_eks_invoker_instance_type")], 2048),
        mixed_load=point["load"]["is_mixed"],
        used_deployments=point["load"]["deployments"],
    )


@pytest.mark.parametrize("file", INCLUDED, ids=lambda file: file.stem)
def test_every_included_experiment_fits_its_nodes(file):
    name, size = file.stem.rsplit("-", 1)
    text = file.read_text(encoding="utf-8")
    operations = read_experiment(text.encode(), file.name)["operations"]
    plans = [(point, *capacity_at(point, size)) for point in points(text)]
    assert plans and len({result["room"] for _, result, _ in plans}) == 1
    for point, result, warnings in plans:
        used = limits(result)[: point["properties"].get("serverless.deployments.max")]
        first_writer = max(len(used) - 2, 1)
        reading, writing = sum(used[:first_writer]), sum(used[first_writer:])
        busy = reading + writing if "random_workload" in operations else max(reading, writing)
        assert busy <= result["room"] and warnings == []
        if size == "paper" and name != "autoscaling":
            assert min(used) >= 2 and ("write" not in operations or writing >= result["room"] // 2)
