"""NDB as a tier of site.yml: rerun, broken and repaired.

The tests of this module share one lab, build on each other, and run in file order.
"""

from __future__ import annotations

import stat
from typing import Any

import pytest

from tests.e2e.harness.site import Site
from tests.e2e.services.database import DATABASE, MANAGER, password_file, sql

pytestmark = pytest.mark.e2e

DEPLOYMENTS = 2
SHORT_TIMEOUTS = ("-e", "ndb_mgmd_verify_timeout=2", "-e", "ndb_sql_verify_timeout=2")


@pytest.fixture(scope="module")
def site(databases: Site) -> Site:
    return databases


def states(report: dict[str, Any]) -> dict[str, str]:
    """Each node's id and state."""
    return {str(node["id"]): node["state"] for node in report["ndb"]["nodes"]}


def test_the_database_is_healthy(site: Site) -> None:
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
    assert int(tables) == 2 * 2 * DEPLOYMENTS  # in the database of each file system


def test_a_second_run_changes_nothing_and_the_password_is_never_shown(site: Site) -> None:
    again = site.play("site.yml", "--diff", "-vvv").succeeded()
    assert len(again.changed) == 7
    assert set(again.changed.values()) == {0}
    password = password_file(site).read_text(encoding="ascii").strip()
    assert stat.S_IMODE(password_file(site).stat().st_mode) == 0o600
    assert len(password) >= 20
    assert password not in again.output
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


def test_more_memory_than_the_vms_have_is_rejected(site: Site) -> None:
    site.play("site.yml", "-e", "ndb_mgmd_data_memory=900G").rejected("r5.4xlarge", "131072")


def test_verify_reports_what_is_missing_and_the_tier_repairs_it(site: Site) -> None:
    sql(site, f"DROP TABLE {DATABASE}.write_acks_deployment1")
    site.play("site.yml", "--tags", "verify", *SHORT_TIMEOUTS).failed("write_acks_deployment1")
    manager = site.instance(MANAGER)
    site.ssh(manager, "sudo systemctl stop ndb-sql")
    site.ssh(site.instance("ndb-datanode-type2-1"), "sudo systemctl stop ndb-datanode")
    site.play("site.yml", "--tags", "verify", *SHORT_TIMEOUTS).failed("data node 4", "node 145")
    report = states(site.report())
    assert (report["4"], report["145"]) == ("no_contact", "no_contact")
    site.play("site.yml", "--tags", "ndb").succeeded()
    assert set(states(site.report()).values()) == {"started", "connected"}
