"""The steps of "Replace a dead host" in docs/own_machines.md, for a host of every tier.

The tests of this module share one deployment, and run in the order in which they stand.
"""

from __future__ import annotations

import pytest

from lab.machines import podman
from tests.e2e.harness.result import Task
from tests.e2e.own.long_lived import SPARES, own_deployment, own_machines
from tests.e2e.own.own_machines import HOSTS, Researcher, hdfs, root_entries

__all__ = ["own_deployment", "own_machines"]

pytestmark = pytest.mark.e2e

CONFIRMATION = "ndb_mgmd_confirm_restart=system"
CONFIGURED_ADDRESSES = (
    "shopt -s nullglob; cat /dev/null /etc/systemd/system/*.service /etc/lambdafs-ndb/*.ini /etc/ndb-sql/*.cnf "
    "/etc/lambdafs/ssh/config* /opt/*/etc/hadoop/*.{xml,properties} | tr --complement --squeeze-repeats 0-9. ' '"
)


@pytest.fixture(scope="module")
def user(own_deployment: Researcher) -> Researcher:
    for host in ("node1", "node2"):
        hdfs(own_deployment, host, f"-mkdir /before_{host}")
    return own_deployment.with_spares(*SPARES)


def replace(user: Researcher, **spares: str) -> None:
    """Switch hosts off for good, and list their spares in all of their groups."""
    podman.remove(*map(user.machines.container, spares))
    with user.edited_inventory() as inventory:
        for group in inventory.values():
            group["hosts"] = {spares.get(host, host): variables for host, variables in group["hosts"].items()}
        inventory["all"]["hosts"] |= {spare: {"ansible_host": f"{spare}.example.org"} for spare in spares.values()}


def check_rejected(user: Researcher, dead: str) -> None:
    result = user.shell("ansible-playbook -i inventory/own site.yml")
    result.rejected(f"address {user.machines.addresses[dead]} ", CONFIRMATION)


def namenodes(user: Researcher) -> set[str]:
    """The pods of λFS's NameNodes, and the process of the HopsFS NameNode whose host stays."""
    pods = {pod["metadata"]["uid"] for pod in user.kubectl("get", "pods", "--selector=user-action-pod")["items"]}
    assert pods
    return pods | {user.on("node3", "systemctl show --property InvocationID hopsfs-namenode")}


def check_confirmed(user: Researcher, lambdafs: str, hopsfs: str) -> None:
    """After the confirmed run, these clients find the earlier files and write, and no host knows a dead one."""
    before = namenodes(user)
    user.shell("ansible-playbook -i inventory/own site.yml -e ndb_mgmd_confirm_restart=system").succeeded()
    for client, earlier in ((lambdafs, "/before_node1"), (hopsfs, "/before_node2")):
        hdfs(user, client, f"-mkdir /after_{client}")
        assert root_entries(user, client) >= {earlier, f"/after_{client}"}
    assert not before & namenodes(user)
    running = {one.instance_id for one in podman.containers(user.machines.lab.name)} & {*HOSTS, *SPARES}
    configured = {address for host in running for address in user.on(host, CONFIGURED_ADDRESSES).split()}
    known = {host for host, address in user.machines.addresses.items() if address in configured}
    assert "node3" in known
    assert known <= running


def test_a_backup_of_the_last_replica_works_beside_a_spare_and_a_new_client(user):
    replace(user, node2="node5")
    with user.edited_inventory() as inventory:
        inventory["all"]["hosts"]["node6"] = {"ansible_host": "node6.example.org"}
        inventory["client_hopsfs"]["hosts"]["node6"] = None
    result = user.shell("ansible-playbook -i inventory/own playbooks/backup.yml").succeeded()
    warning = result.of_task(Task("Warn that hosts which are not set up count as down"))
    assert [host for host in SPARES if host in warning] == ["node5", "node6"]
    assert result.changed_hosts.keys().isdisjoint(SPARES)


def test_a_spare_for_a_data_node_zookeeper_and_the_driver_and_a_namenode_of_hopsfs(user):
    """The data node has the lower ID, so its peer is the one that dials."""
    check_rejected(user, "node2")
    check_confirmed(user, "node4", "node6")


def test_spares_for_the_management_server_sql_node_zookeeper_the_driver_of_lambdafs_and_clients(user):
    replace(user, node1="node7", node4="node8", node6="node9")
    user.logged_in("node7", "mv .wskprops .wskprops.old")
    check_rejected(user, "node1")
    check_confirmed(user, "node8", "node9")
    user.shell("ansible-playbook -i inventory/own playbooks/verify.yml").succeeded()
