# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What identifies a deployed build: the checksums of its software, and Hadoop's properties."""

from __future__ import annotations

import base64
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..benchmark.manifest import without_secrets
from ..common.redaction import Redactor
from ..file_system.hadoop_config import ENCODINGS, read_config
from ..file_system.hadoop_files import parse, without_temporary
from ..file_system.hadoop_overrides import without_overrides

File = Mapping[str, Any]

# Addresses and paths, which change when VMs are replaced, the NameNodes' key, which earlier runs lack, and the cache
# that distinguishes the two HopsFS systems
_IGNORED = frozenset(
    {
        "com.mysql.clusterj.connectstring",
        "dfs.namenodes.rpc.addresses",
        "dfs.storage.driver.configfile",
        "dfs.storage.driver.jarFile",
        "fs.default.name",
        "io.hops.metadata.ndb.mysqlserver.host",
        "lambdafs.ndb.datanodes",
        "metadatacache.enabled",
        "serverless.endpoint",
        "serverless.openwhisk.auth",
        "serverless.zookeepers.hosts",
    }
)


def build_parts(
    client: Mapping[str, Any], files: Sequence[File], contents: Sequence[str], namenodes: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the parts of a build, without secrets.

    Args:
        client: the result of _hadoop_build_info on the driver.
        files: the driver's configuration files with their desired properties.
        contents: of those files, in Base64.
        namenodes: λFS's registered `deployments`, their `images`, and their configuration `files` on the control node.
    """
    texts = (base64.b64decode(one).decode(ENCODINGS[file["format"]]) for file, one in zip(files, contents, strict=True))
    parts = {"hadoop": client["checksum"], "utility": client["program_checksum"], "properties": _applied(files, texts)}
    if namenodes:
        stored = (read_config(Path(file["path"]).expanduser(), file["format"]) for file in namenodes["files"])
        parts |= {
            "libraries": client["libraries"],
            "shaded": client.get("shaded", []),
            "namenode_jars": sorted({one["code_sha256"] for one in namenodes["deployments"]}),
            "namenode_images": sorted(namenodes["images"]),
            "namenode_properties": _applied(namenodes["files"], stored),
        }
    return parts


def _applied(files: Sequence[File], texts: Iterable[str | None]) -> dict[str, Any]:
    """The properties once the desired ones are written, so the values of an interrupted experiment do not count."""
    found = {}
    for file, text in zip(files, texts, strict=True):
        kept = parse(without_overrides(without_temporary(text), file["format"]), file["format"]) if text else {}
        properties = {**kept, **file["properties"], **file["overrides"]}
        own = without_secrets({key: properties[key] for key in sorted({*properties} - _IGNORED)})
        found[Path(file["path"]).name] = {
            key: Redactor().text(value) if isinstance(value, str) else value for key, value in own.items()
        }
    return found
