"""A deployment that an earlier release created, with files in its file system, is taken over with nothing lost."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.schema.format_default import ADD_DEFAULT

from tests.e2e.aws.policies import attached, released_policy
from tests.e2e.harness import releases
from tests.e2e.harness.site import Site, running_site
from tests.e2e.harness.takeover import CREATE_FILES, assert_serves_files, contents, volumes
from tests.e2e.services.database import DATABASE, has_format_default, sql
from tests.e2e.services.drivers import on_driver

pytestmark = pytest.mark.e2e

FIRST, SECOND = "8a8a99d", "991f2bb"
SETTINGS = (
    # The first release would choose a zone without EKS
    '{"lambdafs_availability_zones": ["us-east-1b", "us-east-1c"]}',
    # and root volumes that are smaller than the snapshots of upstream's AMIs
    *(f"lambdafs_{tier}_root_volume_gib=64" for tier in ("zookeeper", "ndb_mgmd", "ndb_datanode")),
    # Both releases would offer the lab's private range to EKS, which refuses it
    '{"lambdafs_eks_endpoint_cidrs": ["0.0.0.0/0"]}',
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=2",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_namenode_deployments=2",
    "lambdafs_eks_core_count=1",
    "lambdafs_eks_invoker_count=1",
)
LAB_SETTINGS = {FIRST: "inventory/lab/group_vars/all.yml", SECOND: "inventory/lab/group_vars/all/lab.yml"}
"""The settings that each release deployed with, which a user keeps when updating the collection."""
FORMAT = "hdfs org.apache.hadoop.hdfs.server.namenode.ServerlessNameNode -format -nonInteractive"


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    # The first release does not retry every error that EKS returns while a new role propagates
    with running_site("takeover", tmp_path, *SETTINGS, ROLE_SECONDS="0", ADDON_SECONDS="0") as running:
        yield running


def deploy(released: Site, commit: str) -> None:
    """Deploy, format, and create files. The first release needs a format and a grant by hand, which are undone."""
    result = released.play("site.yml")
    if commit != FIRST:
        result.succeeded()
        on_driver(released, CREATE_FILES)
        return
    last_task = result.output.rpartition("TASK [")[2]
    assert last_task.startswith("lambdafs.cluster.file_system : Format"), result.output[-6000:]
    with_default = ADD_DEFAULT.replace("hdfs_variables", f"{DATABASE}.hdfs_variables")
    sql(released, with_default)
    on_driver(released, FORMAT)
    sql(released, with_default.replace(" DEFAULT ''", ""))
    sql(released, f"DELETE FROM {DATABASE}.lambdafs_schema_lock WHERE id = 2")  # noqa: S608 # the failed format's note
    sql(released, "GRANT SELECT ON ndbinfo.* TO hops")
    on_driver(released, CREATE_FILES)
    sql(released, "REVOKE SELECT ON ndbinfo.* FROM hops")


@pytest.mark.parametrize("commit", [FIRST, SECOND])
def test_a_deployment_of_an_earlier_release_is_taken_over(site: Site, commit: str, tmp_path: Path) -> None:
    with attached(site.client("iam"), released_policy()):
        deploy(releases.checked_out(site, commit, tmp_path / commit), commit)
    before, claimed = contents(site), volumes(site)
    assert len(before["inodes"]) == 5

    site = replace(site, settings=(f"@{tmp_path / commit / LAB_SETTINGS[commit]}", *site.settings))
    site.play("site.yml").succeeded()
    assert contents(site) == before
    assert volumes(site) >= claimed
    assert_serves_files(site)
    site.play("site.yml").unchanged()

    # The table under a live file system is not altered, and a format gets the default without the database's plays
    assert has_format_default(site) is (commit != FIRST)
    site.shell(
        "ansible-playbook site.yml --tags driver -e confirm_format=lambdafs", "--skip-tags", "verify"
    ).succeeded()
    assert has_format_default(site)
    assert len(contents(site)["inodes"]) == 1
