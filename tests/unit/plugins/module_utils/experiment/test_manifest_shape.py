"""A wrong type in an edited manifest or summary of a run is named with its file."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.manifest_shape import RUN_MANIFEST
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import (
    new_summaries,
    read_results,
    store_summaries,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.shapes import shape_problems

from tests.unit.raw_results import store_experiment


@pytest.fixture
def run(tmp_path):
    text = "systems: lambdafs\nclients: 0\nrepetitions: 1\noperations: stat"
    return min(store_experiment(tmp_path / "one", text).glob("runs/*"))


def edit(file, place, value):
    own = content = json.loads(file.read_bytes())
    *parents, key = place.split(".")
    for parent in parents:
        own = own[parent]
    own[key] = value
    file.write_text(json.dumps(content), encoding="utf-8")


def test_a_wrong_type_in_a_manifest_is_named(run):
    edit(run / "manifest.json", "labels.clients", "two")
    with pytest.raises(ExperimentError) as caught:
        report_of([run.parents[1]])
    assert str(caught.value) == f'{run}/manifest.json: labels.clients is "two", expected a whole number: correct it'


def test_a_wrong_type_in_a_summary_is_named(run):
    store_summaries(new_summaries(read_results(run.parents[1])))
    edit(run / "summary.json", "parts.trials", "none")
    with pytest.raises(ExperimentError, match=r"summary\.json is damaged"):
        report_of([run.parents[1]])


@pytest.mark.parametrize("wrong", [None, "x", 7, [{}], {"a": []}], ids=str)
@pytest.mark.parametrize("depth", range(1, 5))
def test_no_value_whose_type_is_unchecked_ends_in_a_traceback(run, wrong, depth):
    def spoiled(value, place):
        """The value, with the wrong one at each place of this depth where the shape allows its type."""
        if len(place) < depth:
            if not isinstance(value, dict):
                return value
            return {key: spoiled(item, (*place, key)) for key, item in value.items()}
        nested = wrong
        for key in reversed(place):
            nested = {key: nested}
        # Other labels are another run, which no table has
        is_kept = place[0] == "labels" or type(value) is type(wrong) or any(shape_problems(nested, RUN_MANIFEST))
        return value if is_kept else wrong

    file = run / "manifest.json"
    file.write_text(json.dumps(spoiled(json.loads(file.read_bytes()), ())), encoding="utf-8")
    assert len(report_of([run.parents[1]])[0]) == 1
