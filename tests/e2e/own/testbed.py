"""Fixtures for four machines that have an owner and a colleague, and for a deployment with planted secrets."""

from __future__ import annotations

from functools import partial

import pytest

from lab.own_machines import HOME, USER
from tests.e2e.harness.leaks import SUPER_USER_FILE, Recording
from tests.e2e.harness.planted_secrets import plant_references
from tests.e2e.own.own_machines import HOSTS, INVENTORY, researcher
from tests.e2e.own.snapshots import differences, snapshot
from tests.e2e.own.stranger import Stranger

TEARDOWN = "playbooks/teardown.yml -e confirm_teardown=lambdafs"
FIREWALL_LEFTOVERS = "nft list tables | grep lambdafs; find /etc -name 'lambdafs-firewall*' -o -name firewall.nft"
# The drivers run Debian 12: in a container, Debian 13's systemd cannot give a benchmark's leader its own /home
SYSTEMS = ("debian12", "debian12", "debian13", "debian13")
# A colleague in the user's primary group, with a local home, sudo, and the same SSH key
ADD_BOB = f"""set -e
useradd --create-home --gid researchers --shell /bin/bash bob
echo 'bob ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/bob
runuser --user {USER} -- cat {HOME}/.ssh/authorized_keys |
    runuser --login bob -c 'mkdir .ssh; cat > .ssh/authorized_keys'
"""
# What belongs to the owner of node1: a parent directory, MariaDB's process and units, and the default Java
OF_THE_OWNER = (
    "stat -c '%U:%G %a' /scratch; systemctl show -p MainPID -p LoadState mariadb mysql; mariadb -Ne 'SELECT @@port'; "
    "readlink -f /usr/bin/java"
)


@pytest.fixture(scope="module")
def fresh(tmp_path_factory):
    """The researcher before the first run."""
    with researcher(tmp_path_factory.mktemp("own"), SYSTEMS) as user:
        _add_obstacles(user)
        yield user


def _add_obstacles(user):
    with user.edited_inventory() as inventory:
        inventory["all"]["hosts"]["unrelated"] = {"ansible_host": "127.0.0.1", "ansible_port": 9}
        inventory["all"]["vars"] |= {"ndb_sql_data_dir": "/scratch/sql", "ansible_become_user": "root"}
    (user.checkout / "group_vars/all/settings.yml").write_text("lambdafs_stop_after: 8h\n", encoding="ascii")  # AWS's
    for host in HOSTS:
        user.on(host, ADD_BOB)
    user.on("node1", "install -d -m 1777 /scratch")
    user.on("node3", "mkdir -p /data/ndb")
    user.logged_in("node1", "echo 'ServerAliveInterval 30' > .ssh/config")


@pytest.fixture(scope="module", autouse=True)
def recording(fresh):
    plant_references(fresh.checkout / INVENTORY)
    return Recording.start(fresh.home.with_name("recording"), fresh.environment)


@pytest.fixture(scope="module", autouse=True)
def before(fresh):
    return {host: snapshot(partial(fresh.on, host)) for host in HOSTS}


@pytest.fixture(scope="module", autouse=True)
def owners_view(fresh):
    return view_of_the_owner(fresh)


@pytest.fixture(scope="module")
def first_run(fresh):
    return fresh.shell("ansible-playbook -i inventory/own site.yml").succeeded()


@pytest.fixture(scope="module")
def user(fresh, first_run, recording):
    """The researcher after the first run."""
    recording.add_generated(fresh.state_dir, fresh.on("node1", f"cat {SUPER_USER_FILE}"))
    return fresh


@pytest.fixture(scope="module")
def stranger(fresh):
    return Stranger.start(fresh)


def view_of_the_owner(user):
    """With the options of the user's own SSH to a client."""
    return user.on("node1", OF_THE_OWNER) + user.logged_in("node1", f"ssh -G {user.machines.addresses['node4']}")


def changes(user, since, allowed=()):
    """By host, for those that have any."""
    found = {host: differences(since[host], partial(user.on, host), allowed) for host in since}
    return {host: changed for host, changed in found.items() if changed}


def password_readers(user, host):
    command = "cat /opt/hadoop-*fs/etc/hadoop/ndb-config.properties >/dev/null"
    return user.on(
        host, f"for one in {USER} bob; do if runuser --user $one -- {command}; then echo $one; fi; done"
    ).split()
