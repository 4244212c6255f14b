"""Users edit the files of their results: an edit is kept, text stays text, and a mistake is named with its file."""

from __future__ import annotations

import json
import shutil
from functools import reduce
from operator import getitem

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import report_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition, stored_rows
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report_files import draw_report
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tables import csv_text

from tests.repository import ROOT
from tests.unit.plugins.module_utils.experiment.test_report import PRICES
from tests.unit.raw_results import store_experiment
from tests.unit.stored_experiments import column, measure

FILE = "clients: 0\nrepetitions: {}\noperations: stat\n"
CAPTION, PANEL = "figure-caption.txt", "panels/throughput.pdf"


@pytest.fixture(autouse=True)
def quick_figures(monkeypatch):
    """A caption and a panel that change with the results."""
    monkeypatch.setattr(
        report_files, "_figures", lambda _workloads, rows: dict.fromkeys((CAPTION, PANEL), b"%d runs\n" % len(rows))
    )


def draw(directory, **options):
    report = draw_report([directory], directory, **options)
    report.write()
    return report


@pytest.fixture
def directory(tmp_path):
    draw(measure(tmp_path / "one", FILE.format(1), "mine"), prices=PRICES)
    return tmp_path / "one"


def edit(file):
    file.write_bytes(content := file.read_bytes().replace(b"\n", b",my note\n"))
    return content


@pytest.mark.parametrize("name", ["results.csv", "ratios.txt", "ratios.csv", PANEL])
def test_an_edited_file_is_copied_once_and_named(directory, name):
    drawn, edited = (directory / name).read_bytes(), edit(directory / name)
    assert str(directory / "earlier/1" / name) in draw(directory).notice
    assert (directory / "earlier/1" / name).read_bytes() == edited
    assert (directory / name).read_bytes() == drawn
    assert draw(directory).notice == ""
    assert not (directory / "earlier/2").exists()


def test_an_edited_caption_stays_until_the_results_change_it(directory):
    edited = edit(directory / CAPTION)
    for _again in range(2):
        report = draw(directory)
        assert (directory / CAPTION).read_bytes() == edited
        assert "stays as it is" in report.notice
        assert report.before == {}
    assert "earlier/1" in draw(measure(directory, FILE.format(2), "mine")).notice
    assert (directory / "earlier/1" / CAPTION).read_bytes() == edited
    assert (directory / CAPTION).read_bytes() == b"4 runs\n"


def test_an_edited_panel_without_data_is_kept(directory, monkeypatch):
    edited = edit(directory / PANEL)
    monkeypatch.setattr(report_files, "_figures", lambda _workloads, _rows: {})
    draw(directory)
    assert (directory / "earlier/1" / PANEL).read_bytes() == edited
    assert not (directory / PANEL).exists()


def remove_from_manifest(directory, *keys):
    manifest = json.loads((directory / "manifest.json").read_text(encoding="utf-8"))
    content = json.dumps({key: value for key, value in manifest.items() if key not in keys})
    (directory / "manifest.json").write_text(content, encoding="utf-8")


def test_a_users_panel_beside_a_report_of_an_early_release_is_not_replaced(directory):
    remove_from_manifest(directory, "checksums", "files", "panels")
    mine = edit(directory / PANEL)
    with pytest.raises(ExperimentError, match=PANEL):
        draw(directory)
    assert (directory / PANEL).read_bytes() == mine


def test_an_edit_after_a_drawing_without_matplotlib_is_kept(directory, monkeypatch):
    remove_from_manifest(directory, "checksums")
    with monkeypatch.context() as without:
        without.setattr(report_files, "_figures", lambda _workloads, _rows: {})
        without.setattr(report_files, "figure_problem", lambda: "no matplotlib")
        draw(directory)
    edited = edit(directory / PANEL)
    draw(directory)
    assert (directory / "earlier/2" / PANEL).read_bytes() == edited


@pytest.mark.parametrize("written", range(1, 6))
def test_an_interrupted_drawing_leaves_no_file_that_counts_as_edited(directory, written):
    report = draw_report([measure(directory, FILE.format(2), "mine")], directory)
    for file in list(report.before)[:written]:
        file.write_bytes(report.files[file])
    assert draw(directory).notice == ""
    assert (directory / CAPTION).read_bytes() == b"4 runs\n"


def test_the_report_of_another_experiment_is_not_replaced(directory):
    with pytest.raises(ExperimentError, match="runs of another experiment"):
        draw_report([measure(directory.with_name("two"), FILE.format(1))], directory)


def test_a_report_without_checksums_may_have_edits_and_is_kept_silently(directory):
    remove_from_manifest(directory, "checksums")
    edited = edit(directory / CAPTION)
    assert [draw(directory).notice for _again in range(2)] == ["", ""]
    assert [file.read_bytes() for file in directory.glob(f"earlier/*/{CAPTION}")] == [edited]


def test_no_table_has_a_formula(tmp_path):
    directory = store_experiment(tmp_path / "one", "clients: 0\nrepetitions: 1\noperations: [stat, random_workload]")
    definition = read_definition(directory)
    for build in definition["builds"].values():
        build["label"] = "=1+1"
    (directory / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    draw(directory, names={"lambdafs, =1+1": "@SUM(1)"})
    tables = {
        file.name: {cell for row in stored_rows(file) for cell in row.values()} for file in directory.glob("*.csv")
    }
    assert {"results.csv", "ratios.csv", "latency.csv", "timeline.csv"} <= tables.keys()
    for cells in tables.values():
        assert "'@SUM(1)" in cells
        assert [cell for cell in cells if cell.startswith(("=", "@"))] == []
    assert set(column(directory, "build_label")) == {"'=1+1"}


def test_a_negative_number_stays_a_number():
    assert csv_text([[-1, "-1.5", "-XX:+UseG1GC", "+1", "a=b"]]) == "-1,-1.5,'-XX:+UseG1GC,'+1,a=b\n"


def places(value, place=()):
    """The path of each value. Of many alike, two are enough."""
    keys = list(value) if isinstance(value, dict) else list(range(len(value))) if isinstance(value, list) else []
    is_long = place and place[-1] in ("tuning", "libraries", "hdfs-site.xml", "core-site.xml", "builds", "checksums")
    for key in keys[: 1 if is_long or isinstance(value, list) else None]:
        yield (*place, key)
        if key != "definition":
            yield from places(value[key], (*place, key))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["experiment.json", "manifest.json"])
@pytest.mark.parametrize("source", ["variants", "axis"])
def test_any_value_of_another_type_is_drawn_or_named_with_its_file(tmp_path, source, name):
    directory = tmp_path / "one"
    if source == "variants":
        shutil.copytree(ROOT / "docs/examples/cache", directory, ignore=shutil.ignore_patterns("*T10[45]*", "*T11*"))
    else:
        text = "clients: 0\nrepetitions: 1\noperations: random_workload\naxis: {workload_threads: [2]}\npaper_figure: 8"
        measure(directory, text, "mine")
    draw(directory, prices=PRICES)
    file, failures = directory / name, []
    text = file.read_text(encoding="utf-8")
    for number, (*parents, key) in enumerate(places(json.loads(text))):
        for wrong in (("two", [[]], None), (2.5, {"a": []}, True))[number % 2]:
            edited = json.loads(text)
            reduce(getitem, parents, edited)[key] = wrong
            file.write_text(json.dumps(edited), encoding="utf-8")
            try:
                draw_report([directory], directory)
            except ExperimentError as error:
                if name not in str(error):
                    failures.append((*parents, key, wrong, str(error)))
            except Exception as error:
                failures.append((*parents, key, wrong, repr(error)))
    assert failures == []
