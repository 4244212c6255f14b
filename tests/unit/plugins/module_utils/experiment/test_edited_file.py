"""After a change to an experiment's file, no valid run leaves the tables silently, and the earlier tables stay."""

from __future__ import annotations

import json
import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.action import experiment_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of

from tests.repository import ROOT
from tests.unit.plugins.action.test_experiment import run
from tests.unit.plugins.module_utils.experiment.test_ratios import table
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, earlier
from tests.unit.static_hosts import play, write_inventory
from tests.unit.stored_experiments import builds, column, measure, without_figures

FILE = "systems: lambdafs\nclients: [1, 2]\nrepetitions: 2\noperations: [write]\nsettings: {threads: 16}\n"
MORE_THREADS = FILE.replace("16", "32")


@pytest.fixture
def directory(tmp_path, monkeypatch):
    """The results and tables of two builds."""
    without_figures(monkeypatch)
    for build in ("baseline", "modified"):
        measure(tmp_path / "compare", FILE, build)
    report(tmp_path / "compare")
    return tmp_path / "compare"


def report(*directories, path=None, check=False):
    arguments = {"folders": [*map(str, directories)], "path": str(path or directories[0])}
    return run(experiment_report, arguments, check=check)


def plan(directory, text, build="modified", deployment=DEPLOYMENT):
    file = directory.with_suffix(".yml")
    file.write_text(text, encoding="utf-8")
    arguments = {"file": str(file), "folder": str(directory.parent), "deployment": deployment, "builds": builds(build)}
    return run(experiment_info, arguments, check=True)


def content(directory):
    return {file.name: file.read_bytes() for file in directory.iterdir() if file.is_file()}


def test_fewer_repetitions_keep_every_valid_run(directory):
    before, text = content(directory), FILE.replace("repetitions: 2", "repetitions: 1")
    found = report(measure(directory, text, "modified"))
    assert (found["runs"], found["ratios"].encode()) == (8, before["ratios.txt"])
    assert plan(directory, text)["notices"] == []


def test_the_table_names_the_runs_that_left_it_and_the_earlier_one_is_kept_once(directory):
    before = content(directory)
    measure(directory, MORE_THREADS, "modified")
    assert report(directory, check=True)["changed"] and not (directory / "earlier").exists()
    (directory / "runs/run-011").rename(directory / "unfinished")
    assert "8 with threads 16 (now 32)" in " ".join(report(directory)["ratios"].split())
    (directory / "unfinished").rename(directory / "runs/run-011")
    assert (report(directory)["runs"], report(directory)["changed"]) == (4, False)
    assert [path.name for path in directory.glob("earlier/*")] == ["1"]
    assert content(directory / "earlier/1").items() == before.items() - {("experiment.json", before["experiment.json"])}
    (experiment,) = json.loads(content(directory)["manifest.json"])["experiments"]
    assert list(experiment["runs_left_out"]) == [f"run-{number:03}" for number in range(8)]


def test_going_back_and_forth_keeps_each_table_once(directory):
    for text in (MORE_THREADS, FILE) * 2:
        report(measure(directory, text, "modified"))
    assert [set(column(path, "threads")) for path in sorted(directory.glob("earlier/*"))] == [{"16"}, {"32"}]


def test_a_table_of_several_experiments_is_kept_when_one_is_drawn_alone(directory, capsys):
    report(directory, measure(directory.with_name("again"), FILE))
    assert not (directory / "earlier").exists()
    report(directory)
    assert set(column(directory / "earlier/1", "experiment")) == {"compare", "again"}
    assert "compare/earlier/1" in "".join(capsys.readouterr().err.split())


def test_a_table_is_kept_beside_the_files_of_a_user(directory):
    (directory / "earlier/1").mkdir(parents=True)
    for file in ("earlier/1/ratios.txt", "notes.txt"):
        (directory / file).write_text("mine", encoding="utf-8")
    shutil.rmtree(directory / "runs/run-000")
    report(directory)
    assert content(directory / "earlier/1") == {"ratios.txt": b"mine"}
    assert len(column(directory / "earlier/2", "run")) == 8
    assert "notes.txt" not in content(directory / "earlier/2")


def test_a_kept_table_can_be_drawn_beside_its_runs_and_names_them_elsewhere(directory, tmp_path):
    before = content(directory)["results.csv"]
    report(directory, measure(directory.with_name("again"), FILE))
    report(measure(directory, MORE_THREADS, "modified"))
    for kept in ("earlier/1", "earlier/1/earlier/1"):  # the first drawing keeps the table that has both experiments
        assert report(directory / kept)["runs"] == 8
        assert content(directory / kept)["results.csv"] == before
    copy = shutil.copytree(directory / "earlier", tmp_path / "copy/earlier")
    assert str(tmp_path / "copy/runs") in report(copy / "1")["msg"]


@pytest.mark.parametrize(
    ("label", "expected"), [(2, "λFS, 2 against"), (None, "λFS, build "), ([2], "expected a name")]
)
def test_a_label_that_is_no_text_is_used_or_named(directory, label, expected):
    definition = read_definition(directory)
    next(build for build in definition["builds"].values() if build["label"] == "modified")["label"] = label
    (directory / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    found = report(directory)
    assert expected in found.get("msg", found.get("ratios"))
    assert not (directory / "earlier").exists()


def test_a_baseline_that_is_completed_later_is_that_of_every_point(tmp_path):
    directory, text = tmp_path / "compare", FILE.replace("[1, 2]", "[1, 2, 4]")
    for file, build in ((FILE, "old"), (text, "new"), (text, "old")):
        measure(directory, file, build)
    assert [(line["series"], line["baseline"]) for line in table(report_of([directory])[0])] == [
        ("λFS, new", "λFS, old")
    ] * 3


def test_a_dropped_build_and_a_repeated_run_are_named(directory):
    definition = read_definition(directory)
    definition["builds"] = {key: build for key, build in definition["builds"].items() if build["label"] != "modified"}
    (directory / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    shutil.copytree(directory / "runs/run-000", directory / "runs/run-100")
    ratios = " ".join(report(directory)["ratios"].split())
    assert "4 of a build that" in ratios
    assert "1 repeated" in ratios


@pytest.mark.parametrize(
    ("text", "deployment", "expected"),
    [
        (MORE_THREADS, {}, "8 with threads 16 (now 32)"),
        (FILE.replace("[1, 2]", "[2, 4]"), {}, "4 with clients 1 (now 2 or 4)"),
        (FILE.replace("write", "stat"), {}, "8 with operation write (now stat)"),
        (FILE.replace("lambdafs", "hopsfs"), {}, "8 with system lambdafs (now hopsfs)"),
        (FILE, {"invoker": "2 r5.large"}, "8 with invoker unset (now 2 r5.large)"),
        (
            FILE.replace("[1, 2]", "2\naxis: {eks_openwhisk_namenode_limit: [1, 2]}"),
            {},
            "4 with eks_openwhisk_namenode_limit unset (now 1 or 2)",
        ),
    ],
)
def test_the_plan_names_the_runs_that_no_longer_match(directory, text, deployment, expected):
    found = plan(directory, text, deployment=DEPLOYMENT | deployment)
    assert expected in found["notices"][0]
    assert found["earlier_tables"] == str(directory / "earlier/1")
    assert found["earlier_tables"] in found["notices"][0]


def test_the_plan_names_the_points_that_the_baseline_lacks(directory):
    text = FILE.replace("[1, 2]", "[1, 2, 4]").replace("[write]", "[write, stat]")
    found = plan(directory, text)
    (notice,) = found["notices"]
    assert "'baseline'" in notice
    assert "write at 4; stat at 1, 2, 4" in notice
    assert found["earlier_tables"] == ""
    assert "write at 1, 2" in plan(directory, MORE_THREADS)["notices"][1]
    assert plan(directory, text, "baseline")["notices"] == plan(directory, FILE, "new")["notices"] == []


def test_warm_ups_and_invalid_runs_are_not_missed(directory):
    for file in directory.glob("runs/*/manifest.json"):
        manifest = json.loads(file.read_text(encoding="utf-8"))
        if manifest["labels"]["repetition"] == 1:
            manifest["labels"]["repetition"] = 0
        else:
            manifest["outcome"]["problems"] = ["thrashed"]
        file.write_text(json.dumps(manifest), encoding="utf-8")
        file.with_name("summary.json").unlink()
    assert plan(directory, MORE_THREADS)["notices"] == []


def test_the_plan_names_the_directory_that_results_of_an_earlier_version_move_to(tmp_path):
    (notice,) = plan(earlier(tmp_path / "one"), FILE)["notices"]
    assert "2 valid runs" in notice
    assert str(tmp_path / "one-earlier") in notice


def test_the_role_keeps_runs_that_were_in_no_table_so_that_they_can_be_drawn(tmp_path, monkeypatch):
    directory = measure(tmp_path / "compare", FILE, "modified")
    (tmp_path / "planned.json").write_text(json.dumps({"__experiment": plan(directory, MORE_THREADS)}), "utf-8")
    task = {"ansible.builtin.include_tasks": str(ROOT / "roles/experiment/tasks/stored.yml")}
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "tasks": [task]}]), encoding="utf-8")
    for options, exists in ((["--check"], False), ([], True)):
        inventory = write_inventory(tmp_path, {})
        code, output = play(tmp_path / "play.yml", inventory, "-e", f"@{tmp_path}/planned.json", *options)
        assert code == 0, output
        assert "threads 16 (now 32)" in output, output
        assert (directory / "earlier").exists() == exists, output
    kept = directory / "earlier/1"
    assert (column(kept, "threads"), plan(directory, MORE_THREADS)["earlier_tables"]) == (["16"] * 4, str(kept))

    without_figures(monkeypatch)
    measure(directory, MORE_THREADS, "modified")
    again = plan(directory, MORE_THREADS)
    assert (again["earlier_tables"], len(again["notices"])) == ("", 1)
    report(directory, kept, path=tmp_path / "both")
    assert column(tmp_path / "both", "experiment") == ["compare"] * 4 + ["earlier/1"] * 4
