"""Shared helpers of the backup and restore tests."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from tests.e2e.harness.advice import printed_commands
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import CLUSTER, Site
from tests.e2e.services.database import DATABASE, sql

BACKUP = "playbooks/backup.yml"
RESTORE = "playbooks/restore.yml"
CONFIRMED = ("-e", f"confirm_restore={CLUSTER}")
DATA_NODES = ("ndb-datanode-type1-0", "ndb-datanode-type2-1")
ZOOKEEPER = "lambdafs-zookeeper-0"
TABLE = f"{DATABASE}.hdfs_path_memcached"
SMALL = (
    "lambdafs_zookeeper_count=3",
    "lambdafs_ndb_datanode_count=2",
    "lambdafs_ndb_replicas=2",
    "lambdafs_driver_lambdafs_count=0",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks=false",
    "lambdafs_namenode_deployments=2",
)
"""Only ZooKeeper and NDB."""
SMALLEST = (*SMALL, "lambdafs_zookeeper_count=1")


def insert(site: Site, prefix: str, count: int) -> None:
    """Add up to 1000 rows."""
    numbers = f"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {count})"  # noqa: S608
    sql(site, f"INSERT INTO {TABLE} (path, inodeids) {numbers} SELECT CONCAT('/{prefix}/', i), 'x' FROM n")  # noqa: S608


def rows(site: Site) -> int:
    ((count,),) = sql(site, f"SELECT COUNT(*) FROM {TABLE}")  # noqa: S608
    return int(count)


def stored(site: Site, pattern: str = "2*") -> list[Path]:
    """The backups in the site's directory."""
    return sorted((site.state_root / "backups" / CLUSTER).glob(pattern))


def in_s3(site: Site, prefix: str, playbook: str, *arguments: str) -> Result:
    """Run as the owner of the bucket, on which the default policy grants nothing."""
    owner = {"AWS_ACCESS_KEY_ID": site.environment["AWS_ACCESS_KEY_ID"]}
    return site.play(playbook, "-e", f"backup_location=s3://backups/{prefix}", *arguments, environment=owner)


def advised_command(result: Result, containing: str = "backup_name=before-restore-") -> str:
    """The last command with this text that a run has printed; by default, the one that restores the earlier data."""
    found = [command for command in printed_commands(result.output) if containing in command]
    assert found, result.output[-4000:]
    return found[-1]


def follow_advice(site: Site, command: str, *arguments: str) -> Result:
    """Run a command that a message has printed, which must repeat the settings that it needs."""
    return replace(site, settings=()).shell(command, *arguments)
