"""A user's private network is respected, and a forgotten setting exposes nothing. The lab's API runs without VMs."""

from __future__ import annotations

from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError

from lab.aws import faults
from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.api_only import CLUSTER, EKS_CLUSTER, settled_resources, uninspected
from tests.e2e.aws.api_operator import OFFICE, client, run
from tests.e2e.aws.policies import generated_policy
from tests.e2e.aws.private_network import add_namesake, create_network, restricted_operator
from tests.e2e.aws.reachability import admits, reaches_kubernetes
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec

__all__ = ["client", "run"]

pytestmark = pytest.mark.e2e

LIFECYCLE = "tests/e2e/playbooks/account_lifecycle.yml"
NETWORK = {"playbook": LIFECYCLE, "options": ("--tags", "network")}
WITH_CLUSTER = {"playbook": LIFECYCLE, "options": ("--tags", "network,eks")}
SMALL = ("aws_prices_ask=false", "lambdafs_eks=false")
IN_FOREIGN_VPC = (
    "lambdafs_public_subnet_cidrs=10.9.64.0/20,10.9.80.0/20 lambdafs_private_subnet_cidrs=10.9.96.0/20,10.9.112.0/20",
    "lambdafs_zookeeper_private_ips=[] lambdafs_ndb_mgmd_private_ips=[] lambdafs_nat_gateway=false",
)


def test_a_vpc_without_an_internet_gateway_is_rejected(run: Any, client: Any, account: Account) -> None:
    vpc = account.ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    before = settled_resources(account)
    with generated_policy(client("iam"), vpc_id=vpc):
        run(*SMALL, f"lambdafs_vpc_id={vpc}", **NETWORK).rejected(vpc, "lambdafs_subnet_ids")
    assert account.everything() == before


def test_block_public_access_is_reported_until_the_vpc_is_excluded(run: Any, client: Any, account: Account) -> None:
    ssm, vpc = client("ssm"), account.add_foreign().vpc
    ssm.put_parameter(Name=faults.PUBLIC_ACCESS, Value="block-ingress", Type="String")
    before = settled_resources(account)
    with generated_policy(client("iam")):
        run(*SMALL, **NETWORK).rejected("block-ingress", "lambdafs_vpc_id", "lambdafs_subnet_ids")
    assert account.everything() == before

    ssm.put_parameter(Name=faults.EXCLUSIONS, Value=f"{vpc}:allow-bidirectional", Type="String")
    with generated_policy(client("iam"), vpc_id=vpc):
        run(*SMALL, f"lambdafs_vpc_id={vpc}", *IN_FOREIGN_VPC, **NETWORK).succeeded()


def test_a_run_that_forgets_a_setting_changes_nothing(run: Any, client: Any, account: Account) -> None:
    vpc = account.add_foreign().vpc
    moving = (f"lambdafs_vpc_id={vpc}", "lambdafs_security_group_name=ours", "lambdafs_eks_cluster_name=ours")
    closing = ("lambdafs_eks_endpoint_public=false", "lambdafs_eks_logging=audit")
    rest = (*IN_FOREIGN_VPC, "aws_prices_ask=false")
    with generated_policy(client("iam"), vpc_id=vpc, eks_cluster="ours"):
        run(*rest, *moving, *closing, **WITH_CLUSTER).succeeded()
        before = settled_resources(account)
        run(*rest, *moving[:1], **WITH_CLUSTER).rejected("lambdafs_security_group_name", "lambdafs_eks_cluster_name")
        run(*rest, *moving, **WITH_CLUSTER).rejected("lambdafs_eks_endpoint_public", "lambdafs_eks_logging")
        run(*rest, *moving[1:], "lambdafs_eks=false lambdafs_vpc_cidr=10.9.0.0/16", **WITH_CLUSTER).rejected(vpc)
    assert account.everything() == before


PUBLIC, NEIGHBOUR, BASTION, VPN = OFFICE.removesuffix("/32"), "10.0.0.77", "10.0.0.10", "172.16.5.5"
OUTSIDER = "11.0.0.8"
# The settings, the source of SSH, and the control node as reaches_kubernetes() takes it
MODES = {
    "public": ((), PUBLIC, (PUBLIC,)),
    "bastion": (
        ("lambdafs_connection=bastion lambdafs_bastion=jump", f"lambdafs_operator_cidrs={BASTION}/32,{OFFICE}"),
        BASTION,
        (PUBLIC,),
    ),
    "private, in the VPC": (
        ("lambdafs_connection=private", f"lambdafs_operator_cidrs={BASTION}/32,{OFFICE}"),
        BASTION,
        (OUTSIDER, BASTION, True),
    ),
    "private, over a VPN": (
        ("lambdafs_connection=private lambdafs_eks_endpoint_public=false", f"lambdafs_operator_cidrs={VPN}/32"),
        VPN,
        (PUBLIC, VPN),
    ),
}


def test_the_rules_admit_the_real_sources_of_each_connection_mode_and_no_other(
    run: Any, client: Any, account: Account
) -> None:
    ec2, eks = account.ec2, client("eks")
    for mode, (settings, ssh_source, control_node) in MODES.items():
        with generated_policy(client("iam"), eks_cluster=EKS_CLUSTER):
            run("aws_prices_ask=false lambdafs_nat_gateway=false", *settings, **WITH_CLUSTER).succeeded()
        eks.get_waiter("cluster_active").wait(name=EKS_CLUSTER, WaiterConfig={"Delay": 1})
        cluster = eks.describe_cluster(name=EKS_CLUSTER)["cluster"]
        vms = cluster["resourcesVpcConfig"]["securityGroupIds"]
        assert admits(ec2, vms, 22, ssh_source), mode
        assert reaches_kubernetes(ec2, cluster, *control_node), mode
        assert not any(admits(ec2, vms, 22, stranger) for stranger in (OUTSIDER, NEIGHBOUR)), mode
        assert not admits(ec2, vms, 2181, ssh_source), mode
        assert not any(reaches_kubernetes(ec2, cluster, OUTSIDER, NEIGHBOUR, inside) for inside in (False, True)), mode


IN_SUBNETS = (
    "aws_prices_ask=false lambdafs_client_count=1 lambdafs_connection=private lambdafs_eks_endpoint_public=false",
    f"lambdafs_operator_cidrs={VPN}/32",
)


def test_unsuitable_subnets_are_rejected(run: Any, account: Account) -> None:
    ec2, network = account.ec2, create_network(account.ec2, "10.0.0.0/16")
    ec2.modify_vpc_attribute(VpcId=network.vpc, EnableDnsHostnames={"Value": False})
    small = ec2.create_subnet(VpcId=network.vpc, CidrBlock="10.0.1.0/26", AvailabilityZone="us-east-1c")["Subnet"]
    result = run(*IN_SUBNETS, f"lambdafs_subnet_ids={small['SubnetId']},{network.public}", **NETWORK)
    result.rejected("DnsHostnames", "0.0.0.0/0", "igw-", "10.0.1.0/26")


def test_the_resources_come_and_go_in_the_users_subnets(run: Any, client: Any, account: Account, endpoint: str) -> None:
    """test_stock_vms.py does the same with VMs, Kubernetes and its load balancer."""
    ec2, network = account.ec2, create_network(account.ec2, "10.0.0.0/16")
    add_namesake(ec2, client("elb"), network, EKS_CLUSTER)
    before = settled_resources(account)
    with restricted_operator(client("iam"), network, eks_cluster=EKS_CLUSTER):
        operator = boto3.Session(LIMITED_KEY, "any", region_name="us-east-1").client("ec2", endpoint_url=endpoint)
        with pytest.raises(ClientError, match=r"RunInstances on resource: .*network-interface"):
            operator.run_instances(
                ImageId="ami-any",
                MinCount=1,
                MaxCount=1,
                NetworkInterfaces=[{"SubnetId": network.subnets[0], "AssociatePublicIpAddress": True}],
                **spec("instance", cluster_tags(CLUSTER)),
            )
        run(*IN_SUBNETS, network.setting, playbook=LIFECYCLE, options=("--tags", "provision")).succeeded()
        run(*IN_SUBNETS, network.setting, playbook="tests/e2e/playbooks/account_eks.yml").succeeded()
        found = ec2.describe_instances(Filters=[{"Name": "tag:Cluster", "Values": [CLUSTER]}])["Reservations"]
        instances = [one for reservation in found for one in reservation["Instances"]]
        assert {one["SubnetId"] for one in instances} == set(network.subnets)
        assert [one["InstanceId"] for one in instances if one.get("PublicIpAddress")] == []
        run(*IN_SUBNETS, network.setting, playbook=LIFECYCLE, options=("--tags", "provision")).unchanged()
        # Without the settings
        run(f"confirm_teardown={CLUSTER}", uninspected(account), playbook="playbooks/teardown.yml").succeeded()
    assert account.everything() == before
