"""The backups of earlier releases, in the formats 1 to 3, verify and restore, from a directory and from S3."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.harness import releases
from tests.e2e.harness.advice import advice
from tests.e2e.harness.site import CLUSTER, QUICK_CHECKPOINTS, Site
from tests.e2e.services.backups import BACKUP, CONFIRMED, RESTORE, SMALLEST, in_s3, insert, rows
from tests.e2e.services.database import HOPSFS_DATABASE, SHARED_DATABASE, sql

pytestmark = pytest.mark.e2e

ROWS = 900
QUICK = (*CONFIRMED, "-e", "backup_before_restore=false")


@pytest.fixture(scope="module")
def site(deployed) -> Site:
    site = deployed(*SMALLEST, QUICK_CHECKPOINTS)
    site.client("s3").create_bucket(Bucket="backups")
    insert(site, "first", ROWS)
    return site


@pytest.mark.parametrize("commit", ["991f2bb", "53cfbba", releases.LAST])
def test_backups_of_earlier_releases_restore(site: Site, tmp_path: Path, commit: str) -> None:
    released = releases.checked_out(site, commit, tmp_path / "released")
    directory = ("-e", f"backup_location={tmp_path}/backups")
    # Unlike the older ones, the last release rejects a deployment that a newer one has configured
    confirmed = ("-e", f"confirm_downgrade={CLUSTER}") if commit == releases.LAST else ()
    released.play(BACKUP, *directory, *confirmed).succeeded()
    in_s3(released, commit, BACKUP, *confirmed).succeeded()
    site.play(BACKUP, "--tags", "verify", *directory).succeeded()
    in_s3(site, commit, BACKUP, "--tags", "verify").succeeded()
    insert(site, "second", 7)
    site.shell("ansible-playbook playbooks/restore.yml -e confirm_restore=lambdafs", *QUICK, *directory).succeeded()
    assert rows(site) == ROWS
    insert(site, "third", 7)
    in_s3(site, commit, RESTORE, *QUICK).succeeded()
    assert rows(site) == ROWS


def test_a_backup_of_a_shared_database_restores_once_hopsfs_uses_that_database(site: Site, tmp_path: Path) -> None:
    directory = ("-e", f"backup_location={tmp_path}/backups")
    sql(site, f"DROP DATABASE {HOPSFS_DATABASE}")
    releases.checked_out(site, "53cfbba", tmp_path / "released").play(BACKUP, *directory).succeeded()
    insert(site, "later", 7)
    refused = site.play(RESTORE, *QUICK, *directory).rejected(SHARED_DATABASE)
    site.shell(advice(refused, RESTORE)).succeeded()
    site.play(RESTORE, *QUICK, *directory).succeeded()
    assert rows(site) == ROWS
