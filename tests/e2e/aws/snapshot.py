"""A snapshot of every resource of an account and every file of some directories, for later comparison."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import jmespath

from tests.e2e.aws.resource_counts import GONE
from tests.e2e.harness.site import Site

Snapshot = dict[tuple[str, ...], Any]

# Service, operation, the items in its response, and their key
_REGIONAL = (
    ("ec2", "describe_vpcs", "Vpcs", "VpcId"),
    ("ec2", "describe_subnets", "Subnets", "SubnetId"),
    ("ec2", "describe_internet_gateways", "InternetGateways", "InternetGatewayId"),
    ("ec2", "describe_nat_gateways", "NatGateways", "NatGatewayId"),
    ("ec2", "describe_addresses", "Addresses", "AllocationId"),
    ("ec2", "describe_route_tables", "RouteTables", "RouteTableId"),
    ("ec2", "describe_security_groups", "SecurityGroups", "GroupId"),
    ("ec2", "describe_network_interfaces", "NetworkInterfaces", "NetworkInterfaceId"),
    ("ec2", "describe_instances", "Reservations[].Instances[]", "InstanceId"),
    ("ec2", "describe_volumes", "Volumes", "VolumeId"),
    ("ec2", "describe_key_pairs", "KeyPairs", "KeyName"),
    ("ec2", "describe_launch_templates", "LaunchTemplates", "LaunchTemplateId"),
    ("autoscaling", "describe_auto_scaling_groups", "AutoScalingGroups", "AutoScalingGroupName"),
    ("elb", "describe_load_balancers", "LoadBalancerDescriptions", "LoadBalancerName"),
)
_IAM = (
    ("list_roles", "Roles"),
    ("list_instance_profiles", "InstanceProfiles"),
    ("list_open_id_connect_providers", "OpenIDConnectProviderList"),
    ("list_server_certificates", "ServerCertificateMetadataList"),
)


def snapshot(site: Site, regions: Iterable[str], directories: Iterable[Path]) -> Snapshot:
    """Each resource and file under a key that names it."""
    found: Snapshot = dict(_iam(site.client("iam")))
    for region in regions:
        found |= {(region, *key): item for key, item in _regional(site, region)}
    for path in (path for directory in directories for path in directory.rglob("*") if path.is_file()):
        found["file", str(path)] = path.stat().st_mode, hashlib.sha256(path.read_bytes()).hexdigest()
    return found


def differences(before: Snapshot, after: Snapshot) -> Snapshot:
    """Both states of everything that was changed or deleted."""
    return {key: (item, after.get(key)) for key, item in before.items() if after.get(key) != item}


def _iam(iam: Any) -> Iterator[tuple[tuple[str, ...], Any]]:
    for operation, items in _IAM:
        for item in getattr(iam, operation)()[items]:
            yield ("iam", item["Arn"]), item
            if items == "Roles":
                policies = iam.list_attached_role_policies(RoleName=item["RoleName"])["AttachedPolicies"]
                yield ("iam", item["Arn"], "policies"), policies


def _regional(site: Site, region: str) -> Iterator[tuple[tuple[str, ...], Any]]:
    clients = {service: site.client(service, region) for service in ("ec2", "autoscaling", "elb", "eks", "ssm")}
    for service, operation, items, key in _REGIONAL:
        for item in jmespath.search(items, getattr(clients[service], operation)()):
            if jmespath.search("State.Name || State", item) not in GONE:
                yield (key, item[key]), item
    for page in clients["ssm"].get_paginator("get_parameters_by_path").paginate(Path="/LambdaFS", Recursive=True):
        for parameter in page["Parameters"]:
            yield ("parameter", parameter["Name"]), parameter["Version"]
    eks = clients["eks"]
    for name in eks.list_clusters()["clusters"]:
        yield ("eks", name), eks.describe_cluster(name=name)["cluster"]
        yield ("eks", name, "access"), eks.list_access_entries(clusterName=name)["accessEntries"]
        for group in eks.list_nodegroups(clusterName=name)["nodegroups"]:
            yield ("eks", name, group), eks.describe_nodegroup(clusterName=name, nodegroupName=group)["nodegroup"]
