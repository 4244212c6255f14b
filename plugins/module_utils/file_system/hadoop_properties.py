# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Generates the Hadoop properties for λFS and HopsFS from the facts of a deployment.

The number of deployments determines the number of actions, znodes and tables. λFS adds fault-tolerant deployments to
`serverless.deployments.max` unless they are disabled. They are disabled here, so both numbers are the same.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.java_value import as_text
from ..common.tiers import HOPSFS_PORT, HOPSFS_WEB_PORT

KINDS = ("hdfs_site", "core_site", "ndb_config")
ROLES = ("client", "namenode", "hopsfs")

LAMBDAFS_PORT = 9000
NDB_CONFIG = "ndb-config.properties"
KEY_PROPERTY = "serverless.openwhisk.auth"
# Paths in the image of the serverless NameNodes
IMAGE_NDB_CONFIG = f"/metadata-dal/{NDB_CONFIG}"
IMAGE_DAL_JAR = "/metadata-dal/hops-metadata-dal-impl-ndb-3.2.0.3-SNAPSHOT.jar"
# The number of deployments, counted from the last, that take the writes. Clients and NameNodes must agree on it
WRITE_ONLY_DEPLOYMENTS = 2
# Whether λFS's NameNodes cache metadata. λFS's own default is true
NAMENODE_CACHE = "serverless.metadatacache.enabled"

_STORAGE: dict[str, Any] = {
    "dfs.storage.driver.class": "io.hops.metadata.ndb.NdbStorageFactory",
    "dfs.storage.eventmanager.class": "io.hops.metadata.ndb.wrapper.HopsEventManager",
}

_LAMBDAFS: dict[str, Any] = {
    **_STORAGE,
    "serverless.platform": "openwhisk",
    "serverless.config.dir": "/conf/",
    "serverless.use-fault-tolerant-deployments": False,
    "serverless.num-fault-tolerant-deployments": 0,
    "serverless.zookeeper.connectiontimeout": 15000,
    "serverless.zookeeper.sessiontimeout": 10000,
    "serverless.consistency.usendb": False,
    "serverless.tx.ack.timeout": 20000,
    "serverless.tcp.enabled": True,
    "serverless.tcp.port": 6000,
    "serverless.tcp.timeout": 12000,
    "serverless.tcp.clients-per-server": -1,
    "serverless.udp.enabled": False,
    "serverless.udp.port": 7000,
    "serverless.http.timeout": 20,
    "serverless.http.maxretries": 5,
    "serverless.http.batch-size": 8,
    "serverless.http.send-interval": 15,
    "serverless.task.timeoutmillis": 60000,
    "serverless.metadatacache.capacity": 825000,
    "serverless.localmode.enabled": False,
    "serverless.localmode.endpoint": "http://localhost:8080/run",
    # The log level of every NameNode that the client invokes; the default is DEBUG
    "serverless.default.loglevel": "INFO",
}

# Values from the upstream image that differ from the defaults in the code
_NAMENODE: dict[str, Any] = {
    "serverless.metadatacache.capacity": 800000,
    "serverless.straggler.mitigation.enabled": True,
    "serverless.straggler.mitigation.threshold": 3,
    "serverless.subtree.delete.batchsize": 2048,
    "serverless.task.purgeinterval": 10000,
    "dfs.dir.delete.batch.size": 1024,
    "dfs.heartbeat.interval": 5,
    "dfs.namenode.subtree-executor-limit": 24,
    "dfs.namenode.xattrs.enabled": False,
    "dfs.replication": 1,
    "dfs.storage.driver.configfile": IMAGE_NDB_CONFIG,
    "dfs.storage.driver.jarFile": IMAGE_DAL_JAR,
}

_HOPSFS: dict[str, Any] = {
    **_STORAGE,
    "metadatacache.capacity": 825000,
    # No property turns the web server off, and its WebHDFS acts as whichever user the caller names
    "dfs.namenode.http-address": f"127.0.0.1:{HOPSFS_WEB_PORT}",
}

_CORE: dict[str, Any] = {
    "hadoop.security.authentication": "simple",
    "hadoop.security.authorization": False,
}

_NDB: dict[str, Any] = {
    "com.mysql.clusterj.connection.pool.size": 1,
    "com.mysql.clusterj.max.transactions": 1024,
    "io.hops.metadata.ndb.mysqlserver.data_source_class_name": "com.mysql.cj.jdbc.MysqlDataSource",
    "io.hops.metadata.ndb.mysqlserver.connection_pool_size": 1,
    "io.hops.session.pool.size": 1000,
    "io.hops.session.reuse.count": 2147483647,
}

_NDB_NAMENODE: dict[str, Any] = {
    "io.hops.metadata.ndb.mysqlserver.connection_pool_size": 4,
    "io.hops.session.pool.size": 4,
}


def hadoop_properties(facts: Mapping[str, Any], kind: str, role: str) -> dict[str, str]:
    """The properties of one file.

    Args:
        facts: what is known of the deployment. `deployments` (1 or more), `zookeeper` (`host:port` each), `endpoint`
            (URL up to the deployment's number; empty leaves what the file has), `own_address`, `namenodes` (HopsFS's,
            `host:port` each), `ndb_connectstring`, `ndb_sql_host`, `ndb_sql_port`, `ndb_user`, `ndb_password` (empty
            leaves what the file has), `ndb_database`, `conf_dir`, `dal_jar` (path of NDB's storage driver; empty where
            the class path has it). Optional: for λFS's clients `random_http_percent` and `straggler_mitigation`, for
            HopsFS `hopsfs_cache` and `hopsfs_handlers`; `namenode_cache`, `write_only_deployments`,
            `access_time_precision_ms` and `ndb_datanodes` (`host:port` each); `namenode_key` (empty leaves what the
            file has).
        kind: one of KINDS.
        role: one of ROLES: a client or a NameNode of λFS, or any VM of HopsFS.

    Returns:
        Value by name, sorted by name.

    Raises:
        ValueError: kind or role is unknown, or the number of deployments is below 1.
        KeyError: a fact that the file needs is missing.
    """
    if kind not in KINDS:
        raise ValueError(f"kind is {kind!r}, expected one of {', '.join(KINDS)}")
    if role not in ROLES:
        raise ValueError(f"role is {role!r}, expected one of {', '.join(ROLES)}")
    wanted = {"hdfs_site": _hdfs_site, "core_site": _core_site, "ndb_config": _ndb_config}[kind](facts, role)
    return {name: as_text(wanted[name]) for name in sorted(wanted) if wanted[name] is not None}


def write_only_deployments(deployments: int, wanted: int = WRITE_ONLY_DEPLOYMENTS) -> int:
    """The number of write-only deployments; at least one is left for reads."""
    return min(wanted, deployments - 1)


def deployment_properties(deployments: int, write_only: int = WRITE_ONLY_DEPLOYMENTS) -> dict[str, int]:
    """The hdfs-site.xml properties that are derived from the number of deployments, for clients and NameNodes."""
    return {
        "serverless.deployments.max": deployments,
        "num.write-only.deployments": write_only_deployments(deployments, write_only),
    }


def _hdfs_site(facts: Mapping[str, Any], role: str) -> dict[str, Any]:
    driver = {
        "dfs.storage.driver.configfile": f"{facts['conf_dir']}/{NDB_CONFIG}",
        "dfs.storage.driver.jarFile": facts.get("dal_jar") or None,
    }
    access_times = {"dfs.namenode.accesstime.precision": facts.get("access_time_precision_ms", 0)}
    if role == "hopsfs":
        # Resolved on the class path, which starts with the configuration directory
        driver["dfs.storage.driver.configfile"] = NDB_CONFIG
        return {
            **_HOPSFS,
            **access_times,
            **driver,
            "dfs.namenodes.rpc.addresses": _namenodes(facts),
            "dfs.namenode.handler.count": facts.get("hopsfs_handlers"),
            # Clients read this property too. If it is true, they select the NameNode by a hash of the parent directory
            "metadatacache.enabled": facts.get("hopsfs_cache", True),
        }
    deployments = int(facts["deployments"])
    if deployments < 1:
        raise ValueError(f"deployments is {deployments}, expected 1 or more")
    return {
        **_LAMBDAFS,
        **driver,
        **({**_NAMENODE, **access_times} if role == "namenode" else _client(facts)),
        **deployment_properties(deployments, int(facts.get("write_only_deployments", WRITE_ONLY_DEPLOYMENTS))),
        # Clients select a deployment by the parent's path, but invalidations go by its inode ID, so caches become stale
        NAMENODE_CACHE: facts.get("namenode_cache", False),
        "serverless.zookeepers.hosts": facts["zookeeper"],
        "serverless.endpoint": facts["endpoint"] or None,
        KEY_PROPERTY: facts.get("namenode_key") or None,
    }


def _client(facts: Mapping[str, Any]) -> dict[str, Any]:
    """The properties that control how a λFS client sends its requests."""
    return {
        "serverless.straggler.mitigation.enabled": facts.get("straggler_mitigation", False),
        **(random_http_properties(facts["random_http_percent"]) if "random_http_percent" in facts else {}),
    }


def random_http_properties(percent: float | str) -> dict[str, Any]:
    """The properties with which a λFS client sends this share of its requests over HTTP."""
    probability = round(float(percent) / 100, 10)
    return {
        "serverless.invoker.randomhttp.enabled": probability > 0,
        "serverless.invoker.randomhttp.chance": str(probability),
    }


def _core_site(facts: Mapping[str, Any], role: str) -> dict[str, Any]:
    if role != "hopsfs":
        return {**_CORE, "fs.default.name": f"hdfs://{facts['own_address']}:{LAMBDAFS_PORT}"}
    own = f"{facts['own_address']}:{HOPSFS_PORT}"
    namenodes = _namenodes(facts)
    return {
        **_CORE,
        "fs.default.name": f"hdfs://{own if own in namenodes else namenodes[0]}",
        "dfs.namenode.quota.enabled": False,
    }


def _namenodes(facts: Mapping[str, Any]) -> Sequence[str]:
    """The HopsFS NameNodes; defaults to the VM itself."""
    return facts.get("namenodes") or [f"{facts['own_address']}:{HOPSFS_PORT}"]


def _ndb_config(facts: Mapping[str, Any], role: str) -> dict[str, Any]:
    return {
        **_NDB,
        **(_NDB_NAMENODE if role == "namenode" else {}),
        "com.mysql.clusterj.connectstring": facts["ndb_connectstring"],
        # Nothing reads this property. It restarts a NameNode when the data nodes' addresses change, because a NameNode
        # learns them only at startup
        "lambdafs.ndb.datanodes": None if role == "client" else ",".join(facts.get("ndb_datanodes", ())) or None,
        "com.mysql.clusterj.database": facts["ndb_database"],
        "io.hops.metadata.ndb.mysqlserver.host": facts["ndb_sql_host"],
        "io.hops.metadata.ndb.mysqlserver.port": facts["ndb_sql_port"],
        "io.hops.metadata.ndb.mysqlserver.username": facts["ndb_user"],
        "io.hops.metadata.ndb.mysqlserver.password": facts["ndb_password"] or None,
    }
