"""The settings of a deployment that identify its runs."""

from __future__ import annotations

import json

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.earlier_formats import stored_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.tuning import (
    CONCURRENCY,
    LIMIT,
    deployment_tuning,
    tuning_label,
)


def label(platform, axis="", concurrency=None, room=40, **variables):
    return tuning_label(deployment_tuning(variables, {"concurrency": concurrency, "room": room}), platform, axis)


def test_the_defaults_of_the_roles_are_values_that_need_no_templating():
    assert "{{" not in str(deployment_tuning({}, {}))


def test_a_default_is_the_same_however_it_is_typed():
    typed = {"hopsfs_namenode_heap_mb": " 0", "ndb_mgmd_automatic_thread_config": "yes", "benchmark_java_options": None}
    assert label("hopsfs", **typed) == label("hopsfs")
    assert label("hopsfs", hopsfs_namenode_heap_mb="512") == label("hopsfs", hopsfs_namenode_heap_mb=512)


def test_the_concurrency_is_the_one_in_effect_unless_it_is_the_axis():
    capacity = {"concurrency": 22, CONCURRENCY: 0}
    assert label("lambdafs", **capacity)[CONCURRENCY] == "22"
    assert CONCURRENCY not in label("lambdafs", CONCURRENCY, **capacity) | label("hopsfs", **capacity)


def test_the_limit_is_the_setting_or_the_room_that_is_shared_unless_it_is_the_axis():
    assert label("lambdafs", room=40) != label("lambdafs", room=45)
    assert label("lambdafs", room=40, **{LIMIT: "2"}) == label("lambdafs", room=45, **{LIMIT: 2})
    assert LIMIT not in label("lambdafs", LIMIT) | label("hopsfs")


@pytest.mark.parametrize(("axis", "labeled"), [("threads", "4"), ("eks_openwhisk_namenode_millicpus", None)])
def test_runs_without_the_queue_are_a_series_of_their_own(axis, labeled):
    stored = stored_tuning({"experiment": {"namenode_concurrency": 4}}, "lambdafs", axis)
    assert stored.get(CONCURRENCY) == labeled
    assert label("lambdafs", axis, 4) != stored
    assert stored_tuning({"experiment": {"namenode_concurrency": 90}}, "lambdafs", axis) != stored


def test_a_run_that_was_stored_with_a_password_matches_the_redacted_setting(tmp_path):
    labels = {"system": "lambdafs", "tuning": label("lambdafs", benchmark_java_options=["-Dpassword=a", "-Db"])}
    (tmp_path / "runs/1").mkdir(parents=True)
    (tmp_path / "runs/1/manifest.json").write_text(json.dumps({"labels": labels, "outcome": {}}), encoding="utf-8")
    (result,) = read_results(tmp_path)
    redacted = label("lambdafs", benchmark_java_options=["-Dpassword=(hidden)", "-Db"])
    assert result.manifest["labels"]["tuning"] == redacted


def test_the_jvm_options_of_the_serverless_namenodes_label_only_their_runs():
    given = {"eks_openwhisk_namenode_jvm_options": ["-Xss1m"]}
    assert label("lambdafs", **given) == label("lambdafs") | {"eks_openwhisk_namenode_jvm_options": '["-Xss1m"]'}
    assert label("hopsfs", **given) == label("hopsfs")
