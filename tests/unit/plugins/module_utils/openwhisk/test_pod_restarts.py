"""Which pods of OpenWhisk a rolling restart replaces."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.restarts import (
    has_replacement,
    outdated_pods,
    restart_cutoff,
    token_problem,
)

DAY = 86400


def test_the_cutoff_is_the_maximum_age_or_a_later_request():
    assert restart_cutoff(61 * DAY + 0.5, 60, 0) == "1970-01-02T00:00:00Z"
    assert restart_cutoff(61 * DAY, 60, 2 * DAY) == "1970-01-03T00:00:00Z"


EKS = "https://0123.gr7.us-east-1.eks.amazonaws.com"


@pytest.mark.parametrize(
    ("server", "days", "words"),
    [
        (EKS, 75, ""),
        (EKS, 76, "expires after 90"),
        (EKS, 90, "expired after 90"),
        ("https://10.0.0.9:6443", 90, ""),
        ("https://10.0.0.9:6443", 400, "expired after 365"),
    ],
)
def test_the_oldest_invokers_token_is_reported_before_it_expires(server, days, words):
    starts = [f"{datetime.now(UTC) - timedelta(days=age):%Y-%m-%dT%H:%M:%SZ}" for age in (1, days)]
    states = [{"waiting": {}}, *({"running": {"startedAt": start}} for start in starts)]
    pods = [{"metadata": {}, "status": {"containerStatuses": [{"state": state}]}} for state in states]
    problem = token_problem(SimpleNamespace(server=server, name="owdev", select=lambda *_: pods))
    assert words in problem
    assert bool(problem) == bool(words)


def test_old_invokers_are_restarted_after_controllers_and_schedulers():
    years = {"invoker-0": 2000, "scheduler-0": 2000, "controller-1": 2001, "controller-0": 2000}
    pods = [
        {"metadata": {"name": name, "creationTimestamp": f"{year}-01-01T00:00:00Z"}} for name, year in years.items()
    ]
    assert outdated_pods(pods, "2001-01-01T00:00:00Z", "invoker") == ["controller-0", "scheduler-0", "invoker-0"]


@pytest.mark.parametrize(
    ("uid", "ready", "expected"), [("old", "True", False), ("new", "False", False), ("new", "True", True)]
)
def test_a_replacement_is_another_pod_that_is_ready(uid, ready, expected):
    running = [{"state": {"running": {"startedAt": "2001-01-01T00:00:00Z"}}}]
    status = {"conditions": [{"type": "Ready", "status": ready}], "containerStatuses": running}
    pod = {"metadata": {"uid": uid}, "status": status}
    assert has_replacement([pod], [{"metadata": {"uid": "old"}}]) is expected
    assert not has_replacement([], [pod])
