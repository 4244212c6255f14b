"""Under the shipped policy, every attempt to change or delete a foreign resource is denied."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.policies import attached, generated_policy, released_policy
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec
from tests.e2e.harness.lab_under_test import wait_for

Clients = Callable[[str], Any]
Attempt = tuple[str, str, dict[str, Any]]
DENIED = {"AccessDenied", "AccessDeniedException", "UnauthorizedOperation"}
OURS = {"Key": "Project", "Value": "LambdaFS"}
ADMIN = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy"
BOUNDARY = "arn:aws:iam::123456789012:policy/LambdaFS/lambda-fs-eks-cluster-boundary"
RULE = [{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": [{"CidrIp": "203.0.113.7/32"}]}]


def clients(url: str, key: str) -> Clients:
    session: Any = boto3.Session(key, "any", region_name="us-east-1")
    known: dict[str, Any] = {}
    return lambda name: known.get(name) or known.setdefault(name, session.client(name, endpoint_url=url))


def trust(**principal: str) -> str:
    statement = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": principal}
    return json.dumps({"Version": "2012-10-17", "Statement": [statement]})


def error_of(call: Callable[..., Any], **arguments: Any) -> str:
    try:
        call(**arguments)
    except ClientError as error:
        return str(error.response["Error"]["Code"])
    return ""


@pytest.fixture(scope="module")
def admin(endpoint: str) -> Clients:
    return clients(endpoint, "testing-key-id")


@pytest.fixture(scope="module")
def operator(endpoint: str) -> Clients:
    return clients(endpoint, LIMITED_KEY)


@pytest.fixture(scope="module")
def attempts(admin: Clients) -> list[Attempt]:
    """Calls that would change a bystander's resources, which are created here."""
    ec2 = admin("ec2")
    network = Account(ec2, admin("autoscaling")).add_foreign()
    (instance,) = ec2.describe_instances()["Reservations"][0]["Instances"]
    vm, image = {"InstanceIds": [instance["InstanceId"]]}, instance["ImageId"]
    zones = ("us-east-1b", "us-east-1c")
    subnets = [
        ec2.create_subnet(VpcId=network.vpc, CidrBlock=f"10.9.{100 + number}.0/24", AvailabilityZone=zone)["Subnet"]
        for number, zone in enumerate(zones)
    ]
    ids = [subnet["SubnetId"] for subnet in subnets]
    mark = [{"Key": "kubernetes.io/cluster/theirs", "Value": "owned"}]
    volume = ec2.create_volume(AvailabilityZone=zones[0], Size=1, **spec("volume", mark))["VolumeId"]
    interface = ec2.create_network_interface(SubnetId=ids[0])["NetworkInterface"]["NetworkInterfaceId"]
    table = ec2.create_route_table(VpcId=network.vpc)["RouteTable"]["RouteTableId"]
    association = ec2.associate_route_table(RouteTableId=table, SubnetId=ids[0])["AssociationId"]
    gateways = ec2.describe_internet_gateways(Filters=[{"Name": "attachment.vpc-id", "Values": [network.vpc]}])
    gateway = gateways["InternetGateways"][0]["InternetGatewayId"]
    ec2.create_launch_template(LaunchTemplateName="theirs", LaunchTemplateData={"ImageId": image})
    group, sg, vpc = {"AutoScalingGroupName": "theirs"}, {"GroupId": network.group}, {"VpcId": network.vpc}
    sizes = {
        "MinSize": 0,
        "MaxSize": 1,
        "VPCZoneIdentifier": ids[0],
        "LaunchTemplate": {"LaunchTemplateName": "theirs"},
    }
    admin("autoscaling").create_auto_scaling_group(**group, **sizes)
    namesake = "team-lambda_fs_clients_ags"
    other_project = [{"Key": "Project", "Value": "Team"}]
    admin("autoscaling").create_auto_scaling_group(AutoScalingGroupName=namesake, Tags=other_project, **sizes)
    listener = {"Protocol": "TCP", "LoadBalancerPort": 80, "InstancePort": 80}
    admin("elb").create_load_balancer(LoadBalancerName="theirs", Listeners=[listener], Subnets=ids, Tags=mark)
    role = admin("iam").create_role(RoleName="theirs", AssumeRolePolicyDocument=trust(Service="eks.amazonaws.com"))
    request = {
        "roleArn": role["Role"]["Arn"],
        "resourcesVpcConfig": {"subnetIds": ids},
        "accessConfig": {"authenticationMode": "API"},
        "logging": {"clusterLogging": [{"types": ["api"], "enabled": True}]},
    }
    wait_for(lambda: not error_of(admin("eks").create_cluster, name="theirs", **request), "a known role")
    cluster = admin("eks").describe_cluster(name="theirs")["cluster"]
    (principal,) = admin("eks").list_access_entries(clusterName="theirs")["accessEntries"]
    entry = {"clusterName": "theirs", "principalArn": principal}
    issuer = cluster["identity"]["oidc"]["issuer"]
    provider = admin("iam").create_open_id_connect_provider(Url=issuer, ThumbprintList=["0" * 40])
    provider = {"OpenIDConnectProviderArn": provider["OpenIDConnectProviderArn"]}
    ours = cluster_tags("mine")
    launch = {"ImageId": image, "MinCount": 1, "MaxCount": 1, "SubnetId": ids[0], **spec("instance", ours)}
    return [
        ("ec2", "stop_instances", vm),
        ("ec2", "terminate_instances", vm),
        ("ec2", "modify_instance_attribute", {"InstanceId": instance["InstanceId"], "Groups": [network.group]}),
        ("ec2", "get_console_output", {"InstanceId": instance["InstanceId"]}),
        ("ec2", "create_tags", {"Resources": vm["InstanceIds"], "Tags": [OURS]}),
        ("ec2", "run_instances", launch),
        ("ec2", "delete_volume", {"VolumeId": volume}),
        ("ec2", "delete_network_interface", {"NetworkInterfaceId": interface}),
        ("ec2", "authorize_security_group_ingress", {**sg, "IpPermissions": RULE}),
        ("ec2", "revoke_security_group_ingress", {**sg, "IpPermissions": RULE}),
        ("ec2", "delete_security_group", sg),
        ("ec2", "create_security_group", {**vpc, "GroupName": "a", "Description": "a", **spec("security-group", ours)}),
        ("ec2", "create_subnet", {**vpc, "CidrBlock": "10.9.200.0/24", **spec("subnet", ours)}),
        ("ec2", "create_route", {"RouteTableId": table, "DestinationCidrBlock": "0.0.0.0/0", "GatewayId": gateway}),
        ("ec2", "disassociate_route_table", {"AssociationId": association}),
        ("ec2", "detach_internet_gateway", {**vpc, "InternetGatewayId": gateway}),
        ("ec2", "delete_launch_template", {"LaunchTemplateName": "theirs"}),
        ("autoscaling", "create_or_update_tags", {"Tags": [{**OURS, "ResourceId": "theirs"}]}),
        ("autoscaling", "create_or_update_tags", {"Tags": [{**OURS, "ResourceId": namesake}]}),
        ("autoscaling", "update_auto_scaling_group", {**group, "MaxSize": 0}),
        ("autoscaling", "delete_auto_scaling_group", group),
        ("eks", "tag_resource", {"resourceArn": cluster["arn"], "tags": {"Project": "LambdaFS"}}),
        ("eks", "untag_resource", {"resourceArn": cluster["arn"], "tagKeys": ["Owner"]}),
        ("eks", "create_access_entry", entry),
        ("eks", "associate_access_policy", {**entry, "policyArn": ADMIN, "accessScope": {"type": "cluster"}}),
        ("eks", "disassociate_access_policy", {**entry, "policyArn": ADMIN}),
        ("eks", "delete_cluster", {"name": "theirs"}),
        ("elb", "add_tags", {"LoadBalancerNames": ["theirs"], "Tags": [OURS]}),
        ("elb", "delete_load_balancer", {"LoadBalancerName": "theirs"}),
        ("iam", "tag_open_id_connect_provider", {**provider, "Tags": [OURS]}),
        ("iam", "delete_open_id_connect_provider", provider),
        ("iam", "update_assume_role_policy", {"RoleName": "theirs", "PolicyDocument": trust(AWS="*")}),
        ("logs", "delete_log_group", {"logGroupName": "/aws/eks/theirs/cluster"}),
    ]


def not_denied(operator: Clients, attempts: list[Attempt]) -> set[str]:
    return {
        f"{service}:{operation}"
        for service, operation, arguments in attempts
        if error_of(getattr(operator(service), operation), **arguments) not in DENIED
    }


def test_every_attempt_is_denied(operator: Clients, attempts: list[Attempt]) -> None:
    assert not_denied(operator, attempts) == set()


def test_a_role_needs_the_boundary_and_gets_only_the_policies_of_eks(operator: Clients) -> None:
    iam, name = operator("iam"), {"RoleName": "mine"}
    role = {**name, "Path": "/LambdaFS/", "AssumeRolePolicyDocument": trust(AWS="*")}
    managed = "arn:aws:iam::aws:policy"
    assert error_of(iam.create_role, **role) in DENIED
    assert error_of(iam.create_role, **role, PermissionsBoundary=f"{managed}/AdministratorAccess") in DENIED
    iam.create_role(**role, PermissionsBoundary=BOUNDARY)
    iam.attach_role_policy(**name, PolicyArn=f"{managed}/AmazonEKSClusterPolicy")
    assert error_of(iam.attach_role_policy, **name, PolicyArn=f"{managed}/AmazonEKSServicePolicy") in DENIED
    assert error_of(iam.delete_role_permissions_boundary, **name) in DENIED
    assert error_of(iam.create_policy_version, PolicyArn=BOUNDARY, PolicyDocument="{}") in DENIED


def test_backups_stay_below_their_prefix(admin: Clients, operator: Clients) -> None:
    admin("s3").create_bucket(Bucket="shared")
    s3, ours = operator("s3"), {"Bucket": "shared", "Key": "backups/one"}
    with generated_policy(admin("iam"), backup_location="s3://shared/backups"):
        s3.put_object(**ours, Body=b"{rows")
        assert s3.list_objects_v2(Bucket="shared")["KeyCount"] == 1
        assert s3.get_object(**ours)["Body"].read() == b"{rows"
        s3.delete_object(**ours)
        assert error_of(s3.put_object, Bucket="shared", Key="backups-of-others/one") in DENIED
        assert error_of(s3.delete_bucket, Bucket="shared") in DENIED


def test_the_same_attempts_succeed_under_the_released_policy(
    admin: Clients, operator: Clients, attempts: list[Attempt]
) -> None:
    """So the denials come from the policy. This test is last, because it destroys the bystander's resources."""
    with attached(admin("iam"), released_policy()):
        passed = not_denied(operator, attempts)
    assert passed >= {
        "autoscaling:delete_auto_scaling_group",
        "ec2:authorize_security_group_ingress",
        "ec2:create_route",
        "ec2:delete_volume",
        "eks:associate_access_policy",
        "eks:delete_cluster",
        "elb:delete_load_balancer",
    }
