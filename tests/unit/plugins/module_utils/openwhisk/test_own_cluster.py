"""OpenWhisk on a Kubernetes cluster that the user runs."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._api_host import api_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._certificate import (
    address_in,
    alternative_names,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._cluster_nodes import cluster_nodes
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk._foreign_cluster import cluster_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.capacity import Room

NODE_PORT = {
    "spec": {"type": "NodePort", "ports": [{"name": "http", "nodePort": 30080}, {"name": "https", "nodePort": 31001}]}
}
NAMENODE = Room(1000, 10000)


def node(number, cpu="8", memory="64Gi", ready=True, role=None, taint=None):
    return {
        "metadata": {"name": f"node{number}", "labels": {"openwhisk-role": role} if role else {}},
        "spec": {"taints": [{"key": taint, "effect": "NoSchedule"}]} if taint else {},
        "status": {
            "allocatable": {"cpu": cpu, "memory": memory},
            "conditions": [{"type": "Ready", "status": str(ready)}],
            "addresses": [{"type": "InternalIP", "address": one} for one in (f"fd00::{number}", f"10.0.0.{number}")],
        },
    }


@pytest.mark.parametrize(
    ("ingress", "host"),
    [([], ""), ([{"ip": "10.0.0.200"}], "10.0.0.200"), ([{"hostname": "lb.example"}], "lb.example")],
)
def test_a_load_balancer_has_a_name_or_an_address(ingress, host):
    assert api_host([{"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {"ingress": ingress}}}], {}) == host


def test_a_node_port_stays_on_its_node_while_that_is_ready():
    assert api_host([NODE_PORT], {"nodes": [node(2), node(1)], "certified": []}) == "10.0.0.1:31001"
    assert api_host([NODE_PORT], {"nodes": [node(2), node(1)], "certified": ["10.0.0.2"]}) == "10.0.0.2:31001"
    assert (
        api_host([NODE_PORT], {"nodes": [node(2, ready=False), node(3)], "certified": ["10.0.0.2"]}) == "10.0.0.3:31001"
    )


def test_an_address_is_certified_as_one():
    assert alternative_names(["nginx", *address_in("10.0.0.1:31001"), *address_in("lb:443")]) == [
        "DNS:nginx",
        "IP:10.0.0.1",
    ]


def test_each_node_holds_what_fits_on_it():
    nodes = [
        node(1, "3500m", "65838024Ki"),
        node(2, "32", "20Gi"),
        node(3, taint="node-role.kubernetes.io/control-plane"),
    ]
    assert cluster_nodes(nodes, "", 2048).holds(NAMENODE) == 3 + 1


def test_an_outage_does_not_change_the_capacity():
    down = node(1, ready=False, taint="node.kubernetes.io/unreachable")
    assert cluster_nodes([down], "", 2048) == cluster_nodes([node(1)], "", 2048)


def test_with_affinity_only_labeled_nodes_count():
    assert cluster_nodes([node(1, role="invoker"), node(2, role="core")], "invoker", 2048).count == 1
    with pytest.raises(ValueError, match="openwhisk-role=invoker"):
        cluster_nodes([node(1)], "invoker", 2048)


def test_what_the_cluster_lacks_is_named():
    values = {
        "k8s": {"persistence": {"enabled": True, "hasDefaultStorageClass": True}},
        "affinity": {"enabled": True, "coreNodeLabel": "core"},
    }
    found = {"values": values, "release": "owdev", "namespace": "openwhisk"}
    default = {"metadata": {"name": "local", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}
    assert (
        list(cluster_problems(found | {"nodes": [node(1, role="core")], "classes": [default], "is_foreign": False}))
        == []
    )
    problems = cluster_problems(found | {"nodes": [node(1)], "classes": [], "is_foreign": True})
    settings = ("lambdafs_openwhisk_namespace", "eks_openwhisk_storage_class", "eks_openwhisk_affinity")
    assert all(setting in problem for setting, problem in zip(settings, problems, strict=True))
