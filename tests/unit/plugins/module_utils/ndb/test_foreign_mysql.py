"""A MariaDB or MySQL of the host's owner never passes for NDB's."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import foreign_mysql, server

MARIADB = "/usr/sbin/mariadbd  Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu on x86_64 (Debian 12)"
UBUNTU = "/opt/mysql-cluster/mysqld  Ver 8.0.43-0ubuntu0.24.04.1 for Linux on x86_64 ((Ubuntu))"
CLUSTER = "/usr/local/mysql/bin/mysqld  Ver 8.0.26-cluster for Linux on x86_64 (MySQL Cluster Community Server - GPL)"
OURS = ["mysql-client", "mysql-common", "mysql-cluster-community-server", "mysql-cluster-community-client-core"]


@pytest.fixture
def describe(tmp_path, monkeypatch):
    for module in (server, foreign_mysql):
        monkeypatch.setattr(module, "PACKAGE_DIRS", (tmp_path / "sbin",))
    monkeypatch.setattr(server, "which", lambda name, **_more: name if name == "apt-get" else None)

    def found(method, files, version="", packages=(), status="installed", unit="not-found", programs=("mysqld",)):
        for name in files:
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).touch()
        answers = {
            "--version": version,
            "percona-*": "".join(f"{status} {name}\n" for name in packages) + "not-installed mysql-server-5.7\n",
            "mysql.service": f"LoadState={unit}\n",
        }
        layout = server.Layout(
            method, tmp_path / "bin", tmp_path / "mysql", tmp_path / "archive" if method == "archive" else None
        )
        return server.describe(layout, programs, "mysql", {}, lambda argv: answers.get(argv[-1], ""))

    return found


@pytest.mark.parametrize("method", ["auto", "package"])
@pytest.mark.parametrize(
    ("version", "package"),
    [(MARIADB, "mariadb-server"), (UBUNTU, "mysql-server-core-8.0"), ("", "mysql-community-server")],
)
def test_the_packages_of_another_server_are_conflicts(describe, method, version, package):
    found = describe(method, ["sbin/mysqld"], version, [package, "mysql-common"])
    assert (found["method"], found["missing"], found["conflicts"]) == ("package", ["mysqld"], [package])


def test_a_client_conflicts_with_a_data_node(describe):
    assert describe("auto", [], packages=["mariadb-client"], programs=["ndbmtd"])["conflicts"] == ["mariadb-client"]


def test_a_removed_server_still_has_its_data(describe):
    found = describe("package", [], packages=["mariadb-client", "mariadb-server"], status="config-files")
    assert found["conflicts"] == ["mariadb-server"]


@pytest.mark.parametrize(("unit", "conflicts"), [("loaded", ["mysql.service"]), ("masked", []), ("not-found", [])])
def test_a_unit_of_the_owner_is_never_masked(describe, unit, conflicts):
    assert describe("package", [], unit=unit)["conflicts"] == conflicts


@pytest.mark.parametrize("version", [MARIADB, UBUNTU])
def test_another_server_is_not_preinstalled(describe, tmp_path, version):
    assert describe("auto", ["mysql/bin/mysqld"], version)["method"] == "package"
    assert describe("preinstalled", [], version)["conflicts"] == [str(tmp_path / "mysql/bin/mysqld")]


def test_another_server_does_not_hide_ours(describe, tmp_path):
    found = describe("auto", ["bin/mysqld", "mysql/bin/mysqld", "mysql/bin/ndb_mgm"], UBUNTU)
    assert (found["paths"], found["conflicts"]) == ({"mysqld": str(tmp_path / "mysql/bin/mysqld")}, [])


@pytest.mark.parametrize(
    ("method", "files", "version", "packages"),
    [
        ("preinstalled", ["mysql/bin/mysqld"], CLUSTER, []),
        ("package", ["sbin/mysqld"], UBUNTU, OURS),
        ("archive", ["archive/bin/mysqld", "sbin/mysqld"], MARIADB, ["mariadb-server"]),
    ],
)
def test_our_own_server_is_installed(describe, method, files, version, packages):
    found = describe(method, files, version, packages, unit="loaded")
    assert (found["missing"], found["conflicts"]) == ([], [])


def test_our_packages_do_not_conflict_with_a_further_node(describe):
    assert describe("package", [], packages=OURS, programs=["ndb_mgmd"])["conflicts"] == []
