"""The class of the fake's jars that has the names of properties, where the real jars have them."""

from __future__ import annotations

import struct
from collections.abc import Sequence

_COMMON = (
    "dfs.namenode.handler.count",
    "dfs.namenode.http-address",
    "dfs.namenode.http-bind-host",
    "dfs.namenodes.rpc.addresses",
    "dfs.storage.driver.configfile",
    "fs.default.name",
    "fs.permissions.umask-mode",
)
_SERVERLESS = (
    "consistency.usendb",
    "deployments.max",
    "endpoint",
    "http.batch-size",
    "http.maxretries",
    "http.timeout",
    "metadatacache.capacity",
    "metadatacache.enabled",
    "num-fault-tolerant-deployments",
    "openwhisk.auth",
    "task.maxcachesize",
    "tcp.enabled",
    "tcp.port",
    "tcp.timeout",
    "tx.ack.timeout",
    "use-fault-tolerant-deployments",
    "zookeeper.connectiontimeout",
    "zookeeper.sessiontimeout",
    "zookeepers.hosts",
)
PROPERTIES = {
    "lambdafs": (*_COMMON, *(f"serverless.{name}" for name in _SERVERLESS)),
    "hopsfs": (*_COMMON, "metadatacache.capacity", "metadatacache.enabled"),
}
"""The properties that the fakes read, and those that the manual and the tests vary."""
_CLASS = "org/apache/hadoop/hdfs/DFSConfigKeys"
_UTF8, _CLASS_REFERENCE, _JAVA_8, _PUBLIC = 1, 7, 52, 0x21


def keys_class(names: Sequence[str]) -> dict[str, bytes]:
    """A valid class without members whose constant pool has the names, as the member of a jar."""
    texts = [text.encode() for text in (_CLASS, "java/lang/Object", *names)]
    pool = [struct.pack(">BH", _CLASS_REFERENCE, index) for index in (3, 4)]
    pool += [struct.pack(">BH", _UTF8, len(text)) + text for text in texts]
    head = struct.pack(">IHHH", 0xCAFEBABE, 0, _JAVA_8, len(pool) + 1)
    return {f"{_CLASS}.class": head + b"".join(pool) + struct.pack(">7H", _PUBLIC, 1, 2, 0, 0, 0, 0)}
