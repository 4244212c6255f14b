"""Systems are compared under equal conditions, which the results record."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.manifest import benchmark_manifest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.capacity import (
    INODE_BYTES,
    memory_verdict,
    peak_inodes,
    peak_instances,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of, images_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.namenode_prices import (
    namenode_price,
    vm_size,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_plan import definition
from tests.unit.plugins.module_utils.experiment.test_report import LOG, drawn, measured, texts
from tests.unit.plugins.module_utils.experiment.test_workload import read, workload

GROUPS = ("client_lambdafs", "client_hopsfs", "namenode_hopsfs")


def included(name):
    return definition((ROOT / f"roles/experiment/files/{name}.yml").read_bytes())


def test_writing_runs_never_use_the_directories_that_others_read():
    paths = {run["benchmark"]: run["paths"] for run in all_measurements(included("operations-paper"))}
    assert {name for name, kind in paths.items() if kind == "scratch"} == {"write", "mkdir"}


def test_writes_have_no_cache_hit_rate(tmp_path):
    directory = measured(tmp_path / "one", "clients: 1\nrepetitions: 1\nsystems: lambdafs\noperations: [write, stat]\n")
    for log in directory.glob("runs/*/leader.log"):
        log.write_text(LOG.format(throughput=5).replace(" 0 0 0 ", " 30 0 1.0 "), encoding="utf-8")
    assert [row.cache_hit_rate for row in report_of([directory])[0]] == [None, 1]


@pytest.mark.parametrize("root", ["/user/*", "/{a,b}", "/a/../b", "/a/."])
def test_a_root_that_hdfs_would_expand_is_rejected(root):
    with pytest.raises(ExperimentError, match="subtree_root"):
        definition(f"clients: 1\noperations: write\nprepare: {{subtree_root: '{root}'}}".encode())


def test_each_repetition_has_one_seed_for_all_systems():
    seeds = {
        (run["labels"]["repetition"], run["settings"]["workload_extra"]["benchmark.random.seed"])
        for run in all_measurements(definition(b"clients: 1\noperations: random_workload"))
    }
    assert len(seeds) == len({seed for _repetition, seed in seeds}) == 3


def test_the_peak_is_the_prepared_namespace_and_the_largest_run():
    clients, mixed = included("clients-paper"), included("mixed-paper")
    assert peak_inodes(clients, plan_of(clients, [])) == 340 * (1 + 64 + 1) + 9 * 128 * 512 * 4
    assert peak_inodes(mixed, plan_of(mixed, [])) == pytest.approx(8 * 128 * 128 + 50_000 * 300 * 0.0272, abs=1)
    assert [memory_verdict(count, [10 * INODE_BYTES])["fit"] for count in (10, 11)] == [True, False]


@pytest.mark.parametrize(
    ("name", "clients", "counts"), [("trial", 0, [0, 4, 1]), ("paper", 0, [0, 8, 8]), ("trial", 3, [3, 4, 1])]
)
def test_the_peak_has_the_vms_of_one_system_and_those_that_ran_before(name, clients, counts):
    tiers = [{"name": group, "count": 3, "instance_type": "m5.large"} for group in ("zookeeper", *GROUPS)]
    account = {"tiers": tiers, "instance_types": {"m5.large": {"vcpus": 2}}}
    plan, sizes = plan_of(included(f"clients-{name}"), []), dict.fromkeys(GROUPS, 0) | {"client_lambdafs": clients}
    peak = peak_instances(plan, sizes, dict.fromkeys(GROUPS, 8), account)
    assert ([tier["count"] for tier in peak["tiers"]], peak["problems"]) == ([3, *counts], [])
    (problem,) = peak_instances(plan, sizes, dict.fromkeys(GROUPS, 8) | {"client_hopsfs": 3}, account)["problems"]
    assert "lambdafs_hopsfs_client_max_count" in problem


def test_the_same_resources_cost_the_same_in_both_systems():
    price = namenode_price({"millicpus": 16_000, "memory_mb": 131_072})
    assert namenode_price(vm_size("r5.4xlarge", {})) == price
    assert namenode_price(vm_size("i4i.4xlarge", {"i4i.4xlarge": {"vcpus": 16, "memory_mib": 131_072}})) == price
    assert namenode_price(vm_size("i4i.4xlarge", {})) is None


def test_the_axis_of_deployments_keeps_the_configured_write_only_ones():
    plan = plan_of(included("namenodes-trial") | {"write_only_deployments": 0}, [])
    assert {size["properties"]["num.write-only.deployments"] for size in plan["systems"]["lambdafs"]["sizes"]} == {0}


@pytest.mark.slow
def test_the_offered_load_is_drawn_beside_the_throughput(tmp_path):
    runs = read(workload(tmp_path / "one"))
    assert [second.offered_ops_per_s for second in runs[0].timeline] == [6250, 6250]
    assert "lambdafs-offered_ops_per_s" in drawn({"svg": workload_images(runs)["timeline.svg"]})
    assert "hopsfs-offered_ops_per_s" in drawn(images_of([run.row for run in runs]))


def test_the_table_records_the_conditions_and_the_figure_states_them(tmp_path):
    text = "clients: 1\nrepetitions: 1\noperations: random_workload\n"
    directory = measured(tmp_path / "one", text, properties={"num.write-only.deployments": "2"})
    instances = [
        {"tags": {"Component": component}, "placement": {"availability_zone": zone}}
        for component, zone in (
            ("NDB_DataNodeVM", "a"),
            ("OpenWhiskInvokerNode", "b"),
            ("OpenWhiskCoreNode", "c"),
        )
    ]
    for number, file in enumerate(sorted(directory.glob("runs/*/manifest.json"))):
        facts = json.loads(file.read_text(encoding="utf-8")) | {"tiers": {}, "instances": instances}
        facts |= {
            "experiment": {"namespace_inodes": 7 + number},
            "workload": {"interleaved.bm.iat.distribution": "ZIPF"},
        }
        file.write_text(json.dumps(benchmark_manifest(facts, {})), encoding="utf-8")
    log = LOG.format(throughput=5).replace(" 0 0 0 ", " 30 10 0.75 ")
    (directory / "runs/run-000/leader.log").write_text(log, encoding="utf-8")
    rows, _manifest = report_of([directory])
    found = [(row.zones, row.write_only_deployments, row.cache_hit_rate) for row in rows]
    assert found == [("a b", 2, 0.75), ("a", None, None)]
    caption = " ".join(texts(figure_of(rows)).split())
    for note in ("7 to 8 inodes", "Availability Zones", "write-only deployments (2)", "ZIPF"):
        assert note in caption
