"""An add-on that EKS still reports as lacking pods is judged by its pods."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks._addon_health import addon_health, workload_problem

from lab.kubernetes.addons import WORKLOADS
from tests.unit.roles.role_templates import Roles

REPLICAS = "InsufficientNumberOfReplicas"


def addon(name, status, *codes):
    return {"addon_name": name, "status": status, "health": {"issues": [{"code": code} for code in codes]}}


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (["ACTIVE"], []),
        (["DEGRADED", REPLICAS], ["workloads"]),
        (["DEGRADED", REPLICAS, "AccessDenied"], ["awaited", "problems"]),
        (["CREATING", REPLICAS], ["awaited", "problems"]),
        (["UPDATE_FAILED", REPLICAS], ["problems"]),
    ],
)
def test_only_a_lack_of_pods_is_left_to_kubernetes(state, expected):
    assert [key for key, found in addon_health([addon("coredns", *state)], ["coredns"]).items() if found] == expected


def test_a_missing_addon_is_a_problem():
    assert "coredns does not exist" in addon_health([], ["coredns"])["problems"][0]


def test_every_addon_of_the_role_has_its_workloads():
    for name in Roles("settings", "aws_eks").variables["__aws_eks_addons"]:
        found = addon_health([addon(name, "DEGRADED", REPLICAS)], [name])["workloads"]
        assert found == [{"kind": kind, "name": workload} for kind, workload, _replicas in WORKLOADS[name]]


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
    message = workload_problem({"item": {"kind": kind, "name": "it"}, "resources": [found]})
    assert (problem in message, bool(message)) == (True, bool(problem))


def test_a_missing_workload_is_a_problem():
    assert "Deployment it" in workload_problem({"item": {"kind": "Deployment", "name": "it"}, "resources": []})
