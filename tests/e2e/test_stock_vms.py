"""A region without upstream's AMIs: exported software, MySQL's packages, no accelerator.

The deployment runs in an organization's private subnets behind a bastion, and its operator may not change the network.
The tests of this module share one lab, build on each other, and run in file order.
"""

import re
import subprocess
from dataclasses import replace

import pytest

from lab.files import sha256_of
from lab.hadoop.packing import Entry, tarball
from lab.hadoop.shared_objects import shared_object
from lab.software.upstream_amis import OLD_OPENSSL
from tests.e2e.aws.api_operator import OFFICE
from tests.e2e.aws.private_network import add_namesake, create_network, restricted_operator
from tests.e2e.aws.reachability import admits, reaches_kubernetes
from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.aws.snapshot import differences, snapshot
from tests.e2e.harness.lab_under_test import known_hosts_of
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CLUSTER, QUICK_CHECKPOINTS, SHORT_DRAIN, running_site
from tests.e2e.services.backups import BACKUP
from tests.e2e.services.drivers import DRIVER, HOPSFS_DRIVER
from tests.web import serving

pytestmark = pytest.mark.e2e

GATEWAY, BASTION = "0.1", "40.10"
"""The ends of their addresses."""
WITH_SPACE = "my software"
REGION = "eu-central-1"
EKS_CLUSTER = "lambda-fs-eks-cluster"
EXPORT = "playbooks/export_software.yml"
INSTALL = Task("Install the missing software archives")
NEW_LOCATIONS = (Task("Record the deployment's software"),)
"""These record where the AWS CLI and the bundle are."""
SMALLEST = (
    f"lambdafs_region={REGION}",
    "lambdafs_size=trial",
    "lambdafs_zookeeper_count=1",
    "lambdafs_eks_core_count=1",
    "lambdafs_namenode_deployments=1",
    "lambdafs_client_count=1",
    "lambdafs_connection=bastion",
    f"lambdafs_eks_endpoint_cidrs={OFFICE}",
    QUICK_CHECKPOINTS,
)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    directory = tmp_path_factory.mktemp("stock")
    with running_site("stock", directory) as running:
        yield running


@pytest.fixture(scope="module")
def bundle(site):
    """The directory that docs/bundle.md names, in a home directory of the test."""
    home = site.state_root / "home"
    home.mkdir()
    site.environment["HOME"] = str(home)
    return home / "lambdafs-software"


def test_the_software_of_upstreams_amis_is_exported(site, bundle):
    page = (site.checkout / "docs/bundle.md").read_text(encoding="utf-8")
    (site.checkout / "export.yml").write_text(re.findall(r"```yaml\n(.*?)```", page, re.DOTALL)[0], encoding="utf-8")
    lab = ("-i", "inventory/lab")  # the commands' own -i replaces ANSIBLE_INVENTORY
    site.shell(
        "ansible-playbook -i inventory/lambdafs.aws_ec2.yml site.yml -e @export.yml --tags provision", *lab
    ).succeeded()
    source = replace(site, settings=("@export.yml",), cluster="export")
    source.play(EXPORT, "--limit", DRIVER).failed("--limit")
    assert not bundle.exists()
    site.shell(
        "ansible-playbook -i inventory/lambdafs.aws_ec2.yml playbooks/export_software.yml -e @export.yml", *lab
    ).succeeded()
    source.shell(
        "ansible-playbook playbooks/export_software.yml -e software_export_dir=~/lambdafs-software"
    ).unchanged()
    source.play(EXPORT, "-e", f"software_export_dir='{bundle.with_name(WITH_SPACE)}'").succeeded()
    for directory in (bundle, bundle.with_name(WITH_SPACE)):
        checked = subprocess.check_output(["sha256sum", "-c", "SHA256SUMS"], cwd=directory, text=True)
        assert checked.count(": OK") == len(list(directory.iterdir())) - 1 == 9
    assert source.ssh(site.instance(DRIVER), "sudo find /home /opt /usr -name 'libndbclient*'").split() == [
        "/usr/lib/libndbclient.so"
    ]
    assert source.ssh(site.instance(HOPSFS_DRIVER), "find /var/tmp -maxdepth 1 -name 'lambdafs-*'") == ""
    site.shell(
        "ansible-playbook -i inventory/lambdafs.aws_ec2.yml playbooks/teardown.yml -e @export.yml "
        "-e confirm_teardown=export",
        *lab,
    ).succeeded()
    assert not resource_counts(site.client("ec2"))


def start_bastion(site, subnet, directory):
    """Launch a bastion, and return the ssh config file with its key and its host key."""
    ec2, key, address = site.client("ec2", REGION), site.key, site.address(BASTION)
    ec2.import_key_pair(KeyName="bastion", PublicKeyMaterial=key.with_suffix(".pub").read_bytes())
    image = ec2.describe_images(Filters=[{"Name": "name", "Values": ["ubuntu/*"]}])["Images"][0]["ImageId"]
    (instance,) = ec2.run_instances(
        ImageId=image,
        InstanceType="t3.small",
        MinCount=1,
        MaxCount=1,
        KeyName="bastion",
        SubnetId=subnet,
        PrivateIpAddress=address,
    )["Instances"]
    ec2.get_waiter("instance_running").wait(
        InstanceIds=[instance["InstanceId"]], WaiterConfig={"Delay": 2, "MaxAttempts": 90}
    )
    known_hosts = known_hosts_of(ec2, instance["InstanceId"], address, directory / "known_hosts")
    config = directory / "ssh_config"
    config.write_text(f"Host {address}\n  IdentityFile {key}\n  UserKnownHostsFile {known_hosts}\n", encoding="utf-8")
    return config


@pytest.fixture(scope="module")
def organization(site, tmp_path_factory):
    """Its network with the resources of strangers, the ssh config file of its bastion, and a snapshot of all that."""
    ec2 = site.client("ec2", REGION)
    network = create_network(ec2, site.subnet)
    add_namesake(ec2, site.client("elb", REGION), network, EKS_CLUSTER)
    ec2.create_subnet_cidr_reservation(
        SubnetId=network.subnets[0], Cidr=site.address("41.0/28"), ReservationType="explicit"
    )
    config = start_bastion(site, network.subnets[0], tmp_path_factory.mktemp("bastion"))
    ec2.get_waiter("nat_gateway_available").wait(WaiterConfig={"Delay": 1})
    return network, config, snapshot(site, [REGION], [])


@pytest.fixture(scope="module")
def other_region(site, bundle, organization):
    """The deployment in the other region."""
    site.lab("ndb-packages")
    (network, config, _before), bastion = organization, site.address(BASTION)
    ssh = f"-F {config} -o ControlMaster=auto -o ControlPersist=60s"
    settings = (
        *SMALLEST,
        network.setting,
        f"lambdafs_bastion=ubuntu@{bastion}",
        f"lambdafs_operator_cidrs={bastion}/32",
    )
    with restricted_operator(site.client("iam"), network):
        yield replace(site, settings=settings, environment=site.environment | {"ANSIBLE_SSH_ARGS": ssh})


def test_an_unaccelerated_run_deploys_the_bundle_on_stock_vms_through_a_bastion(site, other_region):
    result = other_region.shell(
        "ansible-playbook site.yml -e lambdafs_region=eu-central-1 -e lambdafs_software=~/lambdafs-software",
        environment={"LAMBDAFS_ACCELERATOR": "off"},
    )
    assert "[SUCCESS]" in result.succeeded().output
    parts = [replace(result, output=part) for part in result.output.split("PLAY [Finish the EKS cluster]")]
    unpacking = [bool(re.search(r"\nincluded: .* i-", part.of_task(INSTALL))) for part in parts]
    assert unpacking == [True, False], "the client is installed while EKS creates its cluster"
    assert result.warnings_without_setting == []
    assert "$REDACTED$" not in result.output.partition("PLAY RECAP")[2]

    driver = site.instance(DRIVER, REGION)
    home, *logins = site.ssh(driver, "bash -lc 'echo $HADOOP_HOME'; sudo journalctl --unit ssh").splitlines()
    assert home == "/opt/hadoop-lambdafs"
    *earlier, own = re.findall(r"Accepted publickey for ubuntu from ([\d.]+)", "\n".join(logins))
    assert (own, set(earlier)) == (
        site.address(GATEWAY),
        {site.address(BASTION), site.instance(HOPSFS_DRIVER, REGION)[1]},
    )


def test_the_rules_admit_the_real_source_of_each_connection(other_region, organization):
    ec2, subnets = other_region.client("ec2", REGION), set(organization[0].subnets)
    cluster = other_region.client("eks", REGION).describe_cluster(name=EKS_CLUSTER)["cluster"]
    balancers = other_region.client("elb", REGION).describe_load_balancers()["LoadBalancerDescriptions"]
    (balancer,) = (one for one in balancers if one["LoadBalancerName"] != "theirs")
    assert (balancer["Scheme"], set(balancer["Subnets"])) == ("internal", subnets)
    vms, nodes = (
        cluster["resourcesVpcConfig"]["securityGroupIds"],
        [cluster["resourcesVpcConfig"]["clusterSecurityGroupId"]],
    )
    bastion, neighbour = other_region.address(BASTION), other_region.address("40.11")
    assert (admits(ec2, vms, 22, bastion), admits(ec2, vms, 22, neighbour)) == (True, False)
    assert (admits(ec2, vms, 2181, neighbour, nodes), admits(ec2, vms, 2181, bastion)) == (True, False)
    assert [reaches_kubernetes(ec2, cluster, one) for one in (OFFICE.removesuffix("/32"), "11.0.0.8")] == [True, False]
    assert not admits(ec2, balancer["SecurityGroups"], 443, other_region.address("250.10"))
    found = ec2.describe_instances(Filters=[{"Name": "tag:Cluster", "Values": [CLUSTER]}])["Reservations"]
    instances = [one for reservation in found for one in reservation["Instances"]]
    assert len(instances) >= 7
    for one in instances:
        assert one["SubnetId"] in subnets and not one.get("PublicIpAddress")
        assert admits(ec2, balancer["SecurityGroups"], 443, one["PrivateIpAddress"])


def test_stock_vms_get_the_old_openssl_from_the_bundle_and_the_option_that_their_java_needs(other_region):
    driver = other_region.instance(HOPSFS_DRIVER, REGION)
    ldd = "ldd /opt/ndb-client-lambdafs/lib/libndbclient.so"
    assert f"{OLD_OPENSSL} => not found" in other_region.ssh(driver, ldd)
    in_login = other_region.ssh(driver, f"bash -lc '{ldd}; printenv JAVA_TOOL_OPTIONS'")
    assert f"{OLD_OPENSSL} => /opt/ndb-client-lambdafs/dependencies/" in in_login
    assert "-XX:-UseContainerSupport" in in_login


def test_the_bundle_at_a_url_changes_nothing(other_region, bundle):
    with serving(bundle, other_region.address(GATEWAY)) as url:
        result = other_region.play("site.yml", "-e", f"lambdafs_software={url}").unchanged(but=NEW_LOCATIONS)
    assert len(result.changed) == 8, "the control node, six VMs and the client"
    assert "[SUCCESS]" in result.output


def test_a_moved_bundle_changes_nothing(other_region, bundle):
    moved = f"lambdafs_software='{bundle.with_name(WITH_SPACE)}'"
    result = other_region.shell("ansible-playbook site.yml", "-e", moved)
    assert result.unchanged(but=NEW_LOCATIONS).warnings_without_setting == []


def test_it_is_scaled_backed_up_stopped_and_started_without_a_change_to_the_network(other_region, bundle):
    given = extra_vars(f"lambdafs_software='{bundle.with_name(WITH_SPACE)}'", SHORT_DRAIN)
    other_region.play("playbooks/scale.yml", *given, "-e", "lambdafs_client_count=2").succeeded()
    other_region.play(BACKUP).succeeded()
    other_region.play("playbooks/stop.yml", *given).succeeded()
    other_region.play("playbooks/start.yml", *given).succeeded()


def test_a_library_that_a_host_cannot_load_does_not_replace_the_working_one(other_region, bundle, tmp_path):
    driver, installed = other_region.instance(DRIVER, REGION), "readlink /opt/ndb-client-lambdafs"
    before, archive = other_region.ssh(driver, installed), tmp_path / "incomplete.tar.gz"
    archive.write_bytes(tarball("ndb-client", {"lib/libndbclient.so": Entry(shared_object(OLD_OPENSSL))}))
    settings = (
        f"lambdafs_software='{bundle.with_name(WITH_SPACE)}'",
        f"driver_vm_ndb_client_archive={archive}",
        f"driver_vm_ndb_client_archive_checksum=sha256:{sha256_of(archive)}",
    )
    other_region.play("site.yml", "--tags", "driver", *extra_vars(*settings)).failed(OLD_OPENSSL)
    assert other_region.ssh(driver, installed) == before


def test_the_teardown_leaves_nothing_of_ours_and_all_of_the_strangers(other_region, organization):
    network, _config, before = organization
    other_region.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()
    after = snapshot(other_region, [REGION], [])
    assert (differences(before, after), after.keys() - before.keys()) == ({}, set())
    reserved = other_region.client("ec2", REGION).get_subnet_cidr_reservations(SubnetId=network.subnets[0])
    assert [one["Cidr"] for one in reserved["SubnetIpv4CidrReservations"]] == [other_region.address("41.0/28")]
