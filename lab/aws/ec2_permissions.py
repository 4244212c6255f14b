"""The permissions that an EC2 request needs: one for each resource that it names or creates, as in AWS."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from moto.core import DEFAULT_ACCOUNT_ID
from moto.ec2.models import ec2_backends
from moto.ec2.utils import convert_tag_spec

from lab.aws.policy import Permission, request_tags, resource_tags

Parameters = Mapping[str, Any]
Tags = Mapping[str, Mapping[str, str]]
"""Resource type → the tags that a request gives to a new resource of it."""

_TYPES = {
    "ami": "image",
    "eipalloc": "elastic-ip",
    "eni": "network-interface",
    "i": "instance",
    "igw": "internet-gateway",
    "key": "key-pair",
    "lt": "launch-template",
    "nat": "natgateway",
    "rtb": "route-table",
    "sg": "security-group",
    "snap": "snapshot",
    "subnet": "subnet",
    "vol": "volume",
    "vpc": "vpc",
    "vpce": "vpc-endpoint",
}
# Parameters that name a resource which AWS authorizes; the targets of routes and rules are not among them
_RESOURCE_PARAMETER = re.compile(
    r"(?:NetworkInterface\.\d+\.|LaunchTemplate\.)?"
    r"(?:(?:Allocation|Group|Image|Instance|InternetGateway|KeyPair|LaunchTemplate|NatGateway|NetworkInterface|Resource"
    r"|RouteTable|SecurityGroup|Subnet|Volume|Vpc|VpcEndpoint)Id(?:\.\d+)?|KeyName|LaunchTemplateName)"
)
_PUBLIC = "AssociatePublicIpAddress"
_CREATED = {
    "AllocateAddress": ("elastic-ip",),
    "CreateInternetGateway": ("internet-gateway",),
    "CreateLaunchTemplate": ("launch-template",),
    "CreateNatGateway": ("natgateway",),
    "CreateRouteTable": ("route-table",),
    "CreateSecurityGroup": ("security-group",),
    "CreateSubnet": ("subnet",),
    "CreateVpc": ("vpc",),
    "ImportKeyPair": ("key-pair",),
    "RunInstances": ("instance", "network-interface", "volume"),
}


def ec2_permissions(action: str, region: str, parameters: Parameters) -> Iterator[Permission]:
    """The permissions for one request."""
    if action.startswith("Describe") or action in ("GetSubnetCidrReservations", "DeleteSubnetCidrReservation"):
        yield Permission(f"ec2:{action}")
        return
    named, public = _named_resources(action, region, parameters), parameters.get(f"NetworkInterface.1.{_PUBLIC}")
    found = list(_resource_permissions(action, region, named, _tags(parameters), public))
    # EC2 cannot resolve an association that has ended to its resources
    yield from found or [Permission(f"ec2:{action}", _arn(region, "*", "*") if "AssociationId" in parameters else "*")]


def launch_permissions(region: str, template: str, subnets: list[str]) -> Iterator[Permission]:
    """The permissions for the dry run by which Auto Scaling and EKS check that the caller may use a launch template."""
    backend = ec2_backends[DEFAULT_ACCOUNT_ID][region]
    found = backend.launch_templates.get(_identifier(backend, template))
    data = found.latest_version().data if found else {}
    groups = [group for interface in data.get("NetworkInterfaces") or [] for group in interface.get("Groups") or []]
    named = [template, *subnets, *groups, data.get("ImageId") or "ami-any"]
    public = (data.get("NetworkInterfaces") or [{}])[0].get(_PUBLIC)
    tags = convert_tag_spec(data.get("TagSpecifications") or [])
    yield from _resource_permissions("RunInstances", region, named, tags, public)


def _resource_permissions(action: str, region: str, named: list[str], tags: Tags, public: Any) -> Iterator[Permission]:
    """`public` says whether a launch requests a public address. With None, its subnet decides."""
    backend = ec2_backends[DEFAULT_ACCOUNT_ID][region]
    for name in named:
        identifier = _identifier(backend, name)
        kind = _TYPES.get(identifier.partition("-")[0], "*")
        yield Permission(f"ec2:{action}", _arn(region, kind, name), resource_tags(backend.tags.get(identifier, {})))
    for kind in _CREATED.get(action, ()):
        context = request_tags(tags.get(kind, {}))
        if kind == "network-interface":
            subnets = [one for zone in backend.subnets.values() for one in zone.values() if one.id in named]
            wanted = (
                any(str(one.map_public_ip_on_launch).lower() == "true" for one in subnets) if public is None else public
            )
            context[f"ec2:{_PUBLIC}"] = str(wanted).lower()
        yield Permission(f"ec2:{action}", _arn(region, kind, "*"), context)
    for kind, given in tags.items():
        yield Permission("ec2:CreateTags", _arn(region, kind, "*"), {"ec2:CreateAction": action, **request_tags(given)})


def _named_resources(action: str, region: str, parameters: Parameters) -> list[str]:
    """The existing resources that a request acts on."""
    backend = ec2_backends[DEFAULT_ACCOUNT_ID][region]
    association = parameters.get("AssociationId", "")
    if action in ("CreateLaunchTemplate", "ImportKeyPair"):
        return []
    if action in ("CreateRoute", "ReplaceRoute"):
        return [parameters["RouteTableId"]]
    if action == "DisassociateRouteTable":
        tables = [table for table in backend.route_tables.values() if association in table._associations]
        return [str(name) for table in tables for name in (table.id, table._associations[association])]
    if action == "DisassociateAddress":
        addresses = [address for address in backend.addresses if address.association_id == association]
        return [str(name) for one in addresses for name in (one.allocation_id, *([one.eni.id] if one.eni else []))]
    return [str(value) for name, value in parameters.items() if _RESOURCE_PARAMETER.fullmatch(name)]


def _tags(parameters: Parameters) -> Tags:
    found: dict[str, dict[str, str]] = {}
    for name, key in parameters.items():
        if match := re.fullmatch(r"(TagSpecification\.\d+)\.Tag\.\d+\.Key", name):
            value = parameters.get(f"{name.removesuffix('Key')}Value", "")
            found.setdefault(parameters[f"{match[1]}.ResourceType"], {})[key] = value
    return found


def _identifier(backend: Any, name: str) -> str:
    """The id of a key pair or a launch template that is called by its name; everything else is called by its id."""
    if name in backend.key_pairs:
        return str(backend.key_pairs[name].id)
    return str(backend.launch_template_name_to_ids.get(name, name))


def _arn(region: str, kind: str, name: str) -> str:
    return f"arn:aws:ec2:{region}:{'' if kind in ('image', 'snapshot') else DEFAULT_ACCOUNT_ID}:{kind}/{name}"
