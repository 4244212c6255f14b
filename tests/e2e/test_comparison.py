"""Follows docs/variants.md, for builds that are deployed and measured one after the other."""

from __future__ import annotations

import json
import re

import pytest

from tests.e2e.aws.scaling import group_sizes
from tests.e2e.harness.result import Task
from tests.e2e.services.builds import deploy, write_bundle
from tests.e2e.services.drivers import on_driver
from tests.e2e.services.experiments import EXPERIMENT, FEW_FILES, ONE_SHORT_RUN, results, save_experiment, table

pytestmark = pytest.mark.e2e

DELAY_MS = 1000
WORKSPACE = "/benchmark/experiment.lambdafs"


@pytest.fixture(scope="module")
def site(measured):
    return measured


@pytest.fixture(autouse=True)
def experiment_file(site):
    save_experiment(
        site, "my", f"systems: lambdafs\nclients: 1\noperations: [write, list_dirs]\n{ONE_SHORT_RUN}{FEW_FILES}"
    )


def manifest(site, row):
    return json.loads((results(site, "my") / "runs" / row["run"] / "manifest.json").read_text(encoding="utf-8"))


def test_a_peak_above_the_quota_is_rejected(site):
    site.play(EXPERIMENT, "-e", "experiment_file=clients-trial", "--check").rejected("--desired-value 36")
    site.play("playbooks/scale.yml", "-e", "lambdafs_client_count=6").rejected("--desired-value 38")


def test_inodes_that_do_not_fit_into_ndb_are_rejected(site):
    wanted = save_experiment(site, "many-inodes", "systems: lambdafs\nclients: 0\noperations: stat\n")
    site.play(EXPERIMENT, *wanted, "-e", "experiment_check_memory=true").rejected("1044820", "ndb_mgmd_data_memory")


def test_user_files_in_the_experiments_directory_are_kept(site):
    on_driver(site, f"hdfs dfs -mkdir -p {WORKSPACE}/scratch /benchmark/mine")
    site.play(EXPERIMENT, "-e", "experiment_file=my.yml").rejected(f"{WORKSPACE}/scratch", "subtree_root")
    on_driver(site, f"hdfs dfs -rm -r {WORKSPACE}/scratch")


def test_the_baseline_is_measured_in_one_zone(site):
    result = site.shell(
        "ansible-playbook playbooks/experiment.yml -e experiment_file=my.yml -e experiment_build=baseline"
    ).succeeded()
    assert "MiB" in result.of_task(Task("Report whether the inodes fit into NDB"))
    rows = table(site, "my")
    assert [(row["operation"], row["build_label"]) for row in rows] == [
        ("write", "baseline"),
        ("list_dirs", "baseline"),
    ]
    zones = manifest(site, rows[0])["zones"]
    assert zones["client_lambdafs"] == zones["invoker"] == zones["ndb_datanode"] == [rows[0]["zones"]]
    groups = site.client("autoscaling").describe_auto_scaling_groups()["AutoScalingGroups"]
    assert {
        len(one["VPCZoneIdentifier"].split(",")) for one in groups if one["AutoScalingGroupName"].endswith("_ags")
    } == {1}
    invokers = site.client("eks").describe_nodegroup(clusterName="lambda-fs-eks-cluster", nodegroupName="invoker-nodes")
    assert len(invokers["nodegroup"]["subnets"]) == 1


def test_a_new_label_without_a_new_build_is_rejected(site):
    site.play(EXPERIMENT, "-e", "experiment_file=my.yml", "-e", "experiment_build=modified").rejected("baseline")


def test_a_modified_build_is_drawn_beside_the_baseline(site, tmp_path):
    deploy(site, write_bundle(tmp_path / "bundle", DELAY_MS, DELAY_MS)).succeeded()
    site.shell(
        "ansible-playbook playbooks/experiment.yml -e experiment_file=my.yml -e experiment_build=modified"
    ).succeeded()
    rows = table(site, "my")
    baseline, modified = (row for row in rows if row["operation"] == "list_dirs")
    assert (baseline["build_label"], modified["build_label"]) == ("baseline", "modified")
    assert float(baseline["latency_p50_ms"]) < 2 * DELAY_MS <= float(modified["latency_p50_ms"])
    assert manifest(site, modified)["zones"]["invoker"] == [modified["zones"]]
    before, after = (manifest(site, row)["experiment"]["build"] for row in (baseline, modified))
    assert {part for part in before if before[part] != after[part]} == {"hadoop", "namenode_jars"}
    assert {name for name, part in after.items() if not part} <= {"libraries", "shaded"}
    assert list((results(site, "my") / "runs" / modified["run"]).glob("namenodes/*.log"))
    figure = (results(site, "my") / "figure.svg").read_text(encoding="utf-8")
    assert "λFS, baseline" in figure and "λFS, modified" in figure


def test_every_run_had_the_same_namespace_and_only_user_files_remain(site):
    (size,) = {row["namespace_inodes"] for row in table(site, "my")}
    assert int(size) > 0
    assert re.findall(r"/benchmark/\S+", on_driver(site, "hdfs dfs -ls /benchmark")) == ["/benchmark/mine"]
    assert group_sizes(site) == [0, 0, 0]


def test_hopsfs_is_measured_without_the_files_of_an_interrupted_experiment_of_lambdafs(site):
    on_driver(site, f"hdfs dfs -mkdir -p {WORKSPACE}/created-by-lambdafs.cluster {WORKSPACE}/scratch/left")
    workload = "operations: {random_workload: {workload_threads: 2, workload_duration_ms: 4000}}\n"
    site.play(
        EXPERIMENT, *save_experiment(site, "mixed", f"systems: hopsfs\nclients: 0\n{ONE_SHORT_RUN}{workload}")
    ).succeeded()
    (row,) = table(site, "mixed")
    assert float(row["offered_ops_per_s"]) > 0
    assert int(row["seed"]) != 0
    assert set(re.findall(r"/\S+", on_driver(site, "hdfs dfs -ls / /benchmark"))) <= {"/benchmark", "/benchmark/mine"}
