"""The error of a failed wait quotes the crashed container, and its logs are saved without secrets."""

from __future__ import annotations

import base64
from collections.abc import Iterator
from pathlib import Path
from threading import Event
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import Release
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm import watch as watch_module
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.failure_report import report_failure
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.watch import Watch

from tests.unit.kubernetes_api import Api, kubernetes_api
from tests.unit.plugins.module_utils.helm.pod_states import (
    Object,
    crashed,
)

CORE = "/api/v1/namespaces/ow"
EXCEPTION = 'Exception in thread "main" akka.ConfigurationException: Dispatcher [lease] not configured'
CAUSE = "Caused by: com.typesafe.config.ConfigException$Missing: no setting for stored-value"
FRAMES = ["\tat akka.dispatch.Dispatchers.lookup(Dispatchers.scala:116)"] * 300
NOISE = [f"[ERROR] cannot reach {name}" for name in "abcd"]
LOG = ["[INFO] using given-value", *NOISE, EXCEPTION, *FRAMES, CAUSE, *FRAMES, *NOISE, "[INFO] shutting down"]


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    secret = {"metadata": {"name": "db"}, "data": {"db_password": base64.b64encode(b"stored-value").decode()}}
    event = {"lastTimestamp": "1", "involvedObject": {}, "reason": "Unhealthy", "message": "sent stored-value"}
    lists: dict[str, list[Object]] = {
        f"{CORE}/secrets": [secret],
        f"{CORE}/pods": [crashed("invoker-0", 3)],
        f"{CORE}/events": [event],
        f"{CORE}/persistentvolumeclaims": [],
        f"{CORE}/services": [],
        "/apis/batch/v1/namespaces/ow/jobs": [],
        **{f"/apis/apps/v1/namespaces/ow/{kind}sets": [] for kind in ("stateful", "daemon", "replica")},
    }
    with kubernetes_api(tmp_path) as served:
        served.objects |= {path: {"items": items} for path, items in lists.items()}
        served.objects[f"{CORE}/pods/invoker-0/log"] = "".join(f"2026-01-01T00:00:00Z {one}\n" for one in LOG).encode()
        yield served


def release(api: Api) -> Release:
    return Release(str(api.kubeconfig), "ow", "owdev")


def test_the_exception_is_quoted_and_the_whole_log_is_saved(api: Api, tmp_path: Path) -> None:
    cause, note = report_failure(release(api), str(tmp_path / "logs"), ["given-value"])
    assert f"log: {EXCEPTION} | {CAUSE.replace('stored-value', '(hidden)')}" in cause
    (file,) = (tmp_path / "logs").iterdir()
    saved = file.read_text(encoding="utf-8")
    assert note.endswith(str(file))
    assert file.stat().st_mode & 0o077 == 0
    assert saved.count(FRAMES[0]) == 600
    assert "Unhealthy" in saved
    assert "-value" not in saved


def test_a_container_that_crashes_again_during_the_report_is_quoted(api: Api, monkeypatch: pytest.MonkeyPatch) -> None:
    """The kubelet removes the run before the last one, and only then updates the pod's status."""
    respond = api.respond

    def crash_again(method, path, authorization):
        status, body = respond(method, path, authorization)
        if path.endswith("/log") and api.requests.count(path) == 1:
            api.objects[f"{CORE}/pods"] = {"items": [crashed("invoker-0", 4)]}
            return status, b"unable to retrieve container logs for containerd://ad442e8d"
        return status, body

    monkeypatch.setattr(api, "respond", crash_again)
    (cause,) = report_failure(release(api))
    assert EXCEPTION in cause and "restarts: 3" in cause


def test_no_log_is_read_if_the_secrets_are_unknown(api: Api) -> None:
    del api.objects[f"{CORE}/secrets"]
    cause, note = report_failure(release(api))
    assert cause.endswith("restarts: 2")
    assert "secrets: HTTP 404" in note


def test_a_failed_report_does_not_prevent_the_rollback(api: Api) -> None:
    assert "could not be saved" in report_failure(release(api), str(api.kubeconfig))[-1]
    api.tokens.clear()
    assert "401" in report_failure(release(api))[0]


def test_only_a_pod_that_has_not_recovered_fails_the_wait(api: Api) -> None:
    assert "invoker-0" in Watch(release(api)).wait_for_crashed_pods(0)
    api.objects[f"{CORE}/pods"] = {"items": [crashed("invoker-0", 30, ready=True)]}
    assert Watch(release(api)).wait_for_crashed_pods(0) == ""


NOT_PERMITTED = (
    "OperationNotPermitted: This AWS account currently does not support creating load balancers. For more information, "
    "please contact AWS Support."
)
SYNC = "Error syncing load balancer: failed to ensure load balancer: "
SDK_2 = "operation error Elastic Load Balancing: CreateLoadBalancer, https response error StatusCode: 400, api error "
BALANCED = {"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {}}}
SERVICES, CLAIMS = f"{CORE}/services", f"{CORE}/persistentvolumeclaims"
REPLICA_SETS, DAEMON_SETS = (f"/apis/apps/v1/namespaces/ow/{kind}sets" for kind in ("replica", "daemon"))


def warn(api: Api, path: str, item: Object, message: str, uid: str = "1") -> None:
    event = {"type": "Warning", "message": message, "involvedObject": {"kind": "Kind", "name": "it", "uid": uid}}
    api.objects[f"{CORE}/events"] = {"items": [event]}
    api.objects[path] = {"items": [{"metadata": {"name": "it", "uid": "1"}, **item}]}


@pytest.mark.parametrize("event", [f"{NOT_PERMITTED}\n\tstatus code: 400, request id: 1", SDK_2 + NOT_PERMITTED])
def test_a_refused_load_balancer_ends_the_wait_with_the_words_of_aws(
    api: Api, monkeypatch: pytest.MonkeyPatch, event: str
) -> None:
    monkeypatch.setattr(watch_module, "_INTERVAL", 0.01)
    watch, interrupted = Watch(release(api)), Event()
    with watch.during_rollout(interrupted.set):
        warn(api, SERVICES, BALANCED, SYNC + event)
        assert interrupted.wait(30)
    (cause,) = report_failure(release(api))
    assert "load balancer" in watch.failure
    assert f'"{NOT_PERMITTED}"' in cause and "support case" in cause and "NodePort" in cause


@pytest.mark.parametrize(
    ("path", "item", "message", "seconds"),
    [
        (SERVICES, BALANCED, SYNC + NOT_PERMITTED, 60),
        (SERVICES, BALANCED, SYNC + "TooManyLoadBalancers: Exceeded quota of account 1", 60),
        (CLAIMS, {"spec": {"accessModes": []}}, 'storageclass.storage.k8s.io "gp4" not found', 60),
        (REPLICA_SETS, {"spec": {"replicas": 1}}, 'pods "it-" is forbidden: exceeded quota: mine', 90),
        (
            DAEMON_SETS,
            {"status": {"desiredNumberScheduled": 2, "currentNumberScheduled": 0}},
            'pods "it-" is forbidden: violates PodSecurity "baseline:latest"',
            90,
        ),
    ],
)
def test_a_refusal_from_before_the_wait_ends_it_only_if_it_lasts(
    api: Api, monkeypatch: pytest.MonkeyPatch, path: str, item: Object, message: str, seconds: int
) -> None:
    """A rollback begins while the refused object exists."""
    api.objects[f"{CORE}/pods"] = {"items": []}
    warn(api, path, item, message)
    watch, failures = Watch(release(api)), []
    for now in (0, seconds - 1, seconds):
        monkeypatch.setattr(watch_module, "time", SimpleNamespace(monotonic=lambda now=now: now))
        failures.append("refused" in watch.wait_for_crashed_pods(0))
    assert failures == [False, False, True]
    assert message.rpartition(": ")[2] in report_failure(release(api))[0]


def test_another_warning_of_a_service_is_reported_but_is_no_refusal(api: Api) -> None:
    warn(api, SERVICES, BALANCED, SYNC + "CertificateNotFound: not yet")
    balancer, pod = report_failure(release(api))
    assert "CertificateNotFound" in balancer and "invoker-0" in pod


@pytest.mark.parametrize(
    ("item", "uid"), [(BALANCED, "earlier"), (BALANCED | {"status": {"loadBalancer": {"ingress": [{}]}}}, "1")]
)
def test_the_refusal_of_an_earlier_service_or_attempt_is_ignored(api: Api, item: Object, uid: str) -> None:
    warn(api, SERVICES, item, SYNC + NOT_PERMITTED, uid)
    (cause,) = report_failure(release(api))
    assert "invoker-0" in cause
