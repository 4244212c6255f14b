"""A move of ZooKeeper and NDB to other hosts. Each time, Ansible runs on the host of the first data node.

Only that host has an `ansible_connection`, which a loop over the data nodes must not carry to the next one.
The tests of this module share their machines, and run in the order in which they stand.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import NamedTuple

import pytest
import yaml

from lab.machines import podman
from tests.e2e.harness.journals import failing
from tests.e2e.own.control_host import researcher_on, with_control_host
from tests.e2e.own.own_machines import INVENTORY, started_machines
from tests.e2e.services.backups import TABLE
from tests.e2e.services.database import sql_command

pytestmark = pytest.mark.e2e


class Hosts(NamedTuple):
    manager: str
    local_data_node: str
    remote_data_node: str


# The machines run Debian 12 and 13 in turn. The newer one can run the tests' Python, whichever it was built on
OLD, NEW = Hosts("node1", "node2", "node3"), Hosts("node6", "node4", "node5")
ROWS = [[f"/{number:04}", str(number * number)] for number in range(1000)]


@pytest.fixture(scope="module")
def user(tmp_path_factory):
    root = tmp_path_factory.mktemp("control")
    first, *others = sorted((*OLD, *NEW))
    with started_machines(root, "control", [first]) as started:
        machines = started
        for name in others:
            is_control_host = name in (OLD.local_data_node, NEW.local_data_node)
            machines = (
                with_control_host(machines, name, root / "home") if is_control_host else machines.with_spare(name)
            )
        yield researcher_on(machines, OLD.local_data_node, root / "home")


def deploy(user, hosts):
    """Returns the researcher on the host of the first data node."""
    variables = {name: {"ansible_host": f"{name}.example.org"} for name in (hosts.remote_data_node, hosts.manager)}
    inventory = {
        "all": {"hosts": {hosts.local_data_node: {"ansible_connection": "local"}, **variables}},
        "zookeeper": {"hosts": {hosts.manager: None}},
        "ndb_mgmd": {"hosts": {hosts.manager: None}},
        "ndb_datanode": {"hosts": dict.fromkeys((hosts.local_data_node, hosts.remote_data_node))},
    }
    (user.checkout / INVENTORY / "hosts.yml").write_text(yaml.safe_dump(inventory, sort_keys=False), encoding="utf-8")
    moved = replace(user, host=hosts.local_data_node)
    moved.shell("ansible-playbook -i inventory/own site.yml").succeeded()
    releases = {f"debian{user.on(name, 'cut -d. -f1 /etc/debian_version').strip()}" for name in hosts}
    assert releases == set(user.machines.systems)
    return moved


def rows(user, hosts):
    statement = f"SELECT path, CAST(inodeids AS CHAR) FROM {TABLE} ORDER BY path"  # noqa: S608
    return json.loads(user.on(hosts.manager, sql_command(statement)))


def test_a_backup_is_taken_and_verified_on_the_host_of_a_data_node(user):
    deploy(user, OLD)
    values = ", ".join(f"('{path}', '{value}')" for path, value in ROWS)
    user.on(OLD.manager, sql_command(f"INSERT INTO {TABLE} (path, inodeids) VALUES {values}"))  # noqa: S608
    assert rows(user, OLD) == ROWS
    user.shell("ansible-playbook -i inventory/own playbooks/backup.yml").succeeded()
    user.play("playbooks/backup.yml --tags verify").succeeded()


@failing("ndb-datanode")  # one that is stopped with its peer starts again, and waits for it
def test_the_teardown_cleans_the_control_node_and_the_other_hosts(user):
    user.shell("ansible-playbook -i inventory/own playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()
    left = "find / -xdev -path /etc/lambdafs/deployment -o -name 'ndb_*_fs' -o -name mysql.ibd; nft list tables"
    assert [user.on(host, left) for host in OLD] == [""] * len(OLD)


def test_other_hosts_get_every_row(user):
    podman.remove(*map(user.machines.container, OLD))
    moved = deploy(user, NEW)
    assert rows(user, NEW) == []
    moved.shell("ansible-playbook -i inventory/own playbooks/restore.yml -e confirm_restore=lambdafs").succeeded()
    assert rows(user, NEW) == ROWS
