"""Builds identify runs, keep their names, and are never averaged."""

from __future__ import annotations

import base64
import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.build_parts import build_parts
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.builds import build_warnings, register_builds
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import read_definition, report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_files import edit, with_temporary

from tests.unit.plugins.module_utils.experiment.test_plan import definition, leave, runs
from tests.unit.plugins.module_utils.experiment.test_report import LOG, texts

FIRST = {"lambdafs": {"hadoop": "a"}, "hopsfs": {"hadoop": "h"}}
SECOND = {**FIRST, "lambdafs": {"hadoop": "b"}}
FILE = b"clients: 1\nrepetitions: 2\nwarmups: 0\noperations: write\n"


def measure(directory, found, label, throughput, limit=None):
    """Store the runs that the build has left; returns their systems."""
    file = directory / "experiment.json"
    known = read_definition(directory)["builds"] if file.exists() else {}
    current = definition(FILE) | register_builds(known, found, label)
    file.write_text(json.dumps(current), encoding="utf-8")
    left = runs(plan_of(current, read_results(directory)))[:limit]
    for run in left:
        log = leave(directory, run, len(read_results(directory))) / "leader.log"
        log.write_text(LOG.format(throughput=throughput), encoding="utf-8")
    return [run["labels"]["system"] for run in left]


def series(directory):
    """The mean throughput that the figure shows for each entry of its legend."""
    figure = figure_of(report_of([directory])[0])
    names = [text.get_text() for text in figure.legends[0].get_texts()]
    return dict(zip(names, (bars[0].get_ydata()[0] for bars in figure.axes[0].containers), strict=True))


def test_a_new_build_repeats_only_its_system_and_is_drawn_beside_the_old_one(tmp_path):
    assert len(measure(tmp_path, FIRST, "baseline", 100)) == 4
    assert measure(tmp_path, SECOND, "my $change$", 300) == ["lambdafs"] * 2
    assert measure(tmp_path, SECOND, "my $change$", 1) == measure(tmp_path, FIRST, "", 1) == []
    assert series(tmp_path) == {"λFS, baseline": 100, "λFS, my $change$": 300, "HopsFS, baseline": 100}
    assert report_of([tmp_path])[1]["experiments"][0]["runs_without_result"] == 0


@pytest.mark.parametrize("label", ["", "same"])
def test_a_series_that_is_resumed_with_another_build_is_not_averaged(tmp_path, label):
    measure(tmp_path, FIRST, label, 100, limit=1)
    assert measure(tmp_path, SECOND, label, 300).count("lambdafs") == 2
    assert [mean for name, mean in series(tmp_path).items() if name.startswith("λFS, ")] == [100, 300]


def test_runs_of_an_unknown_build_are_marked_and_do_not_count_as_done(tmp_path):
    measure(tmp_path, {}, "", 100)
    assert len(measure(tmp_path, FIRST, "new", 300)) == 4
    assert series(tmp_path).items() >= {"λFS, unknown build": 100, "λFS, new": 300}.items()
    assert "namespace grew" in texts(figure_of(report_of([tmp_path])[0]))


def test_a_build_that_was_removed_from_the_definition_is_not_drawn(tmp_path):
    measure(tmp_path, FIRST, "", 100)
    (tmp_path / "experiment.json").unlink()
    measure(tmp_path, SECOND, "", 300)
    assert series(tmp_path) == {"λFS": 300, "HopsFS": 100}


def test_a_label_names_an_unnamed_build_but_never_renames_one():
    named = register_builds(register_builds({}, FIRST, "")["builds"], FIRST, "baseline")["builds"]
    assert {build["label"] for build in named.values()} == {"baseline"}
    with pytest.raises(ExperimentError, match=r"'baseline'.*experiment_build=mine"):
        register_builds(named, FIRST, "mine")


@pytest.mark.parametrize("label", ["=SUM(A1)", "two\nlines", "x" * 61])
def test_a_label_that_would_not_stay_text_is_rejected(label):
    with pytest.raises(ExperimentError, match="experiment_build"):
        register_builds({}, FIRST, label)


def parts(live=None, desired=None, client=None, **namenodes):
    file = {"path": "/missing/hdfs-site.xml", "format": "xml", "properties": {"capacity": "1"}, "overrides": {}}
    return build_parts(
        {"checksum": "a", "libraries": {}, "program_checksum": "b", **(client or {})},
        [{**file, "properties": desired or file["properties"]}],
        [base64.b64encode(edit(None, "xml", live or {}).encode()).decode()],
        {"deployments": [{"code_sha256": "c"}], "images": ["d"], "files": [file], **namenodes},
    )


@pytest.mark.parametrize(
    "change",
    [
        {"client": {"checksum": "x"}},
        {"client": {"libraries": {}, "program_checksum": "x"}},
        {"deployments": [{"code_sha256": "x"}]},
        {"images": ["x"]},
        {
            "files": [
                {"path": "/missing/hdfs-site.xml", "format": "xml", "properties": {}, "overrides": {"capacity": "2"}}
            ]
        },
        {"desired": {"capacity": "2"}},
        {"live": {"edited": "by hand"}},
    ],
)
def test_each_part_changes_the_identity_of_a_run(change):
    before, after = (definition() | register_builds({}, {"lambdafs": one}, "") for one in (parts(), parts(**change)))
    assert next(all_measurements(before))["labels"] != next(all_measurements(after))["labels"]


@pytest.mark.parametrize(
    "name", ["capacity", "serverless.endpoint", "mysqlserver.password", "serverless.openwhisk.auth"]
)
def test_an_interrupted_axis_a_new_address_and_a_new_secret_do_not(name):
    assert parts(live={name: "other"}) == parts()


def test_the_temporary_property_of_an_interrupted_axis_does_not_either(tmp_path):
    file = {"path": str(tmp_path / "hdfs-site.xml"), "format": "xml", "properties": {"capacity": "1"}, "overrides": {}}
    text = with_temporary(edit(None, "xml", {"capacity": "1"}), {"serverless.mine": "2"})
    (tmp_path / "hdfs-site.xml").write_text(text, encoding="utf-8")
    assert parts(files=[file]) == parts()


def with_libraries(hadoop, common, image):
    libraries = {"hadoop-common": common, "hops-metadata-dal": "same"}
    return {**FIRST, "lambdafs": {"hadoop": hadoop, "libraries": libraries, "namenode_images": [image]}}


@pytest.mark.parametrize(
    ("common", "image", "is_missing"), [("new", "old", True), ("new", "new", False), ("old", "old", False)]
)
def test_a_change_that_the_namenodes_lack_is_reported_in_the_run_and_the_figure(tmp_path, common, image, is_missing):
    measure(tmp_path, with_libraries("a", "old", "old"), "baseline", 100)
    measure(tmp_path, with_libraries("b", common, image), "modified", 300)
    figure = figure_of(report_of([tmp_path])[0])
    caption = "".join(text.get_text() for text in figure.texts).replace("\n", "")
    for text in (" ".join(build_warnings(read_definition(tmp_path))), caption):
        assert ("hadoop-common" in text) == is_missing
        assert "hops-metadata-dal" not in text


@pytest.mark.parametrize(
    ("jar", "shaded", "is_missing"), [("b", ["dal"], False), ("a", ["dal"], True), ("b", [], True)]
)
def test_a_library_that_is_shaded_into_a_new_jar_reaches_the_namenodes(jar, shaded, is_missing):
    old = {"hadoop": "a", "libraries": {"dal": "a"}, "namenode_images": ["a"], "namenode_jars": ["a"]}
    new = old | {"hadoop": "b", "libraries": {"dal": "b"}, "namenode_jars": [jar], "shaded": shaded}
    known = register_builds({}, {"lambdafs": old}, "")["builds"]
    assert any(build_warnings(register_builds(known, {"lambdafs": new}, ""))) == is_missing


def test_a_build_of_release_0_3_0_keeps_its_results(tmp_path):
    measure(tmp_path, {**FIRST, "lambdafs": {"hadoop": "a", "namenode_images": ["old"]}}, "baseline", 100)
    assert measure(tmp_path, with_libraries("a", "old", "old"), "baseline", 1) == []
