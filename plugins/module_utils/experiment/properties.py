# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which Hadoop properties an experiment may vary."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase

from ..benchmark.manifest import SECRET
from ..file_system.jar_properties import PROPERTY_NAME

_NAME = re.compile(PROPERTY_NAME)
_NEEDED = (
    "dfs.namenode.http-address*",
    "dfs.namenode.rpc-address*",
    "dfs.namenode.servicerpc-address*",
    "dfs.namenodes.rpc.addresses",
    "dfs.storage.driver.*",
    "dfs.storage.eventmanager.class",
    "fs.default.name",
    "fs.defaultFS",
    "hadoop.security.authentication",
    "hadoop.security.authorization",
    "serverless.config.dir",
    "serverless.endpoint",
    "serverless.localmode.*",
    "serverless.num-fault-tolerant-deployments",
    "serverless.platform",
    "serverless.tcp.port",
    "serverless.udp.port",
    "serverless.use-fault-tolerant-deployments",
    "serverless.zookeepers.hosts",
)
_OF_NDB_CONFIG = ("com.mysql.clusterj.*", "io.hops.metadata.ndb.*", "io.hops.session.*")
# More than the property has to change with these
_REPLACEMENTS = {
    "metadatacache.enabled": "systems: [hopsfs, hopsfs_cache]",
    "num.write-only.deployments": "the axis lambdafs_write_only_deployments",
    "serverless.deployments.max": "the axis namenode_deployments",
}


def is_property(name: object) -> bool:
    """Whether the name of an axis is that of a Hadoop property. No setting has a dot in its name."""
    return isinstance(name, str) and _NAME.fullmatch(name) is not None


def property_problem(name: str, place: str = "axis") -> str:
    """Why an experiment cannot set a property at this place of its file, or empty."""
    if SECRET.search(name):
        found, advice = "whose name marks it as a secret", "the results publish its values"
    elif name in _REPLACEMENTS:
        found, advice = "on which other parts of the deployment depend", f"use {_REPLACEMENTS[name]}"
    elif any(fnmatchcase(name, pattern) for pattern in _NEEDED):
        found, advice = "which the deployment needs to work", "choose another one"
    elif any(fnmatchcase(name, pattern) for pattern in _OF_NDB_CONFIG):
        found, advice = "which is read from ndb-config.properties", "compare its values as builds (docs/variants.md)"
    else:
        return ""
    return f"{place} has {name}, {found}, expected a tunable property of hdfs-site.xml or core-site.xml: {advice}"
