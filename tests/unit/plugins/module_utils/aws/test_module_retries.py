"""A module that misses a new resource is repeated, and creates nothing twice. The messages are those of amazon.aws."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws import module_retries as retries

TAGS = {"Cluster": "ours", "Project": "LambdaFS", "Name": "new"}
NEW = {"id": "id-1", "tags": TAGS}
OTHER = {"id": "id-0", "tags": TAGS | {"Name": "other"}}
TABLE = {"route_table": {"associations": [{"subnet_id": "subnet-1"}]}}


@pytest.fixture(autouse=True)
def _short_waits(monkeypatch):
    for name, seconds in (("RETRY_INTERVAL", 0.001), ("PROPAGATION_TIMEOUT", 0.3), ("LISTING_TIMEOUT", 0.1)):
        monkeypatch.setattr(retries, name, seconds)


def error(code, operation, words="no"):
    return {"failed": True, "msg": f"An error occurred ({code}) when calling the {operation} operation: {words}"}


def run(module, results, listings=(), **arguments):
    """The result, and the arguments of each attempt. The last of the results and of the listings repeats."""
    attempts, results, listings = [], list(results), list(listings)

    def next_of(script):
        return dict(script.pop(0) if len(script) > 1 else script[0])

    def attempt(options):
        attempts.append(dict(options))
        return next_of(results)

    def listing(_kind, _tags):
        return listings.pop(0) if len(listings) > 1 else listings[0]

    return retries.run_with_retries(f"amazon.aws.{module}", {"tags": TAGS} | arguments, attempt, listing), attempts


@pytest.mark.parametrize(
    "result",
    [
        {"changed": False},
        error("UnauthorizedOperation", "RunInstances"),
        error("InvalidAMIID.NotFound", "RunInstances", "The image id '[ami-1]' does not exist"),
        error("InsufficientInstanceCapacity", "RunInstances"),
        error("NoSuchEntity", "CreateRole", "Scope ARN: arn:aws:iam::1:policy/boundary does not exist"),
    ],
)
def test_a_success_or_a_lasting_error_is_returned_at_once(result):
    assert run("ec2_instance", [result]) == (result, [{"tags": TAGS}])


@pytest.mark.parametrize(
    ("module", "conflict"),
    [
        ("ec2_vpc_subnet", error("InvalidSubnet.Conflict", "CreateSubnet")),
        ("ec2_vpc_route_table", error("RouteAlreadyExists", "CreateRoute")),
        ("ec2_vpc_igw", error("Resource.AlreadyAssociated", "AttachInternetGateway")),
        ("ec2_key", error("InvalidKeyPair.Duplicate", "ImportKeyPair")),
        ("iam_role", error("EntityAlreadyExists", "CreateRole")),
    ],
)
def test_a_conflict_after_a_lost_response_is_retried_and_a_lasting_one_is_reported(module, conflict):
    assert run(module, [conflict, TABLE], [[NEW]])[0] == TABLE | {"changed": True}
    assert run(module, [conflict], [[NEW]])[0] == conflict


def test_the_next_attempt_gets_the_id_of_what_the_first_has_created():
    failure = error("InvalidRouteTableID.NotFound", "AssociateRouteTable")
    result, attempts = run("ec2_vpc_route_table", [failure, {"changed": False, **TABLE}], [[OTHER], [OTHER, NEW]])
    assert result["changed"]
    assert attempts[1:] == [{"tags": TAGS, "route_table_id": "id-1", "lookup": "id"}]


@pytest.mark.parametrize(
    ("module", "arguments", "created", "creates", "runs"),
    [
        ("ec2_vpc_net", {"vpc_id": "vpc-1"}, {}, False, True),
        ("ec2_vpc_net", {"name": "new", "cidr_block": "10.0.0.0/16"}, {"failed": True}, True, False),
        ("ec2_vpc_igw", {"vpc_id": "vpc-1", "internet_gateway_id": "igw-1"}, {}, False, True),
        ("ec2_vpc_igw", {"vpc_id": "vpc-1"}, {"id": ""}, True, True),
        ("ec2_vpc_igw", {"vpc_id": "vpc-1"}, {"failed": True}, True, False),
        ("ec2_eip", {}, {"failed": True}, True, False),
    ],
)
def test_the_module_gets_what_exists_and_nothing_after_a_failed_creation(module, arguments, created, creates, runs):
    create, attempt = Mock(return_value=created), Mock(return_value={})
    result = retries.create_and_run(f"amazon.aws.{module}", {"tags": TAGS} | arguments, create, attempt, Mock())
    assert (create.called, attempt.called, result.get("failed", False)) == (creates, runs, not runs)


def test_an_instance_is_launched_again_only_if_there_is_none():
    refused, crash = (
        error("InvalidKeyPair.NotFound", "RunInstances"),
        {"failed": True, "msg": "list index out of range"},
    )
    replaced = {**OTHER, "tags": TAGS, "state": "shutting-down"}
    result, attempts = run("ec2_instance", [refused, crash], [[replaced], [replaced, NEW]])
    assert (result["instance_ids"], len(attempts)) == (["id-1"], 2)
    result, attempts = run("ec2_instance", [crash, {"instance_ids": ["id-2"]}], [[]])
    assert result["instance_ids"] == ["id-2"]


def test_a_crash_and_the_name_that_it_has_taken_are_retried():
    crash = {"failed": True, "exception": AttributeError("'NoneType' object has no attribute 'items'")}
    taken = error("InvalidLaunchTemplateName.AlreadyExistsException", "CreateLaunchTemplate")
    assert run("ec2_launch_template", [crash, taken, {"changed": False}])[0] == {"changed": True}


def test_subnets_that_were_skipped_silently_are_associated():
    skipped = {"changed": True, "route_table": {"associations": []}}
    result, attempts = run("ec2_vpc_route_table", [skipped, TABLE], [[NEW]], subnets=["subnet-1"])
    assert (result, len(attempts)) == (TABLE | {"changed": True}, 2)


def test_a_resource_that_stays_unknown_fails_in_the_words_of_aws():
    result, _attempts = run("ec2_vpc_subnet", [error("InvalidVpcID.NotFound", "CreateSubnet", "vpc-1 does not exist")])
    assert result["failed"]
    assert "vpc-1 does not exist" in result["msg"]


def test_an_error_without_a_cause_gets_a_few_attempts(monkeypatch):
    monkeypatch.setattr(retries, "PROPAGATION_TIMEOUT", 60)
    failure = {"failed": True, "msg": "Failed to modify subnet"}
    result, attempts = run("ec2_vpc_subnet", [failure])
    assert (result, len(attempts)) == (failure, 9)
