# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks whether a deployment can run in the user's subnets. Takes parts of boto3 responses, and makes no AWS calls."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence

from ..deployment.kinds import tags_of
from .preflight import EKS_TAG, ZONES_WITHOUT_EKS, Answer, Tier, has_cluster_tag

_SETTING = "lambdafs_subnet_ids"
# EKS requires 6 free addresses in each subnet, and a Classic Load Balancer 8
_FOR_NEW_CLUSTER = 6 + 8
# The VPC CNI fills a node's first network interface with addresses, and keeps a second one in reserve
_NODE_INTERFACES = 2
_EVERYWHERE = "0.0.0.0/0"
_HALVES = ("0.0.0.0/1", "128.0.0.0/1")


def placement_problems(
    ids: Sequence[str], subnets: Sequence[Answer], zones: Sequence[str], with_eks: bool
) -> Iterator[str]:
    """Check that the subnets exist, and are in two suitable zones of one VPC.

    Args:
        ids: the wanted subnets.
        subnets: ``Subnets`` of DescribeSubnets, in that order.
        zones: the zones that the user has set, if any.
        with_eks: whether the subnets will hold a control plane of EKS.
    """
    if missing := sorted(set(ids) - {one["SubnetId"] for one in subnets}):
        yield f"{_SETTING} contains {', '.join(missing)}; expected subnets of this account and region; correct it"
        return
    if len(vpcs := sorted({one["VpcId"] for one in subnets})) > 1:
        yield f"{_SETTING} are in {' and '.join(vpcs)}; expected one VPC; correct it"
    found = [one["AvailabilityZone"] for one in subnets]
    if len(set(found)) < len(found):
        yield f"{_SETTING} are both in {found[0]}; expected two Availability Zones; choose another subnet"
    elif zones and list(zones) != found:
        yield (
            f"{_SETTING} are in {', '.join(found)}; expected lambdafs_availability_zones {', '.join(zones)}; remove "
            "that setting"
        )
    for one in subnets:
        if with_eks and one.get("AvailabilityZoneId") in ZONES_WITHOUT_EKS:
            yield (
                f"{one['SubnetId']} is in {one['AvailabilityZone']} ({one['AvailabilityZoneId']}), where EKS does not "
                f"support control planes; expected another zone; correct {_SETTING}"
            )
        if one.get("MapPublicIpOnLaunch"):
            yield (
                f"{one['SubnetId']} gives new instances a public address; expected a private subnet; correct "
                f"{_SETTING}, or have the subnet's owner turn off MapPublicIpOnLaunch"
            )


def dns_problems(vpc_id: str, attributes: Mapping[str, bool]) -> list[str]:
    """A message if one of the VPC's DNS attributes is off. EKS nodes cannot join their cluster then."""
    off = [name for name, is_on in attributes.items() if not is_on]
    found = f"VPC {vpc_id} of {_SETTING} has {' and '.join(off)} turned off"
    return [f"{found}; expected on, which EKS requires; have the VPC's owner change that"] if off else []


def routes_out(subnet_id: str, tables: Sequence[Answer], ranges_of: Callable[[str], Sequence[str]]) -> list[Answer]:
    """The route of a subnet to each half of the internet; empty if one is missing.

    Args:
        subnet_id: the subnet.
        tables: ``RouteTables`` of DescribeRouteTables for its VPC.
        ranges_of: reads the ranges of a prefix list. It is called only if the routes by range do not suffice.
    """
    own = [one for one in tables if any(link.get("SubnetId") == subnet_id for link in one["Associations"])]
    main = [one for one in tables if any(link.get("Main") for link in one["Associations"])]
    routes = [route for table in own or main for route in table["Routes"]]
    by_range = {route.get("DestinationCidrBlock"): route for route in routes}
    if _EVERYWHERE not in by_range and not by_range.keys() >= {*_HALVES}:
        lists = {name: route for route in routes if (name := route.get("DestinationPrefixListId"))}
        by_range = {cidr: route for name, route in lists.items() for cidr in ranges_of(name)} | by_range
    found = [by_range.get(half) or by_range.get(_EVERYWHERE, {}) for half in _HALVES]
    return found if all(found) else []


def route_problems(subnet_id: str, routes: Sequence[Answer]) -> list[str]:
    """A message if instances without a public address cannot reach the internet through the subnet's routes_out."""
    if not routes or any(route.get("State") == "blackhole" for route in routes):
        found = f"no working route to {_EVERYWHERE}"
    elif gateways := [route["GatewayId"] for route in routes if route.get("GatewayId", "").startswith("igw-")]:
        found = f"a route to the internet gateway {gateways[0]}, which serves only public addresses"
    elif peerings := [name for route in routes if (name := route.get("VpcPeeringConnectionId"))]:
        found = f"a route to the peering connection {peerings[0]}, which carries no traffic to the internet"
    else:
        return []
    return [
        f"{subnet_id} has {found}; expected a route through a NAT gateway, a transit gateway or a firewall, for "
        f"packages and images; correct {_SETTING}, or have the subnet's owner add one"
    ]


def needed_addresses(
    tiers: Sequence[Tier], types: Sequence[Answer], instances: Sequence[Answer], single_zone: bool, is_new_cluster: bool
) -> list[int]:
    """The addresses that the missing parts of a deployment take in its first and its second subnet.

    Args:
        tiers: what is requested.
        types: ``InstanceTypes`` of DescribeInstanceTypes.
        instances: the deployment's instances, with the EKS nodes.
        single_zone: whether all but the core nodes run in the first subnet.
        is_new_cluster: whether an EKS cluster and its load balancer will be created.
    """
    sizes = {one["InstanceType"]: one["NetworkInfo"]["Ipv4AddressesPerInterface"] for one in types}
    groups = [tags_of(one).get("eks:nodegroup-name") for one in instances]
    parts = [(sum(tier.count for tier in tiers if not tier.managed) - groups.count(None), 1, single_zone)]
    for tier in (tier for tier in tiers if tier.managed):
        missing = tier.count - groups.count(f"{tier.name.removeprefix('eks_')}-nodes")
        each = _NODE_INTERFACES * sizes.get(tier.instance_type, 0)
        parts.append((missing, each, single_zone and tier.name != "eks_core"))
    first = second = _FOR_NEW_CLUSTER * is_new_cluster
    for missing, each, is_in_first in parts:
        count = max(missing, 0)
        half = (count + 1) // 2
        first += each * (count if is_in_first else half)
        second += 0 if is_in_first else each * half
    return [first, second]


def own_instances(instances: Sequence[Answer], cluster_name: str, eks_cluster: str) -> list[Answer]:
    """The instances of a deployment, with its EKS nodes."""
    return [one for one in instances if has_cluster_tag(one, cluster_name) or tags_of(one).get(EKS_TAG) == eks_cluster]


def address_problems(subnets: Sequence[Answer], needed: Sequence[int]) -> list[str]:
    """A message for each subnet with fewer free addresses than are needed in it."""
    return [
        f"{one['SubnetId']} ({one['CidrBlock']}) has {one['AvailableIpAddressCount']} free addresses; expected "
        f"{count}, since an EKS node takes those of {_NODE_INTERFACES} network interfaces; choose larger subnets, or "
        "fewer or smaller nodes"
        for one, count in zip(subnets, needed, strict=False)
        if one["AvailableIpAddressCount"] < count
    ]
