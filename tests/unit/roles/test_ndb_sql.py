"""The rules that AppArmor's profile of mysqld gets."""

from __future__ import annotations

import os

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.apparmor import apparmor_rules

from tests.unit.roles.role_templates import on_server


def rules(**given: object) -> list[str]:
    paths = on_server("ndb_sql", **given).plan("ndb_sql")["apparmor_paths"]
    return list(apparmor_rules(paths, [os.path.realpath(one["path"]) for one in paths]))


def test_the_server_may_use_its_directories() -> None:
    assert rules() == [
        "/etc/ndb-sql/{,**} r,",
        "/var/lib/ndb-sql/{,**} rwk,",
        "/run/lambdafs-mysqld/{,**} rw,",
    ]


def test_paths_of_extra_settings_are_allowed() -> None:
    tls = {f"ndb_sql_tls_{name}": f"/etc/ssl/{name}.pem" for name in ("ca", "certificate", "key")}
    found = rules(ndb_sql_extra_settings={"log_error": "/data/log/mysql.err", "port": 3307, "sql_mode": "ANSI"}, **tls)
    assert found[3:] == [
        "/etc/ssl/ca.pem r,",
        "/etc/ssl/certificate.pem r,",
        "/etc/ssl/key.pem r,",
        "/data/log/mysql.err{,/**} rwk,",
    ]


def test_the_targets_of_symbolic_links_are_allowed(tmp_path) -> None:
    (tmp_path / "key.pem").symlink_to("archive/key1.pem")
    (tmp_path / "sql").symlink_to("volume")
    found = rules(ndb_sql_tls_key=str(tmp_path / "key.pem"), ndb_sql_data_dir=str(tmp_path / "sql/data"))
    assert found[1] == f"{tmp_path}/volume/{{,**}} rwk,"
    assert found[3] == f"{tmp_path}/archive/* r,"


def test_a_path_is_not_a_pattern() -> None:
    assert rules(ndb_sql_tls_key="/srv/my keys/*.example.org")[3] == r'"/srv/my keys/\*.example.org" r,'


def test_no_directory_that_may_be_the_owners_gets_an_owner_or_a_mode() -> None:
    plan = on_server("ndb_sql", ndb_sql_data_dir="/scratch/x/", ndb_sql_conf_dir="/etc").plan("ndb_sql")
    assert [file["path"] for file in plan["files"] if file["path"].count("/") < 2] == []
    assert plan["staging"] == "/scratch/.lambdafs-x.new"


def test_a_host_whose_sql_node_is_to_be_stopped_is_only_inspected() -> None:
    plan = on_server("ndb_sql", ndb_common_sql_hosts=[]).plan("ndb_sql")
    assert (plan["service"]["running"], plan["files"]) == (True, [])
