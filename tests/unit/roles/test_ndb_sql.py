"""The rules that AppArmor's profile of mysqld gets."""

from __future__ import annotations

from tests.unit.roles.role_templates import Roles


def rules(**given: object) -> list[str]:
    return Roles("settings", "ndb_common", "ndb_sql", **given).render("ndb_sql", "apparmor.j2").splitlines()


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
