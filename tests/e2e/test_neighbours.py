"""After each playbook that changes AWS resources or backups, everything that belongs to others is unchanged.

Its neighbours are the owner of the VPC, whose resources have our default names and ranges, a second deployment of λFS
in that VPC, and a deployment of the same name in another region. The playbooks run as an administrator, because the
operator's policy would hide a takeover behind a denial. The API is eventually consistent. The tests run in
file order.
"""

from __future__ import annotations

import json
from dataclasses import replace
from functools import partial

import pytest

from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.aws.snapshot import differences, snapshot
from tests.e2e.harness.lab_under_test import SEED
from tests.e2e.harness.site import CLUSTER, COMPLETE, ONLY_ZOOKEEPER, QUICK_CHECKPOINTS, SHORT_DRAIN, running_site
from tests.e2e.services.backups import BACKUP, CONFIRMED, RESTORE

pytestmark = pytest.mark.e2e

REGIONS = ("us-east-1", "eu-west-1")
STEPS = {
    "site": ("site.yml",),
    "rerun": ("site.yml",),
    "scale": ("playbooks/scale.yml", "-e", "lambdafs_client_count=1"),
    "backup": (BACKUP, "-e", "backup_keep=1"),
    "restore": (RESTORE, *CONFIRMED, "-e", "backup_before_restore=false"),
    "renew": ("playbooks/renew.yml", "-e", "renew_now=certificate"),
    "stop": ("playbooks/stop.yml",),
    "start": ("playbooks/start.yml",),
    "teardown": ("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}"),
}


def play(site, *arguments):
    return site.play(*arguments, environment={"AWS_ACCESS_KEY_ID": site.environment["AWS_ACCESS_KEY_ID"]})


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    root = tmp_path_factory.mktemp("neighbours")
    with running_site("neighbours", root, f"backup_location={root}/backups", INCONSISTENT=SEED) as site:
        yield site


@pytest.fixture(scope="module")
def vpc(lab):
    """A foreign VPC, with a subnet in our default range and resources of our default names."""
    ec2 = lab.client("ec2")
    vpc = ec2.create_vpc(CidrBlock=lab.subnet)["Vpc"]["VpcId"]
    gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
    ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
    subnet = ec2.create_subnet(VpcId=vpc, CidrBlock=lab.address("0.0/20"))["Subnet"]["SubnetId"]
    table = ec2.create_route_table(VpcId=vpc)["RouteTable"]["RouteTableId"]
    ec2.create_route(RouteTableId=table, DestinationCidrBlock="0.0.0.0/0", GatewayId=gateway)
    ec2.associate_route_table(RouteTableId=table, SubnetId=subnet)
    group = ec2.create_security_group(VpcId=vpc, GroupName="lambda-fs-security-group", Description="theirs")["GroupId"]
    ec2.authorize_security_group_ingress(
        GroupId=group, IpProtocol="tcp", FromPort=443, ToPort=443, CidrIp="203.0.113.0/24"
    )
    for resource, name in ((vpc, "LambdaFS_VPC"), (table, f"{CLUSTER}-public")):
        ec2.create_tags(Resources=[resource], Tags=[{"Key": "Name", "Value": name}])
    ec2.import_key_pair(KeyName=f"{CLUSTER}-key", PublicKeyMaterial=lab.key.with_suffix(".pub").read_bytes())
    return vpc


def guest(lab, vpc, name, first):
    """A small deployment of λFS in that VPC, with four subnets from this third octet on."""
    cidrs = [lab.address(f"{first + 16 * number}.0/20") for number in range(4)]
    settings = {
        "lambdafs_cluster_name": name,
        "lambdafs_vpc_id": vpc,
        "lambdafs_public_subnet_cidrs": cidrs[:2],
        "lambdafs_private_subnet_cidrs": cidrs[2:],
        "lambdafs_zookeeper_private_ips": [],
        "lambdafs_ndb_mgmd_private_ips": [],
        "lambdafs_state_store": "parameter_store",
        "lambdafs_zookeeper_count": 1,
        "lambdafs_ndb_datanode_count": 1,
        "lambdafs_ndb_replicas": 1,
        "lambdafs_driver_hopsfs_count": 0,
        "lambdafs_namenode_deployments": 1,
    }
    return replace(
        lab, cluster=name, settings=(*lab.settings, *COMPLETE, QUICK_CHECKPOINTS, SHORT_DRAIN, json.dumps(settings))
    )


@pytest.fixture(scope="module")
def site(lab, vpc):
    return guest(lab, vpc, CLUSTER, 64)


@pytest.fixture(scope="module")
def second(lab, vpc):
    """Its name begins with that of the deployment under test."""
    return guest(lab, vpc, f"{CLUSTER}-2", 128)


@pytest.fixture(scope="module")
def namesake(lab):
    """It shares the directory of backups with the deployment under test."""
    own = (f"lambdafs_region={REGIONS[1]}", f"lambdafs_state_dir={lab.state_root}/namesake")
    small = (*ONLY_ZOOKEEPER, "lambdafs_zookeeper_count=1", "lambdafs_driver_lambdafs_count=0")
    return replace(lab, settings=(*lab.settings, *own, *small))


@pytest.fixture(scope="module")
def take_snapshot(lab, second):
    """Takes a snapshot of the account, and of the neighbours' files."""
    return partial(snapshot, lab, REGIONS, (second.state, lab.state_root / "namesake", lab.state_root / "backups"))


def duplicates(lab):
    """The named resources that exist more than once."""
    counts = [one for region in REGIONS for one in resource_counts(lab.client("ec2", region)).items()]
    return [key for key, count in counts if count > 1 and key[0] != "volume" and "Name" in dict(key[-1])]


def test_the_neighbours_leave_the_vpc_owners_resources_unchanged(second, namesake, take_snapshot):
    before = take_snapshot()
    play(namesake, "site.yml").succeeded()
    play(namesake, BACKUP).succeeded()
    play(second, "site.yml").succeeded()
    assert differences(before, take_snapshot()) == {}


@pytest.fixture(scope="module")
def others(take_snapshot):
    return take_snapshot()


@pytest.mark.parametrize("step", STEPS)
def test_a_playbook_leaves_foreign_resources_unchanged(site, others, take_snapshot, step):
    result = play(site, *STEPS[step]).succeeded()
    if step == "rerun":
        result.unchanged()
    assert differences(others, take_snapshot()) == {}
    assert duplicates(site) == []


def test_only_backups_and_their_passphrase_remain_of_the_deployment(others, take_snapshot):
    left = {key[-1] for key in take_snapshot().keys() - others.keys() if "/backups/" not in key[-1]}
    assert left == {f"/LambdaFS/{CLUSTER}/state/backup_passphrase"}


def test_the_neighbours_still_work_and_have_not_drifted(second, namesake):
    assert "[SUCCESS]" in play(second, "site.yml").unchanged().output
    play(namesake, "site.yml").unchanged()
