"""A deployment changes only what carries its identity.

The tests share one lab without VMs, and run in file order. They run as an administrator, because
the operator's policy would hide a takeover behind a denial.
"""

from __future__ import annotations

import json
import re
from dataclasses import replace

import pytest

from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.site import CLUSTER, ONLY_ZOOKEEPER, running_site

pytestmark = pytest.mark.e2e

GROUP, PEERED = "lambda-fs-security-group", "172.30.0.0/16"
TEARDOWN = ("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}")
NETWORK = ("site.yml", "--tags", "network")
ELSEWHERE = {"AWS_REGION": "eu-west-1"}


def play(site, *arguments, **environment):
    return site.play(*arguments, environment={"AWS_ACCESS_KEY_ID": site.environment["AWS_ACCESS_KEY_ID"]} | environment)


@pytest.fixture(scope="module")
def guest(tmp_path_factory):
    """A lab with a foreign VPC, in which our first subnet and the name of our security group are taken."""
    settings = (*ONLY_ZOOKEEPER, "lambdafs_driver_lambdafs_count=0", "lambdafs_nat_gateway=false")
    with running_site("ownership", tmp_path_factory.mktemp("ownership"), *settings) as site:
        ec2 = site.client("ec2")
        vpc = ec2.create_vpc(CidrBlock=site.subnet)["Vpc"]["VpcId"]
        gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
        ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
        subnet = ec2.create_subnet(VpcId=vpc, CidrBlock=site.address("0.0/20"))["Subnet"]["SubnetId"]
        ec2.create_security_group(VpcId=vpc, GroupName=GROUP, Description="theirs")
        site.settings += (f"lambdafs_vpc_id={vpc}",)
        yield site, vpc, subnet, resource_counts(ec2)


@pytest.fixture(scope="module")
def site(guest):
    """The network of a deployment in the ranges that its rejection proposed."""
    site, _vpc, subnet, before = guest
    rejection = play(site, *NETWORK).rejected(subnet, "lambdafs_public_subnet_cidrs")
    assert resource_counts(site.client("ec2")) == before
    assert not (site.state / "deployment.json").exists(), "a rejected first run leaves the choice of region open"
    ranges = json.loads(re.search(r'\{"lambdafs_public_subnet_cidrs.*?\}', rejection.errors)[0])
    addresses = {"lambdafs_zookeeper_private_ips": [], "lambdafs_ndb_mgmd_private_ips": []}
    site = replace(site, settings=(*site.settings, json.dumps(ranges | addresses)))
    assert re.search(r"123456789012\D{1,20}us-east-1", play(site, *NETWORK).succeeded().text)
    (site.state / "ndb_password").write_text("secret", encoding="ascii")
    return site


def own(site, operation, key):
    filters = [{"Name": "tag:Cluster", "Values": [CLUSTER]}]
    return getattr(site.client("ec2"), operation)(Filters=filters)[key]


def test_a_foreign_subnet_and_security_group_are_not_taken_over(site, guest):
    assert guest[3] <= resource_counts(site.client("ec2"))
    (group,) = own(site, "describe_security_groups", "SecurityGroups")
    assert group["GroupName"] == f"{GROUP}-{CLUSTER}"


def test_a_foreign_route_survives_the_repair_of_ours(site, guest):
    ec2 = site.client("ec2")

    def public_table():
        tables = own(site, "describe_route_tables", "RouteTables")
        return next(one for one in tables if {"Key": "Name", "Value": f"{CLUSTER}-public"} in one["Tags"])

    table = {"RouteTableId": public_table()["RouteTableId"]}
    peer = next(vpc["VpcId"] for vpc in ec2.describe_vpcs()["Vpcs"] if vpc["IsDefault"])
    peering = ec2.create_vpc_peering_connection(VpcId=guest[1], PeerVpcId=peer)["VpcPeeringConnection"]
    ec2.create_route(**table, DestinationCidrBlock=PEERED, VpcPeeringConnectionId=peering["VpcPeeringConnectionId"])
    ec2.delete_route(**table, DestinationCidrBlock="0.0.0.0/0")
    assert play(site, *NETWORK).succeeded().changed == {"localhost": 1}
    assert {route["DestinationCidrBlock"] for route in public_table()["Routes"]} == {site.subnet, PEERED, "0.0.0.0/0"}


@pytest.mark.parametrize("arguments", [TEARDOWN, ("playbooks/iam_policy.yml",)], ids=["teardown", "policy"])
def test_a_run_in_another_region_is_rejected(site, arguments):
    play(site, *arguments, **ELSEWHERE).rejected("us-east-1", "eu-west-1", str(site.state))
    assert (site.state / "ndb_password").exists()


def test_a_directory_without_a_record_is_adopted_only_where_its_deployment_is(site):
    record = site.state / "deployment.json"
    recorded = record.read_bytes()
    record.unlink()
    play(site, *TEARDOWN, **ELSEWHERE).rejected("us-east-1", "eu-west-1", "ndb_password")
    assert not record.exists()
    play(site, TEARDOWN[0]).rejected("confirm_teardown")
    assert record.read_bytes() == recorded


def test_the_region_of_the_profile_does_not_abandon_a_deployment(site, tmp_path):
    config = tmp_path / "config"
    config.write_text("[default]\nregion = eu-west-1\n", encoding="ascii")
    new_node = ("-e", f"lambdafs_state_dir={tmp_path / 'state'}")
    result = play(site, *NETWORK, *new_node, AWS_DEFAULT_REGION="", AWS_CONFIG_FILE=str(config))
    result.rejected("lambdafs_region=us-east-1", "lambdafs_region=eu-west-1")


def test_a_profile_with_access_keys_gives_one_message(site, tmp_path):
    config = tmp_path / "config"
    config.write_text("[profile work]\nregion = us-east-1\n", encoding="ascii")
    result = play(site, "playbooks/status.yml", AWS_PROFILE="work", AWS_CONFIG_FILE=str(config))
    assert result.rejected("AWS_PROFILE", "AWS_ACCESS_KEY_ID").warnings == ""


def test_teardown_keeps_foreign_resources_and_frees_the_directory(site, guest):
    iam = site.client("iam")
    path = "/LambdaFS/theirs/us-east-1/"
    iam.upload_server_certificate(ServerCertificateName="theirs", Path=path, CertificateBody="a", PrivateKey="b")
    assert iam.list_server_certificates(PathPrefix="/LambdaFS/other/")["ServerCertificateMetadataList"] == []
    play(site, *TEARDOWN).succeeded()
    assert resource_counts(site.client("ec2")) == guest[3]
    assert len(iam.list_server_certificates(PathPrefix=path)["ServerCertificateMetadataList"]) == 1
    play(site, *TEARDOWN, **ELSEWHERE).unchanged()


def test_a_foreign_iam_role_is_not_taken_over(site):
    iam, name = site.client("iam"), f"{CLUSTER}-us-east-1-eks"
    role = iam.create_role(RoleName=name, AssumeRolePolicyDocument="{}")["Role"]
    eks = ("-e", "lambdafs_eks=true lambdafs_nat_gateway=true lambdafs_driver_lambdafs_count=1")
    play(site, "site.yml", *eks).rejected(role["Arn"], "lambdafs_cluster_name")
    assert iam.list_attached_role_policies(RoleName=name)["AttachedPolicies"] == []
