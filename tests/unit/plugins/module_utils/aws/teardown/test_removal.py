from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.removal import (
    Removal,
    remove_kind,
    remove_stages,
)
from botocore.exceptions import ClientError, EndpointConnectionError
from botocore.stub import ANY

from tests.unit.plugins.eks_responses import recorded

OWNER = Owner("lambdafs", "LambdaFS")
TAGS = [{"Key": key, "Value": value} for key, value in OWNER.items()]


def client_error(answer: str, operation: str) -> ClientError:
    code, _, words = answer.partition(": ")
    return ClientError({"Error": {"Code": code, "Message": words or "no"}}, operation)


class FakeEc2:
    """Subnets and interfaces; responses to delete_subnet come from a script, whose last one repeats."""

    def __init__(self, answers: list[str], interfaces: list[dict[str, Any]]) -> None:
        self.answers = answers
        self.interfaces = interfaces
        self.subnets = [{"SubnetId": "subnet-1", "State": "available", "Tags": TAGS}]
        self.deletions = 0

    def can_paginate(self, operation: str) -> bool:
        return False

    def describe_subnets(self, Filters: list[dict[str, Any]]) -> dict[str, Any]:  # noqa: N803
        return {"Subnets": self.subnets}

    def describe_vpcs(self, **_filters: Any) -> dict[str, Any]:
        return {}

    describe_instances = describe_nat_gateways = describe_vpcs

    def describe_network_interfaces(self, Filters: list[dict[str, Any]]) -> dict[str, Any]:  # noqa: N803
        assert Filters == [{"Name": "subnet-id", "Values": ["subnet-1"]}]
        return {"NetworkInterfaces": self.interfaces}

    def delete_subnet(self, SubnetId: str) -> None:  # noqa: N803
        answer = self.answers[min(self.deletions, len(self.answers) - 1)]
        self.deletions += 1
        if answer in ("deleted", "InvalidSubnetID.NotFound", "UnauthorizedOperation: gone"):
            self.subnets = []
        if answer == "unreachable":
            raise EndpointConnectionError(endpoint_url="https://ec2")
        if answer != "deleted":
            raise client_error(answer, "DeleteSubnet")


def remove(ec2: FakeEc2, release_timeout: float = 5) -> list[dict[str, str]]:
    removal = Removal({"ec2": ec2}, OWNER, wait_timeout=1, release_timeout=release_timeout)
    return [left.as_dict() for left in remove_stages(removal, ["subnets"])]


@pytest.mark.parametrize("answer", ["deleted", "InvalidSubnetID.NotFound", "UnauthorizedOperation: gone"])
def test_a_deleted_resource_is_not_a_leftover(answer: str) -> None:
    assert remove(FakeEc2([answer], [])) == []


def test_a_resource_is_removed_once_it_is_released() -> None:
    ec2 = FakeEc2(["DependencyViolation", "deleted"], [{"NetworkInterfaceId": "eni-1", "Status": "in-use"}])
    assert remove(ec2) == []
    assert ec2.deletions == 2


def test_an_interface_that_is_being_detached_is_waited_for() -> None:
    words = "Network interface 'eni-1' is currently in use."
    ec2 = FakeEc2([f"InvalidParameterValue: {words}", "deleted"], [])
    assert remove(ec2) == []
    assert ec2.deletions == 2
    ec2 = FakeEc2(["InvalidParameterValue: no such thing"], [])
    assert [item["reason"] for item in remove(ec2)] == ["delete_subnet: InvalidParameterValue: no such thing"]
    assert ec2.deletions == 1


def test_an_interface_that_is_detached_between_the_error_and_the_query_is_deleted() -> None:
    interface = {"NetworkInterfaceId": "eni-1", "Status": "available"}
    deletion = ("delete_network_interface", {"NetworkInterfaceId": "eni-1"})
    query = ("describe_network_interfaces", {"Filters": ANY})
    with recorded(
        "ec2",
        (*deletion, "InvalidParameterValue: Network interface 'eni-1' is currently in use."),
        (*query, {"NetworkInterfaces": [interface]}),
        (*deletion, {}),
        (*query, {"NetworkInterfaces": []}),
    ) as ec2:
        removal = Removal({"ec2": ec2}, OWNER, wait_timeout=1, release_timeout=5)
        assert remove_kind(removal, "network_interfaces", [{"id": "eni-1", "name": "", "state": "in-use"}]) == []


def test_a_detached_interface_that_an_aws_service_deletes_is_waited_for() -> None:
    interface = {"NetworkInterfaceId": "eni-1", "Status": "available", "RequesterManaged": True}
    ec2 = FakeEc2(["DependencyViolation", "deleted"], [interface])
    assert remove(ec2) == []
    assert ec2.deletions == 2


def test_a_permanent_holder_is_reported_at_once() -> None:
    ec2 = FakeEc2(["DependencyViolation"], [{"NetworkInterfaceId": "eni-1", "Status": "available"}])
    left = remove(ec2)
    assert ec2.deletions == 1
    assert [item["text"] for item in left] == [
        "subnet subnet-1 (available): delete_subnet: DependencyViolation: no,"
        " blocked by network interface eni-1 (available)"
    ]


def test_waiting_for_a_resource_to_become_free_is_bounded() -> None:
    left = remove(FakeEc2(["DependencyViolation"], []), release_timeout=0)
    assert [item["reason"] for item in left] == ["delete_subnet: DependencyViolation: no"]


def test_a_permanent_error_is_not_retried(monkeypatch: pytest.MonkeyPatch) -> None:
    ec2 = FakeEc2(["UnauthorizedOperation"], [])
    monkeypatch.setattr(f"{Removal.__module__}._STALE_SECONDS", 0)
    assert [item["reason"] for item in remove(ec2)] == ["delete_subnet: UnauthorizedOperation: no"]
    assert ec2.deletions == 1


def test_a_resource_that_stays_listed_is_a_leftover() -> None:
    ec2 = FakeEc2(["deleted"], [])
    ec2.delete_subnet = lambda SubnetId: None  # type: ignore[method-assign] # noqa: N803
    assert [item["reason"] for item in remove(ec2)] == ["still exists 1 s after its deletion was requested"]


def test_an_unreachable_endpoint_ends_the_removal() -> None:
    with pytest.raises(AnsibleAWSError, match="Failed to call delete_subnet"):
        remove(FakeEc2(["unreachable"], []))
