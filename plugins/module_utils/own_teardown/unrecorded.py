# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The fixed list of what releases 0.6.0 and 0.7.0, which kept no record, have created on a host."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from ..vms.installed import real_path
from ..zookeeper.settings import super_digest
from .host import Host, entries, text_of
from .servers import Servers
from .software import MYSQL_MASK

SETTINGS = frozenset({"driver_vm_archive_dir", "ndb_datanode_known_file", "zookeeper_super_password_file"})
_FILES = (
    "/etc/needrestart/conf.d/lambdafs.conf",
    "/etc/lambdafs/openwhisk.crt",
    *(
        f"/etc/lambdafs/ssh/{name}"
        for name in ("", "config", "id_lambdafs", "id_lambdafs.earlier", "known_hosts_lambdafs")
    ),
    *(f"/usr/local/lib/lambdafs/{name}" for name in ("", "BasicTest.jar", "zookeeper_exporter.py")),
    *(f"/usr/local/lib/lambdafs/ndb_{name}.py" for name in ("await_data_nodes", "management", "stop_node")),
    *("/etc/lambdafs-ndb", "/etc/ndb-sql", "/etc/zookeeper/lambdafs", "/var/lib/lambdafs-ndb-mgmd"),
    "/var/lib/ndb-sql",
)
_PIN = "/etc/apt/preferences.d/lambdafs-ndb"
_REPOSITORY = (
    "/etc/apt/keyrings/mysql.asc",
    "/etc/apt/keyrings/mysql.asc.new",
    "/etc/apt/sources.list.d/mysql.sources",
)
_LINKS = (
    "hadoop-lambdafs",
    "hadoop-hopsfs",
    "jdk-lambdafs",
    "ndb-client-lambdafs",
    "lambdafs-benchmark",
    "helm-lambdafs",
)


@dataclass(frozen=True)
class Unrecorded:
    """The `paths` to delete, and the `archives`, which stay because nothing lists their files."""

    paths: set[Path]
    archives: list[Path]


def find_unrecorded(host: Host, servers: Servers, settings: Mapping[str, str], hadoop_home: str) -> Unrecorded:
    """Return what such a release has created on the host. `hadoop_home` is the configured Hadoop, if any."""
    paths = {*map(host.path, _FILES), Path(settings["ndb_datanode_known_file"])}
    password = Path(settings["zookeeper_super_password_file"])
    if super_digest(text_of(password).strip()) == servers.super_digest:
        paths.add(password)
    if host.path(_PIN).exists():  # NDB was installed from the repository
        paths |= set(map(host.path, (_PIN, *_REPOSITORY)))
        paths |= {mask for mask in [host.path(MYSQL_MASK)] if mask.resolve() == Path("/dev/null")}
    directories = {Path(settings["driver_vm_archive_dir"]), *([Path(hadoop_home).parent] if hadoop_home else [])}
    links = {
        link
        for directory in directories
        for link in entries(directory)
        if link.name in _LINKS
        and link.is_symlink()
        and re.fullmatch(rf"{link.name}-[0-9a-f]{{12}}", link.resolve().name)
    }
    archives = {link.resolve() for link in links} | set(_homes_in_use(servers))
    return Unrecorded(set(map(real_path, paths | links)), sorted(filter(Path.is_dir, archives)))


def _homes_in_use(servers: Servers) -> Iterator[Path]:
    """Return the installation directories that the servers' units run from, except /usr, which packages own."""
    homes = [*servers.path_in("zookeeper", r":([^:\s]+)/lib/\* ")]
    for unit in ("ndb-datanode", "ndb-mgmd", "ndb-sql"):
        homes += servers.path_in(unit, r"^ExecStart=(\S+)/bin/\w+ ")
    return (home for home in homes if home != Path("/usr"))
