"""scripts/draw.py --publish: the copy has the same numbers and series, and nothing private."""

from __future__ import annotations

import csv
import json
import random
import re
import shutil
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.redaction import Redactor
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.counters import expression_sha256
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.shared_settings import settings_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.summary import bound_summary
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import ROLES, read_role_options

from tests.e2e.services.builds import write_jar
from tests.repository import ROOT, load_program
from tests.unit.plugins.action.test_experiment_repeat import TWO_JARS, Deployment
from tests.unit.raw_results import store_experiment
from tests.unit.scripts.record_results import unpack
from tests.unit.stored_experiments import column, measure, without_figures

RELEASES = sorted(Path(__file__).parent.glob("released/*.json"))
SPECS = {name: spec for role in read_role_options(ROLES).values() for name, spec in role.items()}
ONE_RUN = "systems: lambdafs\nrepetitions: 1\noperations: stat"
draw = load_program("scripts/draw.py")

# Each form has a random word, number or address, which no published file may contain
TEXTS = (
    *("{word}", "{word}7!", "/users/{word}/gc.log", "~{word}/x", "C:\\Users\\{word}", "../{word}", "{word}/data"),
    *("{word}.cs.example.edu", "{word}-17", "{word}:2181", "{word}@example.org", "edu.{word}.Cache", "{address}"),
    *("{address}/32", "fd00::{word}", "https://{word}.example.org/a", "s3://{word}", "user={word}", "5 {word}"),
    *("{number}", "arn:aws:iam::{number}:root", "{number}.dkr.ecr.us-east-1.amazonaws.com/namenode:1", "1.2-{word}"),
    *("{word}/namenode@sha256:" + "ab" * 32, "{{{{ {word} }}}}", "m5.{word}", "us-east-1-{word}", "true\n{word}"),
)
OPTIONS = (
    *("-Xloggc:{}", "-XX:HeapDumpPath={}", "-Duser.name={}", "-Dmine={}", "-javaagent:{}", "-Xlog:gc:file={}"),
    *("-XX:OnError={}", "-Xmx4g {}", "-Djava.rmi.server.hostname={}", "{}"),
)
KEYS = (
    *("{word}.cs.example.edu", "/users/{word}", "{address}", "{number}", "hadoop.proxyuser.{word}.size", "{word}17"),
    *("fs.azure.account.key.{word}.blob.core.windows.net", "dfs.namenode.rpc-address.{word}.nn", "example.org/{word}"),
)
SECRET_NAMES = ("ssl.keystore.pass", "dfs.password", "fs.s3a.secret.key", "hadoop.token", "serverless.api-key")


class Planter:
    """Generates private values, and remembers the part of each that must not be published."""

    def __init__(self, seed: int) -> None:
        self.chance = random.Random(seed)  # noqa: S311
        self.planted: set[str] = set()

    def text(self, forms: tuple[str, ...] = TEXTS) -> str:
        parts = {
            "word": "".join(self.chance.choices("bcdfghjklmnpqrstvwxz", k=9)),
            "number": f"{self.chance.randrange(10**10, 10**11)}7",
            "address": ".".join(str(self.chance.randrange(100, 255)) for _ in range(4)),
        }
        self.planted.update(parts.values())
        return self.chance.choice(forms).format(**parts)

    def options(self) -> list[str]:
        return [form.format(self.text()) for form in self.chance.sample(OPTIONS, 3)]

    def properties(self) -> dict[str, Any]:
        secret = {self.chance.choice(SECRET_NAMES): int(self.text(("{number}",))) // 1000 * 1000}
        self.planted.update(map(str, secret.values()))
        return {"dfs.mine": self.text(), self.text(KEYS): self.chance.choice([1, True, self.text()]), **secret}

    def setting(self, name: str, kind: str) -> Any:
        if kind == "list":
            return self.options() if name.endswith("_options") else [self.text(), self.properties()]
        if kind == "dict":
            return {**self.properties(), **{key: self.properties() for key in ("hdfs_site", "whisk", "min")}}
        return " ".join(self.options()) if name.endswith("_options") else self.text()

    def settings(self) -> dict[str, Any]:
        """A value for each setting that can hold a text."""
        kinds = {name: spec.get("type", "str") for name, spec in SPECS.items()}
        return {name: self.setting(name, kind) for name, kind in kinds.items() if kind not in ("bool", "int", "float")}

    def found_in(self, text: str) -> set[str]:
        return self.planted & {*re.findall(r"(?=([a-z]{9}))", text), *re.findall(r"\d+(?:(?:\.\d+){3})?", text)}


@pytest.fixture
def main(monkeypatch):
    """Run the command in this process, and without figures. Their texts are those of the tables."""
    without_figures(monkeypatch)
    monkeypatch.setattr(sys, "path", list(sys.path))
    return lambda *arguments: draw.main([*map(str, arguments)])


def contents(directory: Path) -> dict[str, bytes]:
    return {str(file.relative_to(directory)): file.read_bytes() for file in directory.rglob("*") if file.is_file()}


def numbers(directory: Path) -> dict[str, list[list[str]]]:
    """Each table with only its numbers. The ID of a build may consist of digits."""

    def cells(file: Path) -> Iterator[list[str]]:
        for row in csv.DictReader(file.read_text(encoding="utf-8").splitlines()):
            yield [
                cell if re.fullmatch(r"[\d.e+-]*", cell) and "build" not in name else "" for name, cell in row.items()
            ]

    return {file.name: list(cells(file)) for file in directory.glob("*.csv")}


def edit(file: Path, change: Callable[[dict[str, Any]], Any]) -> None:
    content = json.loads(file.read_text(encoding="utf-8"))
    change(content)
    file.write_text(json.dumps(content), encoding="utf-8")


def planted_results(directory: Path, planter: Planter) -> Path:
    """Results as release 0.10.0 stored them: two testbeds at each of two points, and an invalid run."""
    text, words = planter.text, ("/users/{word}", "{word}.example.org", "{word}")
    file = {
        "systems": "lambdafs",
        "repetitions": 3,
        "operations": {"random_workload": {"workload_duration_ms": 2000}},
        "axis": {"dfs.mine": [text(words), text(words)]},
        "settings": {"workload_extra": {"dfs.extra": text(words), text(KEYS[:4]): 1}},
        "prepare": {"subtree_root": text(("/users/{word}",))},
        "metrics": {"hits": text(("/users/{word} (.*)", r"{word}\.example\.org (\d+)", r"user={word} (\d+)"))},
    }
    store_experiment(directory, yaml.safe_dump(file), samples=10)
    variant = {"jar": text(), "software": text(), "jvm_options": planter.options(), "properties": planter.properties()}
    parts = {"properties": {"core-site.xml": planter.properties()}, "namenode_images": [text()], "variant": variant}
    tuning = {"benchmark_java_options": planter.options(), "ndb_mgmd_extra_parameters": planter.properties()}

    def plant_definition(definition: dict[str, Any]) -> None:
        definition["deployment"]["tuning"] |= tuning
        definition["builds"][definition["deployed"]["lambdafs"]]["parts"] |= parts

    edit(directory / "experiment.json", plant_definition)
    drivers, cluster, settings = [text(), text()], text(), planter.settings()

    def plant_manifest(manifest: dict[str, Any]) -> None:
        repetition = manifest["labels"]["repetition"]
        manifest |= {"cluster": cluster, "caveat": text(TEXTS[2:6]), "settings": settings | {"benchmark_followers": []}}
        manifest |= {"unit": {"name": text()}, "workload": manifest["workload"] | planter.properties()}
        manifest["vms"] = {drivers[repetition % 2]: {"ansible_processor_vcpus": 2, "ansible_kernel": text()}}
        manifest["labels"]["tuning"] |= {name: json.dumps(value) for name, value in tuning.items()}
        manifest["tiers"]["driver_lambdafs"] |= {"instance_types": [], "images": [text()]}
        manifest["versions"] |= {"hadoop": [text()], "java": [text()], "namenode_images": [text()], "ansible": text()}
        manifest["plan"] |= {"argv": planter.options(), "answers": [text()], "directory": text()}
        manifest["config"] |= {"followers": [{"ip": text(), "user": text()}], "namenodeEndpoint": text()}
        manifest["experiment"]["build"] = parts
        manifest["outcome"]["properties"] |= planter.properties()
        manifest["outcome"]["problems"] = [f"{text()} has failed"] * (repetition == 3)

    for manifest in directory.glob("runs/*/manifest.json"):
        edit(manifest, plant_manifest)
    for result in read_results(directory):
        counters = [{"sha256": expression_sha256(file["metrics"]["hits"]), "value": 42, "gaps": {}}]
        summary = json.loads(result.summary.new_content(result.outcome["operations"]))
        summary["parts"]["metrics"] = counters
        result.summary.file.write_bytes(bound_summary(summary, result.manifest["outcome"]))
    for name, content in {
        "repeat/experiment.yml": yaml.safe_dump({**file, "variants": {"mine": variant}}),
        "repeat/settings.yml": f"# Omitted as secret or private: {text(KEYS)}\n{json.dumps(settings)}",
        **{f"{parent}/{text(words[2:])}.txt": text() for parent in (".", "repeat", "earlier/1", "runs/unfinished")},
    }.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(content, encoding="utf-8")
    return directory


@pytest.mark.parametrize("seed", range(8))
def test_no_planted_value_is_in_the_settings_that_repeat_an_experiment(seed):
    planter = Planter(seed)
    settings = planter.settings()
    assert len(settings) > 200
    assert planter.found_in(settings_file(settings, Redactor())) == set()


@pytest.mark.parametrize("seed", range(3))
def test_no_planted_value_is_in_a_published_file(tmp_path, main, seed):
    planter = Planter(seed)
    source, copy = planted_results(tmp_path / "mine", planter), tmp_path / "copy"
    before = contents(source)
    assert len(planter.found_in(str(before))) > 500
    assert main(source, "--publish", copy) is None
    assert planter.found_in(str(contents(copy))) == set()
    assert contents(source) == before
    assert expression_sha256(read_definition(source)["metrics"]["hits"]) not in str(contents(copy))
    assert {result.metrics["hits"] for result in read_results(copy) if not result.problems} == {42}
    assert main(source) is None
    assert numbers(copy) == numbers(source)
    assert [len(set(column(copy, name))) for name in ("testbed", "axis_value")] == [2, 2]
    assert set(column(copy, "build")).isdisjoint(column(source, "build"))  # its ID is the digest of a secret
    omitted = (copy / "omitted.txt").read_text(encoding="utf-8")
    for line in ("repeat/experiment.yml: prepare.subtree_root", "runs/*/manifest.json: outcome.problems", "earlier: "):
        assert line in omitted


def test_the_example_keeps_its_report_and_its_harmless_values(tmp_path, main):
    example, copy = ROOT / "docs/examples/cache", tmp_path / "copy"
    assert (main(example, "--publish", copy), main(example, "--output", tmp_path / "drawn")) == (None, None)
    published, drawn = contents(copy), contents(tmp_path / "drawn")
    assert [name for name in drawn if drawn[name] != published[name]] == ["manifest.json"]
    assert re.findall(r"/home/|elb\.internal|10\.60\.|ami-|ubuntu", str(published)) == []
    for file in example.glob("runs/*/manifest.json"):
        before, after = json.loads(file.read_bytes()), json.loads(published[str(file.relative_to(example))])
        assert [key for key in ("labels", "zones", "node_groups", "caveat") if before[key] != after[key]] == []
    # The copy is a results directory, and has its final form
    assert (main(copy), main(example, "--publish", copy)) == (None, None)
    assert contents(copy) == published


@pytest.mark.parametrize("release", RELEASES, ids=lambda file: file.stem)
def test_the_results_of_each_release_keep_their_numbers(tmp_path, main, release):
    source = unpack(release, tmp_path) / "small"
    assert (main(source, "--publish", tmp_path / "copy"), main(source)) == (None, None)
    assert numbers(tmp_path / "copy") == numbers(source)
    assert column(tmp_path / "copy", "system") == column(source, "system")


def test_a_summary_of_a_part_of_the_samples_stays_rejected(tmp_path, main):
    source = store_experiment(
        tmp_path / "mine", ONE_RUN.replace("stat", "{random_workload: {workload_duration_ms: 2000}}")
    )
    (result,) = read_results(source)
    summary = json.loads(result.summary.new_content(result.outcome["operations"]))
    summary["parts"] = {name: summary["parts"][name] for name in ("trials", "load")} | {
        "latencies": {"read": [[50, 1]]}
    }
    result.summary.file.write_bytes(bound_summary(summary, result.manifest["outcome"]))
    next(result.folder.glob("*/*/getBlockLocations.txt")).unlink()
    assert "lack the files" in main(source, "--publish", tmp_path / "copy")
    assert column(tmp_path / "copy", "latency_mean_ms") == [""]


def test_the_published_file_of_an_earlier_release_is_an_experiment(tmp_path, main):
    source = measure(tmp_path / "mine", ONE_RUN)
    (source / "repeat").mkdir()
    text = f"{ONE_RUN}\nprepare: {{subtree_root: /alice, threads: 2}}  # on node7\n"
    text += "variants: {baseline: , mine: {jar: /alice/a.jar}}"
    (source / "repeat/experiment.yml").write_text(text, encoding="utf-8")
    assert main(source, "--publish", tmp_path / "copy") is None
    content = (tmp_path / "copy/repeat/experiment.yml").read_bytes()
    prepare, variants = map(read_experiment(content, "mine.yml").get, ("prepare", "variants"))
    assert variants == {"baseline": {}, "mine": {"jar": "omitted"}}
    assert prepare["subtree_root"] == "/benchmark"
    assert prepare["threads"] == 2
    assert b"node7" not in content


def test_the_copy_repeats_the_same_builds(tmp_path, main):
    author, colleague, copy = Deployment(tmp_path / "author"), Deployment(tmp_path / "colleague"), tmp_path / "copy"
    write_jar(author.directory / "private/slow.jar", 7)
    author.measure(author.file(TWO_JARS))
    assert main(author.repeat.parent, "--publish", copy) is None
    assert contents(copy / "repeat") == contents(author.repeat)
    assert colleague.plan(copy / "repeat/experiment.yml")["definition"] == read_definition(copy)
    for name in ("README.md", "experiment.yml"):
        with (author.repeat / name).open("a", encoding="utf-8") as stream:
            stream.write("# ask alice\n")
    assert main(author.repeat.parent, "--publish", copy) is None
    assert "alice" not in str(contents(copy))
    assert b"repeat/README.md: " in contents(copy)["omitted.txt"]
    assert colleague.plan(copy / "repeat/experiment.yml")["definition"] == read_definition(copy)


def test_the_versions_of_ndb_that_only_a_path_shows_stay_separate_series(tmp_path, main):
    source = store_experiment(tmp_path / "mine", ONE_RUN.replace("1", "2"))
    for minor, file in enumerate(sorted(source.glob("runs/*/manifest.json"))):
        archive = {"ndb_common_archive": f"/users/alice/mysql-cluster-9.{minor}.0-linux.tar.gz"}
        edit(file, lambda manifest, archive=archive: manifest["settings"].update(archive))
    assert main(source, "--publish", tmp_path / "copy") is None
    assert column(tmp_path / "copy", "testbed") == ["NDB 9.0.0", "NDB 9.1.0"]


def test_a_later_copy_replaces_only_the_files_of_the_last_one(tmp_path, main):
    source, copy = measure(tmp_path / "mine", ONE_RUN, "baseline"), tmp_path / "copy"
    measure(source, ONE_RUN, "modified")
    assert main(source, "--publish", copy) is None
    (copy / "notes.txt").write_text("mine", encoding="utf-8")
    shutil.rmtree(source / "runs/run-001")
    assert main(source, "--publish", copy) is None
    assert column(copy, "build_label") == ["baseline"]
    assert not (copy / "runs/run-001").exists()
    (copy / "ratios.txt").write_text("edited", encoding="utf-8")
    before = contents(copy)
    assert "has its own or an edited ratios.txt" in main(measure(source, ONE_RUN, "modified"), "--publish", copy)
    assert (contents(copy), before["notes.txt"]) == (before, b"mine")


@pytest.mark.parametrize("target", ["results/mine", "results/mine/copy", "results", "link", "linked", "results/other"])
def test_the_results_are_never_changed(tmp_path, main, target):
    source = measure(tmp_path / "results/mine", ONE_RUN)
    measure(tmp_path / "results/other", ONE_RUN)
    (tmp_path / "link").symlink_to(source)
    (tmp_path / "linked").mkdir()
    (tmp_path / "linked/runs").symlink_to(source / "runs")
    before = contents(tmp_path)
    assert "name another" in main(source, "--publish", tmp_path / target)
    assert contents(tmp_path) == before


def test_the_copy_of_another_experiment_stays(tmp_path, main):
    assert main(ROOT / "docs/examples/cache", "--publish", tmp_path / "copy") is None
    before = contents(tmp_path / "copy")
    assert "other runs" in main(measure(tmp_path / "other", "operations: stat"), "--publish", tmp_path / "copy")
    assert contents(tmp_path / "copy") == before
