"""Evaluates security groups and EKS's public ranges as AWS does. The lab enforces neither."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from ipaddress import ip_address, ip_network
from typing import Any


def contains(cidrs: Iterable[str], address: str) -> bool:
    return any(ip_address(address) in ip_network(cidr) for cidr in cidrs)


def admits(ec2: Any, groups: Collection[str], port: int, address: str, source_groups: Collection[str] = ()) -> bool:
    """Whether an interface in `groups` accepts TCP from an address. A source's groups count only inside the VPC."""
    return any(
        contains((one["CidrIp"] for one in rule["IpRanges"]), address)
        or any(pair["GroupId"] in source_groups for pair in rule["UserIdGroupPairs"])
        for group in ec2.describe_security_groups(GroupIds=list(groups))["SecurityGroups"]
        for rule in group["IpPermissions"]
        if rule["IpProtocol"] == "-1" or (rule["IpProtocol"] == "tcp" and rule["FromPort"] <= port <= rule["ToPort"])
    )


def reaches_kubernetes(ec2: Any, cluster: dict[str, Any], public: str, private: str = "", in_vpc: bool = False) -> bool:
    """Whether a client reaches the endpoint to which the cluster's name resolves for it.

    Args:
        ec2: a client.
        cluster: as DescribeCluster returns it.
        public: the client's address on the internet.
        private: its address in the VPC or a VPN, if it has one.
        in_vpc: whether it uses the VPC's resolver, which prefers the private endpoint.
    """
    network = cluster["resourcesVpcConfig"]
    if network["endpointPublicAccess"] and not (in_vpc and network["endpointPrivateAccess"]):
        return contains(network["publicAccessCidrs"], public)
    groups = [network["clusterSecurityGroupId"], *network["securityGroupIds"]]
    return bool(private) and admits(ec2, groups, 443, private)
