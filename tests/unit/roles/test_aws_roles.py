from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.repository import ROOT
from tests.unit.roles.role_templates import Roles


def test_the_policy_that_preflight_requires_is_limited_to_the_project() -> None:
    role = Roles("settings", "preflight", role_path=str(ROOT / "roles" / "preflight"), lambdafs_project="Mine")
    policy = role.value("__preflight_policy")
    (roles,) = (statement for statement in policy["Statement"] if statement["Action"] == "iam:PassRole")
    assert roles["Resource"] == "arn:aws:iam::*:role/Mine/*"
    role.variables["preflight_check_rights"] = "false"
    assert role.value("__preflight_policy") == {}


def test_tiers_list_published_and_custom_images() -> None:
    role = Roles("settings", "preflight", groups={}, lambdafs_region="us-east-1", lambdafs_zookeeper_ami="ubuntu")
    zookeeper, manager, data_node, *_ = role.value("_preflight_tiers")
    assert (zookeeper["image_id"], zookeeper["published_image_id"]) == ("ubuntu", "ami-0700bf4465e5fd16d")
    assert (manager["image_id"], manager["published_image_id"]) == ("", "ami-0ef872c16032b2aeb")
    assert (data_node["image_id"], data_node["published_image_id"]) == ("", "ami-02b05337b4142f447")
    abroad = Roles("settings", "preflight", groups={}, lambdafs_region="eu-west-1")
    assert {tier.get("published_image_id", "") for tier in abroad.value("_preflight_tiers")} == {""}


def opened(protocol: str, port: int | None = None, to: int | None = None, **sources: Any) -> dict[str, Any]:
    """A rule of a security group, as AWS lists it."""
    nowhere: dict[str, Any] = {"ip_ranges": [], "ipv6_ranges": [], "prefix_list_ids": [], "user_id_group_pairs": []}
    ports = {} if port is None else {"from_port": port, "to_port": to or port}
    return {**nowhere, "ip_protocol": protocol, **ports, **sources}


NO_NETWORK = {kind: [] for kind in ("subnets", "internet_gateways", "elastic_ips", "nat_gateways", "route_tables")}
MEMBERS = {"group_id": "sg-1", "user_id": "1", "description": "Everything between members"}
NODES = {"group_id": "sg-2", "user_id": "1", "description": "Everything from the nodes of EKS"}
SSH = [{"cidr_ip": f"11.0.0.{last}/32", "description": "SSH from the operator"} for last in (7, 8)]
EVERYWHERE = opened("-1", ip_ranges=[{"cidr_ip": "0.0.0.0/0"}])
GROUP = {
    "id": "sg-1",
    "group_name": "ours",
    "vpc_id": "vpc-1",
    "tags": {"Project": "LambdaFS", "Cluster": "ours", "Name": "ours"},
    "ip_permissions": [opened("-1", user_id_group_pairs=[NODES, MEMBERS]), opened("tcp", 22, ip_ranges=SSH)],
    "ip_permissions_egress": [EVERYWHERE],
}


@pytest.mark.parametrize(
    ("change", "guarded"),
    [
        ({}, True),
        ({"group_name": "theirs"}, False),
        ({"vpc_id": "vpc-2"}, False),
        ({"tags": {"Project": "LambdaFS", "Cluster": "ours"}}, False),
        ({"ip_permissions": GROUP["ip_permissions"][:1]}, False),
        ({"ip_permissions": [GROUP["ip_permissions"][0], opened("tcp", 22, 23, ip_ranges=SSH)]}, False),
        ({"ip_permissions": [GROUP["ip_permissions"][0], opened("tcp", 22, ip_ranges=SSH[:1])]}, False),
        ({"ip_permissions": [*GROUP["ip_permissions"], opened("tcp", 80, ipv6_ranges=[{"cidr_ipv6": "::/0"}])]}, False),
        ({"ip_permissions": [*GROUP["ip_permissions"], EVERYWHERE], "ip_permissions_egress": []}, False),
    ],
)
def test_a_current_security_group_is_unchanged(change: dict[str, Any], guarded: bool) -> None:
    cluster = {"resources_vpc_config": {"cluster_security_group_id": "sg-2"}}
    found = NO_NETWORK | {"security_groups": [GROUP | change], "eks_clusters": [cluster]}
    role = Roles(
        "settings",
        "values",
        "aws_network",
        _aws_network_found={"resources": found},
        __aws_network_known={"vpcs": [{"id": "vpc-1", "tags": {"Project": "LambdaFS", "Cluster": "ours"}}]},
        lambdafs_cluster_name="ours",
        lambdafs_security_group_name="ours",
        lambdafs_operator_cidrs=["11.0.0.8/32", "11.0.0.7/32"],
    )
    assert role.value("__aws_network_group_plan.is_current") is guarded


def test_an_empty_account_needs_the_whole_network() -> None:
    role = Roles(
        "settings",
        "aws_network",
        _aws_network_found={"resources": NO_NETWORK},
        __aws_network_known={"vpcs": []},
        __aws_network_named={"skipped": True},
        __aws_network_subnet_plan=[{}],
        __aws_network_group_plan={"is_current": False},
        lambdafs_nat_gateway="no",
    )
    plan = role.value("__aws_network_plan")
    assert (plan["vpc"]["id"], plan["private"]["routes"]) == (role.value("__aws_network_placeholder_id"), [])
    pending = [step for step, value in role.value("_aws_network_steps").items() if value]
    assert pending == ["vpc", "internet_gateway", "subnets", "public_routes", "security_group"]


def test_listed_resources_are_not_queried_again() -> None:
    subnets = [{"id": f"subnet-{number}", "cidr_block": f"10.0.{number}.0/24"} for number in (1, 2)]
    group = {"id": "sg-1", "group_name": "ours"}
    cluster = {"name": "eks", "version": "1.34", "tags": {"Cluster": "ours"}}
    role = Roles(
        "settings",
        "values",
        "aws_eks",
        lambdafs_public_subnet_cidrs=["10.0.1.0/24"],
        lambdafs_private_subnet_cidrs=["10.0.2.0/24"],
        lambdafs_security_group_name="ours",
        lambdafs_eks_cluster_name="eks",
        __aws_eks_found={"skipped": True},
        __aws_eks_clusters={"skipped": True},
    )
    assert (role.value("__lambdafs_has_network"), role.value("__aws_eks_own")) == (False, [])
    seen = {"subnets": subnets, "security_groups": [group]}
    role.variables["_preflight_account"] = {"resources": {"eks_clusters": [cluster], "subnets": []}}
    role.variables["_aws_compute_found"] = {"resources": seen}
    assert role.value("__lambdafs_has_network") is True
    plan = role.value("__aws_eks_plan")
    assert (plan["control_subnets"], plan["vm_group"]) == (["subnet-2", "subnet-1"], "sg-1")
    assert 'EKS cluster eks in us-east-1 with the tags {"Cluster": "ours"}' in plan["problem"]
    role.variables["_aws_compute_found"] = {"resources": {**seen, "subnets": subnets[:1]}}
    assert role.value("__lambdafs_has_network") is False


@pytest.mark.parametrize(
    ("asked", "known"),
    [
        ({"changed": False, "cluster": {"status": "ACTIVE"}}, True),
        ({"changed": True, "cluster": {"status": "ACTIVE"}}, False),
        ({"changed": False, "cluster": {"status": "UPDATING"}}, False),
        ({"changed": True, "cluster": None}, False),
        ({"changed": False, "skipped": True}, False),
    ],
)
def test_an_active_unchanged_cluster_is_not_waited_for(asked: dict[str, Any], known: bool) -> None:
    role = Roles("settings", "values", "aws_eks", _aws_eks_requested=asked)
    assert bool(role.value("__aws_eks_live")) is known
    role.variables["__aws_eks_state"] = {"clusters": [{"status": "DELETING"}]}
    assert role.value("__aws_eks_live.status") == "DELETING"


@pytest.mark.parametrize(
    ("change", "differs"),
    [
        ({}, False),
        ({"name": "theirs"}, True),
        ({"path": "/"}, True),
        ({"description": ""}, True),
        ({"trust": "{}"}, True),
        ({"policies": ["theirs"]}, True),
        ({"tags": {"Cluster": "ours"}}, True),
    ],
)
def test_a_current_iam_role_is_unchanged(change: dict[str, Any], differs: bool) -> None:
    role = Roles("settings", "values", "aws_eks", lambdafs_cluster_name="ours", lambdafs_region="us-east-1")
    wanted = role.value("__aws_eks_roles.node")
    found = wanted | {
        "arn": "arn",
        "path": "/LambdaFS/ours/us-east-1/",
        "trust": json.dumps(wanted["trust"]),
        "policies": [*wanted["policies"], "theirs"],
        "tags": {"Project": "LambdaFS", "Cluster": "ours", "Theirs": "1"},
    }
    role.variables["found"] = [found | change]
    plan = "[__aws_eks_roles.node] | lambdafs.cluster._iam_role_plan(found, '', __lambdafs_iam_path, __lambdafs_tags)"
    assert role.value(plan) == [wanted | {"boundary": ""}] * differs


CURRENT_PARTS = {part: {"is_current": True} for part in ("vpc", "internet_gateway", "nat_gateway", "public")}
CURRENT_NETWORK = {
    "__aws_network_plan": CURRENT_PARTS,
    "__aws_network_resources": {"elastic_ips": [{}]},
    "__aws_network_subnet_plan": [],
    "__aws_network_group_plan": {"is_current": True},
    "lambdafs_nat_gateway": True,
}
NO_NAT_GATEWAY = {"__aws_network_plan": CURRENT_PARTS | {"nat_gateway": {"is_current": False}}}


@pytest.mark.parametrize(
    ("change", "steps"),
    [
        ({}, []),
        (NO_NAT_GATEWAY, ["nat_gateway"]),
        (NO_NAT_GATEWAY | {"lambdafs_nat_gateway": False}, []),
        ({"__aws_network_resources": {"elastic_ips": []}}, ["elastic_ip"]),
        ({"__aws_network_subnet_plan": [{}]}, ["subnets"]),
        ({"__aws_network_group_plan": {"is_current": False}}, ["security_group"]),
    ],
)
def test_each_part_of_the_network_that_differs_is_a_pending_step(change: dict[str, Any], steps: list[str]) -> None:
    role = Roles("settings", "aws_network", **CURRENT_NETWORK | change)
    assert [step for step, value in role.value("_aws_network_steps").items() if value] == steps


def test_scaling_groups_reuse_the_listed_network() -> None:
    seen = {"subnets": [{"id": "a", "cidr_block": "10.0.1.0/24"}], "security_groups": [{"id": "g", "group_name": "sg"}]}
    given = {"lambdafs_public_subnet_cidrs": ["10.0.1.0/24"], "lambdafs_security_group_name": "sg"}
    given["lambdafs_private_subnet_cidrs"] = []
    role = Roles("settings", "aws_scaling", __aws_scaling_found=seen, **given)
    assert (role.value("__lambdafs_has_network"), role.value("__aws_scaling_network.subnets")) == (False, ["a"])
    role.variables |= {"__aws_scaling_found": {}, "_aws_compute_found": {"resources": seen}}
    assert (role.value("__lambdafs_has_network"), role.value("__aws_scaling_network.subnets")) == (True, ["a"])
    role.variables["lambdafs_public_subnet_cidrs"] = ["10.0.1.0/24", "10.0.2.0/24"]
    assert role.value("__lambdafs_has_network") is False


SKIPPED_EKS = """
- hosts: localhost
  connection: local
  gather_facts: false
  vars: {lambdafs_eks: false}
  tasks:
    - ansible.builtin.import_role: {name: lambdafs.cluster.aws_eks}
    - ansible.builtin.import_role: {name: lambdafs.cluster.aws_eks, tasks_from: finish.yml}
      when: lambdafs_eks
"""


def test_eks_tasks_are_skipped_although_ansible_evaluates_their_loops_first(tmp_path: Path) -> None:
    play = tmp_path / "play.yml"
    play.write_text(SKIPPED_EKS, encoding="utf-8")
    done = subprocess.run(
        ["ansible-playbook", "-i", "other,", play],
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stdout + done.stderr
