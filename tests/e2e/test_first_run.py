"""Behavior of AWS that stock moto lacks: the policy simulator, KMS keys for EBS, and eventual consistency."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks import preflight_api
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks.preflight import Tier
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import KINDS_BY_NAME, Owner
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing import list_kind
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.policies import iam_policies
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown import removal as deployment_removal

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.api_only import CLUSTER, await_settled, changed, play
from tests.e2e.aws.policies import DEFAULTS, RELEASES, attached, generated_policy, released_policy
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec
from tests.e2e.aws.teardown_cloud import BOOT_TAG
from tests.e2e.harness.lab_under_test import wait_for

ADMINISTRATOR = "testing-key-id"
IAM = "arn:aws:iam::123456789012"
OPERATOR = f"{IAM}:user/operator"
AUTO_SCALING = f"{IAM}:role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling"
BOUNDARY = f"{IAM}:policy/LambdaFS/lambda-fs-eks-cluster-boundary"
SKIP = "preflight_check_rights"
WANTED = preflight_api.Wanted(
    cluster_name=CLUSTER,
    tiers=[Tier("zookeeper", 1, "t3.small", "ubuntu"), Tier("eks_core", 1, "t3.small", managed=True)],
    eks_cluster=DEFAULTS["eks_cluster"],
    policy=iam_policies(DEFAULTS)["permissions"],
)


@pytest.fixture
def client(endpoint: str, account: Account) -> Callable[..., Any]:
    session: Any = boto3.Session(region_name="us-east-1")
    return lambda service, key=ADMINISTRATOR: session.client(service, **connection(key), endpoint_url=endpoint)


def connection(key: str) -> dict[str, str]:
    return {"aws_access_key_id": key, "aws_secret_access_key": "any"}


@pytest.fixture
def check_account(endpoint: str, account: Account) -> Callable[..., tuple[str, str]]:
    """Runs the account checks with an access key, and returns their problems and their warnings."""

    def run(key: str, **changes: Any) -> tuple[str, str]:
        reader = preflight_api.Account("us-east-1", endpoint, connection(key))
        report = preflight_api.examine(reader, replace(WANTED, **changes))
        return "\n".join(report.problems), "\n".join(report.warnings)

    return run


def managed(*more: dict[str, Any], without: str = "") -> str:
    """The generated policy, with further statements or without an action."""
    policy = json.loads(json.dumps(iam_policies(DEFAULTS)["managed"]).replace(f'"{without}", ', ""))
    return json.dumps({**policy, "Statement": [*policy["Statement"], *more]})


@pytest.mark.parametrize("settings", [{}, {"vpc_id": "vpc-0123456789abcdef0"}], ids=["new VPC", "existing VPC"])
def test_administrators_and_operators_pass(client: Any, check_account: Any, settings: dict[str, str]) -> None:
    policy = iam_policies(DEFAULTS | settings)["permissions"]
    with generated_policy(client("iam"), **settings):
        assert [check_account(key, policy=policy) for key in (ADMINISTRATOR, LIMITED_KEY)] == [("", "")] * 2


@pytest.mark.parametrize("release", RELEASES)
def test_an_earlier_policy_is_rejected_only_for_its_invalid_arns(client: Any, check_account: Any, release: str) -> None:
    with generated_policy(client("iam")), attached(client("iam"), released_policy(release)):
        problems, warnings = check_account(LIMITED_KEY)
    denied = [] if release == "0.1.0" else ["autoscaling:CreateOrUpdateTags"]
    assert re.findall(r"\b[a-z0-9]+:[A-Z]\w+", problems) == denied
    assert ("iam_policy.yml" in problems) == bool(denied)
    assert bool(problems) == bool(denied)
    assert ("ec2:GetEbsDefaultKmsKeyId" in warnings) is (release != "0.3.0"), "0.3.0 added this permission"
    assert "iam:SimulatePrincipalPolicy" not in warnings


@pytest.mark.parametrize(
    ("without", "named", "changes"),
    [("eks:*Addon", "eks:UpdateAddon", {}), ("ec2:CreateVpc", "ec2:CreateVpc", {"eks_cluster": ""})],
)
def test_a_missing_permission_is_rejected(
    client: Any, check_account: Any, without: str, named: str, changes: dict[str, str]
) -> None:
    with generated_policy(client("iam")), attached(client("iam"), managed(without=without)):
        problems, _warnings = check_account(LIMITED_KEY, **changes)
    assert named in problems
    assert SKIP in problems
    assert "eks:UpdateNodegroupConfig" not in problems


def test_the_policy_of_another_cluster_is_rejected(client: Any, check_account: Any) -> None:
    with generated_policy(client("iam"), eks_cluster="another"):
        assert "eks:TagResource" in check_account(LIMITED_KEY)[0]


OTHER_CONDITION = {"Effect": "Allow", "Action": "s3:*", "Resource": "*", "Condition": {"Null": {"s3:prefix": "false"}}}


@pytest.mark.parametrize("more", [[], [OTHER_CONDITION]], ids=["alone", "beside other conditions"])
def test_a_missing_boundary_is_rejected(client: Any, check_account: Any, more: list[dict[str, Any]]) -> None:
    with attached(client("iam"), managed(*more)):
        problems, warnings = check_account(LIMITED_KEY)
    assert "iam:CreateRole" in problems
    assert BOUNDARY in problems
    assert SKIP in problems
    assert warnings == ""
    assert check_account(ADMINISTRATOR) == ("", "")


def test_a_denial_that_may_depend_on_an_unknown_condition_is_a_warning(client: Any, check_account: Any) -> None:
    by_team = {**OTHER_CONDITION, "Action": "ec2:CreateVpc", "Condition": {"Null": {"aws:RequestTag/Team": "false"}}}
    with generated_policy(client("iam")), attached(client("iam"), managed(by_team, without="ec2:CreateVpc")):
        problems, warnings = check_account(LIMITED_KEY)
    assert problems == ""
    assert "ec2:CreateVpc" in warnings


def test_actions_that_the_simulator_rejects_together_are_still_checked(client: Any, check_account: Any) -> None:
    mixed = {"Effect": "Allow", "Action": ["iam:TagRole", "iam:NewAction"], "Resource": f"{IAM}:role/LambdaFS/*"}
    policy = {"Statement": [*WANTED.policy["Statement"], mixed]}
    with generated_policy(client("iam")):
        assert check_account(ADMINISTRATOR, policy=policy) == ("", "")
        problems, warnings = check_account(LIMITED_KEY, policy=policy)
    assert "iam:NewAction" in problems
    assert "iam:TagRole" not in problems
    assert warnings == ""


def default_key(client: Any, *principals: str) -> str:
    """Set a new key as the default for EBS. Its policy delegates to IAM, and allows the principals."""
    allowed = {"Effect": "Allow", "Principal": {"AWS": [f"{IAM}:root", *principals]}, "Action": "kms:*"}
    arn: str = client("kms").create_key(Policy=json.dumps({"Statement": [allowed]}))["KeyMetadata"]["Arn"]
    client("ec2").modify_ebs_default_kms_key_id(KmsKeyId=arn)
    return arn


def test_a_default_key_that_auto_scaling_cannot_use_is_rejected(client: Any, check_account: Any) -> None:
    key = default_key(client)
    problems, _warnings = check_account(ADMINISTRATOR)
    assert [name for name in (key, AUTO_SCALING, "kms:CreateGrant", SKIP) if name not in problems] == []
    assert check_account(ADMINISTRATOR, policy={}) == ("", "")
    assert check_account(ADMINISTRATOR, tiers=WANTED.tiers[:1], eks_cluster="")[0] == ""

    operations = ["CreateGrant", "Decrypt", "DescribeKey", "GenerateDataKeyWithoutPlaintext", "ReEncryptFrom"]
    client("kms").create_grant(KeyId=key, GranteePrincipal=AUTO_SCALING, Operations=operations)
    problems, warnings = check_account(ADMINISTRATOR)
    assert problems == ""
    assert key in warnings
    assert "kms:CreateGrant" in warnings


def test_the_operator_needs_access_to_the_default_key(client: Any, check_account: Any) -> None:
    default_key(client, AUTO_SCALING)
    assert OPERATOR in check_account(LIMITED_KEY)[0]
    key = default_key(client, AUTO_SCALING, OPERATOR)
    assert check_account(LIMITED_KEY)[0] == ""
    client("kms").disable_key(KeyId=key.rpartition("/")[2])
    assert "Disabled" in check_account(LIMITED_KEY)[0]


def test_a_default_key_that_cannot_be_read_is_a_warning(client: Any, check_account: Any) -> None:
    key = default_key(client)
    with generated_policy(client("iam")), attached(client("iam"), managed(without="kms:GetKeyPolicy")):
        problems, warnings = check_account(LIMITED_KEY)
    assert problems == ""
    assert [name for name in (key, AUTO_SCALING, "kms:CreateGrant", "kms:GetKeyPolicy") if name not in warnings] == []


def test_the_aws_managed_key_passes_also_by_its_arn(client: Any, check_account: Any) -> None:
    client("ec2").create_volume(AvailabilityZone="us-east-1b", Size=1, Encrypted=True)
    assert client("ec2").get_ebs_default_kms_key_id()["KmsKeyId"].startswith("arn:")
    assert check_account(LIMITED_KEY) == ("", "")


@pytest.mark.parametrize("tasks_file", ["resize.yml", "instances.yml", "power.yml"])
def test_an_instance_starts_right_after_a_type_change(
    environment: dict[str, str], account: Account, tasks_file: str
) -> None:
    ec2, tags = account.ec2, [*cluster_tags(CLUSTER), {"Key": "Component", "Value": "ZooKeeperVM"}]
    launch = {"ImageId": ec2.describe_images()["Images"][0]["ImageId"], "InstanceType": "t3.small"}
    instance = ec2.run_instances(**launch, MinCount=1, MaxCount=1, **spec("instance", tags))["Instances"][0]
    ids = [instance["InstanceId"]]

    def described() -> tuple[str, str]:
        found = ec2.describe_instances(InstanceIds=ids)["Reservations"][0]["Instances"][0]
        return found["State"]["Name"], found["InstanceType"]

    await_settled(account)
    ec2.stop_instances(InstanceIds=ids)
    wait_for(lambda: described()[0] == "stopped", "the stop")
    if tasks_file != "resize.yml":
        ec2.modify_instance_attribute(InstanceId=ids[0], InstanceType={"Value": "t3.large"})

    given = f"tasks_file={tasks_file} instance_id={ids[0]} new_type=t3.large"
    result = play(environment, "-e", given, playbook="tests/e2e/playbooks/type_change.yml")

    assert result.returncode == 0, result.stdout + result.stderr
    assert changed(result) == 1
    await_settled(account)
    assert described() == ("running", "t3.large")


def test_a_start_is_retried_while_another_instance_is_pending(environment: dict[str, str], account: Account) -> None:
    ec2 = account.ec2
    launched = ec2.run_instances(ImageId=ec2.describe_images()["Images"][0]["ImageId"], MinCount=2, MaxCount=2)
    resized, other = ids = [one["InstanceId"] for one in launched["Instances"]]
    await_settled(account)
    ec2.stop_instances(InstanceIds=ids)
    ec2.get_waiter("instance_stopped").wait(InstanceIds=ids, WaiterConfig={"Delay": 1})
    ec2.modify_instance_attribute(InstanceId=resized, InstanceType={"Value": "t3.large"})
    ec2.create_tags(Resources=[other], Tags=[{"Key": BOOT_TAG, "Value": "15"}])

    given = f"tasks_file=instances.yml instance_id={resized} other_id={other} new_type=t3.large"
    result = play(environment, "-e", given, playbook="tests/e2e/playbooks/type_change.yml")

    assert result.returncode == 0, result.stdout + result.stderr
    assert changed(result) == 1
    await_settled(account)


@pytest.mark.parametrize("stale_listings", [0, 1])
@pytest.mark.parametrize(("kind", "items"), [("elastic_ips", "Addresses"), ("route_tables", "RouteTables")])
def test_teardown_deletes_a_resource_whose_association_has_just_ended(
    client: Any, account: Account, monkeypatch: pytest.MonkeyPatch, kind: str, items: str, stale_listings: int
) -> None:
    ec2, tags = account.ec2, cluster_tags(CLUSTER)
    subnet = ec2.describe_subnets(Filters=[{"Name": "default-for-az", "Values": ["true"]}])["Subnets"][0]
    if kind == "elastic_ips":
        interface = ec2.create_network_interface(SubnetId=subnet["SubnetId"])["NetworkInterface"]["NetworkInterfaceId"]
        address = ec2.allocate_address(**spec("elastic-ip", tags))["AllocationId"]
        association = ec2.associate_address(AllocationId=address, NetworkInterfaceId=interface)["AssociationId"]
        describe, disassociate = ec2.describe_addresses, ec2.disassociate_address
    else:
        table = ec2.create_route_table(VpcId=subnet["VpcId"], **spec("route-table", tags))["RouteTable"]["RouteTableId"]
        association = ec2.associate_route_table(RouteTableId=table, SubnetId=subnet["SubnetId"])["AssociationId"]
        describe, disassociate = ec2.describe_route_tables, ec2.disassociate_route_table
    removal = deployment_removal.Removal({"ec2": client("ec2", LIMITED_KEY)}, Owner(CLUSTER, "LambdaFS"), 10, 10)
    listed = list_kind(removal.clients, KINDS_BY_NAME[kind], removal.owner)
    stale = [{items: describe()[items]}] * stale_listings
    removal.clients["ec2"].meta.events.register(
        f"after-call.ec2.Describe{items}", lambda parsed, **_: parsed.update(stale.pop() if stale else {})
    )
    monkeypatch.setattr(deployment_removal, "POLL_INTERVAL", 0.1)
    disassociate(AssociationId=association)

    assert deployment_removal.remove_kind(removal, kind, listed) == []
    assert listed[0]["id"] not in account.everything()


def test_preflight_reports_which_versions_are_in_extended_support(endpoint: str, account: Account) -> None:
    reader = preflight_api.Account("us-east-1", endpoint, connection(ADMINISTRATOR))
    offered = reader.client("eks").describe_cluster_versions(includeAll=True)["clusterVersions"]
    for status, version in {one["versionStatus"]: one["clusterVersion"] for one in offered}.items():
        report = preflight_api.examine(reader, replace(WANTED, eks_version=version))
        assert report.eks_extended_support == (status == "EXTENDED_SUPPORT")
