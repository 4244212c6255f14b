"""Summarizes the resources of an account, without the ids that AWS generates."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from typing import Any

from tests.e2e.harness.site import Site

GONE = {"terminated", "shutting-down", "deleted", "deleting"}


def tags(item: Mapping[str, Any]) -> tuple[tuple[str, str], ...]:
    """An item's tags, without AWS's own tags and host keys, which differ from run to run."""
    found = {tag["Key"]: tag["Value"] for tag in item.get("Tags", [])}
    return tuple(sorted((key, value) for key, value in found.items() if key != "SshHostKey"))


def resource_counts(ec2: Any) -> Counter[tuple[Any, ...]]:
    """Count the account's resources outside its default VPC, tagged or not."""
    default = {vpc["VpcId"] for vpc in ec2.describe_vpcs()["Vpcs"] if vpc["IsDefault"]}
    found: Counter[tuple[Any, ...]] = Counter()

    def add(kind: str, item: Mapping[str, Any], *what: Any) -> None:
        if item.get("VpcId") not in default:
            found[(kind, *what, tags(item))] += 1

    for vpc in ec2.describe_vpcs()["Vpcs"]:
        add("vpc", vpc, vpc["CidrBlock"])
    for subnet in ec2.describe_subnets()["Subnets"]:
        add("subnet", subnet, subnet["CidrBlock"], subnet["AvailabilityZone"], subnet["MapPublicIpOnLaunch"])
    for gateway in ec2.describe_internet_gateways()["InternetGateways"]:
        if not any(one["VpcId"] in default for one in gateway["Attachments"]):
            add("internet gateway", gateway, len(gateway["Attachments"]))
    for gateway in ec2.describe_nat_gateways()["NatGateways"]:
        if gateway["State"] not in GONE:
            add("NAT gateway", gateway, gateway["State"])
    for address in ec2.describe_addresses()["Addresses"]:
        add("Elastic IP", address, "AssociationId" in address)
    for table in ec2.describe_route_tables()["RouteTables"]:
        routes = sorted(route.get("DestinationCidrBlock", "") for route in table["Routes"])
        subnets = sum("SubnetId" in one for one in table["Associations"])
        add("route table", table, tuple(routes), subnets)
    for group in ec2.describe_security_groups()["SecurityGroups"]:
        rules = sorted(
            (rule["IpProtocol"], rule.get("FromPort"), len(rule["UserIdGroupPairs"]), len(rule["IpRanges"]))
            for rule in group["IpPermissions"]
        )
        add("security group", group, group["GroupName"], str(rules))
    for reservation in ec2.describe_instances()["Reservations"]:
        for instance in reservation["Instances"]:
            if instance["State"]["Name"] not in GONE:
                add("instance", instance, instance["InstanceType"], instance["ImageId"], instance["State"]["Name"])
    for volume in ec2.describe_volumes()["Volumes"]:
        add("volume", volume, volume["Size"], volume["Encrypted"], volume["State"])
    for pair in ec2.describe_key_pairs()["KeyPairs"]:
        add("key pair", pair, pair["KeyName"])
    return found


def account_summary(site: Site) -> dict[str, Any]:
    """The same with EKS, IAM and load balancers."""
    iam = site.client("iam")
    return {
        "clusters": site.client("eks").list_clusters()["clusters"],
        "roles": [role["RoleName"] for role in iam.list_roles()["Roles"]],
        "profiles": iam.list_instance_profiles()["InstanceProfiles"],
        "providers": iam.list_open_id_connect_providers()["OpenIDConnectProviderList"],
        "certificates": iam.list_server_certificates()["ServerCertificateMetadataList"],
        "balancers": site.client("elb").describe_load_balancers()["LoadBalancerDescriptions"],
        "rest": resource_counts(site.client("ec2")),
    }
