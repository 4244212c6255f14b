"""Hadoop's three configuration files."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.configuration_files import (
    hadoop_drift,
    hadoop_files,
)

FACTS = {
    "conf_dir": "/conf",
    "own_address": "10.0.0.1",
    "ndb_connectstring": "10.0.0.2:1186",
    "ndb_database": "hopsfs",
    "ndb_sql_host": "10.0.0.2",
    "ndb_sql_port": 3306,
    "ndb_user": "hops",
    "ndb_password": "secret",
}


def test_only_the_given_group_may_read_the_password():
    files = hadoop_files(FACTS, "hopsfs", "/etc/hadoop", {}, "ubuntu")
    assert [(file["path"], file["format"], file["group"], file["mode"]) for file in files] == [
        ("/etc/hadoop/hdfs-site.xml", "xml", "root", "0644"),
        ("/etc/hadoop/core-site.xml", "xml", "root", "0644"),
        ("/etc/hadoop/ndb-config.properties", "properties", "ubuntu", "0640"),
    ]
    assert ["secret" in file["properties"].values() for file in files] == [False, False, True]


def test_without_a_group_the_task_sets_the_permissions():
    assert {key for file in hadoop_files(FACTS, "hopsfs", "/c", {}) for key in file} == {
        "path",
        "format",
        "properties",
        "overrides",
    }


def test_extra_properties_go_into_their_own_file():
    files = hadoop_files(FACTS, "hopsfs", "/c", {"core_site": {"mine": 1}, "hdfs_site": None})
    assert [file["overrides"] for file in files] == [{}, {"mine": "1"}, {}]


def test_a_null_property_is_not_written():
    extra = {"core_site": {"fs.default.name": None, "mine": None, "list": ["a", True]}}
    _site, core, _ndb = hadoop_files(FACTS, "hopsfs", "/c", extra)
    assert "fs.default.name" not in core["properties"]
    assert core["overrides"] == {"list": "a,true"}


def test_drift_names_each_file_that_differs_and_its_properties():
    assert hadoop_drift({"/a": [], "/b": ["x", "y"]}) == ["/b differs from the deployment in x, y"]


def test_the_key_of_the_namenodes_is_as_private_as_the_password():
    facts = FACTS | {"deployments": 1, "zookeeper": [], "endpoint": "", "namenode_key": "id:key"}
    site, _core, ndb = hadoop_files(facts, "client", "/c", {}, "users", "alice")
    assert site["properties"]["serverless.openwhisk.auth"] == "id:key"
    assert {(file["owner"], file["group"], file["mode"]) for file in (site, ndb)} == {("alice", "root", "0640")}
