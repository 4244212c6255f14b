"""A property's value arrives as it was typed, or is rejected."""

from __future__ import annotations

import csv
import io
import json

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import benchmark_workload
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.java_value import as_text
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.repeat_file import repeated_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tables import table_of
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.experiment.test_axis import BASE, LAMBDAFS, WORKLOAD, points
from tests.unit.plugins.module_utils.experiment.test_file import problems
from tests.unit.plugins.module_utils.experiment.test_report import measured

TYPED = ['"022"', '"1.10"', "022", "1.10", "'OFF'", "1:30", "1e3", "0x10", "'1_000'", "0.00001", "+5", "True", "true"]
TYPED += ["2027-01-09", "4", "'4'", "0.5"]
# The file with one value of a property
PLACES = {
    "axis": LAMBDAFS + "axis:\n  a.b:\n  - VALUE\n",
    "variant": LAMBDAFS + "variants:\n  one:\n    properties:\n      a.b: VALUE\n",
    "variant's settings": WORKLOAD + "variants:\n  one:\n    settings:\n      workload_extra:\n        a.b: VALUE\n",
    "settings": WORKLOAD + "settings:\n  workload_extra:\n    a.b: VALUE\n",
    "operation": "clients: 1\noperations:\n  random_workload:\n    workload_extra:\n      a.b: VALUE\n",
}


def written(text):
    """The value of a.b for the file on the host, after a task has passed it on."""
    run = points(text)[0]["runs"][0]
    found = benchmark_workload(run["settings"]) if "workload_extra" in text else run["properties"]
    templar = Templar(DataLoader(), {"result": json.loads(json.dumps(found))})
    return as_text(templar.template(trust_as_template("{{ result }}"))["a.b"])


@pytest.mark.parametrize("place", PLACES)
@pytest.mark.parametrize("typed", TYPED)
def test_a_value_arrives_as_typed_also_in_a_repeat(place, typed):
    text = PLACES[place].replace("VALUE", typed)
    assert written(text) == typed.strip("'\"")
    definition = read_experiment(text.replace("a.b", "serverless.mine").encode(), "x.yml")
    repeated, omitted = repeated_file(definition, {})
    assert (read_experiment(repeated.encode(), "y.yml") == definition) == (not omitted)
    assert not omitted or typed in ("1:30", "0x10", "'1_000'", "2027-01-09")


@pytest.mark.parametrize("place", PLACES)
@pytest.mark.parametrize("typed", ["OFF", "yes", "1_000", "~", "", ".inf", "[1, 2]", "' a'", r"'a\b'", r'"a\nb"', "λ"])
def test_a_value_that_java_would_read_differently_is_rejected(place, typed):
    (problem,) = problems(PLACES[place].replace("VALUE", typed))
    assert "a.b" in problem


@seed(1)
@settings(max_examples=150, deadline=None)
@given(st.sampled_from(list(PLACES)), st.sampled_from(["", "'"]), st.text("0019._:+-exbo", min_size=1, max_size=5))
def test_any_value_arrives_as_typed_or_is_rejected(place, quote, typed):
    try:
        assert written(PLACES[place].replace("VALUE", quote + typed + quote)) == typed
    except ExperimentError as error:
        assert all(problem.startswith("x.yml") for problem in error.problems)


def test_an_alias_or_a_merge_keeps_the_text_only_for_the_property():
    text = "clients: &n 010\noperations: random_workload\nsettings: {<<: {workload_extra: {a.b: *n}}}"
    assert (written(text), read_experiment(text.encode(), "x.yml")["clients"]) == ("010", [8])


def test_plain_values_keep_the_types_that_stored_runs_are_labeled_with():
    text = WORKLOAD + "axis: {a.b: [8, '4', 0.5, '1.5', true, 'false']}\nsettings: {workload_extra: {c: 7, d: '7'}}"
    found = read_experiment(text.encode(), "x.yml")
    assert json.dumps(found["axis"]["a.b"]) == '[8, 4, 0.5, 1.5, true, "false"]'
    assert found["operations"]["random_workload"]["workload_extra"] == {"c": 7, "d": "7"}


@pytest.mark.parametrize("values", [["022", "22", "1.10", "1.1"], ["0.1234567", "107374182401"]])
def test_tables_and_figures_have_the_values_as_typed(tmp_path, values):
    rows = report_of([measured(tmp_path / "one", f"{BASE}axis: {{serverless.mine: [{', '.join(values)}]}}")])[0]
    ratios = ratio_tables(rows)
    for table in (table_of(rows), ratios["csv"]):
        assert {row["axis_value"] for row in csv.DictReader(io.StringIO(table))} - {""} == set(values)
    assert set(values) <= set(ratios["txt"].split())
    assert [tick.get_text() for tick in figure_of(rows).axes[0].get_xticklabels()] == values
