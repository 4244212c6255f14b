"""Which of MySQL's packages a host gets, and what APT does with the preferences, whatever the repository has."""

import re
import shutil
import subprocess

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.package_plan import (
    ndb_version_problems,
    package_plan,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.packages import (
    UPGRADED,
    compare_packages,
    package_versions,
)

DATA, SERVER, CLIENT = (f"mysql-cluster-community-{name}" for name in ("data-node", "server", "client"))
DEPENDS = {
    DATA: "",
    SERVER: f"mysql-common (>= V), mysql-client (= V), {SERVER}-core (= V)",
    f"{SERVER}-core": "",
    "mysql-client": f"{CLIENT} (= V)",
    CLIENT: f"mysql-common (>= V), {CLIENT}-core (= V)",
    f"{CLIENT}-core": "",
    "mysql-common": "",
}
"""As in Oracle's control file."""


def plan(*missing, installed=None, setting="", cluster=("8.4.6",), upgrading=False):
    servers = installed or {}
    state = {"method": "package", "missing": missing, "server_packages": servers}
    return package_plan(state | {"package_version": min(servers.values(), default="")}, setting, cluster, upgrading)


def record(package, version, last):
    depends = DEPENDS[package].replace("V)", f"{version}-1)")
    fields = f"Package: {package}\nSource: mysql-cluster-community\nVersion: {version}-1\nArchitecture: all\n"
    return fields + (f"Depends: {depends}\n" if depends else "") + f"{last}\n"


def index(*versions):
    return "\n".join(record(name, one, f"Filename: {name}{one}.deb\nSize: 1") for one in versions for name in DEPENDS)


@pytest.fixture
def apt(tmp_path):
    """Returns the version of each package that APT would install for a plan."""
    if not shutil.which("apt-get"):
        pytest.skip("needs APT")

    def simulate(planned, offered, installed=None):
        status = [record(*one, "Status: install ok installed") for one in (installed or {}).items()]
        files = {"Packages": index(*offered), "status": "\n".join(status), "preferences": planned["preferences"]}
        for name, text in files.items():
            (tmp_path / name).write_text(text, encoding="ascii")
        places = {"Etc::preferences": "preferences", "State::status": "status", "State::lists": "", "Cache": ""}
        places |= {"Etc::preferencesparts": "none", "Etc::sourcelist": "none", "Etc::sourceparts": "none"}
        options = [f"-oDir::{name}={tmp_path / path}" for name, path in places.items()]
        command = ["apt-get", *options, "--with-source", tmp_path / "Packages", "-s", "install", *planned["packages"]]
        shown = subprocess.run(command, capture_output=True, text=True, check=False).stdout
        return dict(re.findall(r"^Inst (\S+) .*?\(([\d.]+)-1", shown, re.MULTILINE))

    return simulate


def test_the_installed_and_the_held_version_are_read(tmp_path):
    (tmp_path / "preferences").write_text(plan()["preferences"], encoding="ascii")
    listing = f"config-files other 8.0.1-1\ninstalled {SERVER} 8.4.10-1ubuntu24.04\ninstalled {DATA} 8.4.5-1\n"
    assert package_versions(lambda _command: listing, tmp_path / "preferences") == {
        "package_version": "8.4.5",
        "held_version": "8.4.6",
        "server_packages": {SERVER: "8.4.10", DATA: "8.4.5"},
    }
    assert not any(package_versions(lambda _command: "no packages found", tmp_path / "none").values())


def test_an_sql_node_gets_the_clusters_version_from_a_mirror_that_has_several(apt):
    assert apt(plan("mysqld"), ["8.4.6", "8.4.7", "8.4.60"]) == dict.fromkeys(set(DEPENDS) - {DATA}, "8.4.6")


def test_no_server_gets_another_version(apt):
    assert apt(plan("ndbmtd"), ["8.4.7"]) == {}


@pytest.mark.parametrize("setting", ["", "8.4.7"])
def test_a_data_node_gets_ndb_restore_and_keeps_its_server_after_the_repository_has_moved_on(apt, setting):
    installed = {DATA: "8.4.6"}
    planned = plan("ndb_restore", installed=installed, setting=setting)
    assert apt(planned, ["8.4.7"], installed) == dict.fromkeys([CLIENT, f"{CLIENT}-core", "mysql-common"], "8.4.7")
    assert list(ndb_version_problems(planned, index("8.4.7"))) == []


def test_a_second_server_on_a_host_does_not_upgrade_the_first(apt):
    installed = dict.fromkeys(set(DEPENDS) - {DATA}, "8.4.6")
    planned = plan("ndbmtd", installed={SERVER: "8.4.6"}, setting="8.4.7")
    assert apt(planned, ["8.4.7"], installed) == {DATA: "8.4.7"}


def test_apt_holds_a_server_until_the_upgrade(apt, tmp_path):
    installed = {DATA: "8.4.6"}
    planned = plan(installed=installed, setting="8.4.7")
    assert apt(planned | {"packages": [DATA]}, ["8.4.7"], installed) == {}
    assert package_versions(lambda _command: "", tmp_path / "preferences")["held_version"] == planned["held_version"]


@pytest.mark.parametrize("setting", ["8.4.7", " 8.4.7-1ubuntu24.04 "])
def test_only_an_upgrade_replaces_a_server(apt, setting):
    installed = {DATA: "8.4.6"}
    assert plan(installed=installed, setting=setting)["packages"] == []
    assert apt(plan(installed=installed, setting=setting, upgrading=True), ["8.4.7"], installed) == {DATA: "8.4.7"}


@pytest.mark.parametrize(
    ("planned", "offered", "words"),
    [
        (
            plan("ndbmtd"),
            ["8.4.9", "8.4.10"],
            ["expected 8.4.6", "package_version to 8.4.10", "upgrade.yml"],
        ),
        (plan("mysqld", setting="8.4.5", cluster=()), ["8.4.7"], ["expected 8.4.5", "to 8.4.7"]),
        (plan(installed={DATA: "8.4.6"}, setting="8.4.5", upgrading=True), ["8.4.5"], ["downgraded"]),
        (plan("ndbmtd", setting="9.7.4"), ["9.7.4"], ["same release series"]),
        (plan("ndbmtd", setting="8.4.7"), ["8.4.6", "8.4.7"], ["same version", "upgrade.yml"]),
    ],
)
def test_a_version_that_cannot_be_installed_is_named(planned, offered, words):
    (problem,) = ndb_version_problems(planned, index(*offered))
    assert [word for word in words if word not in problem] == []


@pytest.mark.parametrize(
    "planned", [plan("ndbmtd", cluster=()), plan("ndbmtd", setting="8.4.7"), plan("mysqld", cluster=("8.4.7", "8.4.6"))]
)
def test_a_version_that_the_repository_has_is_accepted(planned):
    assert list(ndb_version_problems(planned, index("8.4.7"))) == []


def test_an_upgrade_restarts_a_server_whose_binary_was_replaced(tmp_path):
    for pid, name in enumerate(["ndbmtd (deleted)", "mysqld"]):
        (tmp_path / str(pid)).mkdir()
        (tmp_path / str(pid) / "exe").symlink_to(f"/usr/sbin/{name}")

    def compare(installed, upgrading):
        units = {name: {"running": True, "restart_reasons": []} for name in ("data", "sql")}
        processes = [{"pid": pid, "unit": name} for pid, name in enumerate(units)]
        found = {"server_packages": {DATA: installed}, "units": units, "processes": processes}
        warning = compare_packages(found, "8.4.7", upgrading, tmp_path)
        return "upgrade.yml" in warning, [name for name, unit in units.items() if UPGRADED in unit["restart_reasons"]]

    assert compare("8.4.6", upgrading=False) == (True, [])
    assert compare("8.4.6", upgrading=True) == (False, ["data", "sql"])
    assert compare("8.4.7", upgrading=True) == (False, ["data"])
