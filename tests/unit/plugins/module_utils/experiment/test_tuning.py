"""The settings of a deployment that identify its runs."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import (
    CONCURRENCY,
    deployment_tuning,
    stored_tuning,
    tuning_label,
)


def label(platform, axis="", concurrency=None, **variables):
    return tuning_label(deployment_tuning(variables, concurrency), platform, axis)


def test_the_defaults_of_the_roles_are_values_that_need_no_templating():
    assert "{{" not in str(deployment_tuning({}))


def test_a_default_is_the_same_however_it_is_typed():
    typed = {"hopsfs_namenode_heap_mb": " 0", "ndb_mgmd_automatic_thread_config": "yes", "benchmark_java_options": None}
    assert label("hopsfs", **typed) == label("hopsfs")
    assert label("hopsfs", hopsfs_namenode_heap_mb="512") == label("hopsfs", hopsfs_namenode_heap_mb=512)


def test_the_concurrency_is_the_one_in_effect_unless_it_is_the_axis():
    capacity = {"concurrency": 22, CONCURRENCY: 0}
    assert label("lambdafs", **capacity)[CONCURRENCY] == "22"
    assert CONCURRENCY not in label("lambdafs", CONCURRENCY, **capacity) | label("hopsfs", **capacity)


@pytest.mark.parametrize(
    ("axis", "at_the_point", "labeled"),
    [("eks_openwhisk_concurrent_invocations", 4, "4"), ("eks_openwhisk_namenode_millicpus", 11, None)],
)
def test_an_axis_that_changes_the_derived_concurrency_matches_the_runs_of_0_6_0(axis, at_the_point, labeled):
    stored = stored_tuning({"experiment": {"namenode_concurrency": at_the_point}}, "lambdafs", axis)
    assert label("lambdafs", axis, 22) == stored
    assert stored.get(CONCURRENCY) == labeled
    assert label("lambdafs", axis, 8, **{CONCURRENCY: "8"})[CONCURRENCY] == "8"
    assert stored_tuning({"experiment": {"namenode_concurrency": 90}}, "lambdafs", axis) != stored
