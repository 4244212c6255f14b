"""OpenWhisk on a Kubernetes cluster that the user runs."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.admission import exposure, network_findings
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.api_host import openwhisk_api_host
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.certificate import (
    address_in,
    alternative_names,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.cluster_nodes import cluster_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.foreign_cluster import (
    foreign_cluster_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.invoker import invoker_options
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.puller import image_puller

from tests.unit.plugins.module_utils.helm.test_values import settings

NODE_PORT = {
    "spec": {"type": "NodePort", "ports": [{"name": "http", "nodePort": 30080}, {"name": "https", "nodePort": 31001}]}
}


def node(number, cpu="8", memory="64Gi", ready=True, role=None, taint=None, arch="amd64", cordoned=False):
    return {
        "metadata": {"name": f"node{number}", "labels": {"openwhisk-role": role} if role else {}},
        "spec": {"taints": [{"key": taint, "effect": "NoSchedule"}]} if taint else {"unschedulable": cordoned},
        "status": {
            "allocatable": {"cpu": cpu, "memory": memory},
            "nodeInfo": {"architecture": arch, "operatingSystem": "linux"},
            "conditions": [{"type": "Ready", "status": str(ready)}],
            "addresses": [{"type": "InternalIP", "address": one} for one in (f"fd00::{number}", f"10.0.0.{number}")],
        },
    }


@pytest.mark.parametrize(
    ("ingress", "host"),
    [([], ""), ([{"ip": "10.0.0.200"}], "10.0.0.200"), ([{"hostname": "lb.example"}], "lb.example")],
)
def test_a_load_balancer_has_a_name_or_an_address(ingress, host):
    assert (
        openwhisk_api_host([{"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {"ingress": ingress}}}], {})
        == host
    )


def test_a_node_port_stays_on_its_node_while_that_is_ready():
    assert openwhisk_api_host([NODE_PORT], {"nodes": [node(2), node(1)], "certified": []}) == "10.0.0.1:31001"
    assert openwhisk_api_host([NODE_PORT], {"nodes": [node(2), node(1)], "certified": ["10.0.0.2"]}) == "10.0.0.2:31001"
    assert (
        openwhisk_api_host([NODE_PORT], {"nodes": [node(2, ready=False), node(3)], "certified": ["10.0.0.2"]})
        == "10.0.0.3:31001"
    )


def test_on_eks_a_node_port_avoids_invoker_nodes_and_those_that_are_drained():
    nodes = [node(1), node(2, cordoned=True), node(3)]
    for one, group in zip(nodes, ("invoker-nodes", "core-nodes", "core-nodes"), strict=True):
        one["metadata"]["labels"]["eks.amazonaws.com/nodegroup"] = group
    assert openwhisk_api_host([NODE_PORT], {"nodes": nodes, "certified": ["10.0.0.2"]}) == "10.0.0.3:31001"
    assert openwhisk_api_host([NODE_PORT], {"nodes": nodes[:1], "certified": []}) == "10.0.0.1:31001"


def test_an_address_is_certified_as_one():
    assert alternative_names(["nginx", *address_in("10.0.0.1:31001"), *address_in("lb:443")]) == [
        "DNS:nginx",
        "IP:10.0.0.1",
    ]


def with_address(one, kind, address):
    one["status"]["addresses"].insert(0, {"type": kind, "address": address})
    return one


def test_a_node_port_is_on_the_selected_subnet_or_else_on_a_private_address():
    nodes = [with_address(node(1), "InternalIP", "128.110.0.1"), with_address(node(2), "ExternalIP", "10.10.1.2")]
    assert openwhisk_api_host([NODE_PORT], {"nodes": nodes, "certified": []}) == "10.0.0.1:31001"
    found = {"nodes": nodes, "certified": ["128.110.0.1"]}
    assert openwhisk_api_host([NODE_PORT], found | {"subnet": "10.10.1.0/24"}) == "10.10.1.2:31001"
    assert openwhisk_api_host([NODE_PORT], found | {"subnet": "10.99.0.0/24"}) == "128.110.0.1:31001"


@pytest.mark.parametrize(
    ("subnet", "is_ready", "is_installed", "counts"),
    [
        ("", False, False, (0, 0)),
        ("10.10.1.0/24", True, False, (0, 0)),
        ("10.10.1.0/24", False, False, (1, 0)),
        ("10.10.2.0/24", True, False, (1, 0)),
        ("10.10.2.0/24", True, True, (0, 1)),
    ],
)
def test_an_api_outside_the_selected_subnet_is_named(subnet, is_ready, is_installed, counts):
    release = SimpleNamespace(name="owdev", get={"services/owdev-nginx": NODE_PORT if is_installed else None}.get)
    nodes = [node(1), with_address(node(2, ready=is_ready), "InternalIP", "10.10.1.2")]
    problems, warnings = network_findings(release, nodes, subnet)
    assert (len(problems), len(warnings)) == counts
    assert all(name in text for text in problems + warnings for name in ("10.0.0.1", "--node-ip", "--flannel-iface"))


def test_public_node_addresses_are_named():
    assert list(exposure([with_address(node(1), "Hostname", "node1")])) == []
    (warning,) = exposure([node(1), with_address(node(2), "ExternalIP", "128.110.0.2")])
    assert "node1" not in warning
    assert "node2 (128.110.0.2)" in warning


def plan(*nodes, **arguments):
    given = {"cluster_nodes": nodes, "node_label": "", "installed_pool_memory_mb": 0, "invoker_memory_mb": 2048}
    namenodes = {"deployments": 4, "memory_mb": 10000, "millicpus": 1000, "kind": "", "runtimes": {}, "prefix": "n"}
    platform = {"invokers": 1, "pool_memory_mb": 0, "scheduler": False, "concurrency": 0, "max_concurrency": 100}
    load = {"limit": 0, "write_limit": 0, "write_only_deployments": 0, "used_deployments": 0, "mixed_load": True}
    return cluster_plan(given | namenodes | platform | load | {"api_slots": None} | arguments)


UNUSABLE = [
    {"taint": "dedicated"},
    {"taint": "node-role.kubernetes.io/control-plane"},
    {"arch": "arm64"},
    {"cordoned": True},
    {"ready": False, "taint": "node.kubernetes.io/unreachable"},
    {"ready": False, "taint": "node.cloudprovider.kubernetes.io/shutdown"},
]


def test_each_node_holds_what_fits_on_it():
    result, warnings = plan(node(1, "3500m", "65838024Ki"), node(2, "32", "20Gi"))
    assert (result["namenodes"], result["node_selector"], warnings) == (3 + 1, {}, [])


@pytest.mark.parametrize("fault", UNUSABLE)
def test_a_node_that_cannot_run_a_namenode_does_not_count_and_is_named(fault):
    result, warnings = plan(node(1), node(2, **fault))
    assert result | {"node_selector": {}} == plan(node(1))[0]
    assert warnings
    assert all("node2" in warning and "node1" not in warning for warning in warnings)


def test_a_cluster_without_a_usable_node_is_rejected_with_all_of_their_names():
    with pytest.raises(ValueError, match=r"can run 0 NameNodes.*node0.*node1.*node2.*node3.*node4"):
        plan(*(node(number, **fault) for number, fault in enumerate(UNUSABLE)))


@pytest.mark.parametrize("fault", UNUSABLE[-2:])
@pytest.mark.parametrize("is_down_at_first", [False, True])
def test_an_outage_changes_no_setting(fault, is_down_at_first):
    others = [node(number, "32", "128Gi") for number in (1, 2)]
    first = plan(*others, node(3, "32", "256Gi", ready=not is_down_at_first))[0]
    later, (warning,) = plan(*others, node(3, "32", "256Gi", **fault), installed_pool_memory_mb=first["pool_memory_mb"])
    assert later == first | {"namenodes": plan(*others)[0]["namenodes"]}
    assert "node3" in warning


def test_the_pool_shrinks_if_a_node_is_taken_away_for_good():
    installed = plan(node(1), node(2))[0]["pool_memory_mb"]
    result = plan(node(1), node(2, taint="dedicated"), installed_pool_memory_mb=installed)[0]
    assert result == plan(node(1))[0]


def test_actions_and_their_images_stay_off_nodes_of_another_architecture():
    given = settings(node_selector=plan(node(1), node(2, arch="arm64"))[0]["node_selector"], pool_memory_mb=1)
    selector = image_puller({}, given)["spec"]["template"]["spec"]["nodeSelector"]
    assert selector["kubernetes.io/arch"] == "amd64"
    assert "kubernetes.io/arch" in invoker_options(given)


def test_with_affinity_only_labeled_nodes_count():
    assert plan(node(1, role="invoker"), node(2, role="core"), node_label="invoker")[0]["namenodes"] == 6
    with pytest.raises(ValueError, match="openwhisk-role=invoker"):
        plan(node(1), node_label="invoker")


def test_what_the_cluster_lacks_is_named():
    values = {"affinity": {"enabled": True, "coreNodeLabel": "core"}}
    found = {"values": values, "release": "owdev", "namespace": "openwhisk"}
    assert list(foreign_cluster_problems(found | {"nodes": [node(1, role="core")], "is_foreign": False})) == []
    problems = foreign_cluster_problems(found | {"nodes": [node(1)], "is_foreign": True})
    settings = ("lambdafs_openwhisk_namespace", "eks_openwhisk_affinity")
    assert all(setting in problem for setting, problem in zip(settings, problems, strict=True))
