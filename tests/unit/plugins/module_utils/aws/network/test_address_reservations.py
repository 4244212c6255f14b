"""Address reservations, against moto's EC2 with the lab's fixes."""

from __future__ import annotations

from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

import boto3
import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import KINDS_BY_NAME, Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing import list_kind
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.network.address_reservations import is_reserved, run
from botocore.exceptions import ClientError
from moto import mock_aws

from lab.aws import moto_fixes

OWNER = Owner("one", "LambdaFS")


@pytest.fixture
def ec2(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """A client of an EC2 in this process."""
    for name in ("AWS_ENDPOINT_URL", "AWS_PROFILE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", "any")
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "any")
    moto_fixes.apply()
    with mock_aws():
        yield boto3.client("ec2", "eu-west-1")


@pytest.fixture
def subnet(ec2: Any) -> str:
    """The id of a subnet of the owner's, of the addresses 10.0.0.0 to 10.0.0.15."""
    tags = [{"Key": key, "Value": value} for key, value in OWNER.items()]
    vpc = ec2.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
    created = ec2.create_subnet(
        VpcId=vpc, CidrBlock="10.0.0.0/28", TagSpecifications=[{"ResourceType": "subnet", "Tags": tags}]
    )
    return str(created["Subnet"]["SubnetId"])


def module(ec2: Any, subnet: str, *addresses: str, check_mode: bool = False) -> Any:
    wanted = [{"address": one, "subnet_id": subnet, "name": f"vm-{one}"} for one in addresses]
    params = {"addresses": wanted, "tags": dict(OWNER)}
    return SimpleNamespace(params=params, check_mode=check_mode, client=lambda _service: ec2)


def test_a_reserved_address_is_assigned_only_on_request(ec2: Any, subnet: str) -> None:
    created = run(module(ec2, subnet, "10.0.0.4", "10.0.0.6"))
    assert (created["changed"], created["reserved"]) == (True, ["10.0.0.4", "10.0.0.6"])
    given = [ec2.create_network_interface(SubnetId=subnet)["NetworkInterface"]["PrivateIpAddress"] for _ in range(2)]
    assert given == ["10.0.0.5", "10.0.0.7"]
    requested = ec2.create_network_interface(SubnetId=subnet, PrivateIpAddress="10.0.0.4")["NetworkInterface"]
    assert requested["PrivateIpAddress"] == "10.0.0.4"


def test_a_second_run_changes_nothing_and_an_address_in_use_can_be_reserved(ec2: Any, subnet: str) -> None:
    ec2.create_network_interface(SubnetId=subnet, PrivateIpAddress="10.0.0.9")
    assert run(module(ec2, subnet, "10.0.0.9"))["changed"] is True
    again = run(module(ec2, subnet, "10.0.0.9"))
    assert (again["changed"], again["reserved"]) == (False, [])
    assert again["diff"]["before"] == again["diff"]["after"] == f"10.0.0.9 in {subnet} for vm-10.0.0.9\n"


def test_an_error_counts_only_if_the_address_is_not_reserved(ec2: Any, subnet: str, monkeypatch: Any) -> None:
    create = ec2.create_subnet_cidr_reservation

    def refuse(**request: Any) -> None:
        if request["Cidr"] == "10.0.0.9/32":  # the response to this request is lost, and its copy is refused
            create(**request)
        raise ClientError({"Error": {"Code": "InvalidParameterValue"}}, "CreateSubnetCidrReservation")

    monkeypatch.setattr(ec2, "create_subnet_cidr_reservation", refuse)
    assert run(module(ec2, subnet, "10.0.0.9"))["reserved"] == ["10.0.0.9"]
    with pytest.raises(AnsibleAWSError, match=r"reserve 10\.0\.0\.10"):
        run(module(ec2, subnet, "10.0.0.10"))


def test_check_mode_reports_and_reserves_nothing(ec2: Any, subnet: str) -> None:
    found = run(module(ec2, subnet, "10.0.0.9", check_mode=True))
    assert (found["changed"], found["diff"]["before"]) == (True, "")
    assert ec2.get_subnet_cidr_reservations(SubnetId=subnet)["SubnetIpv4CidrReservations"] == []


def test_reservations_are_listed_with_the_other_resources(ec2: Any, subnet: str) -> None:
    run(module(ec2, subnet, "10.0.0.9"))
    ec2.create_subnet_cidr_reservation(SubnetId=subnet, Cidr="10.0.0.12/30", ReservationType="explicit")
    (found,) = list_kind({"ec2": ec2}, KINDS_BY_NAME["subnet_reservations"], OWNER)
    assert (found["name"], found["cidr"], found["subnet_id"]) == ("vm-10.0.0.9", "10.0.0.9/32", subnet)
    assert list_kind({"ec2": ec2}, KINDS_BY_NAME["subnet_reservations"], Owner("two", "LambdaFS")) == []


@pytest.mark.parametrize(
    ("cidr", "kind", "kept"),
    [("10.0.0.8/29", "explicit", True), ("10.0.0.8/29", "prefix", False), ("10.0.0.8/32", "explicit", False)],
)
def test_an_address_needs_no_reservation_inside_of_an_explicit_one(cidr: str, kind: str, kept: bool) -> None:
    assert is_reserved("10.0.0.9", [{"Cidr": cidr, "ReservationType": kind}]) is kept
