"""NDB as a tier of site.yml: created, rerun, grown under load, broken, repaired, removed.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import os
import random
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.e2e.database import DATABASE, MANAGER, password_file, sql
from tests.e2e.resource_counts import resource_counts
from tests.e2e.result import Result
from tests.e2e.shell import extra_vars
from tests.e2e.site import CLUSTER, Site, running_site
from tests.e2e.writers import Writer

pytestmark = pytest.mark.e2e

DEPLOYMENTS = 3
SETTINGS = (
    "lambdafs_zookeeper_count=1",
    "lambdafs_ndb_datanode_count=2",
    "lambdafs_driver_lambdafs_count=0",
    "lambdafs_driver_hopsfs_count=0",
    "lambdafs_eks=false",
    "ndb_mgmd_time_between_global_checkpoints=200",  # moving a table to new nodes waits for several
    f"lambdafs_namenode_deployments={DEPLOYMENTS}",
)
GROWN = ("-e", "lambdafs_ndb_datanode_count=4")
SHORT_TIMEOUTS = ("-e", "ndb_mgmd_verify_timeout=2", "-e", "ndb_sql_verify_timeout=2")


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """A separate lab, which all tests of this module share."""
    directory = tmp_path_factory.mktemp("ndb")
    with running_site("ndb", directory, *SETTINGS) as running:
        yield running


@pytest.fixture(scope="module")
def first_run(site: Site) -> Result:
    """The run that creates everything."""
    return site.play("site.yml").succeeded()


def states(report: dict[str, Any]) -> dict[str, str]:
    """Each node's id and state."""
    return {str(node["id"]): node["state"] for node in report["ndb"]["nodes"]}


def test_check_mode_passes_on_an_empty_account_and_creates_nothing(site: Site) -> None:
    site.play("site.yml", "--check", "--diff").succeeded()
    assert not resource_counts(site.client("ec2"))
    assert not password_file(site).exists()


def test_the_database_is_healthy(site: Site, first_run: Result) -> None:
    assert first_run.changed[MANAGER] > 0
    found = site.report()["ndb"]
    assert {node["id"]: node["state"] for node in found["nodes"]} == {
        1: "connected",
        3: "started",
        4: "started",
        145: "connected",
    }
    assert found["node_groups"] == {"0": ["ndb-datanode-type1-0", "ndb-datanode-type2-1"]}
    assert all(node["data_memory_used_bytes"] for node in found["nodes"] if node["kind"] == "datanode")
    assert (found["schema"]["deployments"], found["schema"]["problems"]) == (DEPLOYMENTS, [])
    ((tables,),) = sql(
        site,
        "SELECT COUNT(*) FROM information_schema.tables WHERE engine = 'ndbcluster' "
        "AND table_name REGEXP '^(invalidations|write_acks)_deployment[0-9]+$'",
    )
    assert int(tables) == 2 * DEPLOYMENTS


def test_a_second_run_changes_nothing_and_the_password_is_never_shown(site: Site, first_run: Result) -> None:
    again = site.play("site.yml", "--diff", "-vvv").succeeded()
    assert len(again.changed) == 5
    assert set(again.changed.values()) == {0}
    password = password_file(site).read_text(encoding="ascii").strip()
    assert stat.S_IMODE(password_file(site).stat().st_mode) == 0o600
    assert len(password) >= 20
    assert password not in again.output
    assert password not in first_run.output
    for vm in (MANAGER, "ndb-datanode-type1-0"):
        instance = site.instance(vm)
        assert password not in site.ssh(instance, "ps -eww -o args; sudo cat /proc/*/environ | tr '\\0' '\\n'")
        assert password not in site.ssh(instance, "sudo journalctl --no-pager; sudo grep -rsh . /var/log")
        readable = "sudo find /etc /var/lib /run /tmp /home -xdev -type f -perm /o+r -exec grep -ls"
        found = site.ssh(instance, f"{readable} {password} {{}} + | sort")
        assert found.split() == []


def test_remote_logins_need_tls_and_have_only_the_privileges_of_the_file_systems(site: Site) -> None:
    ((required,),) = sql(site, "SELECT ssl_type FROM mysql.user WHERE user = 'hops'")
    assert required == "ANY"
    grants = " ".join(row[0] for row in sql(site, "SHOW GRANTS FOR 'hops'@'%'"))
    assert "ALL PRIVILEGES" not in grants
    assert "GRANT OPTION" not in grants


def test_an_interrupted_scale_out_under_load_loses_no_acknowledged_row(site: Site, tmp_path: Path) -> None:
    seed = int(os.environ.get("LAMBDAFS_KILL_SEED", random.SystemRandom().randrange(10**6)))
    print(f"LAMBDAFS_KILL_SEED={seed}")
    rng = random.Random(seed)  # noqa: S311 - picks moments, guards nothing
    with Writer(site, tmp_path) as writer:
        site.play_until_task("site.yml", rng.randrange(30, 110), rng.uniform(0, 3), *GROWN)
        site.shell("ansible-playbook site.yml -e lambdafs_ndb_datanode_count=8", *GROWN).succeeded()
    assert writer.count() > 100
    assert writer.lost() == 0
    found = site.report()["ndb"]
    assert [len(nodes) for nodes in found["node_groups"].values()] == [2, 2]
    elsewhere = sql(
        site,
        "SELECT fq_name FROM ndbinfo.memory_per_fragment WHERE type = 'User table' "
        "AND fq_name LIKE 'vanilla_hopsfs/def/%' GROUP BY fq_name HAVING COUNT(DISTINCT node_id) < 4",
    )
    assert elsewhere == []


def test_a_run_of_only_this_tier_changes_nothing(site: Site) -> None:
    site.shell("ansible-playbook site.yml --tags ndb --check --diff", *GROWN).unchanged()
    site.play("site.yml", "--tags", "ndb", *GROWN).unchanged()


@pytest.mark.parametrize(
    ("settings", "names"),
    [
        (["lambdafs_ndb_datanode_count=3"], ["lambdafs_ndb_datanode_count", "3"]),
        (["lambdafs_ndb_datanode_count=4", "lambdafs_ndb_replicas=4"], ["replicas"]),
        (
            ["lambdafs_ndb_datanode_count=2", f"confirm_shrink={CLUSTER}"],
            ["4 ndb_datanode", " 2"],
        ),
        (
            ["lambdafs_ndb_datanode_count=4", "ndb_mgmd_data_memory=900G"],
            ["r5.4xlarge", "131072"],
        ),
    ],
    ids=["an odd number", "other replicas", "fewer data nodes", "more memory than the VM has"],
)
def test_unsupported_changes_to_the_database_are_rejected(site: Site, settings: list[str], names: list[str]) -> None:
    before = resource_counts(site.client("ec2"))
    site.play("site.yml", *extra_vars(*settings)).rejected(*names)
    assert resource_counts(site.client("ec2")) == before


def test_verify_reports_what_is_missing_and_the_tier_repairs_it(site: Site) -> None:
    sql(site, f"DROP TABLE {DATABASE}.write_acks_deployment1")
    site.play("site.yml", "--tags", "verify", *GROWN, *SHORT_TIMEOUTS).failed("write_acks_deployment1")
    manager = site.instance(MANAGER)
    site.ssh(manager, "sudo systemctl stop ndb-sql")
    site.ssh(site.instance("ndb-datanode-type1-2"), "sudo systemctl stop ndb-datanode")
    site.play("site.yml", "--tags", "verify", *GROWN, *SHORT_TIMEOUTS).failed("data node 5", "node 145")
    report = states(site.report())
    assert (report["5"], report["145"]) == ("no_contact", "no_contact")
    site.play("site.yml", "--tags", "ndb", *GROWN).succeeded()
    assert set(states(site.report()).values()) == {"started", "connected"}


def test_teardown_leaves_nothing(site: Site) -> None:
    site.play("playbooks/teardown.yml", "-e", f"confirm_teardown={CLUSTER}").succeeded()
    assert not resource_counts(site.client("ec2"))
    assert not password_file(site).exists()
