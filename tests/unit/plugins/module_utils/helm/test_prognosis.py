"""Which failures end a wait early, and which pods belong to an earlier revision."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.pods import blocks_rollout, is_outdated
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.prognosis import Prognosis, is_crashing

from tests.unit.plugins.module_utils.helm.pod_states import (
    PULL_LIMIT,
    RUNNING,
    Object,
    crashed,
    initializing,
    pod_with,
    waiting,
)


def ends_at(observations: Iterable[list[Object]]) -> int | None:
    """The number of the observation that ends the wait, counting from 1. They are 30 s apart."""
    prognosis = Prognosis()
    return next((step for step, pods in enumerate(observations, 1) if prognosis.failure(pods, [], 30 * step)), None)


@pytest.mark.parametrize(
    ("other", "crashes"),
    [
        (pod_with("db", RUNNING, ready=True), 5),
        (initializing("kafka"), 5),
        (pod_with("db", RUNNING), 9),
        (waiting("db", "ContainerCreating"), None),
        (waiting("db", "ErrImagePull", "i/o timeout"), None),
    ],
)
def test_a_crash_loop_is_excused_while_another_pod_starts(other: Object, crashes: int | None) -> None:
    assert ends_at([other, crashed("it", times)] for times in range(1, 20)) == crashes


def test_a_pod_gets_a_whole_run_after_its_dependency_has_started() -> None:
    assert ends_at([pod_with("db", RUNNING, ready=times >= 6), crashed("it", times)] for times in range(1, 20)) == 8


def test_replicas_that_are_ready_between_crashes_do_not_excuse_each_other() -> None:
    assert ends_at([crashed(f"it-{n}", times, ready=times % 2 == n) for n in (0, 1)] for times in range(1, 20)) == 5


def test_crashes_before_the_wait_do_not_end_it() -> None:
    assert ends_at([crashed("it", times)] for times in (100, 100, 101, 101, 102)) == 5


PULL = 'rpc error: code = NotFound desc = failed to pull and unpack image "registry.example/a/b:1": '


def failed_pull(message: str, pauses: int = 1) -> list[list[Object]]:
    """The kubelet keeps the last state while it pulls again."""
    pause = waiting("it", "ImagePullBackOff", f'Back-off pulling image "a/b:1": ErrImagePull: {message}')
    return [[waiting("it", "ErrImagePull", message)], *[[pause]] * pauses]


@pytest.mark.parametrize(
    ("message", "step"),
    [
        (PULL_LIMIT, 3),
        (f'{PULL}failed to resolve reference "registry.example/a/b:1": registry.example/a/b:1: not found', 3),
        (f"{PULL}failed to resolve image: registry.example/a/b:1: not found", 3),
        (f"{PULL}failed to unpack image on snapshotter overlayfs: content digest sha256:0c18: not found", None),
        (f"{PULL}parent snapshot sha256:0c18 does not exist: not found", None),
        ("503 Unavailable", None),
    ],
)
def test_only_refusals_by_the_registry_end_the_wait(message: str, step: int | None) -> None:
    assert ends_at(failed_pull(message) * 9) == step


@pytest.mark.parametrize(
    "pulls",
    [
        failed_pull(PULL_LIMIT, 40),
        failed_pull(PULL_LIMIT, 0) * 40,
        failed_pull(PULL_LIMIT) + failed_pull("i/o timeout") + failed_pull(PULL_LIMIT, 40),
    ],
)
def test_a_slow_pull_after_one_refusal_does_not_end_the_wait(pulls: list[list[Object]]) -> None:
    assert ends_at([[], *pulls]) is None


def test_refusals_in_quick_succession_do_not_end_the_wait() -> None:
    prognosis = Prognosis()
    pulls = failed_pull(PULL_LIMIT) * 2 + failed_pull(PULL_LIMIT, 100)
    assert not any(prognosis.failure(pods, [], 10 * step) for step, pods in enumerate(pulls))


@pytest.mark.parametrize("reason", ["InvalidImageName", "ErrImageNeverPull"])
def test_an_image_that_the_kubelet_does_not_request_ends_the_wait(reason: str) -> None:
    assert ends_at([[], *[[waiting("it", reason)]] * 9]) == 4


def test_only_a_job_of_this_wait_ends_it() -> None:
    status = {"conditions": [{"type": "Failed", "status": "True"}]}
    old, new = ({"metadata": {"name": name, "uid": name}, "status": status} for name in ("old", "new"))
    prognosis = Prognosis()
    assert prognosis.failure([], [old], 0) == ""
    assert "Job new" in prognosis.failure([], [old, new], 1)


def test_a_container_has_recovered_when_it_clearly_outlives_its_last_run() -> None:
    assert is_crashing(crashed("it", 1), 1000)
    assert is_crashing(crashed("it", 1, ready=True), 60 + 30)
    assert not is_crashing(crashed("it", 1, ready=True), 60 + 50)
    assert not is_crashing(pod_with("it", RUNNING), 60)


def owned(labels: dict[str, str], *, ready: bool = False) -> Object:
    pod = crashed("it", 9, ready=ready)
    pod["metadata"] |= {"labels": labels, "ownerReferences": [{"uid": "owner"}]}
    return pod


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, True),
        ({"ready": True}, False),
        ({"revision": "new"}, False),
        ({"observed": 1}, False),
        ({"uid": "another"}, False),
        ({"strategy": {"type": "OnDelete"}}, False),
        ({"strategy": {"rollingUpdate": {"partition": 1}}}, False),
    ],
)
def test_only_an_old_unready_pod_blocks_its_stateful_set(change: dict[str, Any], expected: bool) -> None:
    workload = {
        "metadata": {"uid": change.get("uid", "owner"), "generation": 2},
        "spec": {"updateStrategy": change.get("strategy", {"rollingUpdate": {"partition": 0}})},
        "status": {"observedGeneration": change.get("observed", 2), "updateRevision": "new"},
    }
    pod = owned({"controller-revision-hash": change.get("revision", "old")}, ready=change.get("ready", False))
    assert blocks_rollout(pod, [workload]) is expected


@pytest.mark.parametrize(("own", "expected"), [("9", True), ("10", False)])
def test_old_pods_of_daemon_sets_and_deployments_are_outdated(own: str, expected: bool) -> None:
    daemons = {"metadata": {"uid": "owner", "annotations": {"deprecated.daemonset.template.generation": "10"}}}
    assert is_outdated(owned({"pod-template-generation": own}), [daemons]) is expected
    key = "deployment.kubernetes.io/revision"
    replicas = [
        {"metadata": {"uid": uid, "ownerReferences": [{"uid": parent}], "annotations": {key: revision}}}
        for uid, parent, revision in (("owner", "a", own), ("sibling", "a", "10"), ("stranger", "b", "11"))
    ]
    assert is_outdated(owned({}), replicas) is expected
