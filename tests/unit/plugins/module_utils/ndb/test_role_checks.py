"""The reasons not to install or configure an NDB node."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.role_checks import (
    install_problems,
    method_problems,
    sql_problems,
)

from tests.unit.problems import assert_names


def test_installation_settings():
    assert_names(install_problems("auto", "", "", "A" * 40))
    assert_names(install_problems("archive", "ndb.tar.gz", "a" * 64, "A" * 40))
    assert_names(install_problems("archive", "ndb.zip", 12, "a" * 40), "ndb.zip", "'12'", "fingerprint")


@pytest.mark.parametrize(("method", "names"), [("archive", []), ("preinstalled", ["ndbmtd"]), ("package", ["apt-get"])])
def test_installation_method(method, names):
    host = {"method": method, "missing": [], "conflicts": [], "apt": True}
    assert_names(
        method_problems(
            host | {"base_dir": "/opt/ndb", "architecture": "amd64", "missing": ["ndbmtd"], "apt": False},
            "/bin",
            "/usr",
        ),
        *names,
    )
    assert_names(method_problems(host, "/bin", "/usr"))


@pytest.mark.parametrize("method", ["preinstalled", "package"])
def test_the_archive_is_the_way_around_another_server(method):
    host = {"method": method, "missing": ["mysqld"], "conflicts": ["mariadb-server"], "apt": True}
    for name in ("mariadb-server", "ndb_common_archive"):
        assert_names(method_problems(host, "/bin", "/usr"), name)


@pytest.mark.parametrize("socket", ["/run/ndb-sql/a.sock", "/run/a.sock", "/var/mysql/a.sock"])
def test_sql_settings(socket):
    assert_names(sql_problems("/run/ndb-sql2/a.sock", {"own": 1}, {"port": 1}, dict.fromkeys("abc")))
    assert_names(sql_problems(socket, {"port": 2}, {"port": 1}, {"ssl_ca": "a"}), "port", socket, "ndb_sql_tls_key")
