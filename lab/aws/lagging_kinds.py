"""The kinds of resources that an inconsistent lab learns of late, with AWS's words for one that it does not know."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Kind:
    """One kind of resource in an XML API.

    Attributes:
        creations: the actions that create one.
        listing: the action that lists them.
        key: the element that identifies one, in the responses of both.
        code: the error for a request that names an unknown one.
        message: its message; {} is the ID or name.
        name: the parameter with its name, if requests use that.
        name_code: the error for an unknown name, if it differs.
    """

    service: str
    creations: tuple[str, ...]
    listing: str
    key: str
    code: str
    message: str
    name: str = ""
    name_code: str = ""


def _ec2(noun: str, code: str = "") -> Kind:
    lowered = noun[0].lower() + noun[1:]
    message = f"The {lowered} ID '{{}}' does not exist"
    return Kind(
        "ec2", (f"Create{noun}",), f"Describe{noun}s", f"{lowered}Id", code or f"Invalid{noun}ID.NotFound", message
    )


def _iam(creation: str, listing: str, key: str, message: str) -> Kind:
    return Kind("iam", (creation,), listing, key, "NoSuchEntity", message, name=key if key != "Arn" else "")


KINDS = (
    _ec2("Vpc"),
    _ec2("Subnet"),
    _ec2("InternetGateway"),
    _ec2("RouteTable"),
    _ec2("NetworkInterface"),
    _ec2("NatGateway", "NatGatewayNotFound"),
    _ec2("Volume", "InvalidVolume.NotFound"),
    Kind(
        "ec2",
        ("AllocateAddress",),
        "DescribeAddresses",
        "allocationId",
        "InvalidAllocationID.NotFound",
        "The allocation ID '{}' does not exist",
    ),
    Kind(
        "ec2",
        ("CreateSecurityGroup",),
        "DescribeSecurityGroups",
        "groupId",
        "InvalidGroup.NotFound",
        "The security group '{}' does not exist",
    ),
    Kind(
        "ec2",
        ("RunInstances",),
        "DescribeInstances",
        "instanceId",
        "InvalidInstanceID.NotFound",
        "The instance ID '{}' does not exist",
    ),
    Kind(
        "ec2",
        ("ImportKeyPair", "CreateKeyPair"),
        "DescribeKeyPairs",
        "keyName",
        "InvalidKeyPair.NotFound",
        "The key pair '{}' does not exist",
        name="KeyName",
    ),
    Kind(
        "ec2",
        ("CreateLaunchTemplate",),
        "DescribeLaunchTemplates",
        "launchTemplateId",
        "InvalidLaunchTemplateId.NotFound",
        "The specified launch template, {}, does not exist.",
        name="LaunchTemplateName",
        name_code="InvalidLaunchTemplateName.NotFoundException",
    ),
    Kind(
        "autoscaling",
        ("CreateAutoScalingGroup",),
        "DescribeAutoScalingGroups",
        "AutoScalingGroupName",
        "ValidationError",
        "AutoScalingGroup name not found - AutoScalingGroup '{}' not found",
        name="AutoScalingGroupName",
    ),
    Kind(
        "elasticloadbalancing",
        ("CreateLoadBalancer",),
        "DescribeLoadBalancers",
        "LoadBalancerName",
        "LoadBalancerNotFound",
        "There is no ACTIVE Load Balancer named '{}'",
        name="LoadBalancerName",
    ),
    _iam("CreateRole", "ListRoles", "RoleName", "The role with name {} cannot be found."),
    _iam(
        "CreateInstanceProfile", "ListInstanceProfiles", "InstanceProfileName", "Instance Profile {} cannot be found."
    ),
    _iam(
        "UploadServerCertificate",
        "ListServerCertificates",
        "ServerCertificateName",
        "The Server Certificate with name {} cannot be found.",
    ),
    _iam(
        "CreateOpenIDConnectProvider",
        "ListOpenIDConnectProviders",
        "Arn",
        "OpenIDConnect Provider not found for arn {}",
    ),
)
