"""`repeat/` lets a colleague measure the same builds, and no others."""

from __future__ import annotations

import json
import re
import shlex
import shutil
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_info as experiment_info
from ansible_collections.lambdafs.cluster.plugins.action import _experiment_repeat as experiment_repeat
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.checksums import sha256_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment, setting_defaults
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.repeat_file import repeated_file

from tests.e2e.services.builds import write_bundle, write_jar
from tests.unit.plugins.action.test_experiment import READY, run
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, LOG

PLAIN = "name: mine\nsystems: lambdafs\noperations: stat\nrepetitions: 1\nwarmups: 0\n"
TWO_JARS = PLAIN + "variants: {baseline: , slow: {jar: private/slow.jar}}\n"
VERSIONS = {"collection": "0.11.0", "ndb": "9.7.4", "zookeeper": "3.8.0", "images": ["openwhisk/invoker:ef725a6"]}
PARTS = {"hadoop": "a" * 64, "utility": "b" * 64, "namenode_jars": ["c" * 64], "properties": {}}
PARTS |= {"namenode_images": ["scusemua/java8action:latest"]}


@dataclass
class Deployment:
    """What the role passes to the two plugins."""

    directory: Path
    parts: dict[str, Any] = field(default_factory=PARTS.copy)
    versions: dict[str, Any] = field(default_factory=VERSIONS.copy)
    tags: dict[str, str] = field(default_factory=dict)

    @property
    def repeat(self) -> Path:
        return self.directory / "results/mine/repeat"

    def file(self, text: str) -> Path:
        self.directory.mkdir(exist_ok=True)
        (self.directory / "mine.yml").write_text(text, encoding="utf-8")
        return self.directory / "mine.yml"

    def deploy(self, jar: Path) -> None:
        self.parts["namenode_jars"] = [sha256_of(jar)]
        self.tags["Software:eks_openwhisk_namenode_jar"] = f"sha256:{sha256_of(jar)} file://{jar}"

    def plan(self, file: Path, label: str = "") -> dict[str, Any]:
        given = {"file": str(file), "folder": str(self.directory / "results"), "deployment": DEPLOYMENT}
        given |= {"builds": {"lambdafs": self.parts}, "build_label": label}
        return run(experiment_info, given | {"versions": self.versions, "software_tags": self.tags})

    def write(self, planned: dict[str, Any], *, check: bool = False) -> dict[str, Any]:
        assert not planned.get("failed"), planned["msg"]
        given = {key: planned[key] for key in ("folder", "definition", "variants")}
        given |= {"versions": self.versions, "software_tags": self.tags, "hourly_prices": {"deployment": 60}}
        return run(experiment_repeat, given | {"settings": "{}\n"}, check=check)

    def measure(self, file: Path, label: str = "") -> None:
        """Each run takes ten minutes."""
        planned = self.plan(file, label)
        self.write(planned)
        (self.repeat.parent / "experiment.json").write_text(json.dumps(planned["definition"]), encoding="utf-8")
        stored = len(list(self.repeat.parent.glob("runs/*")))
        for day, one in enumerate(all_measurements(planned["definition"]), stored + 1):
            own = self.repeat.parent / f"runs/2027-01-{day:02}T000000Z-stat"
            own.mkdir(parents=True)
            outcome = {"phase": "ended", "problems": [], "ended": f"2027-01-{day:02}T00:10:00Z"}
            manifest = {"labels": one["labels"], "outcome": outcome, "versions": self.versions}
            (own / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
            (own / "leader.log").write_text(LOG.format(throughput=100), encoding="utf-8")
        self.write(planned)


@pytest.fixture
def author(tmp_path):
    write_jar(tmp_path / "author/private/slow.jar", 7)
    return Deployment(tmp_path / "author")


@pytest.fixture
def colleague(tmp_path):
    return Deployment(tmp_path / "colleague")


@pytest.fixture
def warnings(monkeypatch):
    found = []
    monkeypatch.setattr(experiment_info, "Display", lambda: Mock(warning=found.append))
    return found


def published(author):
    """The experiment's file in a copy of the results, after the author's own files are gone."""
    copy = shutil.copytree(author.repeat.parent, author.directory.parent / "copy")
    shutil.rmtree(author.directory)
    return copy / "repeat/experiment.yml"


def files(directory):
    return {str(file.relative_to(directory)): file.read_bytes() for file in directory.rglob("*") if file.is_file()}


def commands(directory):
    (block,) = re.findall(r"```console\n(.*?)```", (directory / "README.md").read_text(encoding="utf-8"), re.DOTALL)
    return [shlex.split(line) for line in block.splitlines()]


def test_a_copy_of_the_results_repeats_the_same_builds(author, colleague, warnings):
    author.deploy(write_jar(author.directory / "private/deployed.jar", 1))
    author.measure(author.file(TWO_JARS))
    original = json.loads((author.repeat.parent / "experiment.json").read_text(encoding="utf-8"))
    file = published(author)
    before = files(file.parent)
    assert not any(b"private" in content or bytes(author.directory) in content for content in before.values())
    readme = " ".join(before["README.md"].decode().split())
    assert all(text in readme for text in ("lambdafs.cluster 0.11.0, NDB 9.7.4", "about 30 minutes", "about $29."))
    deploy, _measure, draw = commands(file.parent)
    assert draw[:4] == ["python", "scripts/draw.py", "copy", "~/repeat/mine"]
    colleague.deploy(file.parents[2] / deploy[-1].removeprefix("eks_openwhisk_namenode_jar="))
    assert colleague.plan(file)["definition"] == original
    colleague.measure(file)
    assert (files(file.parent), files(colleague.repeat), warnings) == (before, before, [])


def test_a_replaced_jar_is_rejected_until_the_key_is_removed(author, colleague):
    author.measure(author.file(TWO_JARS))
    file = published(author)
    (jar,) = file.parent.glob("jars/*")
    found = sha256_of(write_jar(jar, 8))[:12]
    assert f"variant slow has the checksum {found}, expected {jar.stem} " in colleague.plan(file)["msg"]
    file.write_text(re.sub(r"(?m)^original: .*", "", file.read_text(encoding="utf-8")), encoding="utf-8")
    colleague.measure(file)
    assert [one.stem for one in colleague.repeat.glob("jars/*")] == [found]


@pytest.mark.parametrize(
    ("part", "value"), [("namenode_jars", ["d" * 64]), ("hadoop", "d" * 64), ("utility", "d" * 64)]
)
@pytest.mark.parametrize("text", [PLAIN, TWO_JARS], ids=["plain", "variants"])
def test_another_deployed_build_is_rejected(author, colleague, text, part, value):
    author.measure(author.file(text))
    colleague.parts[part] = value
    assert re.search(
        r"has [\w ]+ d{12}, expected [abc]{12} .*README.*original", colleague.plan(published(author))["msg"]
    )


def test_a_deployed_jar_that_no_variant_runs_may_differ(author, colleague):
    author.measure(author.file(TWO_JARS.replace("baseline: , ", "")))
    colleague.parts["namenode_jars"] = ["d" * 64]
    assert colleague.plan(published(author))["plan"]["left"] == 1


def test_builds_that_were_deployed_in_turn_each_have_their_jar_and_name(author, colleague):
    for delay, label in enumerate(["baseline", "my build"]):
        author.deploy(write_jar(author.directory / "private/rebuilt.jar", delay))
        author.measure(author.file(PLAIN), label)
    file = published(author)
    first, baseline, second, modified, _draw = commands(file.parent)
    assert (baseline[-1], json.loads(modified[-1])) == ("experiment_build=baseline", {"experiment_build": "my build"})
    colleague.deploy(file.parents[2] / first[-1].partition("=")[2])
    assert "(my build) as in the original" in colleague.plan(file, "my build")["msg"]
    colleague.measure(file, "baseline")
    colleague.deploy(file.parents[2] / second[-1].partition("=")[2])
    colleague.measure(file, "my build")
    assert files(colleague.repeat) == files(file.parent)


def test_other_versions_images_and_properties_are_named(author, colleague, warnings):
    author.measure(author.file(PLAIN))
    author.versions["ndb"] = "9.7.5"
    assert not author.write(author.plan(author.file(PLAIN)))["changed"]  # no run had it
    colleague.versions |= {"collection": "0.12.0", "ndb": "9.7.5", "zookeeper": ""}
    colleague.parts["namenode_images"] = [f"registry.example.org/mine@sha256:{'e' * 64}"]
    colleague.parts["properties"] = {"hdfs-site.xml": {"serverless.http.batch-size": "4"}}
    assert colleague.plan(published(author))["plan"]["left"] == 1
    expected = [r"0\.12\.0.*0\.11\.0", r"NDB 9\.7\.5.*9\.7\.4", "java8action:latest.*sha256:e", "properties"]
    assert all(re.search(pattern, text) for pattern, text in zip(expected, warnings, strict=True))


def test_the_readme_says_where_to_put_what_the_results_lack(author, colleague, monkeypatch):
    bundle = write_bundle(author.directory / "private/build", 5, 5)
    author.deploy(write_jar(author.directory / "private/deployed.jar", 1))
    write_jar(author.directory / "private/deployed.jar", 2)
    author.tags["Software:hadoop-lambdafs.tar.gz"] = f"sha256:{'e' * 64} /private/deployed/hadoop-lambdafs.tar.gz"
    author.measure(author.file(PLAIN + "variants: {baseline: , mine: {software: private/build}}"))
    shutil.move(bundle, colleague.directory / "bundle-2")
    file = published(author)
    readme = file.with_name("README.md").read_text(encoding="utf-8")
    archive = sha256_of(colleague.directory / "bundle-2/hadoop-lambdafs.tar.gz")
    places = re.findall(r"`(~/bundle[-\d]*)`.*?(\w+)  hadoop-lambdafs", readme, re.DOTALL)
    assert places == [("~/bundle", "e" * 64), ("~/bundle-2", archive)]
    assert f"lack the jar with SHA-256 `{author.parts['namenode_jars'][0]}`" in readme
    assert "private" not in readme
    assert list(file.parent.glob("jars/*")) == []
    monkeypatch.setenv("HOME", str(colleague.directory))
    colleague.parts = author.parts
    assert colleague.plan(file)["plan"]["left"] == 2
    write_bundle(colleague.directory / "bundle-2", 6, 6)
    assert f"expected {archive[:12]} for hadoop" in colleague.plan(file)["msg"]


def test_check_mode_writes_nothing_and_a_repeat_in_place_changes_nothing(author):
    checked = author.write(author.plan(author.file(TWO_JARS)), check=True)
    assert checked["changed"] is True
    assert len(checked["diff"]) == 5
    assert not author.repeat.parent.exists()
    author.measure(author.file(TWO_JARS))
    shutil.rmtree(author.directory / "private")
    again = author.plan(author.repeat / "experiment.yml")
    assert (again["plan"]["left"], author.write(again)) == (0, {"changed": False, "diff": []})


def test_an_earlier_jar_and_the_users_files_stay(author):
    author.measure(author.file(TWO_JARS))
    (earlier,) = author.repeat.glob("jars/*")
    own = {"README.md": b"My notes", "notes.txt": b"More", "jars/0123456789ab.jar": b"Mine"}
    for name, content in own.items():
        (author.repeat / name).write_bytes(content)
    rebuilt = write_jar(author.directory / "private/slow.jar", 8)
    author.measure(author.file(TWO_JARS))
    current = author.repeat / f"jars/{sha256_of(rebuilt)[:12]}.jar"
    assert earlier.exists()
    assert current.read_bytes() == rebuilt.read_bytes()
    own[f"jars/{current.name}"] = write_jar(current, 9).read_bytes()
    author.measure(author.file(PLAIN))
    assert own.items() <= files(author.repeat).items()


def test_a_repeat_of_release_0_10_has_no_record(author, warnings):
    author.repeat.mkdir(parents=True)
    (author.repeat / "experiment.yml").write_text(PLAIN, encoding="utf-8")
    author.measure(author.repeat / "experiment.yml")
    assert (set(files(author.repeat)), warnings) == (
        {"README.md", "experiment.yml", "original.json", "settings.yml"},
        [],
    )


@pytest.mark.parametrize(
    ("content", "named"),
    [
        (None, "cannot be read"),
        ("{", "is damaged"),
        ("[]", "is damaged"),
        ('{"format": 2, "builds": {"a": {}}}', "is damaged"),
        ('{"format": 2, "builds": {}, "variants": []}', "is damaged"),
        ('{"format": 3}', "upgrade the collection"),
    ],
)
def test_a_repeat_without_a_usable_record_is_rejected(author, content, named):
    file = author.file(PLAIN + "original: original.json")
    if content:
        file.with_name("original.json").write_text(content, encoding="utf-8")
    assert named in author.plan(file)["msg"]


@pytest.mark.parametrize("file", READY, ids=lambda file: file.stem)
def test_a_later_default_does_not_change_the_repeat(file, monkeypatch):
    definition = read_experiment(file.read_bytes(), str(file))
    text, omitted = repeated_file(definition, {})
    for name in ("threads", "heap_gib", "subtree_width", "workload_rate_interval"):
        monkeypatch.setitem(setting_defaults(), name, 1)
    assert (read_experiment(text.encode(), "other.yml"), omitted) == (definition, [])


def test_private_values_are_omitted_and_named(author, colleague, warnings):
    text = PLAIN.replace("stat", "random_workload") + (
        "axis: {serverless.my.dir: [/users/private/a, /users/private/b]}\n"
        "declared_properties: [serverless.my.dir, serverless.my.knob]\n"
        "prepare: {subtree_root: /private}\n"
        "settings: {workload_extra: {base.dir: /private, files.per.dir: 16}}\n"
        "variants: {baseline: , g1: {jvm_options: ['-Xloggc:/users/private/gc.log', -XX:+UseG1GC],"
        " properties: {serverless.my.knob: 2}}}\nmetrics: {hits: 'prefetch hits=(\\d+)'}\n"
    )
    author.measure(author.file(text))
    file = published(author)
    assert not any(b"private" in content for content in files(file.parent).values())
    assert file.read_text(encoding="utf-8").count("# Omitted") == 4
    definition = colleague.plan(file)["definition"]
    assert definition["variants"]["g1"] == {"jvm_options": ["-XX:+UseG1GC"], "properties": {"serverless.my.knob": 2}}
    assert definition["operations"]["random_workload"]["workload_extra"] == {"files.per.dir": 16}
    assert list(definition["metrics"]) == ["hits"]
    (warning,) = warnings
    assert "axis.serverless.my.dir" in warning
