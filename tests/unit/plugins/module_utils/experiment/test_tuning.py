"""The settings of a deployment that identify its runs."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import (
    CONCURRENCY,
    deployment_tuning,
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
