"""The plans that the aws_eks role reads."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.cluster_plan import (
    eks_cluster_plan,
    node_group_subnets,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.ingress_plan import eks_ingress_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.stop_plan import node_stop_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.storage_class_plan import storage_class_plan

WANTED = {
    "name": "eks",
    "version": "1.34",
    "upgrade_confirmed": False,
    "cluster_name": "ours",
    "project": "LambdaFS",
    "region": "us-east-1",
    "public_cidrs": ["10.0.1.0/24"],
    "private_cidrs": ["10.0.2.0/24"],
    "nat_gateway": True,
    "security_group": "sg",
}
SUBNETS = [{"id": "subnet-1", "cidr_block": "10.0.1.0/24"}]
CLUSTER = {"version": "1.34", "tags": {"Cluster": "ours", "Project": "LambdaFS", "Team": "storage"}}


@pytest.mark.parametrize(("nat_gateway", "subnets"), [(True, ["unmade"]), (False, ["subnet-1"])])
def test_nodes_are_in_public_subnets_only_without_a_nat_gateway(nat_gateway, subnets):
    assert eks_cluster_plan(SUBNETS, [], [], WANTED | {"nat_gateway": nat_gateway}) == {
        "version": WANTED["version"],
        "control_subnets": ["unmade", "subnet-1"],
        "node_subnets": subnets,
        "vm_group": "unmade",
        "problem": "",
    }


@pytest.mark.parametrize(
    ("change", "confirmed", "problem"),
    [
        ({}, False, ""),
        ({"version": "1.33"}, True, ""),
        ({"version": "1.33"}, False, "-e confirm_eks_upgrade=ours."),
        ({"tags": {}}, True, "set lambdafs_eks_cluster_name to an unused name."),
        ({"tags": {"Cluster": "ours", "Project": "Other"}}, True, "set lambdafs_eks_cluster_name to an unused name."),
    ],
)
def test_an_existing_cluster_must_be_ours_and_an_upgrade_confirmed(change, confirmed, problem):
    found = eks_cluster_plan(SUBNETS, [], [CLUSTER | change], WANTED | {"upgrade_confirmed": confirmed})["problem"]
    assert found.endswith(problem)
    assert bool(found) == bool(problem)


def test_a_public_endpoint_without_ranges_is_rejected_because_eks_would_open_it():
    assert (
        "lambdafs_eks_endpoint_cidrs" in eks_cluster_plan(SUBNETS, [], [], WANTED | {"endpoint_cidrs": []})["problem"]
    )


def group(group_id, protocol, source):
    rule = {"ip_protocol": protocol, "user_id_group_pairs": [{"group_id": source}]}
    return {"group_id": group_id, "ip_permissions": [rule]}


@pytest.mark.parametrize(
    ("groups", "rules"),
    [
        ([group("vms", "-1", "nodes"), group("nodes", "-1", "vms")], []),
        ([group("vms", "tcp", "nodes"), group("nodes", "-1", "vms")], [("vms", "nodes")]),
        ([group("vms", "-1", "vms"), group("nodes", "-1", "nodes")], [("vms", "nodes"), ("nodes", "vms")]),
    ],
)
def test_each_security_group_allows_all_traffic_from_the_other(groups, rules):
    assert [(one["group_id"], one["rule"]["group_id"]) for one in eks_ingress_plan(groups, "vms", "nodes")] == rules


def storage_class(name, default=None, **change):
    annotations = {"annotations": {"storageclass.kubernetes.io/is-default-class": default}} if default else {}
    return {"metadata": {"name": name, **annotations}, "provisioner": "ebs", "parameters": {"type": "gp3"}, **change}


@pytest.mark.parametrize(
    ("classes", "is_current", "others"),
    [
        ([], False, []),
        ([storage_class("ours", "true"), storage_class("a", "false"), storage_class("b")], True, []),
        ([storage_class("ours"), storage_class("gp2", "true")], False, ["gp2"]),
        ([storage_class("ours", "true", provisioner="other")], False, []),
        ([storage_class("ours", "true", parameters={})], False, []),
    ],
)
def test_only_our_storage_class_is_the_default(classes, is_current, others):
    assert storage_class_plan(classes, storage_class("ours", "true")) == {"is_current": is_current, "others": others}


@pytest.mark.parametrize(
    ("single_zone", "status", "found", "expected"),
    [
        (True, "ACTIVE", ["b", "a"], ["a", "b"]),
        (False, "ACTIVE", ["a"], ["a"]),
        (True, "DELETING", ["a", "b"], ["a"]),
        (False, "DELETING", ["a"], ["a", "b"]),
    ],
)
def test_a_single_zone_applies_only_to_a_new_node_group(single_zone, status, found, expected):
    existing = [{"nodegroup_name": "invokers", "status": status, "subnets": found}]
    group = {"name": "invokers", "single_zone": single_zone, "has_one_volume_node": False}
    assert node_group_subnets(group, ["a", "b"], existing, {}) == expected


@pytest.mark.parametrize(("zones", "expected"), [([], ["a"]), (["zone-b"], ["b"]), (["zone-b", "zone-a"], ["a", "b"])])
def test_a_single_core_node_stays_in_the_zone_of_its_volumes(zones, expected):
    claimed = [{"availability_zone": zone, "tags": {"kubernetes.io/created-for/pvc/name": "db"}} for zone in zones]
    resources = {
        "subnets": [{"id": name, "availability_zone": f"zone-{name[-1]}"} for name in ("a", "b", "public-b")],
        "volumes": [{"availability_zone": "zone-a", "tags": {"Component": "NDB"}}, *claimed],
    }
    group = {"name": "core", "single_zone": False, "has_one_volume_node": True}
    assert node_group_subnets(group, ["a", "b"], [], resources) == expected
    existing = [{"nodegroup_name": "core", "status": "ACTIVE", "subnets": expected}]
    assert node_group_subnets(group, ["a", "b"], existing, {}) == expected


@pytest.mark.parametrize(
    ("status", "size", "cluster", "expected"),
    [
        ("DEGRADED", 2, "other", "scale released"),
        ("UPDATING", 0, "ours", "scale released"),
        ("CREATING", 2, "ours", "busy"),
        ("DELETING", 2, "ours", "released"),
        ("DELETE_FAILED", 2, "ours", "delete released"),
        ("CREATE_FAILED", 2, "other", "stuck"),
    ],
)
def test_a_stop_handles_each_state_of_a_node_group(status, size, cluster, expected):
    group = {"status": status, "scaling_config": {"desired_size": size}, "is_tagged": cluster == "ours"}
    assert [step for step, groups in node_stop_plan([group]).items() if groups] == expected.split()
