"""An organization's VPC with private subnets that others use too, and an operator who may not change it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from tests.e2e.aws.policies import generated_policy
from tests.e2e.aws.teardown_account import spec

_CHANGES = (
    "Accept",
    "Allocate",
    "Associate",
    "Attach",
    "Create",
    "Delete",
    "Detach",
    "Disassociate",
    "Modify",
    "Replace",
)
_PARTS = ("Address", "Gateway", "Route", "Subnet", "Vpc")
GUARDRAILS = [
    {"Effect": "Deny", "Action": [f"ec2:{verb}*{part}*" for verb in _CHANGES for part in _PARTS], "Resource": "*"},
    {
        "Effect": "Deny",
        "Action": "ec2:*Tags",
        "Resource": [f"arn:aws:ec2:*:*:{kind}/*" for kind in ("natgateway", "route-table", "subnet", "vpc")],
    },
    {
        "Effect": "Deny",
        "Action": "ec2:RunInstances",
        "Resource": "arn:aws:ec2:*:*:network-interface/*",
        "Condition": {"Bool": {"ec2:AssociatePublicIpAddress": "true"}},
    },
]
"""What an organization's service control policy denies."""


@dataclass(frozen=True)
class PrivateNetwork:
    """`subnets` are X.Y.32.0/20 and X.Y.48.0/20. Their route `table` leads to a NAT gateway in the `public` subnet."""

    vpc: str
    subnets: list[str]
    public: str
    table: str

    @property
    def setting(self) -> str:
        return f"lambdafs_subnet_ids={','.join(self.subnets)}"


def create_network(ec2: Any, cidr: str) -> PrivateNetwork:
    """Create the VPC with this /16."""
    prefix, region = cidr.removesuffix("0.0/16"), ec2.meta.region_name
    vpc = ec2.create_vpc(CidrBlock=cidr)["Vpc"]["VpcId"]
    ec2.modify_vpc_attribute(VpcId=vpc, EnableDnsHostnames={"Value": True})
    public, *subnets = (
        ec2.create_subnet(VpcId=vpc, CidrBlock=prefix + end, AvailabilityZone=region + zone)["Subnet"]["SubnetId"]
        for end, zone in (("250.0/24", "b"), ("32.0/20", "c"), ("48.0/20", "b"))
    )
    gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
    ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
    _route(ec2, vpc, [public], GatewayId=gateway)
    address = ec2.allocate_address(Domain="vpc")["AllocationId"]
    nat = ec2.create_nat_gateway(SubnetId=public, AllocationId=address)["NatGateway"]["NatGatewayId"]
    return PrivateNetwork(vpc, subnets, public, _route(ec2, vpc, subnets, NatGatewayId=nat))


def _route(ec2: Any, vpc: str, subnets: list[str], **target: str) -> str:
    table: str = ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"]
    ec2.create_route(RouteTableId=table, DestinationCidrBlock="0.0.0.0/0", **target)
    for subnet in subnets:
        ec2.associate_route_table(RouteTableId=table, SubnetId=subnet)
    return table


def add_namesake(ec2: Any, elb: Any, network: PrivateNetwork, eks_cluster: str) -> None:
    """Add what a stranger's earlier EKS cluster of the same name has left in the subnets."""
    mark = [{"Key": f"kubernetes.io/cluster/{eks_cluster}", "Value": "owned"}]
    of_eks = {"Key": "aws:eks:cluster-name", "Value": eks_cluster}
    nodes, balancer = (
        ec2.create_security_group(VpcId=network.vpc, GroupName=name, Description=name, **spec("security-group", tags))[
            "GroupId"
        ]
        for name, tags in (("eks-cluster-sg-theirs", [*mark, of_eks]), ("k8s-elb-theirs", mark))
    )
    of_cni = [{"Key": "cluster.k8s.amazonaws.com/name", "Value": eks_cluster}]
    ec2.create_network_interface(SubnetId=network.subnets[0], Groups=[nodes], **spec("network-interface", of_cni))
    add_balancer(elb, network, "theirs", balancer, mark)


def add_balancer(elb: Any, network: PrivateNetwork, name: str, group: str, tags: list[dict[str, str]]) -> None:
    elb.create_load_balancer(
        LoadBalancerName=name,
        Listeners=[{"Protocol": "tcp", "LoadBalancerPort": 80, "InstancePort": 80}],
        Subnets=network.subnets,
        SecurityGroups=[group],
        Scheme="internal",
        Tags=tags,
    )


@contextmanager
def restricted_operator(iam: Any, network: PrivateNetwork, **settings: Any) -> Iterator[None]:
    """The operator has the policy that is generated for the subnets, under the organization's guardrails."""
    with generated_policy(iam, GUARDRAILS, subnet_ids=network.subnets, **settings):
        yield
