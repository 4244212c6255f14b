"""Only an upgrade gives the nodes of an existing NDB cluster other binaries."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import server
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.planning import PlanError

from tests.repository import ROOT
from tests.unit.roles.role_templates import on_server

PROGRAMS = {"ndb_mgmd": "ndb_mgmd", "ndb_datanode": "ndbmtd", "ndb_sql": "mysqld"}
STARTED = {"nodes": [{"kind": "datanode", "state": "started", "version": "8.4.7"}]}
NO_DATA = {"known_ids": [], "has_data": False, "device": "", "mount": [], "volume_missing": False}
NEW_HOST = {"unit_binaries": {}, "package_version": "", "server_packages": {}, "data_node": NO_DATA}
SITE = {"playbook": "site"}


def archive(version):
    return {"ndb_common_archive": f"/mysql-cluster-{version}-x86_64.tar.gz", "ndb_common_archive_checksum": "a" * 64}


def check(role, found, playbook="", unfinished=(), **given):
    roles = on_server(role, **given)
    run = {"__lambdafs_scope": {"playbook": playbook}, "_state_unfinished": {"upgrading": list(unfinished)}}
    roles.variables["hostvars"]["localhost"] = run if playbook else {}
    return roles.plan(role, found, check=True)


@pytest.mark.parametrize("role", PROGRAMS)
@pytest.mark.parametrize("given", [{}, SITE, SITE | {"ndb_common_upgrade": True}, SITE | {"unfinished": ["zookeeper"]}])
def test_other_binaries_are_rejected(role, given):
    with pytest.raises(PlanError, match=r"playbooks/upgrade\.yml"):
        check(role, STARTED | {"replaced": [PROGRAMS[role]]}, **archive("8.4.8"), **given)


@pytest.mark.parametrize(
    "given", [{"ndb_common_upgrade": True}, {"playbook": "upgrade"}, SITE | {"unfinished": ["ndb"]}]
)
def test_an_upgrade_gets_other_binaries(given):
    assert check("ndb_datanode", STARTED | {"replaced": ["ndbmtd"]}, **archive("8.4.8"), **given)["files"]


def test_a_stopped_cluster_keeps_its_binaries_unless_it_has_never_had_data():
    with pytest.raises(PlanError, match=r"playbooks/upgrade\.yml"):
        check("ndb_datanode", {"replaced": ["ndbmtd"]})
    assert check("ndb_datanode", {"replaced": ["ndbmtd"], "data_node": NO_DATA})["files"]
    assert check("ndb_mgmd", {"replaced": ["ndb_mgmd"]})["files"]


@pytest.mark.parametrize("role", PROGRAMS)
def test_a_new_host_needs_the_version_of_the_cluster(role):
    image = {"method": "preinstalled", "preinstalled_version": "8.0.26"}
    for found, given in [({}, archive("8.4.8")), ({}, archive("8.4.6")), (image, {})]:
        with pytest.raises(PlanError, match=r"expected the cluster's 8\.4\.7"):
            check(role, NEW_HOST | STARTED | found, **given)
    assert check(role, NEW_HOST | STARTED, **archive("8.4.7"))["files"]
    assert check(role, NEW_HOST, **archive("8.4.8"))["files"]


def test_a_new_management_server_is_compared_with_the_hosts_of_the_data_nodes():
    roles = on_server("ndb_mgmd", **archive("8.4.8"))
    roles.variables["hostvars"]["data-0"]["_ndb_datanode_plan"] = on_server("ndb_datanode").plan("ndb_datanode")
    with pytest.raises(PlanError, match=r"expected the cluster's 8\.4\.7"):
        roles.plan("ndb_mgmd", NEW_HOST, check=True)


def test_a_new_host_gets_the_packages_of_the_cluster_in_a_run_without_the_other_hosts():
    assert check("ndb_datanode", NEW_HOST | STARTED | {"missing": ["ndbmtd"]})["apt"]["version"] == "8.4.7"


def test_a_deployed_host_does_not_query_the_cluster():
    roles = on_server("ndb_datanode", **archive("8.4.7"))
    roles.deployed("ndb_datanode")
    assert [module for module, _options in roles.inspections] == ["lambdafs.cluster._ndb_server_info"]


@pytest.mark.parametrize(
    ("installed", "archive_home", "replaced"),
    [
        ("/opt/a/bin", "/opt/a", []),
        ("/opt/a/bin", "/opt/b", ["ndbmtd"]),
        ("/opt/a/bin", None, ["ndbmtd"]),
        ("/usr/sbin", "/opt/a", ["ndbmtd"]),
        ("/usr/sbin", None, []),
    ],
)
def test_the_installed_unit_shows_which_binary_would_be_replaced(
    tmp_path, monkeypatch, installed, archive_home, replaced
):
    monkeypatch.setattr(server, "UNIT_DIR", tmp_path)
    for unit, program in {"ndb-datanode": "ndbmtd", "ndb-sql": "mysqld"}.items():  # the SQL node is disabled
        (tmp_path / f"{unit}.service").write_text(f"[Service]\nExecStart={installed}/{program} -x\n", encoding="ascii")
    layout = server.Layout("auto", tmp_path, tmp_path, archive_home and tmp_path / archive_home)
    assert server.describe(layout, ["ndbmtd", "mysqld"], "ndb", {}, lambda _argv: "")["replaced"] == replaced


@pytest.mark.parametrize(("version", "accepted"), [("8.4.7", True), ("8.4.8", False)])
def test_no_vm_is_added_with_another_archive(version, accepted):
    block = DataLoader().load_from_file(str(ROOT / "roles/ndb_common/tasks/new_hosts.yml"), trusted_as_template=True)[1]
    units = {"ndb-datanode.service": {"command": "/opt/mysql-cluster-8.4.7-x86_64/bin/ndbmtd --foreground"}}
    task = block["block"][1]
    roles = on_server("ndb_common", **block["vars"], **task["vars"], __ndb_common_running={"units": units})
    assert not roles.value(block["when"])
    roles.variables["hostvars"]["data-0"] |= archive(version)
    assert roles.value(block["when"]) and roles.value(task["when"])
    assert roles.value(task["ansible.builtin.assert"]["that"]) is accepted
