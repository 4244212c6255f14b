"""An add-on that EKS still reports as lacking pods is judged by its pods."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.addon_health import (
    only_lacks_pods,
    pod_obstacles,
    workload_problem,
    workloads_of,
)

from lab.kubernetes.addons import WORKLOADS
from tests.unit.roles.role_templates import Roles

REPLICAS = "InsufficientNumberOfReplicas"


def addon(name, status, *codes):
    return {"addon_name": name, "status": status, "health": {"issues": [{"code": code} for code in codes]}}


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (["DEGRADED", REPLICAS], True),
        (["DEGRADED", REPLICAS, "AccessDenied"], False),
        (["CREATING", REPLICAS], False),
        (["UPDATE_FAILED", REPLICAS], False),
    ],
)
def test_only_a_lack_of_pods_is_left_to_kubernetes(state, expected):
    assert only_lacks_pods(addon("coredns", *state)) is expected


def test_every_addon_of_the_role_has_its_workloads():
    for name in Roles("settings", "aws_eks").variables["__aws_eks_addons"]:
        assert list(workloads_of(name)) == [(kind, workload) for kind, workload, _replicas in WORKLOADS[name]]


@pytest.mark.parametrize(
    ("container", "expected"),
    [
        ({"state": {"waiting": {"reason": "ContainerCreating"}}}, []),
        ({"state": {"running": {}}, "ready": True, "lastState": {"terminated": {"exitCode": 1}}}, []),
        ({"state": {"running": {}}, "lastState": {"terminated": {"exitCode": 1}}}, ["container it exited with code 1"]),
        (
            {"state": {"waiting": {"reason": "ErrImagePull", "message": "403"}}},
            ["container it is in ErrImagePull: 403"],
        ),
    ],
)
def test_a_normal_start_is_no_obstacle(container, expected):
    assert list(pod_obstacles({"status": {"containerStatuses": [{"name": "it", **container}]}})) == expected


@pytest.mark.parametrize(
    ("kind", "status", "problem"),
    [
        ("Deployment", {"availableReplicas": 2, "updatedReplicas": 2}, ""),
        ("Deployment", {"availableReplicas": 1, "updatedReplicas": 2}, "1 available pods; expected 2"),
        ("Deployment", {"availableReplicas": 2, "updatedReplicas": 1}, "1 available pods; expected 2"),
        ("Deployment", {"availableReplicas": 2, "updatedReplicas": 2, "observedGeneration": 1}, "0 available pods"),
        ("DaemonSet", {"desiredNumberScheduled": 3, "numberAvailable": 3, "updatedNumberScheduled": 3}, ""),
        ("DaemonSet", {"desiredNumberScheduled": 3, "updatedNumberScheduled": 3}, "0 available pods; expected 3"),
        ("DaemonSet", {"desiredNumberScheduled": 0}, "0 available pods; expected 1"),
    ],
)
def test_a_workload_needs_all_pods_of_its_current_template(kind, status, problem):
    found = {"metadata": {"generation": 2}, "spec": {"replicas": 2}, "status": {"observedGeneration": 2} | status}
    message = workload_problem(kind, "it", found)
    assert problem in message
    assert bool(message) == bool(problem)


def test_a_missing_workload_is_a_problem():
    assert "Deployment it" in workload_problem("Deployment", "it", None)
