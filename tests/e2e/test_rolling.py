"""rolling_restart.yml, renew.yml and upgrade.yml on a deployment under continuous writes."""

from __future__ import annotations

import ssl
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from subprocess import CalledProcessError

import pymysql
import pytest
from pymysql.constants import ER

from tests.e2e.harness import releases
from tests.e2e.harness.journals import failing
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.shell import extra_vars
from tests.e2e.harness.site import CLUSTER, Site
from tests.e2e.services.database import MANAGER, password_file, sql
from tests.e2e.services.writers import ENSEMBLE, Writer, Writers

pytestmark = pytest.mark.e2e

RESTART = "playbooks/rolling_restart.yml"
RENEW = "playbooks/renew.yml"
UPGRADE = "playbooks/upgrade.yml"
UNITS = {
    "lambdafs-zookeeper-0": "zookeeper",
    "lambdafs-zookeeper-1": "zookeeper",
    "lambdafs-zookeeper-2": "zookeeper",
    "ndb-manager-node-0": "ndb-mgmd ndb-sql",
    "ndb-datanode-type1-0": "ndb-datanode",
    "ndb-datanode-type2-1": "ndb-datanode",
}
"""The units that a restart concerns, by VM."""
ZOOKEEPER_DATA = ("/data/zookeeper", "/disk2/zookeeper/logs")
DATA_NODES = [vm for vm, units in UNITS.items() if units == "ndb-datanode"]


@pytest.fixture(scope="module")
def site(databases: Site) -> Site:
    return databases


def processes(site: Site) -> dict[str, list[str]]:
    """The process of each unit."""
    return {
        vm: site.ssh(site.instance(vm), f"systemctl show --property MainPID --value {units}").split()
        for vm, units in UNITS.items()
    }


def not_restarted(before: dict[str, list[str]], after: dict[str, list[str]]) -> set[str]:
    """VMs on which the process was not restarted."""
    return {vm for vm, pids in before.items() if set(pids) & set(after[vm])}


@pytest.fixture
def writers(site: Site, tmp_path: Path) -> Iterator[None]:
    """Clients that write to both databases for the whole test; nothing that was acknowledged is lost in the end."""
    with Writers(site, tmp_path).writing():
        yield


@pytest.mark.usefixtures("writers")
def test_a_restart_that_is_interrupted_continues_with_the_others(site: Site) -> None:
    before = processes(site)
    # The second round: one of the two data nodes was restarted
    assert site.play_until_task(RESTART, 2, 0, task=Task("Restart the data node", "ndb_datanode"))
    halfway = processes(site)
    assert not_restarted(before, halfway) <= {"ndb-datanode-type1-0", "ndb-datanode-type2-1", "ndb-manager-node-0"}
    site.play(RESTART).succeeded()
    after = processes(site)
    assert not_restarted(before, after) == set()
    assert {"lambdafs-zookeeper-0", "lambdafs-zookeeper-1", "lambdafs-zookeeper-2"} < not_restarted(halfway, after)
    assert not_restarted(halfway, after) & {"ndb-datanode-type1-0", "ndb-datanode-type2-1"}


def accepts_password(site: Site, password: str) -> bool:
    """Whether the SQL node accepts this password of the file systems' account."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        pymysql.connect(host=site.instance(MANAGER)[1], user="hops", password=password, ssl=context).close()
    except pymysql.err.OperationalError as error:
        assert error.args[0] == ER.ACCESS_DENIED_ERROR, error
        return False
    return True


@pytest.mark.usefixtures("writers")
def test_both_passwords_are_accepted_until_every_client_has_the_new_one(site: Site) -> None:
    old = password_file(site).read_text(encoding="ascii")
    # The second check comes before the old password is discarded: a module that had started that would finish
    assert site.play_until_task(RENEW, 2, 0, "-e", "renew_now=ndb_password", task=Task("Plan the SQL node"))
    new = password_file(site).read_text(encoding="ascii")
    assert old != new
    assert accepts_password(site, old)
    assert accepts_password(site, new)
    site.shell("ansible-playbook playbooks/renew.yml").succeeded()
    assert password_file(site).read_text(encoding="ascii") == new
    assert (accepts_password(site, old), accepts_password(site, new)) == (False, True)
    site.play(RENEW).unchanged()
    assert password_file(site).read_text(encoding="ascii") == new


@pytest.mark.usefixtures("writers")
def test_the_management_server_alone_is_replaced_while_the_data_nodes_keep_running(site: Site) -> None:
    before, lost = processes(site), site.instance(MANAGER)[0]
    site.client("ec2").terminate_instances(InstanceIds=[lost])
    site.play("site.yml").succeeded()
    assert site.instance(MANAGER)[0] != lost
    assert not_restarted(before, processes(site)) >= UNITS.keys() - {MANAGER}
    assert sql(site, "SELECT node_id FROM ndbinfo.nodes ORDER BY node_id") == [[3], [4]]


def started_data_nodes(site: Site) -> list[list[int]] | None:
    """None if the query fails, as it does while it is sent to a node that has just died."""
    with suppress(CalledProcessError):
        return sql(site, "SELECT node_id FROM ndbinfo.nodes")
    return None


@pytest.mark.usefixtures("writers")
def test_lost_vms_are_replaced_and_get_their_data_back(site: Site) -> None:
    """Also the only management server, whose disk is lost with it. It has to arbitrate the data node's loss first."""
    members = {"ndb-datanode-type2-1", "lambdafs-zookeeper-2"}
    before = {vm: site.instance(vm)[0] for vm in UNITS}
    site.client("ec2").terminate_instances(InstanceIds=[before[vm] for vm in members])
    wait_for(lambda: started_data_nodes(site) == [[3]], "the loss of data node 4")
    site.client("ec2").terminate_instances(InstanceIds=[before[MANAGER]])
    site.play("site.yml").succeeded()
    after = {vm: site.instance(vm)[0] for vm in UNITS}
    assert {vm for vm, instance in before.items() if after[vm] != instance} == {*members, MANAGER}


def lose_data(site: Site, vm: str, unit: str, *paths: str) -> None:
    """Delete a server's data, and have systemd start it again as after a reboot."""
    script = f"systemctl stop {unit}; rm -r {' '.join(paths)}; systemctl start --no-block {unit}"
    site.ssh(site.instance(vm), f"sudo sh -ec '{script}'")


@pytest.mark.usefixtures("writers")
@failing("zookeeper", "ndb-datanode", "ndb-mgmd", "ndb-sql")
def test_a_host_of_each_tier_gets_its_lost_data_back(site: Site) -> None:
    lose_data(site, ENSEMBLE[1], "zookeeper", *ZOOKEEPER_DATA)
    lose_data(site, DATA_NODES[0], "ndb-datanode", "/data/ndb/ndb_3*")
    lose_data(site, MANAGER, "ndb-sql", "/var/lib/ndb-sql/data/*")
    lose_data(site, MANAGER, "ndb-mgmd", "/var/lib/lambdafs-ndb-mgmd")
    site.play("site.yml").succeeded()
    assert site.ssh(site.instance(DATA_NODES[0]), "cat /var/lib/lambdafs/ndb-data-nodes.json") == "[3, 4]\n"
    assert sql(site, "SELECT node_id FROM ndbinfo.nodes ORDER BY node_id") == [[3], [4]]


@failing("zookeeper")
def test_a_new_ensemble_starts_only_by_the_recipe_if_most_members_have_lost_their_data(site: Site) -> None:
    remaining, *lost = ENSEMBLE
    for vm in lost:
        lose_data(site, vm, "zookeeper", *ZOOKEEPER_DATA)
    renamed = [f"{directory}/version-2" for directory in ZOOKEEPER_DATA]
    site.play("site.yml").rejected(*ENSEMBLE, "systemctl stop zookeeper", *renamed)
    recipe = ["systemctl stop zookeeper", *(f"mv {path} {path}.old" for path in renamed)]
    site.ssh(site.instance(remaining), " && ".join(f"sudo {command}" for command in recipe))
    site.play("site.yml").succeeded()


@pytest.mark.usefixtures("writers")
def test_a_data_node_gets_another_address_with_a_confirmation(site: Site) -> None:
    site.client("ec2").terminate_instances(InstanceIds=[site.instance("ndb-datanode-type2-1")[0]])
    old, new = site.address("4.11"), site.address("4.12")
    site.settings = tuple(setting.replace(old, new) for setting in site.settings)
    site.play("site.yml").failed(old, "lambdafs_ndb_datanode_private_ips", "ndb_mgmd_confirm_restart=system")
    site.play("site.yml", "-e", "ndb_mgmd_confirm_restart=system").succeeded()
    assert site.instance("ndb-datanode-type2-1")[1] == new
    assert sql(site, "SELECT node_id FROM ndbinfo.nodes ORDER BY node_id") == [[3], [4]]


def test_no_row_is_lost_when_a_dead_management_server_gets_another_address(site: Site, tmp_path: Path) -> None:
    """The writer needs an SQL node that outlives that server."""
    site.play("site.yml", "-e", "lambdafs_ndb_sql_count=1").succeeded()
    confirmation = ("-e", "ndb_mgmd_confirm_restart=system")
    with Writer(site, tmp_path, vm="ndb-sql-node-0") as writer:
        site.client("ec2").terminate_instances(InstanceIds=[site.instance(MANAGER)[0]])
        site.settings = (*site.settings, f"lambdafs_ndb_mgmd_private_ips={site.address('6.228')}")
        writer.await_more(25)
        redirected = Task("Check that the data node can be stopped without a loss")
        assert site.play_until_task("site.yml", 1, 0, *confirmation, task=redirected)
        writer.await_more(25)
        site.play("site.yml", *confirmation).succeeded()
        writer.await_more(25)
    assert writer.lost() == 0
    for vm in DATA_NODES:
        left = site.ssh(site.instance(vm), "ip rule; ip route show table all; systemctl list-units --all")
        assert "10003" not in left
        assert "ndb-redirect" not in left
    site.play("site.yml", "-e", "lambdafs_ndb_sql_count=0").succeeded()
    site.play("playbooks/verify.yml").succeeded()  # it also removes the SQL node's host key from the state


def homes(site: Site) -> dict[str, str]:
    """The directories below /opt from which each VM's processes run."""
    command = "sudo grep -haoE '/opt/[a-z][^/]+' /proc/[0-9]*/cmdline | sort -u"
    return {vm: " ".join(site.ssh(site.instance(vm), command).split()) for vm in UNITS}


@pytest.mark.usefixtures("writers")
def test_an_upgrade_that_is_interrupted_twice_is_finished_by_the_next_run(site: Site, tmp_path: Path) -> None:
    backups = site.state_root / "backups" / CLUSTER
    older = ("ndb_common_archive=/mysql-cluster-8.0.30-linux-x86_64.tar.gz", f"ndb_common_archive_checksum={'0' * 64}")
    site.shell("ansible-playbook playbooks/upgrade.yml --tags ndb", *extra_vars(*older)).rejected("8.0.30", "downgrade")
    assert not backups.exists()

    present = Path(site.environment["LAMBDAFS_LAB_NDB_ARCHIVE"])
    zookeeper, ndb = releases.zookeeper(tmp_path), releases.ndb(tmp_path, present)
    wanted = {vm: ndb.home if "ndb" in units else zookeeper.home for vm, units in UNITS.items()}
    given = extra_vars(*zookeeper.settings, *ndb.settings)
    before = processes(site)
    site.play("site.yml", *given).rejected(ndb.home, "upgrade.yml")
    assert processes(site) == before
    # Each time the second server of a tier is about to change
    assert site.play_until_task(UPGRADE, 2, 0, *given, task=Task("Restart the selected ZooKeeper server"))
    assert len(set(homes(site).values())) > 2
    assert site.play_until_task(UPGRADE, 2, 0, *given, task=Task("Restart the data node", "ndb_datanode"))
    (backup,) = backups.glob("2*")
    site.play(UPGRADE, *given).succeeded()
    assert list(backups.glob("2*")) == [backup], "the upgrade is resumed without another backup"
    assert homes(site) == {vm: f"/opt/{home}" for vm, home in wanted.items()}
    after = processes(site)

    site.play(UPGRADE, *given).unchanged()
    assert processes(site) == after
    assert list(backups.glob("2*")) == [backup]
