"""A deployment that an earlier release has created on own machines is taken over."""

from __future__ import annotations

import shutil
from dataclasses import replace

import pytest

from tests.e2e.harness import releases
from tests.e2e.harness.journals import failing
from tests.e2e.own.long_lived import SYSTEMS, own_machines
from tests.e2e.own.own_machines import HOSTS, INVENTORY, hdfs, researcher, root_entries
from tests.e2e.own.sockets import CLUSTER_PORTS, WEB_PORTS, check_bound_narrowly
from tests.e2e.own.stranger import Stranger
from tests.e2e.services.database import HOPSFS_DATABASE

__all__ = ["own_machines"]

pytestmark = pytest.mark.e2e

WITHOUT_FIREWALL = "164135a8"
"""Release 0.9.0."""
DRIVERS = ("node1", "node2")


def released(user, commit, directory):
    """The researcher with a checkout of that release, and the same inventory."""
    with user.edited_inventory() as inventory:  # their example has this setting
        inventory["all"]["vars"]["lambdafs_hopsfs_database"] = HOPSFS_DATABASE
    checkout = releases.extract_release(commit, directory)
    shutil.copytree(
        user.checkout / INVENTORY, checkout / INVENTORY, dirs_exist_ok=True, ignore=lambda *_: ["00-groups.yml"]
    )
    return replace(user, checkout=checkout, environment=releases.release_environment(checkout, user.environment))


def take_over(user, stranger):
    user.shell("ansible-playbook -i inventory/own site.yml").succeeded()
    check_bound_narrowly(user, CLUSTER_PORTS, WEB_PORTS)
    assert stranger.served() == set()


def test_a_takeover_without_a_firewall_names_a_connected_stranger_and_then_serves_none(tmp_path):
    with researcher(tmp_path, SYSTEMS) as user:
        earlier, stranger = released(user, WITHOUT_FIREWALL, tmp_path / "released"), Stranger.start(user)
        variables = earlier.checkout / INVENTORY / "host_vars"
        variables.mkdir()
        for host in HOSTS:  # that release does not support a template here
            (variables / f"{host}.yml").write_text(f"ansible_host: {host}.example.org\n", encoding="ascii")
        earlier.play("site.yml").succeeded()
        assert {port for _host, port in stranger.served()} == CLUSTER_PORTS | WEB_PORTS
        with stranger.connected("node2", 8020):
            result = user.play("site.yml").failed(stranger.address, "node2", "lambdafs_operator_cidrs")
        assert result.changed_hosts.keys() <= {"localhost"}
        take_over(user, stranger)


def test_a_takeover_of_the_last_release_keeps_both_file_systems(own_machines, tmp_path):
    user = own_machines
    released(user, releases.LAST, tmp_path / "released").play("site.yml").succeeded()
    for driver in DRIVERS:
        hdfs(user, driver, f"-mkdir /of_{driver}")
    stranger = Stranger.start(user)
    # The shell of 0.10.0's unit ends before its children. In a container, systemd may miss their end, and time out
    with failing("lambdafs-firewall"):
        take_over(user, stranger)
    for driver in DRIVERS:
        hdfs(user, driver, f"-mkdir /of_{driver}/new")
        assert {path for path in root_entries(user, driver) if path.startswith("/of_")} == {f"/of_{driver}"}
    user.play("site.yml").unchanged()
