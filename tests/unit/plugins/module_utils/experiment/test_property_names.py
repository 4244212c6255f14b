"""A property that the measured build does not know is rejected."""

from __future__ import annotations

import hashlib

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.jar_properties import nearest_names

from lab.hadoop import behavior, namenode_image, packing
from lab.hadoop.config_keys import keys_class
from tests.unit.plugins.action.test_experiment import run
from tests.unit.plugins.module_utils.experiment.test_file import problems

BASE = "operations: write\n"
WORKLOAD = "operations: random_workload\n"
SITE, NAMENODE_SITE = {"hdfs-site.xml": {"dfs.configured": "1"}}, {"core-site.xml": {"serverless.of.namenodes": "1"}}
BUILDS = {
    "lambdafs": {"properties": SITE, "namenode_properties": NAMENODE_SITE, "namenode_images": []},
    "hopsfs": {"properties": SITE},
}
# The deployed jars of each file system
DEPLOYED = {
    "lambdafs": {
        "hadoop": ["dfs.common", "dfs.lambdafs", "serverless.http.batch-size"],
        "namenode": ["serverless.registered"],
    },
    "hopsfs": {"hadoop": ["dfs.common"], "namenode": []},
}


def jar(*names):
    return packing.jar(keys_class(names) | behavior.class_file(namenode_image.MAIN_CLASS))


@pytest.fixture
def rejection(tmp_path):
    """The message for a file, after the playbook's steps: plan, search the deployed jars, and plan with the builds."""
    (tmp_path / "mine.jar").write_bytes(jar("serverless.of.jar"))
    files = {
        "bin/hdfs": b"",
        "share/hadoop/hdfs/hadoop-hdfs-3.jar": jar(),
        "share/hadoop/common/hadoop-common-3.jar": packing.jar(keys_class(["serverless.of.bundle"])),
    }
    archive = packing.tarball("hadoop", {name: packing.Entry(content) for name, content in files.items()})
    (tmp_path / "hadoop-lambdafs.tar.gz").write_bytes(archive)
    checksums = f"{hashlib.sha256(archive).hexdigest()}  hadoop-lambdafs.tar.gz\n"
    (tmp_path / "SHA256SUMS").write_text(checksums, encoding="ascii")

    def search(wanted, names):
        (tmp_path / "deployed.jar").write_bytes(jar(*names))
        return nearest_names(wanted, [tmp_path / "deployed.jar"])

    def message(text):
        (tmp_path / "x.yml").write_text(BASE + text, encoding="utf-8")
        arguments = {"file": str(tmp_path / "x.yml"), "folder": str(tmp_path), "deployment": {}}
        wanted = run(experiment_info, arguments)["wanted_names"]
        names = {one: {part: search(wanted[one], own) for part, own in DEPLOYED[one].items()} for one in DEPLOYED}
        return run(experiment_info, arguments | {"builds": BUILDS, "property_names": names}).get("msg", "")

    return message


@pytest.mark.parametrize(
    "text",
    [
        "axis: {dfs.common: 1}",
        "axis: {dfs.configured: 1}",
        "axis: {serverless.of.namenodes: 1}",
        "axis: {serverless.registered: 1}",
        "axis: {dfs.lambdafs: 1}\nsystems: lambdafs",
        "axis: {dfs.composed.1: 1}\ndeclared_properties: dfs.composed.1",
        "axis: {threads.mine: 1}\ndeclared_properties: [threads.mine]",
        "axis: {serverless.of.jar: 1}\nvariants: {old: , new: {jar: mine.jar}}",
        "variants: {new: {jar: mine.jar, properties: {serverless.of.jar: 1, dfs.common: 1}}}",
        "variants: {new: {software: ., properties: {serverless.of.bundle: 1, dfs.configured: 1}}}",
        "variants: {new: {software: ., jar: mine.jar, properties: {serverless.of.bundle: 1, serverless.of.jar: 1}}}",
    ],
)
def test_a_known_or_declared_name_is_accepted(rejection, text):
    assert rejection(text) == ""


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("axis: {serverless.http.batchsize: 1}", "(the nearest is serverless.http.batch-size)"),
        ("axis: {dfs.configure: 1}\nsystems: hopsfs", "(the nearest is dfs.configured)"),
        ("axis: {dfs.lambdafs: 1}\nsystems: [lambdafs, hopsfs, hopsfs_cache]", "nor the jars of HopsFS"),
        ("axis: {serverless.registered: 1}\nvariants: {new: {jar: mine.jar}}", "axis has serverless.registered"),
        ("variants: {old: {properties: {serverless.of.jar: 1}}, new: {jar: mine.jar}}", "variants.old.properties has"),
        ("variants: {new: {jar: mine.jar, properties: {serverless.of.jars: 1}}}", "nearest is serverless.of.jar)"),
        ("variants: {new: {software: ., properties: {serverless.http.batch-size: 1}}}", "variants.new.properties"),
        ("variants: {new: {software: ., properties: {serverless.registered: 1}}}", "variants.new.properties"),
    ],
)
def test_a_name_that_the_build_lacks_is_rejected(rejection, text, expected):
    (problem,) = rejection(text).splitlines()
    assert expected in problem


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (WORKLOAD + "axis: {workload_percentages.create: 1}", "all of workload_percentages in the settings of each"),
        (WORKLOAD + "axis: {settings.workload_extra.a.b: 1}", "all of workload_extra in the settings of each"),
        (BASE + "axis: {operations.write.threads: 1}", "use the axis threads"),
        (BASE + "axis: {settings.operations: 1}", "use the axis operations"),
        (BASE + "axis: {prepare.threads: 1}", "a file of its own"),
        (BASE + "variants: {a: {properties: {settings.threads: 1}}}", "set threads in the settings of the variant"),
        (BASE + "axis: {a.b: 1}\ndeclared_properties: [a.b, a.c]", "declared_properties has 'a.c'"),
        (BASE + "declared_properties: {a.b: 1}", "declared_properties has {'a.b': 1}"),
        (WORKLOAD + "variants: {a: {settings: {workload_extra: 3}}}", "expected values by their names"),
        (WORKLOAD + "variants: {a: {settings: {workload_percentages: {1: 2}}}}", "expected values by their names"),
    ],
)
def test_a_mistaken_name_is_rejected_without_a_build(text, expected):
    (problem,) = problems(text)
    assert expected in problem


def test_the_advised_variants_have_their_own_workload_and_the_bursts_of_the_paper():
    variants = "{a: {settings: {workload_percentages: {create: 100}}}, b: {settings: {workload_extra: {c.d: 1}}}}"
    found = read_experiment(f"{WORKLOAD}paper_figure: 8\nvariants: {variants}".encode(), "x.yml")["variants"]
    assert found["b"]["settings"]["workload_extra"] == {"benchmark.random.seed": 0, "c.d": 1}
