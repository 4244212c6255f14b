"""Captions list how an experiment's runs differ from the paper's figure that it names."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.captions import condition_notes
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import images_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.paper import paper_notes
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.setup import PAPER_MIX, mix_name

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_report import measured

FILES = ROOT / "roles/experiment/files"


def included(folder, name):
    text = (FILES / f"{name}.yml").read_text(encoding="utf-8").replace("repetitions: 3", "repetitions: 1")
    return measured(folder / name, text)


def notes(folder):
    return " ".join(paper_notes(report_of([folder])[0]))


@pytest.mark.parametrize("name", ["mixed-paper", "mixed-trial", "faults-paper", "faults-trial"])
def test_the_included_spotify_workloads_have_the_mix_of_table_2(name):
    definition = read_experiment((FILES / f"{name}.yml").read_bytes(), name)
    mix = definition["operations"]["random_workload"]["workload_percentages"]
    assert [mix[name] for name in ("create", "mkdir", "delete", "rename", "read")] == [2.7, 0.02, 0.75, 1.3, 69.22]
    assert (mix["file_info"] + mix["dir_info"], mix["ls_files"] + mix["ls_dirs"]) == pytest.approx((17, 9.01))


@pytest.mark.parametrize(
    ("name", "listed", "matching"),
    [
        ("mixed-paper", ["figure 8a", "GB of a λFS NameNode: 12 (6)"], ["mix:", "client threads", "rate", "duration"]),
        ("mixed-trial", ["client threads: 48 (1,024)", "ops/s: 500 (25,000)", "in s: 60 (300)"], ["mix:"]),
        ("faults-paper", ["figure 15", "vCPUs of a λFS NameNode: 5 (6.25)"], ["kills", "not measured"]),
        ("threads-paper", ["per thread of write: 512 (3,072)", "here: list, stat, mkdir."], ["client threads"]),
        ("operations-paper", ["of write, mkdir: 512", "directories of mkdir: different (random)"], ["not measured"]),
        ("hopsfs-namenodes-paper", ["total vCPUs of every system", "here: λFS, list"], ["OpenWhisk", "heap"]),
        ("autoscaling-paper", ["any number of NameNodes", "60 minutes (15 minutes)", "pool", "heap"], ["HopsFS"]),
    ],
)
def test_only_differences_are_listed(tmp_path, name, listed, matching):
    found = notes(included(tmp_path, name))
    assert [text for text in listed if text not in found] == []
    assert [text for text in matching if text in found] == []


def test_the_scale_is_that_of_the_stored_runs(tmp_path):
    folder = included(tmp_path, "faults-paper")
    assert "vCPUs for λFS's NameNodes: not recorded (512)" in notes(folder)
    for file in folder.glob("runs/*/manifest.json"):
        manifest = json.loads(file.read_text(encoding="utf-8"))
        manifest["node_groups"]["invoker"] = {"count": 8, "instance_type": "r5.4xlarge"}
        manifest["settings"] = {"eks_openwhisk_idle_container": "15 minutes"}
        del manifest["labels"]["tuning"]
        file.write_text(json.dumps(manifest), encoding="utf-8")
    assert "vCPUs for λFS's NameNodes: 128 (512)" in notes(folder)
    assert "idle timeout" not in notes(folder)


def test_the_figure_has_the_differences_in_its_caption(tmp_path):
    svg = images_of(report_of([included(tmp_path, "operations-trial")])[0])["svg"]
    assert b"Differences from the paper's figure 11" in svg


def test_a_file_without_a_figure_or_a_mix_keeps_the_former_mix_beside_the_new_one(tmp_path):
    former = measured(tmp_path / "former", "clients: 2\noperations: random_workload\n")
    rows, _ = report_of([former, included(tmp_path, "mixed-trial")])
    assert {(row.experiment, row.write_percent) for row in rows} == {("former", 2), ("mixed-trial", 4.77)}
    assert "The mixed workload differed between runs: 2% to 4.77% writes." in condition_notes(rows)
    assert notes(former) == ""


def test_a_mix_with_other_reads_is_not_the_papers():
    assert "68.22% read" in mix_name(PAPER_MIX | {"read": 68.22, "ls_files": 1.69})
