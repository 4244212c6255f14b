"""EKS, OpenWhisk and its load balancer, up to the teardown, under the shipped policy."""

from __future__ import annotations

import re
from time import monotonic
from typing import Any

import pytest

from lab.aws import faults
from tests.e2e.aws.eks_versions import NEWEST, PREVIOUS
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.site import CLUSTER, Site
from tests.e2e.services.openwhisk import Platform

pytestmark = pytest.mark.e2e

OPENWHISK = ("site.yml", "--tags", "openwhisk")
PUBLIC = ("-e", "eks_openwhisk_internal=false eks_openwhisk_source_cidrs=203.0.113.0/24")
EKS_CLUSTER = "lambda-fs-eks-cluster"
OPEN = re.compile(rf"{EKS_CLUSTER}\b.*0\.0\.0\.0/0")
INTERNAL = "service.beta.kubernetes.io/aws-load-balancer-internal"


@pytest.fixture(scope="module")
def site(without_hopsfs: Site) -> Site:
    return without_hopsfs


def balancer(site: Site) -> dict[str, Any]:
    (found,) = site.client("elb").describe_load_balancers()["LoadBalancerDescriptions"]
    return dict(found)


def listeners(site: Site) -> dict[int, dict[str, Any]]:
    return {one["Listener"]["LoadBalancerPort"]: one["Listener"] for one in balancer(site)["ListenerDescriptions"]}


def test_site_warns_of_the_open_api_and_recreates_a_lost_service(site: Site) -> None:
    Platform(site).run("kubectl", "--namespace", "openwhisk", "delete", "service", "owdev-nginx")
    assert OPEN.search(site.shell("ansible-playbook site.yml -e lambdafs_size=trial").succeeded().warnings)
    assert balancer(site)["Scheme"] == "internal"
    assert {port: one["Protocol"] for port, one in listeners(site).items()} == {80: "TCP", 443: "SSL"}


def test_status_also_warns_and_does_not_count_eks_nodes_as_vms(site: Site) -> None:
    report = site.report()
    assert any(OPEN.search(warning) for warning in report["eks"]["clusters"][0]["warnings"])
    tiers = [tier["name"] for tier in report["tiers"] if "NDB" not in tier["name"]]
    assert tiers == ["ZooKeeper", "λFS driver", "λFS clients"]
    assert "other VMs" not in [tier["name"] for tier in report["costs"]["tiers"]]


def test_a_failed_volume_check_quotes_only_its_own_events(site: Site) -> None:
    platform, nodes = Platform(site), "--selector=openwhisk-role"
    earlier = "Successfully provisioned"
    assert earlier in platform.run("kubectl", "--namespace=default", "get", "events")
    platform.run("kubectl", "cordon", nodes)
    try:
        result = site.play("playbooks/verify.yml", "--tags", "eks", "-e", "aws_eks_check_timeout=10")
    finally:
        platform.run("kubectl", "uncordon", nodes)
    assert earlier not in result.failed("gp3", "unschedulable").errors


def test_nodes_that_join_after_a_resize_are_awaited(site: Site) -> None:
    nodes = ("kubectl", "get", "nodes", "--selector=openwhisk-role=invoker", "--output=name")
    count = len(Platform(site).run(*nodes).split())
    site.client("ssm").put_parameter(Name=faults.JOIN_DELAY, Type="String", Value="45")
    site.play("site.yml", "--tags", "eks", "-e", f"lambdafs_eks_invoker_count={count + 1}").succeeded()
    site.client("ssm").delete_parameter(Name=faults.JOIN_DELAY)
    assert len(Platform(site).run(*nodes).split()) == count + 1
    site.play("site.yml", "--tags", "eks", "-e", f"lambdafs_eks_invoker_count={count}").succeeded()


def admitted_ranges(site: Site) -> set[str]:
    (group,) = site.client("ec2").describe_security_groups(GroupIds=balancer(site)["SecurityGroups"])["SecurityGroups"]
    return {source["CidrIp"] for rule in group["IpPermissions"] for source in rule["IpRanges"]}


def test_a_public_load_balancer_admits_only_named_ranges_and_the_deployment(site: Site) -> None:
    site.play(*OPENWHISK, *PUBLIC).succeeded()
    found = balancer(site)
    assert found["Scheme"] == "internet-facing"
    sources = admitted_ranges(site)
    assert {source for source in sources if not source.endswith(("/32", "/31"))} == {"203.0.113.0/24"}
    assert len(sources) > 1
    assert {port: one["Protocol"] for port, one in listeners(site).items()} == {80: "SSL", 443: "SSL"}


def test_a_load_balancer_that_stayed_public_fails_verify_and_is_replaced(site: Site) -> None:
    Platform(site).kubectl("annotate", "service", "owdev-nginx", f"{INTERNAL}=true")
    site.play("playbooks/verify.yml", "--tags", "openwhisk").failed("internet-facing", "eks_openwhisk_internal")
    site.play(*OPENWHISK).succeeded()
    assert balancer(site)["Scheme"] == "internal"
    assert admitted_ranges(site) == {site.address("0.0/19"), site.address("128.0/19")}, "the deployment's subnets"


def versions(site: Site) -> set[str]:
    eks = site.client("eks")
    names = eks.list_nodegroups(clusterName=EKS_CLUSTER)["nodegroups"]
    groups = [eks.describe_nodegroup(clusterName=EKS_CLUSTER, nodegroupName=name)["nodegroup"] for name in names]
    return {one["version"] for one in (eks.describe_cluster(name=EKS_CLUSTER)["cluster"], *groups)}


def test_kubernetes_is_upgraded_only_with_the_confirmation(site: Site) -> None:
    """To the newest version that the lab offers."""
    newer = f"lambdafs_eks_version={NEWEST}"
    site.play("site.yml", "-e", newer).rejected(f"confirm_eks_upgrade={CLUSTER}")
    assert versions(site) == {PREVIOUS}
    site.shell(
        "ansible-playbook site.yml -e lambdafs_eks_version=1.36 -e confirm_eks_upgrade=lambdafs", "-e", newer
    ).succeeded()
    assert versions(site) == {NEWEST}
    site.settings += (newer,)


def test_an_account_without_load_balancers_fails_fast_and_continues_with_a_node_port(site: Site) -> None:
    """The teardown then meets the security group that Kubernetes has left behind."""
    platform = Platform(site)
    platform.run("helm", "uninstall", "owdev", "--namespace=openwhisk", "--wait")
    site.client("ssm").put_parameter(Name=faults.LOAD_BALANCERS, Type="String", Value="refused")
    began = monotonic()
    refused = site.play(*OPENWHISK)
    assert monotonic() - began < 120
    refused.failed("does not support creating load balancers", "support case", "eks_openwhisk_ingress_type: NodePort")
    site.play("site.yml", "-e", "eks_openwhisk_ingress_type=NodePort").succeeded()
    site.play(*OPENWHISK).rejected("eks_openwhisk_ingress_type")
    site.settings += ("eks_openwhisk_ingress_type=NodePort",)
    site.play("playbooks/verify.yml").succeeded()
    assert site.client("elb").describe_load_balancers()["LoadBalancerDescriptions"] == []


def test_teardown_leaves_nothing(site: Site) -> None:
    site.shell(
        "ansible-playbook playbooks/teardown.yml -e lambdafs_size=trial -e confirm_teardown=lambdafs"
    ).succeeded()
    assert not resource_counts(site.client("ec2"))
    assert site.client("ec2").describe_launch_templates()["LaunchTemplates"] == []
