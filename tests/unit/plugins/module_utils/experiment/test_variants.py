"""Which series the variants of a file give, in which order they run, and how they are compared."""

import csv
import io
import json
import math
import random

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.builds import (
    register_builds,
    register_variants,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import (
    OWN_STARTS,
    ExperimentError,
    read_experiment,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.matching import left_out
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.progress import announcement
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratios import ratio_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import Row, report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.variants import series_of
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, LOG

DEPLOYED = {"lambdafs": {"hadoop": "a", "namenode_jars": ["deployed"]}, "hopsfs": {"hadoop": "b"}}
FILE = """
systems: [lambdafs, hopsfs]
axis: {threads: [8, 32]}
operations: [reads_v2]
warmups: 0
variants:
  stock: {jar: base}
  prefetch: {jar: mine, properties: {serverless.prefetch.depth: 4}}
"""
G1 = "  g1: {jvm_options: [-XX:+UseG1GC], settings: {operations: 512}}\n"


def planned(text, known=None):
    """A definition in which each jar's path stands for its checksum."""
    definition = {**read_experiment(text.encode(), "compare.yml"), "deployment": DEPLOYMENT}
    definition |= register_builds(known or {}, DEPLOYED, "")
    jars = {name: own.get("jar") for name, own in definition.get("variants", {}).items()}
    files = {name: {"parts": {"namenode_jars": [jar]} if jar else {}} for name, jar in jars.items()}
    return definition | register_variants(definition, files)


def runs_of(definition, system="lambdafs", results=()):
    return [run for size in plan_of(definition, results)["systems"][system]["sizes"] for run in size["runs"]]


def measure(directory, definition, speeds):
    """Store the remaining runs in the order of the plan, with each variant's throughput and some noise."""
    directory.mkdir(exist_ok=True)
    (directory / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    results = read_results(directory)
    left = [run for system in definition["systems"] for run in runs_of(definition, system, results)]
    for number, run in enumerate(left, len(results)):
        own = directory / "runs" / f"run-{number:03}"
        own.mkdir(parents=True)
        manifest = {"labels": run["labels"], "outcome": {"phase": "ended", "problems": []}}
        (own / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
        (own / "leader.log").write_text(LOG.format(throughput=speeds.get(run["variant"], 1000) + number % 7), "utf-8")
    return ratio_tables(report_of([directory])[0])


def throughputs(tables):
    lines = (line for line in csv.DictReader(io.StringIO(tables["csv"])) if line["metric"] == "throughput_ops_per_s")
    return {(line["series"], line["baseline"]): (round(float(line["ratio"]), 1), line["ci_covers"]) for line in lines}


def test_the_variants_alternate_and_each_repetition_begins_with_another():
    runs = runs_of(planned(FILE + G1))
    assert [run["variant"] for run in runs[:9]] == [
        "stock",
        "prefetch",
        "g1",
        "prefetch",
        "g1",
        "stock",
        "g1",
        "stock",
        "prefetch",
    ]
    assert [run["labels"]["repetition"] for run in runs[:9]] == [1, 1, 1, 2, 2, 2, 3, 3, 3]
    assert all(run["starts_cold"] and run["configures"] for run in runs)
    assert [run["properties"] for run in runs[:3]] == [{}, {"serverless.prefetch.depth": 4}, {}]
    assert [run["settings"]["operations"] == 512 for run in runs[:3]] == [False, False, True]


@pytest.mark.parametrize(
    ("systems", "variants", "expected"),
    [
        ("[lambdafs, hopsfs]", "{a: {jar: x}, b: {jar: y}}", ["a b", "a"]),
        ("[hopsfs, lambdafs]", "{a: , again: {}}", ["a", "a again"]),
        ("[lambdafs, hopsfs]", "{a: , b: {properties: {dfs.blocksize: 1}}}", ["a b", "a b"]),
        ("[lambdafs, hopsfs_cache]", "{a: , b: {properties: {metadatacache.capacity: 1}}}", ["a", "a b"]),
        ("[hopsfs]", "{a: , again: }", ["a again"]),
    ],
)
def test_a_system_has_a_series_for_each_variant_that_affects_it(systems, variants, expected):
    definition = planned(f"systems: {systems}\noperations: stat\nvariants: {variants}")
    assert [" ".join(series_of(definition, system)) for system in definition["systems"]] == expected


def test_each_variant_is_divided_by_the_first_and_an_unaffected_system_has_no_label(tmp_path):
    assert throughputs(measure(tmp_path, planned(FILE), {"prefetch": 2000})) == {
        ("λFS, stock", "HopsFS"): (1.0, "starts"),
        ("λFS, prefetch", "HopsFS"): (2.0, "starts"),
        ("λFS, prefetch", "λFS, stock"): (2.0, "starts and drift"),
    }


def test_a_variant_with_another_load_is_compared_and_the_table_says_so(tmp_path):
    tables = measure(tmp_path, planned(FILE + G1), {"g1": 500})
    assert {pair: ratio for pair, (ratio, _covers) in throughputs(tables).items() if "g1" in pair[0]} == {
        ("λFS, g1", "λFS, stock"): 0.5,
        ("λFS, g1", "HopsFS, g1"): 1.0,
        ("HopsFS, g1", "HopsFS, stock"): 0.5,
    }
    assert "g1 differs from the baseline in its load: operations per thread" in " ".join(tables["txt"].split())


def test_a_rebuilt_jar_replaces_only_its_own_runs_and_the_interval_says_that_it_did_not_alternate(tmp_path):
    first = planned(FILE)
    measure(tmp_path, first, {"prefetch": 2000})
    rebuilt = planned(FILE.replace("mine", "rebuilt"), first["builds"])
    assert len(left_out(rebuilt, read_results(tmp_path))) == plan_of(rebuilt, read_results(tmp_path))["left"] == 6
    assert throughputs(measure(tmp_path, rebuilt, {"prefetch": 3000}))["λFS, prefetch", "λFS, stock"] == (3.0, "starts")


def test_the_interval_of_earlier_runs_says_that_it_omits_the_starts(tmp_path):
    current = planned("operations: stat")
    earlier = {key: value for key, value in current.items() if key != OWN_STARTS}
    tables = measure(tmp_path, earlier, {})
    assert throughputs(tables) == {("λFS", "HopsFS"): (1.0, "repetitions")}
    assert "only the variation between repetitions on the same NameNodes" in " ".join(tables["txt"].split())
    assert ["shared their NameNodes" in one for one in left_out(current, read_results(tmp_path)).values()] == [True] * 6


def test_the_line_before_a_run_names_its_variant_and_its_changes():
    definition = planned(FILE)
    assert announcement(definition, [], runs_of(definition)[1]) == (
        "compare, run 1 of 18 starts: lambdafs, prefetch, reads_v2, clients 0, threads 32, repetition 1; "
        "applying jar mine, serverless.prefetch.depth=4; restarting the NameNodes"
    )


@pytest.mark.parametrize("repetitions", [3, 5])
def test_the_intervals_include_the_true_ratio_despite_variation_between_starts(repetitions):
    """Each start of the NameNodes shifts the throughput by 5%, and each run by 2%."""
    runs = runs_of(planned(f"operations: stat\nrepetitions: {repetitions}\nvariants: {{a: , b: {{jar: x}}}}"))
    true, rng, included = {"a": 1, "b": 1.1}, random.Random(134), 0  # noqa: S311
    for _experiment in range(400):
        sides = {name: [] for name in true}
        for run in runs:
            if run["starts_cold"]:
                start = rng.gauss(0, 0.05)
            throughput = true[run["variant"]] * math.exp(start + rng.gauss(0, 0.02))
            if run["labels"]["repetition"]:
                sides[run["variant"]].append(Row("", "", "", 0, 0, 0, 0, 0, throughput, *[None] * 6, run=""))
        low, high = ratio_of(sides["b"], sides["a"], "throughput_ops_per_s").interval
        included += low <= true["b"] <= high
    assert included >= 0.9 * 400


@pytest.mark.parametrize(
    ("variants", "named"),
    [
        ("[a, b]", "variants is"),
        ("{'=a': {}}", "'=a'"),
        ("{a: base.jar}", "variants.a is"),
        ("{a: {jars: x}}", "'jars'"),
        ("{a: {jvm_options: -Xmx1g}}", "variants.a.jvm_options"),
        ("{a: {jvm_options: [-Xms1g -Xmx1g]}}", "variants.a.jvm_options"),
        ("{a: {jvm_options: [-Dssl.keyStore.password=hush7hush]}}", "secret"),
        ("{a: {properties: {depth: 4}}}", "'depth'"),
        ("{a: {properties: {serverless.endpoint: x}}}", "serverless.endpoint"),
        ("{a: {properties: {serverless.depth: [4]}}}", "serverless.depth"),
        ("{a: {properties: {metadatacache.capacity: 4}}}", "affects lambdafs"),
        ("{a: {settings: {threads: 4}}}", "only on the axis"),
        ("{a: {settings: {workload_threads: 4}}}", "workload_threads"),
        ("{a: {settings: {trials: 0}}}", "trials"),
    ],
)
def test_a_mistake_is_named(variants, named):
    with pytest.raises(ExperimentError, match=named) as caught:
        planned(f"systems: lambdafs\noperations: stat\naxis: {{threads: [1, 2]}}\nvariants: {variants}")
    assert "hush7hush" not in str(caught.value)


VALUES = st.recursive(
    st.none() | st.booleans() | st.integers(-1, 9) | st.sampled_from(["", "a", "-Xmx1g", "threads"]),
    lambda inner: (
        st.lists(inner, max_size=2)
        | st.dictionaries(st.sampled_from(["trials", "spread", "dfs.blocksize", "workload_extra"]), inner, max_size=2)
    ),
    max_leaves=4,
)
KEYS = st.sampled_from(["jar", "software", "properties", "jvm_options", "settings"])


@seed(134)
@settings(max_examples=150, deadline=None)
@given(st.dictionaries(st.sampled_from("ab"), VALUES | st.dictionaries(KEYS, VALUES, max_size=2), max_size=2))
def test_any_variants_give_runs_or_a_message(variants):
    text = json.dumps({"operations": ["write", "random_workload"], "variants": variants})
    try:
        definition = read_experiment(text.encode(), "x.yml")
    except ExperimentError as error:
        assert all("expected" in problem for problem in error.problems)
    else:
        assert list(all_measurements({**definition, "deployment": {}}))
