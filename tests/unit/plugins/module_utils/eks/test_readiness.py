"""The wait for node groups, nodes and add-ons, against scripted AWS responses and a Kubernetes API on loopback."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks import readiness
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import GROUP_LABEL

from tests.unit.kubernetes_api import kubernetes_api
from tests.unit.plugins.eks_responses import recorded

FLEET = "You've reached your quota for maximum Fleet Requests for this account."
NODES, SYSTEM = "/api/v1/nodes", "namespaces/kube-system"
NO_ACTIVITY = ("describe_scaling_activities", None, {"Activities": []})


@pytest.fixture
def api(tmp_path, monkeypatch):
    monkeypatch.setattr(readiness, "_INTERVAL", 0.01)
    with kubernetes_api(tmp_path) as server:
        server.objects[NODES] = {"items": [node("True")]}
        yield server


def node(ready, message=""):
    conditions = [{"type": "Ready", "status": ready, "message": message}]
    return {"metadata": {"name": "a", "labels": {GROUP_LABEL: "core"}}, "status": {"conditions": conditions}}


def group(status="ACTIVE", size=1, minutes_ago=0):
    found = {
        "nodegroupName": "core",
        "nodegroupArn": "arn:aws:eks:us-east-1:123456789012:nodegroup/one/core/1",
        "status": status,
        "scalingConfig": {"desiredSize": size},
        "modifiedAt": datetime.now(UTC) - timedelta(minutes=minutes_ago),
        "resources": {"autoScalingGroups": [{"name": "eks-core"}]},
    }
    return "describe_nodegroup", None, {"nodegroup": found}


def failure(text, seconds_from_now=60):
    activity = {"ActivityId": "1", "AutoScalingGroupName": "eks-core", "Cause": "resize", "StatusCode": "Failed"}
    activity |= {"StatusMessage": text, "StartTime": datetime.now(UTC) + timedelta(seconds=seconds_from_now)}
    return "describe_scaling_activities", None, {"Activities": [activity]}


def addon(status, *codes):
    issues = [{"code": code, "message": "EKS's words"} for code in codes]
    return "describe_addon", None, {"addon": {"addonName": "coredns", "status": status, "health": {"issues": issues}}}


def problem(api, eks, scaling=(), addons=(), timeout=60):
    """The failure of the wait, or nothing. The wait must make exactly these requests."""
    params = {"cluster_name": "one", "nodegroups": ["core"], "addons": addons, "timeout": timeout}
    with recorded("eks", *eks) as first, recorded("autoscaling", *scaling) as second:
        clients = {"eks": first, "autoscaling": second}
        task = SimpleNamespace(
            params=params | {"kubeconfig": str(api.kubeconfig)}, check_mode=False, client=clients.get
        )
        try:
            readiness.await_readiness(task)
        except AnsibleAWSError as error:
            return str(error)
    return ""


def test_a_ready_cluster_costs_one_request_for_each_part(api):
    assert problem(api, [group(), addon("ACTIVE")], addons=["coredns"]) == ""
    assert api.requests == [NODES]


def test_an_active_group_that_lacks_nodes_is_awaited(api):
    assert problem(api, [group(size=2), group(size=2), group()], [NO_ACTIVITY] * 2) == ""


def test_a_refusal_is_quoted_as_soon_as_it_appears(api):
    unknown = ("describe_scaling_activities", None, "ValidationError: not found")
    assert FLEET in problem(api, [group("CREATING")] * 3, [unknown, NO_ACTIVITY, failure(FLEET)])


def test_a_timeout_quotes_an_earlier_failure(api):
    assert FLEET in problem(api, [group("CREATING")], [failure(FLEET, -600)], timeout=0)


def test_a_node_that_was_lost_long_ago_is_not_awaited(api):
    api.objects[NODES] = {"items": [node("Unknown", "Kubelet stopped posting node status.")]}
    assert "Kubelet stopped" in problem(api, [group(minutes_ago=20)], [NO_ACTIVITY])


def coredns(api, available, pods=()):
    spec = {"replicas": 1, "selector": {"matchLabels": {"k8s-app": "kube-dns"}}}
    status = {"observedGeneration": 1, "availableReplicas": available, "updatedReplicas": 1}
    deployment = {"metadata": {"generation": 1}, "spec": spec, "status": status}
    api.objects[f"/apis/apps/v1/{SYSTEM}/deployments/coredns"] = deployment
    api.objects[f"/api/v1/{SYSTEM}/pods"] = {"items": list(pods)}


def test_a_degraded_addon_that_has_its_pods_is_not_awaited(api):
    coredns(api, 1)
    assert problem(api, [group(), addon("DEGRADED", "InsufficientNumberOfReplicas")], addons=["coredns"]) == ""


@pytest.mark.parametrize(
    ("state", "reason", "expected"),
    [
        (("CREATE_FAILED", "ConfigurationConflict"), "PodScheduled", "EKS's words"),
        (("DEGRADED", "AccessDenied"), "PodScheduled", "EKS's words"),
        (("DEGRADED", "InsufficientNumberOfReplicas"), "Unschedulable", "Too many pods"),
        (("CREATING",), "Unschedulable", "Too many pods"),
    ],
)
def test_an_addon_is_not_awaited_beyond_a_lasting_cause(api, monkeypatch, state, reason, expected):
    monkeypatch.setattr(readiness, "_OBSTACLE_SECONDS", 0)
    coredns(api, 0, [{"status": {"conditions": [{"reason": reason, "message": "Too many pods"}]}}])
    assert expected in problem(api, [group(), addon(*state)], addons=["coredns"])


def test_an_obstacle_that_passes_does_not_end_the_wait(api):
    coredns(api, 0, [{"status": {"conditions": [{"reason": "Unschedulable"}]}}])
    assert problem(api, [group(), addon("CREATING"), addon("CREATING"), addon("ACTIVE")], addons=["coredns"]) == ""


def test_an_api_that_keeps_failing_ends_the_wait(api, monkeypatch):
    monkeypatch.setattr(readiness, "_OUTAGE_SECONDS", 0)
    api.tokens.clear()
    assert "401" in problem(api, [group()])
