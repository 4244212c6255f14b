"""A region without upstream's AMIs: exported software, stock VMs, a bastion, and the other Ansible unaccelerated.

The tests of this module share one lab and build on each other, in the order in which they stand.
"""

import re
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from tests.e2e.holdings import holdings
from tests.e2e.lab_under_test import known_hosts_of
from tests.e2e.links import DRIVER, HOPSFS_DRIVER
from tests.e2e.site import CLUSTER, Site, running_site
from tests.web import serving

pytestmark = pytest.mark.e2e

SUBNET, GATEWAY, BASTION = "10.31.0.0/16", "10.31.0.1", "10.31.250.10"
REGION = "eu-central-1"
EXPORT = "playbooks/export_software.yml"
DRIVERS_ONLY = (
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_mgmd_count=0",
    "lambdafs_ndb_datanode_count=0",
    "lambdafs_eks=false",
    "lambdafs_nat_gateway=false",
    "lambdafs_size=trial",
)
"""As docs/software.md has them."""
SMALLEST = (
    f"lambdafs_region={REGION}",
    "lambdafs_size=trial",
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=1",
    "lambdafs_ndb_replicas=1",
    "lambdafs_eks_core_count=1",
    "lambdafs_namenode_deployments=1",
    "lambdafs_client_count=1",
    "lambdafs_connection=bastion",
    f"lambdafs_bastion=ubuntu@{BASTION}",
)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("stock")
    Site("stock", SUBNET, 0, folder).lab("ndb-archive")
    with running_site("stock", SUBNET, folder) as made:
        yield made


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    return tmp_path_factory.mktemp("export") / "my software"


def test_without_software_there_is_one_error_and_no_resource(site):
    result = site.play("site.yml", "-e", f"lambdafs_region={REGION}")
    assert (result.code != 0, result.output.count("fatal: "), result.changed) == (True, 1, {"localhost": 0})
    for words in ("hadoop-lambdafs.tar.gz", "hadoop-hopsfs.tar.gz", "BasicTest.jar", "Set lambdafs_software", EXPORT):
        assert words in result.text
    assert not holdings(site.client("ec2", REGION))
    assert site.client("iam").list_roles()["Roles"] == []


def test_without_a_driver_the_namenode_jar_is_missed_before_anything_is_created(site):
    result = site.play("site.yml", "-e", "lambdafs_driver_lambdafs_count=0")
    assert "on localhost, expected the NameNode jar" in result.text
    assert not holdings(site.client("ec2"))


@pytest.mark.long
def test_the_software_of_upstreams_amis_is_exported(site, bundle):
    source = replace(site, settings=(*DRIVERS_ONLY, f"software_export_dir='{bundle}'"))
    source.play("site.yml", "--tags", "provision").succeeded()
    limited = source.play(EXPORT, "--limit", DRIVER)
    assert (limited.code != 0, "--limit excludes" in limited.text, bundle.exists()) == (True, True, False)
    source.play(EXPORT).succeeded()
    checked = subprocess.run(["sha256sum", "-c", "SHA256SUMS"], cwd=bundle, capture_output=True, text=True, check=True)
    assert checked.stdout.count(": OK") == len(list(bundle.iterdir())) - 1 == 7
    assert set(source.play(EXPORT).succeeded().changed.values()) == {0}
    assert site.ssh(site.instance(HOPSFS_DRIVER), "find /var/tmp -maxdepth 1 -name 'lambdafs-*'") == ""
    source.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()


def start_bastion(site, directory):
    """Launch a bastion, and return the file that tells ssh its key and its host key."""
    ec2, key = site.client("ec2"), Path(site.environment["LAMBDAFS_LAB_STATE"], "id_ed25519")
    vpc = ec2.create_vpc(CidrBlock="10.31.250.0/24")["Vpc"]["VpcId"]
    subnet = ec2.create_subnet(VpcId=vpc, CidrBlock="10.31.250.0/24")["Subnet"]["SubnetId"]
    ec2.import_key_pair(KeyName="bastion", PublicKeyMaterial=key.with_suffix(".pub").read_bytes())
    image = ec2.describe_images(Filters=[{"Name": "name", "Values": ["ubuntu/*"]}])["Images"][0]["ImageId"]
    (instance,) = ec2.run_instances(
        ImageId=image,
        InstanceType="t3.small",
        MinCount=1,
        MaxCount=1,
        KeyName="bastion",
        SubnetId=subnet,
        PrivateIpAddress=BASTION,
    )["Instances"]
    ec2.get_waiter("instance_running").wait(
        InstanceIds=[instance["InstanceId"]], WaiterConfig={"Delay": 2, "MaxAttempts": 90}
    )
    known_hosts = known_hosts_of(ec2, instance["InstanceId"], BASTION, directory / "known_hosts")
    config = directory / "ssh_config"
    config.write_text(f"Host {BASTION}\n  IdentityFile {key}\n  UserKnownHostsFile {known_hosts}\n", encoding="utf-8")
    return config


@pytest.fixture(scope="module")
def abroad(site, tmp_path_factory):
    """The deployment in the other region, by the other Ansible with the accelerator off."""
    ssh = f"-F {start_bastion(site, tmp_path_factory.mktemp('bastion'))} -o ControlMaster=auto -o ControlPersist=60s"
    second = site.with_second_ansible()
    environment = second.environment | {"LAMBDAFS_ACCELERATOR": "off", "ANSIBLE_SSH_ARGS": ssh}
    return replace(second, settings=SMALLEST, environment=environment)


@pytest.mark.long
def test_the_bundle_deploys_on_stock_vms_through_a_bastion(site, abroad, bundle):
    result = abroad.play("site.yml", "-e", f"lambdafs_software='{bundle}'").succeeded()
    assert "[SUCCESS] basic test of λFS" in result.text
    unpacking = ["archive.yml for i-" in part for part in result.output.split("PLAY [Finish the EKS cluster]")]
    assert unpacking == [True, False], "the client is installed while EKS creates its cluster"
    # amazon.aws.iam_role warns of that return value on every call
    deprecations = re.findall(r"\[DEPRECATION WARNING\]: (.*)", result.output)
    assert [line for line in deprecations if "assume_role_policy_document_raw" not in line] == []
    assert "$REDACTED$" not in result.output.partition("PLAY RECAP")[2]

    driver = site.instance(DRIVER, REGION)
    home, *logins = site.ssh(driver, "bash -lc 'echo $HADOOP_HOME'; sudo journalctl --unit ssh").splitlines()
    assert home == "/opt/hadoop-lambdafs"
    *earlier, own = re.findall(r"Accepted publickey for ubuntu from ([\d.]+)", "\n".join(logins))
    assert (own, set(earlier)) == (GATEWAY, {BASTION, site.instance(HOPSFS_DRIVER, REGION)[1]})


@pytest.mark.long
def test_a_second_run_with_the_bundle_at_a_url_changes_nothing(abroad, bundle):
    with serving(bundle, GATEWAY) as url:
        result = abroad.play("site.yml", "-e", f"lambdafs_software={url}").succeeded()
    assert len(result.changed) == 7
    assert set(result.changed.values()) == {0}
    assert "[SUCCESS] basic test of λFS" in result.text
