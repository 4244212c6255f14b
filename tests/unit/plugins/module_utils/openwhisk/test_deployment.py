# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Comparison of the desired and the actual state of a deployment."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk import deployment
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.deployment import Registered, Wanted

WANTED = Wanted(
    kind="generic-namenode:10",
    main="Main",
    code_sha256="c0de",
    limits={"memory": 20000, "concurrency": 4},
    parameters={"actionMemory": 20000},
    annotations={"web-export": True, "raw-http": False, "final": True},
)


def action(**more: Any) -> dict[str, Any]:
    """The action that the server creates from the desired state."""
    annotations = {**WANTED.all_annotations, "provide-api-key": False, "exec": WANTED.kind}
    return {
        "name": "namenode0",
        "namespace": "whisk.system",
        "version": "0.0.1",
        "updated": 1,
        "exec": {"kind": WANTED.kind, "main": "Main", "binary": True},
        "limits": {"memory": 20000, "concurrency": 4, "timeout": 60000, "logs": 10},
        "annotations": deployment.as_pairs(annotations),
        "parameters": deployment.as_pairs(WANTED.parameters),
        **more,
    }


def listed() -> Registered:
    """The deployment as it appears in a listing."""
    return deployment.from_list({name: value for name, value in action().items() if name not in ("exec", "parameters")})


def read(**more: Any) -> Registered:
    """The deployment as it is read individually."""
    return deployment.from_action(action(**more))


def test_a_created_action_equals_the_desired_state() -> None:
    assert deployment.is_equal(listed(), WANTED)
    assert deployment.is_equal(read(), WANTED)
    assert deployment.update(read(), WANTED) is None


def test_the_order_of_pairs_and_members_is_ignored() -> None:
    shuffled = replace(WANTED, parameters={"b": {"y": 1, "x": 2}, "a": 1})
    other = replace(WANTED, parameters={"a": 1, "b": {"x": 2, "y": 1}})
    assert shuffled.spec_sha256 == other.spec_sha256
    assert deployment.from_action(action(annotations=action()["annotations"][::-1])) == read()


@pytest.mark.parametrize(
    "change",
    [
        {"kind": "java:8"},
        {"main": "Other"},
        {"code_sha256": "0ther"},
        {"limits": {"memory": 22000}},
        {"limits": {"timeout": 1}},
        {"parameters": {}},
        {"annotations": {"web-export": True}},
        {"annotations": {**WANTED.annotations, "more": 1}},
    ],
)
def test_a_list_shows_every_difference(change: dict[str, Any]) -> None:
    assert not deployment.is_equal(listed(), replace(WANTED, **change))


def test_omitted_limits_are_not_compared() -> None:
    assert deployment.is_equal(listed(), replace(WANTED, limits={}))


def test_more_memory_sends_neither_code_nor_unchanged_fields() -> None:
    change = deployment.update(read(), replace(WANTED, limits={"memory": 22000}, parameters={"actionMemory": 22000}))
    assert change is not None
    assert change.sends_code is False
    assert set(change.body) == {"limits", "parameters", "annotations"}
    assert change.body["limits"] == {"memory": 22000}
    assert [pair["key"] for pair in change.body["annotations"]] == [deployment.SPEC_ANNOTATION]
    assert change.before["limits"] == {"memory": 20000, "concurrency": 4, "timeout": 60000, "logs": 10}
    assert change.after["limits"] == {"memory": 22000, "concurrency": 4, "timeout": 60000, "logs": 10}


@pytest.mark.parametrize("change", [{"kind": "java:8"}, {"main": "Other"}, {"code_sha256": "0ther"}])
def test_another_jar_kind_or_main_class_sends_the_code(change: dict[str, Any]) -> None:
    made = deployment.update(read(), replace(WANTED, **change))
    assert made is not None
    assert made.sends_code is True
    assert "limits" not in made.body


def test_unwanted_annotations_are_removed_and_platform_annotations_kept() -> None:
    stray = read(annotations=[*action()["annotations"], {"key": "stray", "value": 1}])
    change = deployment.update(stray, WANTED)
    assert change is not None
    assert change.body == {"delAnnotations": ["stray"]}


def test_a_null_annotation_differs_from_a_missing_one() -> None:
    change = deployment.update(read(), replace(WANTED, annotations={**WANTED.annotations, "none": None}))
    assert change is not None
    assert {"key": "none", "value": None} in change.body["annotations"]


def test_the_diff_describes_the_change() -> None:
    shown = deployment.creation("namenode7", WANTED).diff
    assert shown["before_header"] == "namenode7 (create, with code)"
    assert shown["before"] == ""
    assert '"actionMemory": 20000' in shown["after"]
    assert deployment.removal(listed()).diff["after"] == ""


def test_surplus_deployments_are_found_by_their_number() -> None:
    names = ["namenode10", "namenode9", "namenode2", "namenode", "namenode010", "namenode9x", "other10", "namenode-9"]
    assert deployment.beyond(names, "namenode", 9) == ["namenode9", "namenode10"]
    assert deployment.beyond(["a.1", "ab1"], "a.", 0) == ["a.1"]


def test_names_limits_and_web_annotations() -> None:
    assert deployment.names_of("nn", 3, 2) == ["nn3", "nn4"]
    assert deployment.limits_of({"memory": 1, "log_limit": 2, "timeout": None}) == {"memory": 1, "logs": 2}
    assert deployment.web_annotations(False) == {"web-export": False, "raw-http": False, "final": False}
