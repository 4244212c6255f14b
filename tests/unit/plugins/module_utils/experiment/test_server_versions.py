"""Runs on other versions of NDB or ZooKeeper are other series."""

from __future__ import annotations

import json
from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.directory import read_definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import rows_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system import server_versions as versions

from tests.unit.stored_experiments import measure

ARCHIVE = {"ndb_common_archive": "~/mysql-cluster-8.4.7-linux-glibc2.28-x86_64.tar.xz"}
PACKAGE = {"ndb_common_package_version": "8.4.7"}
LIVE = {"versions": {"ndb": "9.7.4", "zookeeper": "3.8.0", "collection": "0.11.0", "ansible": "2.22.1"}}
UPGRADED, SAME = ["NDB 8.4.7", "NDB 9.7.4"], ["", ""]


@pytest.mark.parametrize(
    ("earlier", "names"),
    [
        ({"versions": {"ndb": "8.4.7"}}, UPGRADED),
        ({"versions": {"ndb": "9.7.4", "zookeeper": "3.4.13"}}, ["ZooKeeper 3.4.13", "ZooKeeper 3.8.0"]),
        ({"versions": {"ndb": "9.7.4", "collection": "0.9.0", "ansible": "2.19.0"}}, SAME),
        ({"versions": {"ndb": "", "zookeeper": ""}, "settings": ARCHIVE}, SAME),
        ({}, SAME),
        ({"settings": ARCHIVE}, UPGRADED),
        ({"settings": {"ndb_common_archive": "mysql-cluster-9.7.4-linux-x86_64.tar.gz"}}, SAME),
        ({"settings": ARCHIVE | {"ndb_common_install_method": "preinstalled"}}, SAME),
        ({"settings": PACKAGE | {"ndb_common_install_method": "package"}}, UPGRADED),
        ({"settings": PACKAGE}, SAME),
    ],
)
def test_only_a_known_difference_of_the_servers_splits_a_series(tmp_path, earlier, names):
    directory = measure(tmp_path / "one", "systems: lambdafs\nrepetitions: 2\noperations: stat")
    for file, added in zip(sorted(directory.glob("runs/*/manifest.json")), (earlier, LIVE), strict=True):
        file.write_text(json.dumps(json.loads(file.read_text(encoding="utf-8")) | added), encoding="utf-8")
    assert [row.testbed for row in rows_of(read_definition(directory), read_results(directory))] == names


def test_a_version_that_cannot_be_queried_is_unknown(tmp_path):
    assert versions.server_versions("lambdafs", str(tmp_path), "") == {"ndb": "", "zookeeper": ""}
    assert versions.server_versions("hopsfs", str(tmp_path), "") == {"ndb": ""}


def test_the_versions_of_the_data_nodes_are_parsed(monkeypatch):
    rows = [("mysql-9.7.4 ndb-9.7.4",), (b"mysql-8.4.7 ndb-8.4.7",)]
    monkeypatch.setattr(versions, "read_database_config", Mock())
    monkeypatch.setattr(versions, "SqlServer", lambda _login: Mock(query=Mock(return_value=rows)))
    assert versions.server_versions("hopsfs", "", "") == {"ndb": "8.4.7+9.7.4"}
