"""A deployment alongside foreign resources: an existing VPC, and another deployment."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.aws.policies import generated_policy
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.checkouts import copy_checkout
from tests.e2e.harness.result import Result
from tests.e2e.harness.shell import extra_vars, run
from tests.e2e.harness.site import CLUSTER, Site, running_site

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    with running_site("guest", tmp_path_factory.mktemp("guest")) as deployment:
        yield deployment


def test_an_existing_vpc_is_used_but_neither_changed_nor_removed(site: Site) -> None:
    ec2 = site.client("ec2")
    vpc = ec2.create_vpc(CidrBlock=site.subnet)["Vpc"]["VpcId"]
    gateway = ec2.create_internet_gateway()["InternetGateway"]["InternetGatewayId"]
    ec2.attach_internet_gateway(InternetGatewayId=gateway, VpcId=vpc)
    before = resource_counts(ec2)
    arguments = ("--tags", "network", "-e", f"lambdafs_vpc_id={vpc}")

    with generated_policy(site.client("iam"), vpc_id=vpc):
        site.play("site.yml", *arguments).succeeded()
        subnets = ec2.describe_subnets(Filters=[{"Name": "vpc-id", "Values": [vpc]}])["Subnets"]
        assert len(subnets) == 4
        assert before <= resource_counts(ec2)
        site.play("site.yml", *arguments).unchanged()

        site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()
    assert resource_counts(ec2) == before


def test_a_cidr_outside_the_vpc_is_rejected(site: Site) -> None:
    ec2 = site.client("ec2")
    vpc = ec2.create_vpc(CidrBlock="10.7.0.0/16")["Vpc"]["VpcId"]
    before = resource_counts(ec2)
    with generated_policy(site.client("iam"), vpc_id=vpc):
        result = site.play("site.yml", "--tags", "network", "-e", f"lambdafs_vpc_id={vpc}")
    result.failed(vpc, "10.7.0.0/16")
    assert resource_counts(ec2) == before


# As a user writes them, on Windows
SETTINGS = """
lambdafs_cluster_name: prod
lambdafs_region: eu-west-1
lambdafs_zookeeper_count: "1"
lambdafs_ndb_mgmd_count: 0
lambdafs_ndb_datanode_count: 0
lambdafs_driver_lambdafs_count: 0
lambdafs_driver_hopsfs_count: 0
lambdafs_eks: no
lambdafs_nat_gateway: no
"""
SERVER = "lambdafs-zookeeper-0"


def provision_neighbour(site: Site, *more: str) -> Result:
    settings = extra_vars(*(line.replace(": ", "=") for line in SETTINGS.splitlines()[3:]), *more)
    addresses = json.dumps({"lambdafs_zookeeper_private_ips": [site.address("8.200")]})
    return site.play("site.yml", "--tags", "provision", *settings, "-e", addresses)


@pytest.fixture(scope="module")
def neighbour(site: Site) -> tuple[str, str]:
    """Id and address of the only VM of the neighbouring deployment, which uses the same names."""
    provision_neighbour(site).succeeded()
    return site.instance(SERVER)


@pytest.fixture(scope="module")
def prod(site: Site, neighbour: tuple[str, str], tmp_path_factory: pytest.TempPathFactory) -> Site:
    """The deployment that the settings file of a checkout names, overriding the environment's name and region."""
    checkout = copy_checkout(tmp_path_factory.mktemp("prod"))
    with (checkout / "group_vars" / "all.yml").open("a", encoding="utf-8", newline="\r\n") as file:
        file.write(SETTINGS)
    deployment = site.of_checkout(checkout)
    before = resource_counts(site.client("ec2"))
    result = deployment.play("site.yml").succeeded()
    assert result.changed[SERVER] > 0
    assert resource_counts(site.client("ec2")) == before
    return deployment


def lab_settings(site: Site) -> list[str]:
    """The settings of the lab's inventory, for runs without it."""
    return ["-e", f"lambdafs_ssh_private_key_file={site.key}"]


def server_of(prod: Site) -> tuple[Any, str]:
    """A client of the other region, and the id of the VM there."""
    ec2 = prod.client("ec2", "eu-west-1")
    filters = [{"Name": "tag:Cluster", "Values": ["prod"]}, {"Name": "instance-state-name", "Values": ["running"]}]
    (reservation,) = ec2.describe_instances(Filters=filters)["Reservations"]
    (found,) = reservation["Instances"]
    return ec2, found["InstanceId"]


def test_the_settings_file_selects_the_deployment_to_create_and_verify(
    site: Site, prod: Site, neighbour: tuple[str, str]
) -> None:
    report = prod.report()
    assert (report["cluster"], report["region"]) == ("prod", "eu-west-1")
    assert [server["mode"] for server in report["zookeeper"]["servers"]] == ["leader"]
    assert site.ssh(neighbour, "test -e /etc/zookeeper || echo untouched").strip() == "untouched"


@pytest.mark.parametrize("arguments", [("--tags", "zookeeper"), ("--tags", "ndb,verify"), ("--tags", "health")])
def test_no_run_succeeds_without_checking_its_vms(prod: Site, arguments: tuple[str, ...], tmp_path: Path) -> None:
    empty = tmp_path / "empty.yml"
    empty.write_text("all: {}\n", encoding="utf-8")
    names = ["-e", "lambdafs_cluster_name=prod lambdafs_region=eu-west-1 lambdafs_eks=false"]
    result = prod.play("site.yml", "-i", str(empty), *names, *lab_settings(prod), *arguments)
    result.failed(f"{SERVER} ({server_of(prod)[1]})", "eu-west-1", f"-i {prod.checkout}/inventory/lambdafs.aws_ec2.yml")


def test_a_stopped_vm_is_reported_with_the_command_that_starts_it(prod: Site) -> None:
    ec2, server = server_of(prod)
    ec2.stop_instances(InstanceIds=[server])
    ec2.get_waiter("instance_stopped").wait(InstanceIds=[server], WaiterConfig={"Delay": 1})
    prod.play("site.yml", "--tags", "zookeeper").failed(f"{SERVER} ({server})", "stopped")
    prod.play("site.yml", "--tags", "compute,zookeeper").succeeded()
    assert server_of(prod)[1] == server


def test_the_advice_for_a_new_ssh_key_admits_it(site: Site, neighbour: tuple[str, str], tmp_path: Path) -> None:
    def shell(command: str) -> Result:
        return run(["sh", "-c", command], site.checkout, site.environment | {"ANSIBLE_SSH_ARGS": "-o ControlPath=none"})

    shell(f"ssh-keygen -q -t ed25519 -N '' -f {tmp_path}/new").succeeded()
    key = f"lambdafs_ssh_private_key_file={tmp_path}/new"
    login = f"ansible {SERVER} -m ansible.builtin.raw -a true -e {key}"
    shell(f"! {login}").succeeded()
    refused = provision_neighbour(site, key).rejected("lambdafs_key_name")
    shell(re.findall(r"^ +(ansible .*)", refused.output, re.MULTILINE)[0]).succeeded()
    provision_neighbour(site, key, "lambdafs_key_name=new").succeeded()
    shell(login).succeeded()
    assert site.instance(SERVER) == neighbour
