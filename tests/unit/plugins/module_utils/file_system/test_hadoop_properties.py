# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.hadoop_properties import hadoop_properties

FACTS: dict[str, Any] = {
    "deployments": 20,
    "zookeeper": ["10.0.8.233:2181", "10.0.4.113:2181"],
    "endpoint": "https://openwhisk.example/api/v1/web/whisk.system/default/namenode",
    "own_address": "10.0.1.7",
    "ndb_connectstring": "10.0.6.227:1186",
    "ndb_sql_host": "10.0.6.228",
    "ndb_sql_port": 3306,
    "ndb_user": "hops",
    "ndb_password": "pass word",
    "ndb_database": "vanilla_hopsfs",
    "conf_dir": "/opt/hadoop-lambdafs/etc/hadoop",
}

# What λFS's code reads, less the key of OpenWhisk's system user: web actions need none
READ_BY_LAMBDAFS = {
    "serverless.endpoint",
    "serverless.platform",
    "serverless.deployments.max",
    "num.write-only.deployments",
    "serverless.use-fault-tolerant-deployments",
    "serverless.num-fault-tolerant-deployments",
    "serverless.zookeepers.hosts",
    "serverless.zookeeper.connectiontimeout",
    "serverless.zookeeper.sessiontimeout",
    "serverless.consistency.usendb",
    "serverless.tx.ack.timeout",
    "serverless.tcp.enabled",
    "serverless.tcp.port",
    "serverless.udp.port",
    "serverless.udp.enabled",
    "serverless.tcp.timeout",
    "serverless.tcp.clients-per-server",
    "serverless.http.timeout",
    "serverless.http.maxretries",
    "serverless.http.batch-size",
    "serverless.http.send-interval",
    "serverless.task.timeoutmillis",
    "serverless.metadatacache.enabled",
    "serverless.metadatacache.capacity",
    "serverless.localmode.enabled",
    "serverless.localmode.endpoint",
    "serverless.config.dir",
    "serverless.straggler.mitigation.enabled",
    "serverless.default.loglevel",
    "dfs.storage.driver.class",
    "dfs.storage.driver.configfile",
    "dfs.storage.eventmanager.class",
}


def test_a_client_has_every_property_that_lambdafs_reads() -> None:
    assert set(hadoop_properties(FACTS, "hdfs_site", "client")) == READ_BY_LAMBDAFS


def test_a_client_agrees_with_the_deployment() -> None:
    created = hadoop_properties(FACTS, "hdfs_site", "client")
    assert created["serverless.deployments.max"] == "20"
    assert created["serverless.zookeepers.hosts"] == "10.0.8.233:2181,10.0.4.113:2181"
    assert created["serverless.endpoint"] == FACTS["endpoint"]
    assert created["dfs.storage.driver.configfile"] == "/opt/hadoop-lambdafs/etc/hadoop/ndb-config.properties"


def total_actions(made: dict[str, str]) -> int:
    """The number of actions that λFS's code counts, with its own defaults for properties that are not set."""
    tolerant = made.get("serverless.use-fault-tolerant-deployments", "true") == "true"
    return int(made.get("serverless.deployments.max", 3)) + (
        int(made.get("serverless.num-fault-tolerant-deployments", 2)) if tolerant else 0
    )


@pytest.mark.parametrize("role", ["client", "namenode"])
@pytest.mark.parametrize("deployments", [1, 2, 20])
def test_lambdafs_counts_the_existing_deployments(deployments: int, role: str) -> None:
    assert total_actions(hadoop_properties({**FACTS, "deployments": deployments}, "hdfs_site", role)) == deployments


@pytest.mark.parametrize(("deployments", "write_only"), [(1, 0), (2, 1), (3, 2), (20, 2)])
def test_one_deployment_is_reserved_for_reads(deployments: int, write_only: int) -> None:
    for role in ("client", "namenode"):
        created = hadoop_properties({**FACTS, "deployments": deployments}, "hdfs_site", role)
        assert created["num.write-only.deployments"] == str(write_only)


def test_clients_and_namenodes_agree_on_shared_properties() -> None:
    client, namenode = (hadoop_properties(FACTS, "hdfs_site", role) for role in ("client", "namenode"))
    differing = {name for name in client if client[name] != namenode[name]}
    assert differing == {
        "dfs.storage.driver.configfile",
        "serverless.metadatacache.capacity",
        "serverless.straggler.mitigation.enabled",
    }


def test_a_namenode_has_the_values_of_its_image() -> None:
    created = hadoop_properties(FACTS, "hdfs_site", "namenode")
    expected = {
        "serverless.consistency.usendb": "false",
        "serverless.metadatacache.capacity": "800000",
        "dfs.storage.driver.configfile": "/metadata-dal/ndb-config.properties",
        "dfs.storage.driver.jarFile": "/metadata-dal/hops-metadata-dal-impl-ndb-3.2.0.3-SNAPSHOT.jar",
        "serverless.straggler.mitigation.enabled": "true",
        "serverless.straggler.mitigation.threshold": "3",
        "serverless.subtree.delete.batchsize": "2048",
        "serverless.task.purgeinterval": "10000",
        "dfs.dir.delete.batch.size": "1024",
        "dfs.heartbeat.interval": "5",
        "dfs.namenode.accesstime.precision": "0",
        "dfs.namenode.subtree-executor-limit": "24",
        "dfs.namenode.xattrs.enabled": "false",
        "dfs.replication": "1",
        "serverless.default.loglevel": "INFO",
    }
    assert {name: created[name] for name in expected} == expected
    assert set(created) >= READ_BY_LAMBDAFS


def test_hopsfs_knows_its_namenodes() -> None:
    created = hadoop_properties({**FACTS, "namenodes": ["10.0.1.8:8020", "10.0.1.9:8020"]}, "hdfs_site", "hopsfs")
    assert created["dfs.namenodes.rpc.addresses"] == "10.0.1.8:8020,10.0.1.9:8020"
    assert created["dfs.storage.driver.configfile"] == "ndb-config.properties"
    assert created["metadatacache.enabled"] == "true"
    assert created["metadatacache.capacity"] == "825000"
    assert not [name for name in created if name.startswith("serverless.")]


@pytest.mark.parametrize(
    ("own", "namenodes", "address"),
    [
        ("10.0.1.7", [], "10.0.1.7"),
        ("10.0.1.7", ["10.0.1.8:8020", "10.0.1.9:8020"], "10.0.1.8"),
        ("10.0.1.9", ["10.0.1.8:8020", "10.0.1.9:8020"], "10.0.1.9"),
    ],
)
def test_hopsfs_namenodes_name_themselves_and_clients_the_first(own: str, namenodes: list[str], address: str) -> None:
    created = hadoop_properties({"own_address": own, "namenodes": namenodes}, "core_site", "hopsfs")
    assert created == {
        "fs.default.name": f"hdfs://{address}:8020",
        "hadoop.security.authentication": "simple",
        "hadoop.security.authorization": "false",
        "dfs.namenode.quota.enabled": "false",
    }


def test_core_site_of_lambdafs() -> None:
    assert hadoop_properties(FACTS, "core_site", "client") == {
        "fs.default.name": "hdfs://10.0.1.7:9000",
        "hadoop.security.authentication": "simple",
        "hadoop.security.authorization": "false",
    }


@pytest.mark.parametrize(
    ("role", "pool", "sessions"), [("client", "1", "1000"), ("namenode", "4", "4"), ("hopsfs", "1", "1000")]
)
def test_ndb_config(role: str, pool: str, sessions: str) -> None:
    assert hadoop_properties(FACTS, "ndb_config", role) == {
        "com.mysql.clusterj.connectstring": "10.0.6.227:1186",
        "com.mysql.clusterj.database": "vanilla_hopsfs",
        "com.mysql.clusterj.connection.pool.size": "1",
        "com.mysql.clusterj.max.transactions": "1024",
        "io.hops.metadata.ndb.mysqlserver.data_source_class_name": "com.mysql.cj.jdbc.MysqlDataSource",
        "io.hops.metadata.ndb.mysqlserver.host": "10.0.6.228",
        "io.hops.metadata.ndb.mysqlserver.port": "3306",
        "io.hops.metadata.ndb.mysqlserver.username": "hops",
        "io.hops.metadata.ndb.mysqlserver.password": "pass word",
        "io.hops.metadata.ndb.mysqlserver.connection_pool_size": pool,
        "io.hops.session.pool.size": sessions,
        "io.hops.session.reuse.count": "2147483647",
    }


@pytest.mark.parametrize(
    ("fact", "kind", "name"),
    [
        ("endpoint", "hdfs_site", "serverless.endpoint"),
        ("ndb_password", "ndb_config", "io.hops.metadata.ndb.mysqlserver.password"),
    ],
)
def test_unknown_values_are_not_changed(fact: str, kind: str, name: str) -> None:
    assert name in hadoop_properties(FACTS, kind, "client")
    assert name not in hadoop_properties({**FACTS, fact: ""}, kind, "client")


@pytest.mark.parametrize(
    ("facts", "kind", "role", "message"),
    [
        (FACTS, "yarn_site", "client", "kind is 'yarn_site', expected one of hdfs_site, core_site, ndb_config"),
        (FACTS, "hdfs_site", "datanode", "role is 'datanode', expected one of client, namenode, hopsfs"),
        ({**FACTS, "deployments": 0}, "hdfs_site", "client", "deployments is 0, expected 1 or more"),
    ],
)
def test_wrong_requests_are_rejected(facts: dict[str, Any], kind: str, role: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        hadoop_properties(facts, kind, role)


@pytest.mark.parametrize("role", ["namenode", "hopsfs"])
@pytest.mark.parametrize(("facts", "expected"), [({}, "0"), ({"access_time_precision_ms": 1000}, "1000")])
def test_both_systems_have_the_same_access_times(role, facts, expected):
    assert hadoop_properties(FACTS | facts, "hdfs_site", role)["dfs.namenode.accesstime.precision"] == expected


@pytest.mark.parametrize("role", ["namenode", "client"])
@pytest.mark.parametrize(("wanted", "expected"), [(0, "0"), (99, "19")])
def test_the_configured_write_only_deployments_leave_one_for_reads(role, wanted, expected):
    facts = FACTS | {"write_only_deployments": wanted}
    assert hadoop_properties(facts, "hdfs_site", role)["num.write-only.deployments"] == expected


@pytest.mark.parametrize(("role", "changes"), [("namenode", True), ("hopsfs", True), ("client", False)])
def test_a_data_node_that_moves_changes_the_configuration_of_namenodes(role: str, changes: bool) -> None:
    before, after = (
        hadoop_properties({**FACTS, "ndb_datanodes": ["10.0.0.3:2202", other]}, "ndb_config", role)
        for other in ("10.0.0.4:2202", "10.0.0.5:2202")
    )
    assert (before != after) is changes
