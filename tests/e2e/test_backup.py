"""Backups on a bad day, in S3, and into other deployments.

The tests of this module share one lab and run in the order in which they stand.
"""

from __future__ import annotations

import re
import shutil
import subprocess
import time
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.drill_marks import mark_of

from tests.e2e.harness.faults import killed, outage, play_with_fault, unreachable
from tests.e2e.harness.lab_under_test import wait_for
from tests.e2e.harness.result import Task
from tests.e2e.harness.site import CLUSTER, QUICK_CHECKPOINTS, Site
from tests.e2e.services.backups import BACKUP, CONFIRMED, DATA_NODES, RESTORE, SMALL, TABLE, in_s3, insert, rows, stored
from tests.e2e.services.database import DATABASE, password_file, sql
from tests.e2e.services.writers import Writer

pytestmark = pytest.mark.e2e

ROWS = 900
INODES = f"{DATABASE}.hdfs_inodes"
STORING = Task("Store each data node's part")
LOST_SERVER = "lambdafs-zookeeper-0"


@pytest.fixture(scope="module")
def site(deployed) -> Site:
    site = deployed(*SMALL)
    site.client("s3").create_bucket(Bucket="backups")
    sql(site, f"TRUNCATE {TABLE}")
    insert(site, "first", ROWS)
    return site


def leftovers(site: Site) -> str:
    command = "sudo find /data/ndb/BACKUP /var/lib/lambdafs '(' -name 'BACKUP-*' -o -name 'ndb-backup-*' ')' -print"
    return "".join(site.ssh(site.instance(vm), command) for vm in DATA_NODES)


def test_the_next_backup_cleans_up_after_a_killed_run_and_a_drill(site: Site) -> None:
    play_with_fault(site, STORING, killed, BACKUP)
    assert stored(site) == []
    assert "ndb-backup-" in leftovers(site)
    for name in (mark_of(f"drill_{DATABASE}"), f"drill_{DATABASE}"):
        sql(site, f"CREATE DATABASE {name}")
    sql(site, f"CREATE TABLE drill_{DATABASE}.t (id INT PRIMARY KEY) ENGINE=NDB")
    site.ssh(site.instance(DATA_NODES[1]), "sudo mkdir -p /data/ndb/BACKUP/restore/BACKUP-1")
    output = site.play(BACKUP, "-vvv").succeeded().output
    transfers = [line for line in output.splitlines() if "SSH: EXEC sftp" in line]
    assert len(transfers) >= len(DATA_NODES)
    assert all("StrictHostKeyChecking=yes" in line and "HostKeyAlias=i-" in line for line in transfers)
    assert (leftovers(site), sql(site, "SHOW DATABASES LIKE '%drill%'")) == ("", [])
    assert "drill_" not in (stored(site)[0] / "manifest.json").read_text(encoding="ascii")
    subprocess.run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], cwd=stored(site)[0], check=True)


def test_the_new_backup_stays_under_its_own_cluster_and_survives_a_lost_connection(site: Site) -> None:
    began, (earlier,) = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), stored(site)
    site.environment["TZ"] = "Asia/Tokyo"
    given = ("-e", "backup_keep=1", "-e", "backup_cluster=prod")
    result = play_with_fault(site, STORING, lambda _pid: outage(site, DATA_NODES[0]), BACKUP, *given).succeeded()
    assert re.search(rf"{DATA_NODES[0]}: .*reconnect", result.output)
    (kept,) = stored(site)
    assert earlier.name < began < kept.name <= time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    assert [path.name for path in kept.parents[1].iterdir()] == [CLUSTER]


def test_no_backup_is_kept_without_the_part_of_a_started_data_node(site: Site) -> None:
    before = stored(site, "*")
    site.play(BACKUP, "--limit", f"localhost,all,!{DATA_NODES[1]}").failed(DATA_NODES[1])
    with unreachable(site, DATA_NODES[1]):
        site.play(BACKUP).failed("data node 4")
    assert stored(site, "*") == before


def test_a_shell_that_corrupts_the_transfer_is_quoted(site: Site) -> None:
    before, vm = stored(site, "*"), site.instance(DATA_NODES[0])
    site.ssh(vm, "sed -i '1i echo Welcome aboard' .bashrc")
    result = site.play(BACKUP)
    site.ssh(vm, "sed -i 1d .bashrc")
    result.failed(DATA_NODES[0], "Welcome aboard")
    assert stored(site, "*") == before


def test_without_the_secrets_no_backup_is_written_or_removed(site: Site) -> None:
    before, password = stored(site, "*"), password_file(site)
    hidden = password.rename(site.state_root / "password")
    site.play(BACKUP, "-e", "backup_keep=1").failed(password.name, "--tags state")
    assert stored(site, "*") == before
    site.play(RESTORE, "--tags", "state").succeeded()
    assert password.read_bytes() == hidden.read_bytes()


def test_a_restore_that_needs_confirmation_or_would_drop_a_view_changes_nothing(site: Site) -> None:
    unconfirmed = site.play(RESTORE).rejected(f"({TABLE})", f"confirm_restore={CLUSTER}", stored(site)[-1].name)
    assert f"{ROWS} rows" in unconfirmed.text
    sql(site, f"CREATE VIEW {DATABASE}.mine AS SELECT 1")
    site.play(RESTORE, *CONFIRMED, "-e", "lambdafs_hopsfs_database=other").rejected("lambdafs_hopsfs_database=other")
    fewer = site.play(RESTORE, *CONFIRMED, "-e", "lambdafs_namenode_deployments=1")
    fewer.failed(f"{DATABASE}.mine", "lambdafs_namenode_deployments")
    sql(site, f"DROP VIEW {DATABASE}.mine")
    assert site.play(RESTORE, "--check", *CONFIRMED).succeeded().changed["localhost"] > 0
    assert (rows(site), stored(site, "before*")) == (ROWS, [])


def test_after_a_data_loss_the_good_backup_stays_and_restores_without_the_passphrase(site: Site) -> None:
    (good,) = stored(site)
    sql(site, f"TRUNCATE {TABLE}")
    site.play(BACKUP, "-e", "backup_keep=1").failed(" 0 rows", f" {ROWS} ", f"backup_name={good.name}")
    assert "COLLAPSE" in site.shell("ansible-playbook playbooks/backup.yml --tags list").succeeded().text
    site.play(RESTORE).rejected("backup_name=", stored(site)[-1].name, good.name)

    passphrase = password_file(site).with_name("backup_passphrase")
    hidden = passphrase.rename(site.state_root / "passphrase")
    more = ("-e", "lambdafs_namenode_deployments=3")
    site.play("site.yml", "--tags", "namenodes", *more).succeeded()
    restored = site.play(RESTORE, "-e", f"backup_name={good.name}", *more).succeeded()
    assert "backup_passphrase" in restored.of_task(Task("Report that the secrets are skipped"))
    assert (rows(site), sql(site, f"SELECT COUNT(*) FROM {DATABASE}.write_acks_deployment2")) == (ROWS, [[0]])  # noqa: S608
    site.settings += (more[1],)
    hidden.rename(passphrase)


def test_one_data_node_and_a_quorum_suffice(site: Site) -> None:
    ec2, ids = site.client("ec2"), [site.instance(vm)[0] for vm in (DATA_NODES[0], LOST_SERVER)]
    ec2.stop_instances(InstanceIds=ids)
    ec2.get_waiter("instance_stopped").wait(InstanceIds=ids, WaiterConfig={"Delay": 2, "MaxAttempts": 150})
    wait_for(lambda: sql(site, "SELECT node_id FROM ndbinfo.nodes") == [[4]], "the loss of data node 3")
    assert "data node 3" in site.play(BACKUP).succeeded().text
    assert [path.name for path in (stored(site)[-1] / "ndb").iterdir()] == ["4"]
    site.play("playbooks/start.yml").succeeded()
    sql(site, f"DROP DATABASE {DATABASE}")
    site.play(RESTORE, "--skip-tags", "state").succeeded()
    assert rows(site) == ROWS


def inodes(site: Site) -> list[list[object]]:
    return sql(site, f"SELECT id, name, client_name FROM {INODES} ORDER BY id")  # noqa: S608


@pytest.fixture(scope="module")
def files(site: Site) -> list[list[object]]:
    """Inodes of which some are open, with non-ASCII names and gaps from deleted rows."""
    columns = "partition_id, parent_id, name, id, client_name, quota_enabled, is_dir, under_construction"
    numbers = "WITH RECURSIVE n(i) AS (SELECT 101 UNION ALL SELECT i + 1 FROM n WHERE i < 1100)"
    values = "MOD(i, 37), MOD(i, 37), CONCAT('café-', i), i, IF(MOD(i, 3), NULL, CONCAT('client-', i)), 0, 0, 0"
    sql(site, f"INSERT INTO {INODES} ({columns}) {numbers} SELECT {values} FROM n")  # noqa: S608
    sql(site, f"DELETE FROM {INODES} WHERE MOD(id, 11) = 0")  # noqa: S608
    return inodes(site)


@pytest.mark.usefixtures("files")
def test_with_s3_the_data_nodes_transfer_the_rows(site: Site) -> None:
    site.lab("calls", "--reset")
    outputs = [in_s3(site, "of/mine", BACKUP, "-e", "backup_keep=1", "-vvv").succeeded().output for _ in range(2)]
    s3 = site.client("s3")
    keys = [entry["Key"] for entry in s3.list_objects_v2(Bucket="backups", Prefix="of/mine")["Contents"]]
    assert len({key.split("/")[3] for key in keys}) == 1
    addresses = {site.instance(vm)[1] for vm in DATA_NODES}
    assert peers_of_rows(site) == addresses
    assert {s3.head_object(Bucket="backups", Key=key)["ServerSideEncryption"] for key in keys} == {"AES256"}
    assert not any("X-Amz-Signature" in output for output in outputs)
    in_s3(site, "of/mine", RESTORE, "--tags", "drill").succeeded()


@pytest.fixture(scope="module")
def grown(site: Site) -> Site:
    # Moving a table to new nodes waits for several checkpoints
    return replace(site, settings=(*site.settings, "lambdafs_ndb_datanode_count=4", QUICK_CHECKPOINTS))


def test_an_interrupted_scale_out_under_load_loses_no_acknowledged_row(grown: Site, tmp_path: Path) -> None:
    with Writer(grown, tmp_path) as writer:
        assert grown.play_until_task("site.yml", 1, 2, task=Task("Start the new data node"))
        grown.shell(
            "ansible-playbook site.yml -e lambdafs_ndb_datanode_count=8", "-e", "lambdafs_ndb_datanode_count=4"
        ).succeeded()
    assert writer.count() > 100
    assert writer.lost() == 0
    assert [len(nodes) for nodes in grown.report()["ndb"]["node_groups"].values()] == [2, 2]
    unmoved = (
        "SELECT fq_name FROM ndbinfo.memory_per_fragment WHERE type = 'User table' "
        "AND fq_name LIKE 'vanilla_hopsfs/def/%' GROUP BY fq_name HAVING COUNT(DISTINCT node_id) < 4"
    )
    assert sql(grown, unmoved) == []
    grown.play("site.yml", "--tags", "ndb").unchanged()


def test_fewer_data_nodes_and_other_replicas_are_rejected(site: Site, grown: Site) -> None:
    site.play("site.yml", "-e", f"confirm_shrink={CLUSTER}").rejected("4 ndb_datanode", " 2")
    grown.play("site.yml", "-e", "lambdafs_ndb_replicas=4").rejected("replicas")


def test_a_backup_restores_after_the_cluster_grew(grown: Site, files: list[list[object]]) -> None:
    sql(grown, f"DELETE FROM {INODES} WHERE id < 200")  # noqa: S608
    in_s3(grown, "of/mine", RESTORE, *CONFIRMED, "-e", "backup_before_restore=false").succeeded()
    assert (rows(grown), inodes(grown)) == (ROWS, files)


def test_a_new_control_node_restores_into_a_new_deployment(site: Site, files: list[list[object]]) -> None:
    password = password_file(site).read_bytes()
    passphrase = (site.state / "backup_passphrase").read_text(encoding="ascii").strip()
    site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()
    shutil.rmtree(site.state)
    site.environment["LAMBDAFS_BACKUP_PASSPHRASE"] = passphrase
    in_s3(site, "of/mine", RESTORE, "--tags", "state").succeeded()
    assert password_file(site).read_bytes() == password
    site.settings += ("lambdafs_zookeeper_count=1", QUICK_CHECKPOINTS)
    site.play("site.yml").succeeded()
    site.lab("calls", "--reset")
    assert "X-Amz-Signature" not in in_s3(site, "of/mine", RESTORE, *CONFIRMED, "-vvv").succeeded().output
    assert (rows(site), inodes(site)) == (ROWS, files)
    assert peers_of_rows(site) == {site.instance(vm)[1] for vm in DATA_NODES}


def peers_of_rows(site: Site) -> set[str]:
    """The addresses that have read or written a part in S3."""
    return {entry["peer"] for entry in site.requests() if "/ndb/" in entry["action"]}
