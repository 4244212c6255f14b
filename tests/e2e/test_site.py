"""A dry run, host keys, and a ZooKeeper ensemble that is scaled out and in.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import ipaddress
import json
import re
import stat
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys import TAG

from tests.e2e.aws.resource_counts import resource_counts
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CHECKOUT, CLUSTER, Site, program
from tests.e2e.services.backups import SMALL
from tests.e2e.services.writers import ENSEMBLE, ZooKeeperWriter

pytestmark = pytest.mark.e2e

VMS = 6
ADDRESS = re.compile(r"(?<![\d.])\d{1,3}(?:\.\d{1,3}){3}(?![\d./])")


@pytest.fixture(scope="module")
def site(databases: Site) -> Site:
    return databases


def ensemble(site: Site, count: int = 3) -> dict[str, Any]:
    """The ensemble's part of the status report, without values that differ from run to run."""
    found = site.report("--skip-tags", "ndb", "-e", f"lambdafs_zookeeper_count={count}")["zookeeper"]
    return {
        "modes": sorted(server["mode"] for server in found["servers"]),
        "names": sorted(server["name"] for server in found["servers"]),
        "quorum": found["quorum"],
        "znodes": {key: found["znodes"][key] for key in ("found", "roots", "missing")},
    }


def servers(site: Site) -> list[str]:
    """host:port of the ensemble's servers."""
    return [f"{site.instance(vm)[1]}:2181" for vm in ENSEMBLE]


def test_the_ensemble_is_healthy(site: Site) -> None:
    found = ensemble(site)
    assert found["modes"] == ["follower", "follower", "leader"]
    assert found["znodes"] == {"found": 10, "roots": 2, "missing": []}


def test_a_dry_run_finds_nothing_to_do(site: Site) -> None:
    site.shell("ansible-playbook site.yml --check --diff").unchanged()


def test_the_inventory_has_no_address_outside_the_lab(site: Site) -> None:
    shown = subprocess.run(
        [program("ansible-inventory"), "--list"],
        cwd=site.checkout,
        env=site.environment,
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    addresses = {ipaddress.ip_address(found) for found in ADDRESS.findall(shown)}
    assert len(addresses) >= len(json.loads(shown)["aws_ec2"]["hosts"]) == VMS
    assert [address for address in addresses if address not in ipaddress.ip_network(site.subnet)] == []


def test_host_keys_are_pinned_by_instance(site: Site) -> None:
    pinned = site.state.joinpath("known_hosts")
    names = {line.split()[0] for line in pinned.read_text(encoding="ascii").splitlines()}
    assert len(names) == VMS
    assert all(name.startswith("i-") for name in names)
    assert stat.S_IMODE(pinned.stat().st_mode) == 0o600


def test_a_forged_host_key_is_rejected(site: Site) -> None:
    """The VM presents a key other than the one from its console output, which is stored in a tag."""
    ec2 = site.client("ec2")
    found = ec2.describe_instances(Filters=[{"Name": "instance-state-name", "Values": ["running"]}])["Reservations"]
    running = [vm for reservation in found for vm in reservation["Instances"]]
    true_keys = {vm["InstanceId"]: tag["Value"] for vm in running for tag in vm["Tags"] if tag["Key"] == TAG}
    assert len(set(true_keys.values())) == VMS

    def pin(keys: Iterable[str]) -> None:
        for instance, key in zip(true_keys, keys, strict=True):
            ec2.create_tags(Resources=[instance], Tags=[{"Key": TAG, "Value": key}])

    first, *others = true_keys.values()
    pin([*others, first])
    try:
        result = site.play("site.yml", "--tags", "verify", "-e", "ansible_ssh_args='-o ControlMaster=no'")
    finally:
        pin(true_keys.values())
    assert "host key" in result.failed().errors.lower()
    assert "unreachable=1" in result.text
    assert re.search(rf"{CLUSTER}\b.*us-east-1.*\$\d", result.cost_report)


def test_the_superuser_password_is_readable_only_by_root_and_never_shown(site: Site) -> None:
    shown = site.play("site.yml", "--tags", "zookeeper", "--diff", "-vvv").succeeded().output
    vm = site.instance("lambdafs-zookeeper-0")
    file = "/etc/zookeeper/super-password"
    password = site.ssh(vm, f"sudo cat {file}").strip()
    assert len(password) >= 20
    assert site.ssh(vm, f"sudo stat -c '%a %U' {file}").strip() == "600 root"
    assert password not in shown
    assert password not in site.ssh(vm, "ps -eww -o args; sudo cat /proc/*/environ | tr '\\0' '\\n'")
    assert password not in site.ssh(vm, "sudo journalctl --no-pager; sudo grep -rsh . /etc/zookeeper/lambdafs /var/log")
    assert site.ssh(vm, "sudo stat -c '%a %U %G' /etc/zookeeper/lambdafs/zoo.cfg").split()[0] == "640"


def test_growing_to_five_and_back_loses_no_acknowledged_write(site: Site, tmp_path: Path) -> None:
    with ZooKeeperWriter(servers(site), tmp_path, "--interval=0.04") as writer:
        site.shell("ansible-playbook site.yml -e lambdafs_zookeeper_count=5").succeeded()
        # The VMs of members stay, whatever the tags
        site.play("site.yml", "--tags", "provision", "-e", "lambdafs_zookeeper_count=3").succeeded()
        assert ensemble(site, 5)["modes"] == ["follower"] * 4 + ["leader"]
        site.play("site.yml").succeeded()
    wait_for(lambda: ensemble(site)["modes"] == ["follower", "follower", "leader"], "the end of the surplus VMs")
    assert writer.count() > 100
    assert writer.lost() == 0


def test_a_shrink_below_the_quorum_is_rejected_before_any_change(site: Site) -> None:
    before = resource_counts(site.client("ec2"))
    site.play("site.yml", "-e", "lambdafs_zookeeper_count=1").failed("confirm_shrink=")
    assert resource_counts(site.client("ec2")) == before


def test_verify_reports_a_missing_znode(site: Site) -> None:
    from kazoo.client import KazooClient

    client = KazooClient(hosts=",".join(servers(site)))
    client.start()
    client.delete("/namenode1/ACK")
    client.stop()
    client.close()
    site.play("site.yml", "--tags", "verify").failed("/namenode1/ACK")
    site.shell("ansible-playbook site.yml --tags zookeeper").succeeded()


def test_an_installed_playbook_without_an_inventory_names_its_own(site: Site, tmp_path: Path) -> None:
    galaxy = program("ansible-galaxy")
    no_settings = tmp_path / "ansible.cfg"
    no_settings.touch()
    environment = site.environment | {"ANSIBLE_COLLECTIONS_PATH": str(tmp_path), "ANSIBLE_CONFIG": str(no_settings)}

    def run(*command: str) -> str:
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    run(galaxy, "collection", "build", str(CHECKOUT), "--output-path", str(tmp_path))
    (tarball,) = tmp_path.glob("*.tar.gz")
    run(galaxy, "collection", "install", "--offline", "--no-deps", str(tarball), "-p", str(tmp_path))
    settings = extra_vars(*SMALL)

    del environment["ANSIBLE_INVENTORY"]
    key = f"lambdafs_ssh_private_key_file={site.key}"
    command = [program("ansible-playbook"), "lambdafs.cluster.site", "--tags", "ndb,verify", *settings, "-e", key]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    found = tmp_path / "ansible_collections/lambdafs/cluster/inventory/lambdafs.aws_ec2.yml"
    assert f"pass -i {found}" in " ".join(done.stdout.split())
