"""The key `metrics` of an experiment's file."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError, read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.metric_columns import check_metric_columns
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.metrics import metric_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.experiment.test_file import FILE, problems
from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT


def test_a_metric_does_not_change_the_runs() -> None:
    texts = (FILE, FILE + r"metrics: {hits: 'hits=(\d+)'}")
    plain, counted = (read_experiment(text.encode(), "x.yml") | {"deployment": DEPLOYMENT} for text in texts)
    assert "metrics" not in plain
    assert counted["metrics"] == {"hits": r"hits=(\d+)"}
    assert list(all_measurements(plain)) == list(all_measurements(counted))


@pytest.mark.parametrize(
    ("metrics", "cause"),
    [
        ("[hits]", "expected expressions by name"),
        ("{Hits: '(1)'}", "the name 'Hits'"),
        ("{1: '(1)'}", "the name 1"),
        ("{hits: [a]}", "put it in single quotes"),
        (r'{hits: "\bhits=([0-9]+)"}', "control character"),
        (r"{hits: 'hits=(\d+'}", "unterminated subpattern"),
        ("{hits: 'hits=([[:digit:]]+)'}", "nested set"),
        (r"{hits: 'hits=\d+'}", "has 0 groups"),
        (r"{hits: '(a|b)=(\d+)'}", "has 2 groups"),
        (str({f"m{number}": "(1)" for number in range(9)}), "at most 8"),
    ],
)
def test_a_mistake_is_rejected_with_its_cause(metrics: str, cause: str) -> None:
    (problem,) = problems(f"{FILE}metrics: {metrics}")
    assert cause in problem


def test_a_metric_cannot_replace_a_column() -> None:
    with pytest.raises(ExperimentError, match=r"x\.yml: metrics has the name cold_starts"):
        check_metric_columns({"metrics": {"hits": "(1)", "cold_starts": "(1)"}}, "x.yml")


@seed(1)
@settings(max_examples=200, deadline=None)
@given(st.text("()[]{}?*+\\dP<>:=|,19a\n-", max_size=10))
def test_any_expression_is_accepted_or_named(expression: str) -> None:
    assert all(one.startswith("metrics.hits ") and "\n" not in one for one in metric_problems({"hits": expression}))
