"""The operator's IAM policy suffices for a deployment's resources, and preflight reports missing permissions."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import boto3
import pytest
from botocore.exceptions import ClientError

from lab.aws.api import LIMITED_KEY
from tests.e2e.aws.api_only import CLUSTER, EKS_CLUSTER, changed, play, settled_resources, uninspected
from tests.e2e.aws.api_operator import OFFICE, client
from tests.e2e.aws.policies import attached, generated_policy, released_policy
from tests.e2e.aws.teardown_account import Account, cluster_tags, spec
from tests.e2e.harness.result import Result

__all__ = ["client"]


def test_the_operator_policy_denies_with_aws_error_codes(endpoint: str, account: Account) -> None:
    session: Any = boto3.Session(LIMITED_KEY, "any", region_name="us-east-1")
    ec2, iam, eks = (session.client(service, endpoint_url=endpoint) for service in ("ec2", "iam", "eks"))
    mine = ec2.create_vpc(CidrBlock="10.5.0.0/16", **spec("vpc", cluster_tags("mine")))["Vpc"]["VpcId"]
    theirs = account.ec2.create_vpc(CidrBlock="10.6.0.0/16")["Vpc"]["VpcId"]
    ec2.delete_vpc(VpcId=mine)
    calls: dict[str, Callable[[], Any]] = {
        "UnauthorizedOperation": lambda: ec2.delete_vpc(VpcId=theirs),
        "AccessDenied": lambda: iam.create_role(RoleName="any", AssumeRolePolicyDocument="{}"),
        "AccessDeniedException": lambda: eks.delete_fargate_profile(clusterName="any", fargateProfileName="any"),
    }
    for code, call in calls.items():
        with pytest.raises(ClientError, match="because no identity-based policy allows the") as caught:
            call()
        assert caught.value.response["Error"]["Code"] == code


@pytest.fixture
def iam(client: Any) -> Any:
    return client("iam")


def roles(iam: Any) -> list[dict[str, Any]]:
    return [
        iam.get_role(RoleName=role["RoleName"])["Role"] for role in iam.list_roles(PathPrefix="/LambdaFS/")["Roles"]
    ]


def assert_nodes_are_tagged_and_encrypted(account: Account) -> None:
    tags = {"Project": "LambdaFS", "Cluster": CLUSTER, "Team": "storage", "Component": "OpenWhisk*"}
    filters = [{"Name": f"tag:{key}", "Values": [value]} for key, value in tags.items()]
    nodes = [one["Instances"][0] for one in account.ec2.describe_instances(Filters=filters)["Reservations"]]
    assert [node["MetadataOptions"]["HttpTokens"] for node in nodes] == ["required"] * 3
    volumes = account.ec2.describe_volumes(Filters=filters)["Volumes"]
    assert [(volume["Size"], volume["Encrypted"]) for volume in volumes] == [(64, True)] * 3


@pytest.fixture(params=["generated", "released"])
def policy(request: pytest.FixtureRequest, iam: Any) -> Iterator[str]:
    """The operator has the policy for this deployment, or the one of an earlier release."""
    is_generated = request.param == "generated"
    with generated_policy(iam, eks_cluster=EKS_CLUSTER) if is_generated else attached(iam, released_policy()):
        yield request.param


def test_the_operator_policy_covers_the_lifecycle_of_a_deployment(
    environment: dict[str, str], account: Account, client: Any, iam: Any, policy: str, tmp_path: Path
) -> None:
    key = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    settings = {
        "lambdafs_ssh_private_key_file": str(key),
        "lambdafs_host_keys": "first_contact",
        "lambdafs_operator_cidrs": OFFICE,
        "lambdafs_eks_logging": "api",
        "preflight_check_software": "false",
    }
    given = [part for name, value in settings.items() for part in ("-e", f"{name}={value}")]
    limited = environment | {"AWS_ACCESS_KEY_ID": LIMITED_KEY}
    before = settled_resources(account)

    def live(*more: str) -> subprocess.CompletedProcess[str]:
        arguments = ("--tags", "provision", *given, *more)
        result = play(limited, *arguments, playbook="tests/e2e/playbooks/account_lifecycle.yml")
        assert result.returncode == 0, result.stdout + result.stderr
        return result

    first = live()
    assert re.search(r"zookeeper\b.*\(ami-.*lambdafs_software", Result(0, first.stdout + first.stderr).warnings)
    zones = {subnet["AvailabilityZoneId"] for subnet in account.subnets_of(CLUSTER)}
    assert len(zones) == 2
    assert "use1-az3" not in zones
    # The cluster has no Kubernetes API to check access against
    later = ("-e", "lambdafs_eks=false")
    assert changed(live(*later)) == 0
    if policy == "generated":
        filters = [{"Name": "tag:Cluster", "Values": [CLUSTER]}]
        (group,) = account.ec2.describe_security_groups(Filters=filters)["SecurityGroups"]
        by_hand = {"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": [{"CidrIp": "203.0.113.8/32"}]}
        account.ec2.authorize_security_group_ingress(GroupId=group["GroupId"], IpPermissions=[by_hand])
        assert changed(live(*later, "-e", f"lambdafs_operator_cidrs={OFFICE},203.0.113.8/32")) == 1
    live(*later, "-e", "lambdafs_client_count=1", "-e", "lambdafs_client_root_volume_gib=80")

    colleague = iam.create_user(UserName="colleague")["User"]["Arn"]

    def finish_eks(admins: str = colleague) -> int:
        admin = f"lambdafs_eks_admins={admins}"
        arguments = (*given, "-e", '{"lambdafs_size": "trial", "lambdafs_tags": {"Team": "storage"}}', "-e", admin)
        result = play(limited, *arguments, playbook="tests/e2e/playbooks/account_eks.yml")
        assert result.returncode == 0, result.stdout + result.stderr
        return changed(result)

    assert finish_eks() > 0
    assert finish_eks() == 0
    assert_nodes_are_tagged_and_encrypted(account)
    assert [("PermissionsBoundary" in role) for role in roles(iam)] == [policy == "generated"] * 3
    if policy == "released":
        with generated_policy(iam, eks_cluster=EKS_CLUSTER):
            assert finish_eks() == 1
        assert [("PermissionsBoundary" in role) for role in roles(iam)] == [True] * 3
    else:
        entries = set(client("eks").list_access_entries(clusterName=EKS_CLUSTER)["accessEntries"])
        assert finish_eks(admins="") == 1
        assert entries - set(client("eks").list_access_entries(clusterName=EKS_CLUSTER)["accessEntries"]) == {colleague}
    result = play(limited, "-e", f"confirm_teardown={CLUSTER}", "-e", uninspected(account))
    assert result.returncode == 0, result.stdout + result.stderr
    assert account.everything() == before


@pytest.mark.parametrize(("eks_cluster", "lacking"), [(EKS_CLUSTER, "iam:CreateRole"), ("another", "eks:TagResource")])
def test_preflight_reports_a_missing_boundary_and_the_policy_of_another_cluster(
    environment: dict[str, str], iam: Any, eks_cluster: str, lacking: str, tmp_path: Path
) -> None:
    limited = environment | {"AWS_ACCESS_KEY_ID": LIMITED_KEY}
    key = tmp_path / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
    settings = ("-e", f"lambdafs_eks_cluster_name={eks_cluster}", "-e", "backup_location=s3://shared/backups")
    assert changed(play(environment, *settings, playbook="playbooks/iam_policy.yml")) == 1
    document = (tmp_path / CLUSTER / "iam" / "operator-policy.json").read_text(encoding="utf-8")
    assert "arn:aws:s3:::shared/backups/*" in document
    with attached(iam, document):
        arguments = ("--tags", "preflight", "-e", f"lambdafs_ssh_private_key_file={key}")
        result = play(limited, *arguments, playbook="tests/e2e/playbooks/account_lifecycle.yml")
    assert result.returncode != 0
    assert re.search(f"{lacking}.*playbooks/iam_policy.yml", " ".join(result.stdout.split()))
