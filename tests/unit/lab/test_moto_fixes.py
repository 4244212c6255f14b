"""Tests the patches in moto itself, without containers: instances stay `pending`."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError
from moto import mock_aws

from lab.aws import moto_fixes
from lab.aws.api import ApiRequest
from lab.aws.moto_fixes import addresses, auto_scaling, instances
from lab.aws.required_permissions import required_permissions


@pytest.fixture(scope="module", autouse=True)
def patched() -> None:
    moto_fixes.apply()


@pytest.fixture
def ec2(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    for name in ("AWS_PROFILE", "AWS_ENDPOINT_URL"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", "any")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "any")
    connect: Any = boto3.client
    with mock_aws():
        yield connect("ec2", region_name="eu-west-1")


@pytest.fixture
def subnet(ec2: Any) -> dict[str, str]:
    vpc_id = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    created: dict[str, str] = ec2.create_subnet(VpcId=vpc_id, CidrBlock="10.0.0.0/20", AvailabilityZone="eu-west-1b")[
        "Subnet"
    ]
    return created


def code_of(call: Callable[[], Any]) -> str:
    with pytest.raises(ClientError) as caught:
        call()
    code: str = caught.value.response["Error"]["Code"]
    return code


def run(ec2: Any, **more: Any) -> dict[str, Any]:
    image = ec2.describe_images(Owners=["099720109477"])["Images"][0]["ImageId"]
    started = ec2.run_instances(ImageId=image, InstanceType="t3.micro", MinCount=1, MaxCount=1, **more)
    created: dict[str, Any] = started["Instances"][0]
    return created


def test_a_launch_needs_its_key_pair(ec2: Any) -> None:
    ec2.create_launch_template(LaunchTemplateName="clients", LaunchTemplateData={"KeyName": "work"})
    assert code_of(lambda: run(ec2, KeyName="work")) == "InvalidKeyPair.NotFound"
    assert code_of(lambda: run(ec2, LaunchTemplate={"LaunchTemplateName": "clients"})) == "InvalidKeyPair.NotFound"
    ec2.create_key_pair(KeyName="work")
    assert run(ec2, KeyName="work")["KeyName"] == "work"


def test_an_instance_is_in_the_security_groups_of_its_interface(ec2: Any, subnet: dict[str, str]) -> None:
    group = ec2.create_security_group(VpcId=subnet["VpcId"], GroupName="own", Description="own")["GroupId"]
    run(ec2, NetworkInterfaces=[{"DeviceIndex": 0, "SubnetId": subnet["SubnetId"], "Groups": [group]}])
    assert ec2.describe_instances(Filters=[{"Name": "instance.group-id", "Values": [group]}])["Reservations"]


def test_interface_reserves_its_address_and_outlives_its_instance(ec2: Any, subnet: dict[str, str]) -> None:
    kept = ec2.create_network_interface(SubnetId=subnet["SubnetId"], PrivateIpAddress="10.0.8.233")["NetworkInterface"]
    wanted = {"SubnetId": subnet["SubnetId"], "PrivateIpAddress": "10.0.8.233"}
    assert code_of(lambda: ec2.create_network_interface(**wanted)) == "InvalidIPAddress.InUse"
    assert code_of(lambda: run(ec2, **wanted)) == "InvalidIPAddress.InUse"
    assert ec2.describe_instances()["Reservations"] == []
    interface_id = kept["NetworkInterfaceId"]
    created = run(ec2, NetworkInterfaces=[{"DeviceIndex": 0, "NetworkInterfaceId": interface_id}])
    assert (created["PrivateIpAddress"], created["Placement"]["AvailabilityZone"]) == ("10.0.8.233", "eu-west-1b")
    in_use = code_of(lambda: ec2.delete_network_interface(NetworkInterfaceId=interface_id))
    assert in_use == "InvalidParameterValue"
    ec2.terminate_instances(InstanceIds=[created["InstanceId"]])
    instance = instances.find(created["InstanceId"])
    assert instance is not None
    instances.finish_termination(instance)
    assert ec2.describe_network_interfaces()["NetworkInterfaces"][0]["Status"] == "available"
    ec2.delete_network_interface(NetworkInterfaceId=interface_id)
    ec2.create_network_interface(**wanted)


def test_address_of_a_vm_is_held_until_it_is_terminated(ec2: Any, subnet: dict[str, str]) -> None:
    wanted = {"SubnetId": subnet["SubnetId"], "PrivateIpAddress": "10.0.4.113"}
    first = run(ec2, **wanted)["InstanceId"]
    ec2.terminate_instances(InstanceIds=[first])
    assert code_of(lambda: run(ec2, **wanted)) == "InvalidIPAddress.InUse"
    assert code_of(lambda: ec2.delete_subnet(SubnetId=subnet["SubnetId"])) == "DependencyViolation"
    instance = instances.find(first)
    assert instance is not None
    instances.finish_termination(instance)
    gone = ec2.describe_instances(InstanceIds=[first])["Reservations"][0]["Instances"][0]
    assert gone["State"]["Name"] == "terminated"
    assert "PrivateIpAddress" not in gone
    second = run(ec2, **wanted)
    assert second["PrivateIpAddress"] == "10.0.4.113"


def test_gateway_of_a_vpc_with_public_addresses_is_not_detached(ec2: Any, subnet: dict[str, str]) -> None:
    gateway = {
        "InternetGatewayId": ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"],
        "VpcId": subnet["VpcId"],
    }
    ec2.attach_internet_gateway(**gateway)
    instance_id = run(ec2, SubnetId=subnet["SubnetId"])["InstanceId"]
    allocation = ec2.allocate_address(Domain="vpc")
    association = ec2.associate_address(InstanceId=instance_id, AllocationId=allocation["AllocationId"])
    seen = ec2.describe_instances(InstanceIds=[instance_id])["Reservations"][0]["Instances"][0]
    assert seen["PublicIpAddress"] == seen["PrivateIpAddress"] == "10.0.0.4"
    assert code_of(lambda: ec2.detach_internet_gateway(**gateway)) == "DependencyViolation"
    ec2.disassociate_address(AssociationId=association["AssociationId"])
    ec2.detach_internet_gateway(**gateway)


def test_empty_vpc_is_deleted_with_its_default_group(ec2: Any, subnet: dict[str, str]) -> None:
    group = {"Name": "vpc-id", "Values": [subnet["VpcId"]]}
    default = ec2.describe_security_groups(Filters=[group])["SecurityGroups"][0]["GroupId"]
    assert code_of(lambda: ec2.delete_security_group(GroupId=default)) == "CannotDelete"
    ec2.delete_subnet(SubnetId=subnet["SubnetId"])
    ec2.delete_vpc(VpcId=subnet["VpcId"])
    assert ec2.describe_security_groups(Filters=[group])["SecurityGroups"] == []


def test_instance_state_transitions_must_be_in_order(ec2: Any, subnet: dict[str, str]) -> None:
    instance_id = run(ec2, SubnetId=subnet["SubnetId"])["InstanceId"]
    assert code_of(lambda: ec2.reboot_instances(InstanceIds=[instance_id])) == "IncorrectInstanceState"
    ec2.stop_instances(InstanceIds=[instance_id])
    assert code_of(lambda: ec2.start_instances(InstanceIds=[instance_id])) == "IncorrectInstanceState"


def test_the_free_plan_launches_only_eligible_types(
    ec2: Any, subnet: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("LAMBDAFS_LAB_ACCOUNT_PLAN", "free")
    image = ec2.describe_images()["Images"][0]["ImageId"]
    request = {"ImageId": image, "MinCount": 1, "MaxCount": 1, "SubnetId": subnet["SubnetId"]}
    assert code_of(lambda: ec2.run_instances(InstanceType="r5.large", **request)) == "InvalidParameterCombination"
    assert len(ec2.run_instances(InstanceType="t3.small", **request)["Instances"]) == 1


def test_vcpu_quota_is_known(ec2: Any) -> None:
    connect: Any = boto3.client
    quotas = connect("service-quotas", region_name="eu-west-1")
    assert quotas.get_service_quota(ServiceCode="ec2", QuotaCode="L-1216C47A")["Quota"]["Value"] == 1152.0


def test_a_root_volume_must_fit_the_snapshot_of_its_image(ec2: Any, subnet: dict[str, str]) -> None:
    image = ec2.describe_images(Owners=["099720109477"])["Images"][0]
    assert image["BlockDeviceMappings"][0]["Ebs"]["VolumeSize"] == 8

    def launch(size: int) -> Any:
        disk = [{"DeviceName": image["RootDeviceName"], "Ebs": {"VolumeSize": size}}]
        return run(ec2, SubnetId=subnet["SubnetId"], BlockDeviceMappings=disk)

    assert code_of(lambda: launch(7)) == "InvalidBlockDeviceMapping"
    assert launch(8)["InstanceId"]


@pytest.fixture
def autoscaling(ec2: Any) -> Any:
    """An Auto Scaling client for the same account as `ec2`."""
    return boto3.client("autoscaling", region_name="eu-west-1")


def scaling_group(ec2: Any, autoscaling: Any, subnet: dict[str, str], size: int) -> Callable[[], list[dict[str, Any]]]:
    """Create a template and a group `clients`, and return a function that lists the group's members."""
    image = ec2.describe_images(Owners=["099720109477"])["Images"][0]["ImageId"]
    ec2.create_launch_template(
        LaunchTemplateName="clients", LaunchTemplateData={"ImageId": image, "InstanceType": "t3.micro"}
    )
    autoscaling.create_auto_scaling_group(
        AutoScalingGroupName="clients",
        LaunchTemplate={"LaunchTemplateName": "clients", "Version": "1"},
        MinSize=0,
        MaxSize=4,
        DesiredCapacity=size,
        VPCZoneIdentifier=subnet["SubnetId"],
    )

    def members() -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = autoscaling.describe_auto_scaling_groups()["AutoScalingGroups"][0]["Instances"]
        return found

    return members


def mark_running(members: list[dict[str, Any]]) -> None:
    for member in members:
        instance = instances.find(member["InstanceId"])
        assert instance is not None
        instances.finish_start(instance, [])


def test_members_keep_the_version_that_launched_them(ec2: Any, autoscaling: Any, subnet: dict[str, str]) -> None:
    members = scaling_group(ec2, autoscaling, subnet, 1)
    ec2.create_launch_template_version(LaunchTemplateName="clients", LaunchTemplateData=version_data(ec2, "t3.small"))
    autoscaling.update_auto_scaling_group(
        AutoScalingGroupName="clients",
        LaunchTemplate={"LaunchTemplateName": "clients", "Version": "2"},
        DesiredCapacity=2,
    )
    assert sorted(one["LaunchTemplate"]["Version"] for one in members()) == ["1", "2"]


def version_data(ec2: Any, instance_type: str) -> dict[str, str]:
    """The whole data of a version: moto inherits nothing from the source version."""
    image = ec2.describe_images(Owners=["099720109477"])["Images"][0]["ImageId"]
    return {"ImageId": image, "InstanceType": instance_type}


def test_a_refresh_replaces_old_members_one_at_a_time(ec2: Any, autoscaling: Any, subnet: dict[str, str]) -> None:
    members = scaling_group(ec2, autoscaling, subnet, 2)
    mark_running(members())
    before = {one["InstanceId"] for one in members()}
    ec2.create_launch_template_version(LaunchTemplateName="clients", LaunchTemplateData=version_data(ec2, "t3.small"))
    autoscaling.update_auto_scaling_group(
        AutoScalingGroupName="clients", LaunchTemplate={"LaunchTemplateName": "clients", "Version": "2"}
    )
    name = {"AutoScalingGroupName": "clients"}
    refresh_id = autoscaling.start_instance_refresh(**name, Preferences={"SkipMatching": True})["InstanceRefreshId"]
    assert code_of(lambda: autoscaling.start_instance_refresh(**name)) == "InstanceRefreshInProgress"

    def refresh() -> dict[str, Any]:
        found: dict[str, Any] = autoscaling.describe_instance_refreshes(**name, InstanceRefreshIds=[refresh_id])
        (one,) = found["InstanceRefreshes"]
        return dict(one)

    kept = []
    while refresh()["Status"] == "InProgress":
        auto_scaling.settle()
        kept.append(len(before & {one["InstanceId"] for one in members()}))
        mark_running(members())
    assert kept == [1, 0, 0]
    assert (refresh()["Status"], refresh()["PercentageComplete"]) == ("Successful", 100)
    assert {one["LaunchTemplate"]["Version"] for one in members()} == {"2"}


def test_a_refresh_skips_matching_members_and_can_be_cancelled(
    ec2: Any, autoscaling: Any, subnet: dict[str, str]
) -> None:
    members = scaling_group(ec2, autoscaling, subnet, 1)
    mark_running(members())
    before = members()
    name = {"AutoScalingGroupName": "clients"}
    autoscaling.start_instance_refresh(**name, Preferences={"SkipMatching": True})
    auto_scaling.settle()
    assert members() == before
    autoscaling.start_instance_refresh(**name)
    autoscaling.cancel_instance_refresh(**name)
    states = [one["Status"] for one in autoscaling.describe_instance_refreshes(**name)["InstanceRefreshes"]]
    assert states == ["Cancelled", "Successful"]
    assert code_of(lambda: autoscaling.cancel_instance_refresh(**name)) == "ActiveInstanceRefreshNotFound"


def test_an_interface_is_in_use_until_it_is_detached(
    ec2: Any, subnet: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(addresses, "DETACHMENT", timedelta(minutes=1))
    created = run(ec2, SubnetId=subnet["SubnetId"])
    second = ec2.create_network_interface(SubnetId=subnet["SubnetId"])["NetworkInterface"]["NetworkInterfaceId"]
    attached = ec2.attach_network_interface(NetworkInterfaceId=second, InstanceId=created["InstanceId"], DeviceIndex=1)
    ec2.detach_network_interface(AttachmentId=attached["AttachmentId"])
    with pytest.raises(ClientError, match=f"Network interface '{second}' is currently in use"):
        ec2.delete_network_interface(NetworkInterfaceId=second)
    monkeypatch.setattr(addresses, "DETACHMENT", timedelta(0))
    ec2.delete_network_interface(NetworkInterfaceId=second)


def test_permission_to_change_a_group_depends_on_its_tags(ec2: Any, autoscaling: Any, subnet: dict[str, str]) -> None:
    scaling_group(ec2, autoscaling, subnet, 0)
    tag = {"ResourceId": "clients", "ResourceType": "auto-scaling-group", "PropagateAtLaunch": True}
    autoscaling.create_or_update_tags(Tags=[{**tag, "Key": "Project", "Value": "LambdaFS"}])
    request = ApiRequest("autoscaling", "eu-west-1", "DeleteAutoScalingGroup", True, "", "")
    (permission,) = required_permissions(request, {"AutoScalingGroupName": "clients"})
    assert permission.context == {"aws:ResourceTag/Project": "LambdaFS"}


def test_a_start_counts_as_the_last_launch(ec2: Any) -> None:
    created = run(ec2)
    instance = instances.find(created["InstanceId"])
    assert instance is not None
    instance.launch_time -= timedelta(days=1)
    instances.set_state(instance, "stopped")
    ec2.start_instances(InstanceIds=[created["InstanceId"]])
    (found,) = ec2.describe_instances(InstanceIds=[created["InstanceId"]])["Reservations"]
    assert found["Instances"][0]["LaunchTime"] >= created["LaunchTime"]


def test_the_tags_of_a_launch_template_are_not_in_its_data(ec2: Any) -> None:
    tags = [{"Key": "Cluster", "Value": "ours"}]
    data = {"TagSpecifications": [{"ResourceType": "instance", "Tags": tags}]}
    own = [{"ResourceType": "launch-template", "Tags": tags}]
    ec2.create_launch_template(LaunchTemplateName="tagged", LaunchTemplateData=data, TagSpecifications=own)
    (version,) = ec2.describe_launch_template_versions(LaunchTemplateName="tagged")["LaunchTemplateVersions"]
    assert version["LaunchTemplateData"]["TagSpecifications"] == data["TagSpecifications"]
    assert ec2.describe_launch_templates(LaunchTemplateNames=["tagged"])["LaunchTemplates"][0]["Tags"] == tags
