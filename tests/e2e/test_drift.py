"""Omitted settings are remembered, and manual changes in AWS are repaired or reported.

The tests of this module share one lab with one VM, and run in file order.
"""

from __future__ import annotations

import json
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.aws.scaling import CLIENTS, identities, running
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Result, Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CLUSTER, ONLY_ZOOKEEPER, Site, running_site

pytestmark = pytest.mark.e2e

SERVER = "lambdafs-zookeeper-0"
SIZING = (*ONLY_ZOOKEEPER, "lambdafs_size=trial", "lambdafs_zookeeper_count=1", "lambdafs_driver_lambdafs_count=0")


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """Only the first run is given the sizing."""
    with running_site("drift", tmp_path_factory.mktemp("drift"), "lambdafs_nat_gateway=false") as running:
        # Two zones, like every deployment that is older than the sizing tags
        provision(running, *SIZING, "lambdafs_single_zone=false").succeeded()
        yield running


def provision(site: Site, *settings: str, tags: str = "provision") -> Result:
    return site.play("site.yml", "--tags", tags, *extra_vars(*settings))


def group(site: Site) -> dict[str, Any]:
    filters = [{"Name": "tag:Cluster", "Values": [CLUSTER]}]
    (found,) = site.client("ec2").describe_security_groups(Filters=filters)["SecurityGroups"]
    return dict(found)


def ssh_sources(site: Site) -> set[str]:
    rules = [rule for rule in group(site)["IpPermissions"] if rule.get("FromPort") == 22]
    return {source["CidrIp"] for rule in rules for source in rule["IpRanges"]}


def rule(port: int, cidr: str, description: str = "") -> list[dict[str, Any]]:
    ranges = [{"CidrIp": cidr, **({"Description": description} if description else {})}]
    return [{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "IpRanges": ranges}]


def root_volume(site: Site) -> dict[str, Any]:
    filters = [{"Name": "attachment.instance-id", "Values": [site.instance(SERVER)[0]]}]
    (found,) = site.client("ec2").describe_volumes(Filters=filters)["Volumes"]
    return dict(found)


def test_a_run_without_the_sizing_changes_nothing(site: Site) -> None:
    provision(site).unchanged()


def test_a_deployment_without_recorded_sizing_is_adopted_unchanged(site: Site) -> None:
    before = group(site)
    tags = [tag for tag in before["Tags"] if tag["Key"].startswith("Sizing:")]
    site.client("ec2").delete_tags(Resources=[before["GroupId"]], Tags=tags)
    assert sum(provision(site).succeeded().changed.values()) == 1
    assert len(running(site)) == 1
    recorded = {tag["Key"]: tag["Value"] for tag in group(site)["Tags"]}
    assert recorded["Sizing:deployment"].startswith("size=trial eks=false ")
    assert recorded["Sizing:zookeeper"].startswith("count=1 instance_type=t3.small ")


def test_an_edited_tag_is_repaired_and_a_foreign_rule_is_reported(site: Site) -> None:
    ec2, before = site.client("ec2"), identities(running(site))
    server = site.instance(SERVER)[0]
    ec2.create_tags(Resources=[server], Tags=[{"Key": "Cluster", "Value": "finance"}])
    ec2.authorize_security_group_ingress(GroupId=group(site)["GroupId"], IpPermissions=rule(8080, "198.51.100.0/24"))
    result = provision(site).succeeded()
    assert re.search(rf"{SERVER}\b.*{server}.*Cluster.*finance", result.text)
    assert re.search(r"8080\D+198\.51\.100\.0/24", result.text)
    assert identities(running(site, Cluster=CLUSTER)) == identities(running(site)) == before
    assert 8080 not in [one.get("FromPort") for one in group(site)["IpPermissions"]]


def test_status_admits_a_new_address_and_removes_an_expired_one(site: Site) -> None:
    ec2, own = site.client("ec2"), ssh_sources(site)
    address = {"GroupId": group(site)["GroupId"]}
    ec2.revoke_security_group_ingress(**address, IpPermissions=rule(22, *own))
    old = rule(22, "198.51.100.7/32", "SSH from the operator, last used 2020-01-01")
    ec2.authorize_security_group_ingress(**address, IpPermissions=old)
    site.play("playbooks/status.yml", "--skip-tags", "zookeeper").succeeded()
    assert ssh_sources(site) == own


def test_a_volume_grows_and_does_not_shrink(site: Site) -> None:
    size = root_volume(site)["Size"]
    faster = "lambdafs_root_volume_iops=4000", "lambdafs_root_volume_throughput=500"
    settings = " ".join((f"lambdafs_zookeeper_root_volume_gib={size + 8}", *faster))
    result = provision(site, settings, tags="compute").succeeded()
    volume = root_volume(site)
    assert (volume["Size"], volume["Iops"], volume["Throughput"]) == (size + 8, 4000, 500)
    # The lab's VMs are containers; test_file_system_growth.py grows a file system
    assert "[WARNING]" in result.of_task(Task("Grow the file systems"))
    assert {"Key": "FileSystemGrowth", "Value": "done"} in volume["Tags"]
    smaller = provision(site, f"lambdafs_zookeeper_root_volume_gib={size}", tags="compute")
    smaller.rejected("lambdafs_zookeeper_root_volume_gib", f"{size + 8} GiB")


def test_another_instance_type_needs_a_confirmation_and_no_termination(site: Site) -> None:
    result = provision(site, "lambdafs_zookeeper_instance_type=m5.large", tags="compute").succeeded()
    assert "confirm_resize=" in result.text
    assert not re.search(r"\bterminate\b", result.text)
    assert [one["InstanceType"] for one in running(site)] == ["t3.small"]


def test_a_colleague_is_admitted_adds_a_client_and_revokes_the_first_operator(site: Site, tmp_path: Path) -> None:
    theirs = tmp_path / "colleague"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", theirs], check=True)
    first, second = (Path(f"{key}.pub").read_text(encoding="utf-8") for key in (site.key, theirs))
    both, only_second = (json.dumps({"lambdafs_operator_keys": keys}) for keys in ([first, second], [second]))
    colleague = f"lambdafs_ssh_private_key_file={theirs}"

    def admitted(key: Path) -> list[bool]:
        options = ["IdentitiesOnly=yes", "BatchMode=yes", f"UserKnownHostsFile={site.state}/known_hosts"]
        ssh = ["ssh", "-F", "none", "-i", str(key), *(f"-o{option}" for option in options)]
        logins = (
            [*ssh, f"-oHostKeyAlias={one['InstanceId']}", f"ubuntu@{one['PrivateIpAddress']}", "true"]
            for one in running(site)
        )
        return [subprocess.run(login, capture_output=True, check=False).returncode == 0 for login in logins]

    def versions() -> list[int]:
        return [one["LatestVersionNumber"] for one in site.client("ec2").describe_launch_templates()["LaunchTemplates"]]

    provision(site, both).succeeded()
    before = versions()
    provision(site, both, colleague, "lambdafs_client_count=1").succeeded()
    assert (versions(), len(running(site, Component=CLIENTS))) == (before, 1)
    wait_for(lambda: admitted(site.key) == admitted(theirs) == [True, True], "both keys on both VMs")
    provision(site, only_second, colleague).rejected("lambdafs_key_name")
    provision(site, only_second, colleague, "lambdafs_key_name=colleague").succeeded()
    assert (admitted(site.key), admitted(theirs)) == ([False, False], [True, True])
