"""The steps of "A lost control node without a backup" in docs/backup.md. The test removes its deployment."""

from __future__ import annotations

import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import read_record

from tests.e2e.harness.journals import failing
from tests.e2e.own.long_lived import own_deployment, own_machines

__all__ = ["own_deployment", "own_machines"]

pytestmark = pytest.mark.e2e

SECRETS = ("ndb_password", "vm_ssh_key")
SERVERS = ("zookeeper", "ndb_mgmd", "ndb_datanode")


def identity(record, names):
    """The deployment's ID, and each host's address, login, host keys and servers' IDs."""
    hosts = [record.hosts[name] for name in names]
    return record.id, [(one.address, one.user, one.host_keys, [*map(one.indexes.get, SERVERS)]) for one in hosts]


@failing("ndb-datanode")  # one that is stopped with its peer starts again, and waits for it
def test_a_new_control_node_takes_a_backup_and_tears_down(own_deployment):
    user = own_deployment
    lost, record = [(user.state_dir / name).read_bytes() for name in SECRETS], read_record(user.state_dir)
    with user.edited_inventory() as inventory:
        listed = {
            host for group in ("zookeeper", "client_lambdafs", "client_hopsfs") for host in inventory[group]["hosts"]
        }
        (driver,) = inventory["driver_lambdafs"]["hosts"]
    shutil.rmtree(user.state_dir)
    shutil.rmtree(user.home / "lambdafs-backups", ignore_errors=True)
    user.play("playbooks/backup.yml").failed("confirm_lost_state=lambdafs")

    result = user.shell(
        "ansible-playbook -i inventory/own playbooks/restore.yml --tags state -e confirm_lost_state=lambdafs", "-vvv"
    ).succeeded()
    assert result.changed_hosts.keys() == {"localhost"}
    assert lost[0].decode().strip() not in result.output
    assert [(user.state_dir / name).read_bytes() for name in SECRETS] == lost
    assert identity(read_record(user.state_dir), listed) == identity(record, listed)

    user.shell("ansible-playbook -i inventory/own playbooks/backup.yml").succeeded()
    assert len(list(user.home.glob("lambdafs-backups/lambdafs/*/ndb/*"))) == 2
    user.shell("ansible-playbook -i inventory/own playbooks/teardown.yml -e confirm_teardown=lambdafs").succeeded()
    assert [
        host for host in listed if user.on(host, "find / -xdev -path /etc/lambdafs/deployment -o -name mysql.ibd")
    ] == []
    assert "lambdafs lambdafs" not in user.logged_in(driver, "cat .ssh/authorized_keys")
    assert "openwhisk" not in {one["metadata"]["name"] for one in user.kubectl("get", "namespaces")["items"]}
