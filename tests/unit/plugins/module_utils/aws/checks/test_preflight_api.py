# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.account import AwsCallError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight_api import (
    Account,
    Report,
    Wanted,
    examine,
)
from botocore.stub import Stubber

CONNECTION = {"aws_access_key_id": "testing", "aws_secret_access_key": "secret", "aws_session_token": None}
IMAGE = {"ImageId": "ami-1", "Name": "mine", "RootDeviceName": "/dev/sda1", "Architecture": "x86_64"}
TYPE = {
    "InstanceType": "r5.large",
    "ProcessorInfo": {"SupportedArchitectures": ["x86_64"]},
    "VCpuInfo": {"DefaultVCpus": 2},
    "MemoryInfo": {"SizeInMiB": 131072},
}
WANTED = Wanted(
    cluster_name="lambdafs",
    tiers=[Tier("zookeeper", 3, "r5.large", "ami-1")],
    key_name="k",
    public_key="ssh-ed25519 AAAA",
    elastic_ips=1,
)
ANSWERS: dict[str, list[tuple[str, dict[str, Any]]]] = {
    "sts": [("get_caller_identity", {"Account": "123456789012", "Arn": "arn:aws:iam::123456789012:user/me"})],
    "ec2": [
        (
            "describe_instance_type_offerings",
            {"InstanceTypeOfferings": [{"InstanceType": "r5.large", "Location": f"us-east-1{zone}"} for zone in "ab"]},
        ),
        (
            "describe_availability_zones",
            {"AvailabilityZones": [{"ZoneName": f"us-east-1{zone}", "State": "available"} for zone in "ab"]},
        ),
        ("describe_instance_types", {"InstanceTypes": [TYPE]}),
        ("describe_instances", {"Reservations": []}),
        ("describe_addresses", {"Addresses": []}),
        ("describe_images", {"Images": [IMAGE]}),
        ("describe_key_pairs", {"KeyPairs": []}),
    ],
    "service-quotas": [("get_service_quota", {"Quota": {"Value": 32.0}})] * 2,
}


@pytest.fixture(autouse=True)
def no_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE", "AWS_ENDPOINT_URL"):
        monkeypatch.delenv(name, raising=False)
    for name in ("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"):
        monkeypatch.setenv(name, "/nonexistent")
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")


@contextmanager
def recorded(region: str, errors: dict[str, str]) -> Iterator[Account]:
    """An account that returns the recorded responses, or an error code for the operations in ``errors``."""
    account = Account(region, None, CONNECTION)
    stubbers = []
    for service, answers in ANSWERS.items():
        stubber = Stubber(account._client(service, region))
        stubbers.append(stubber)
        for operation, answer in answers:
            if operation in errors:
                stubber.add_client_error(operation, errors[operation], "the server's words")
            else:
                stubber.add_response(operation, answer)
        stubber.activate()
    yield account
    for stubber in stubbers:
        stubber.deactivate()


def test_an_account_that_has_everything() -> None:
    with recorded("us-east-1", {}) as account:
        report = examine(account, WANTED)
    assert (report.problems, report.warnings) == ([], [])
    assert report.account_id == "123456789012"
    assert report.zones == ["us-east-1a", "us-east-1b"]
    assert report.images["zookeeper"].root_device_name == "/dev/sda1"


def test_wrong_credentials_are_the_only_line() -> None:
    with recorded("us-east-1", {"get_caller_identity": "InvalidClientTokenId"}) as account:
        report = examine(account, WANTED)
    (problem,) = report.problems
    assert "AWS rejected the credentials (InvalidClientTokenId: the server's words)" in problem


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ("not-opted-in", "lambdafs_region ap-east-1 is not enabled for this account (its status is not-opted-in)"),
        ("opted-in", "AWS rejected the credentials"),
    ],
)
def test_a_region_that_is_not_enabled(status: str, expected: str) -> None:
    with (
        recorded("ap-east-1", {"get_caller_identity": "InvalidClientTokenId"}) as account,
        Stubber(account._client("ec2", "us-east-1")) as home,
    ):
        home.add_response("describe_regions", {"Regions": [{"RegionName": "ap-east-1", "OptInStatus": status}]})
        report = examine(account, WANTED)
    (problem,) = report.problems
    assert expected in problem


def test_a_quota_that_cannot_be_read_is_a_warning() -> None:
    account = Account("us-east-1", None, CONNECTION)
    answers = [item for item in ANSWERS["ec2"] if item[0] != "describe_addresses"]
    with (
        Stubber(account._client("sts", "us-east-1")) as sts,
        Stubber(account._client("ec2", "us-east-1")) as ec2,
        Stubber(account._client("service-quotas", "us-east-1")) as quotas,
    ):
        sts.add_response(*ANSWERS["sts"][0])
        quotas.add_client_error("get_service_quota", "AccessDeniedException", "no")
        for answer in answers:
            ec2.add_response(*answer)
        report = examine(account, WANTED)
    assert report.problems == []
    (warning,) = report.warnings
    assert "service-quotas:GetServiceQuota failed (AccessDeniedException: no)" in warning


TAGS = [{"Key": "Cluster", "Value": "lambdafs"}, {"Key": "Project", "Value": "LambdaFS"}]


def vms(*states: str) -> dict[str, Any]:
    """The response of an account with the deployment's VMs in these states, and a foreign VM that is stopped."""
    size = {"InstanceType": "r5.large", "CpuOptions": {"CoreCount": 1, "ThreadsPerCore": 2}}
    own = [
        {"InstanceId": f"i-{number}", "State": {"Name": state}, "Tags": TAGS, **size}
        for number, state in enumerate(states)
    ]
    return {"Reservations": [{"Instances": [*own, {"InstanceId": "i-x", "State": {"Name": "stopped"}, **size}]}]}


def examined(
    instances: dict[str, Any], asked: list[str], offers: Any = None, quotas: int = 0, wanted: Wanted = WANTED
) -> tuple[Report, Account]:
    """The report on an account that expects exactly these EC2 requests, in this order."""
    answers = dict(ANSWERS["ec2"]) | {
        "describe_instances": instances,
        "describe_addresses": {"Addresses": [{"AllocationId": "eipalloc-1", "Tags": TAGS}]},
    }
    account = Account("us-east-1", None, CONNECTION)
    with (
        Stubber(account._client("sts", "us-east-1")) as sts,
        Stubber(account._client("ec2", "us-east-1")) as ec2,
        Stubber(account._client("service-quotas", "us-east-1")) as service_quotas,
    ):
        sts.add_response(*ANSWERS["sts"][0])
        for operation in asked:
            ec2.add_response(operation, answers[operation])
        for answer in ANSWERS["service-quotas"][:quotas]:
            service_quotas.add_response(*answer)
        report = examine(account, wanted, offers)
        ec2.assert_no_pending_responses()
        service_quotas.assert_no_pending_responses()
    return report, account


OFFERS, OTHERS = ([operation for operation, _answer in part] for part in (ANSWERS["ec2"][:3], ANSWERS["ec2"][3:]))
ALL_RUN = vms("running", "running", "pending")


@pytest.mark.parametrize(("state", "problems"), [("stopped", 0), ("shutting-down", 1)])
@pytest.mark.parametrize(("name", "component"), [("zookeeper", "ZooKeeperVM"), ("client_hopsfs", "HopsFSClientVM")])
def test_a_deregistered_ami_fails_only_a_launch(name: str, component: str, state: str, problems: int) -> None:
    instances = vms("running", state)
    for index, one in enumerate(instances["Reservations"][0]["Instances"][:2]):
        one["Tags"] = [*TAGS, {"Key": "Component", "Value": component}, {"Key": "Index", "Value": str(index)}]
    wanted = replace(WANTED, tiers=[Tier(name, 2, "r5.large", "ami-gone")])
    report, _account = examined(instances, OFFERS + OTHERS, quotas=1, wanted=wanted)
    (line,) = report.problems + report.warnings
    assert "ami-gone" in line
    assert len(report.problems) == problems
    assert report.launching == [name] * problems


def test_a_quota_is_queried_only_if_more_capacity_is_needed() -> None:
    for instances, quotas in ((ALL_RUN, 0), (vms("running", "running", "stopped"), 1)):
        report, _account = examined(instances, OFFERS + OTHERS, quotas=quotas)
        assert (report.problems, report.warnings) == ([], [])


def test_the_reported_resources_match_a_listing() -> None:
    report, _account = examined(vms("running", "stopped"), OFFERS + OTHERS, quotas=1)
    assert {kind: [one["id"] for one in found] for kind, found in report.resources.items()} == {
        "instances": ["i-0", "i-1"],
        "elastic_ips": ["eipalloc-1"],
    }
    assert report.resources["instances"][1]["state"] == "stopped"
    assert examined(ALL_RUN, OFFERS + OTHERS, wanted=replace(WANTED, project="Other"))[0].resources == {}


def examined_plan(instances: dict[str, Any], plan: str = "", error: str = "") -> Report:
    """The report on an account where r5.large is a paid type; the plan is queried only if an answer is given."""
    tiers = [*WANTED.tiers, Tier("eks_core", 0, "r5.large", managed=True)]
    answers = dict(ANSWERS["ec2"]) | {
        "describe_instance_types": {"InstanceTypes": [TYPE | {"FreeTierEligible": False}]},
        "describe_instances": instances,
    }
    account = Account("us-east-1", None, CONNECTION)
    with ExitStack() as stack:
        stubs = {name: stack.enter_context(Stubber(account.client(name))) for name in (*ANSWERS, "freetier")}
        for service, responses in (ANSWERS | {"ec2": list(answers.items())}).items():
            for response in responses:
                stubs[service].add_response(*response)
        if plan:
            state = {"accountId": "123456789012", "accountPlanType": plan, "accountPlanStatus": "ACTIVE"}
            stubs["freetier"].add_response("get_account_plan_state", state)
        if error:
            stubs["freetier"].add_client_error("get_account_plan_state", error)
        report = examine(account, replace(WANTED, tiers=tiers))
        stubs["freetier"].assert_no_pending_responses()
    return report


def test_the_free_plan_rejects_a_paid_instance_type() -> None:
    (problem,) = examined_plan(vms(), plan="FREE").problems
    assert "on the AWS Free plan, where EC2 refuses instance types r5.large (zookeeper); expected" in problem


@pytest.mark.parametrize(
    ("instances", "answer"),
    [(vms(), {"plan": "PAID"}), (vms(), {"error": "ResourceNotFoundException"}), (ALL_RUN, {}), (vms("running"), {})],
    ids=["paid plan", "account without a plan", "rerun", "growing"],
)
def test_other_accounts_may_launch_it(instances: dict[str, Any], answer: dict[str, str]) -> None:
    report = examined_plan(instances, **answer)
    assert (report.problems, report.warnings) == ([], [])


def test_a_policy_without_the_permission_to_read_the_plan_is_a_warning() -> None:
    report = examined_plan(vms(), error="AccessDeniedException")
    assert report.problems == []
    (warning,) = report.warnings
    assert "the Free plan refuses r5.large: freetier:GetAccountPlanState failed" in warning


def kept_offers() -> dict[str, Any]:
    """The offerings of an earlier run, as loaded from the cache."""
    report, account = examined(ALL_RUN, OFFERS + OTHERS)
    return dict(json.loads(json.dumps({report.account_id: account.offers})))


def test_cached_offerings_are_used_while_the_vms_run() -> None:
    assert examined(ALL_RUN, OTHERS, kept_offers())[0] == examined(ALL_RUN, OFFERS + OTHERS)[0]


def test_offerings_are_queried_before_a_vm_is_created_or_started() -> None:
    assert examined(vms("running"), OTHERS + OFFERS, kept_offers(), quotas=1)[0].problems == []


def test_cached_offerings_never_cause_a_rejection() -> None:
    offers = kept_offers()
    offers["123456789012"]["describe_instance_type_offerings"]["items"] = []
    assert examined(ALL_RUN, OTHERS + OFFERS, offers)[0].problems == []


def test_cached_offerings_of_another_account_or_other_types_are_ignored() -> None:
    assert examined(ALL_RUN, OFFERS + OTHERS, {"1": kept_offers()["123456789012"]})[0].problems == []
    more = replace(WANTED, tiers=[*WANTED.tiers, Tier("ndb_sql", 0, "t3.small", "ami-1")])
    assert examined(ALL_RUN, [OFFERS[0], OFFERS[2], *OTHERS], kept_offers(), wanted=more)[0].problems == []


POLICY = {"Statement": [{"Effect": "Allow", "Action": ["ec2:RunInstances"], "Resource": "*"}]}


def test_a_missing_permission_is_reported_with_the_role_of_the_session(monkeypatch: pytest.MonkeyPatch) -> None:
    session = {"Account": "123456789012", "Arn": "arn:aws:sts::123456789012:assumed-role/boss/me"}
    monkeypatch.setitem(ANSWERS, "sts", [("get_caller_identity", session)])
    role = {
        "Path": "/ops/",
        "RoleName": "boss",
        "RoleId": "AROA0123456789ABCDEF",
        "Arn": "arn:aws:iam::123456789012:role/ops/boss",
        "CreateDate": datetime(2026, 1, 1, tzinfo=UTC),
    }
    denied = {"EvalActionName": "ec2:RunInstances", "EvalDecision": "implicitDeny"}
    with recorded("us-east-1", {}) as account, Stubber(account._client("iam", "us-east-1")) as iam:
        iam.add_response("get_role", {"Role": role}, {"RoleName": "boss"})
        iam.add_response("simulate_principal_policy", {"EvaluationResults": [denied]})
        report = examine(account, replace(WANTED, policy=POLICY))
    assert [problem.partition(";")[0] for problem in report.problems] == [
        f"{role['Arn']} is not allowed to call ec2:RunInstances"
    ]


def test_unverifiable_permissions_do_not_stop_the_run() -> None:
    with recorded("us-east-1", {}) as account, Stubber(account._client("iam", "us-east-1")) as iam:
        iam.add_client_error("simulate_principal_policy", "AccessDenied", "no")
        report = examine(account, replace(WANTED, policy=POLICY))
    assert report.problems == []
    assert "permissions were not checked: iam:SimulatePrincipalPolicy failed" in report.warnings[0]


def test_a_call_that_is_denied_does_not_hide_the_other_problems() -> None:
    with recorded("us-east-1", {"describe_availability_zones": "UnauthorizedOperation"}) as account:
        report = examine(account, Wanted("lambdafs", [Tier("zookeeper", 3, "r5.large", "ami-2")], elastic_ips=1))
    zones, image = report.problems
    assert "ec2:DescribeAvailabilityZones failed (UnauthorizedOperation: the server's words)" in zones
    assert "ami-2 is not in this region" in image


def test_an_unknown_region_is_rejected_without_a_call() -> None:
    with pytest.raises(AwsCallError, match="did you mean us-east-1"):
        Account("us-eats-1", None, CONNECTION)


def test_no_credentials() -> None:
    with pytest.raises(
        AwsCallError, match="no AWS credentials were found; expected a key or a role; set AWS_ACCESS_KEY_ID"
    ):
        Account("us-east-1", None, {})


def test_an_unknown_profile() -> None:
    with pytest.raises(AwsCallError, match="profile \\(nope\\) could not be found"):
        Account("us-east-1", None, {"profile_name": "nope"})


def test_no_response() -> None:
    account = Account("us-east-1", "http://127.0.0.1:1", CONNECTION)
    (problem,) = examine(account, WANTED).problems
    assert "(Could not connect to the endpoint URL" in problem and "AWS_ENDPOINT_URL" in problem
