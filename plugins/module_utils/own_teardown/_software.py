# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the software that the deployment has installed on a host."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._units import UNIT_DIR
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import Host, entries, text_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._servers import Servers

DRIVER_LINKS = (
    "hadoop-lambdafs",
    "hadoop-hopsfs",
    "jdk-lambdafs",
    "ndb-client-lambdafs",
    "lambdafs-benchmark",
    "helm-lambdafs",
)
SQL_EXPORTER_QUERY = "name: ndb_answer_time_seconds"
_UNPACKED = re.compile(rf"({'|'.join(DRIVER_LINKS)})-[0-9a-f]{{12}}(\.new|\.tar)?")
# By the prefix of their settings: how their archives are named
_SERVER_ARCHIVES = {"ndb_common": "mysql-cluster", "zookeeper": "apache-zookeeper"}
_SQL_SERVER = "mysql-cluster-community-server"
_PACKAGES = re.compile(
    r"zookeeper|default-jre-headless|openjdk-8-j..-headless|mysql-cluster-community-.+|python3-(kazoo|pymysql)"
    r"|prometheus-(node|sql)-exporter"
)
_KEYRING = "/etc/apt/keyrings/mysql.asc"


@dataclass
class Software:
    """The `paths` to delete in this order, the packages' `units` to disable, and a phrase for what is `staying`."""

    paths: list[Path] = field(default_factory=list)
    units: list[str] = field(default_factory=list)
    staying: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Installation:
    """What is known about the installation on a host.

    Attributes:
        settings: today's.
        began: a moment before the first package or archive of a server was installed.
        hadoop_home: the Hadoop that was configured, if any.
        has_monitoring: whether monitoring.yml has run.
    """

    settings: Mapping[str, str]
    began: float
    hadoop_home: str
    has_monitoring: bool


def find_software(host: Host, servers: Servers, installation: Installation) -> Software:
    """No package is removed, since other software may have come to need it."""
    found = Software()
    listing = host.run(["dpkg-query", "--show", r"--showformat=${db:Status-Status} ${Package}\n"])
    packages = sorted(filter(_PACKAGES.fullmatch, re.findall(r"^installed (\S+)", listing, re.MULTILINE)))
    _add_driver_archives(found, installation)
    for prefix in _SERVER_ARCHIVES:
        _add_server_archives(found, host, servers, installation, prefix)
    _add_repository(found, host, installation.began, _SQL_SERVER in packages)
    _add_exporters(found, host, installation)
    found.staying += [f"the packages {', '.join(packages)}"] if packages else []
    return found


def _add_driver_archives(found: Software, installation: Installation) -> None:
    """Each has its checksum in its name, and a link points to the current one."""
    home = Path(installation.hadoop_home)
    directories = {Path(installation.settings["driver_vm_archive_dir"])}
    if home.name in DRIVER_LINKS:
        directories.add(home.parent)
    elif home.name:
        found.staying.append(f"the configuration in {home}/etc/hadoop, which can hold the NDB password")
    for path in (path for directory in sorted(directories) for path in entries(directory)):
        is_link = path.name in DRIVER_LINKS and path.is_symlink()
        if _UNPACKED.fullmatch(path.resolve().name if is_link else path.name):
            found.paths.append(path)


def _add_server_archives(
    found: Software, host: Host, servers: Servers, installation: Installation, prefix: str
) -> None:
    """Each has its vendor's name, under which the user may have unpacked it too."""
    settings = installation.settings
    directory = Path(settings[f"{prefix}_archive_dir"])
    name = re.sub(r"\.tar\.gz$", "", settings[f"{prefix}_archive"].rpartition("/")[2])
    in_use = set(_homes_in_use(servers, prefix))
    given = {Path(value) for key, value in settings.items() if key.startswith(f"{prefix}_preinstalled_")}
    own = {directory / f"{name}{suffix}" for suffix in ("", ".new", ".tar") if name}
    own |= {home for home in in_use if home.parent == directory}
    for path in sorted({*entries(directory), *filter(Path.exists, in_use)}):
        if host.is_older(path, installation.began) or any(path in (one, *one.parents) for one in given):
            continue
        if path in own and host.is_newer(path, installation.began):
            found.paths.append(path)
        elif path in own or path.name.startswith(_SERVER_ARCHIVES[prefix]):
            found.staying.append(f"{path}, because nothing proves that the deployment has unpacked it")


def _homes_in_use(servers: Servers, prefix: str) -> Iterator[Path]:
    if prefix == "zookeeper":
        yield from servers.path_in("zookeeper", r":([^:\s]+)/lib/\* ")
    else:
        for unit in ("ndb-datanode", "ndb-mgmd", "ndb-sql"):
            yield from servers.path_in(unit, r"^ExecStart=(\S+)/bin/\w+ ")


def _add_repository(found: Software, host: Host, began: float, has_sql_server: bool) -> None:
    """MySQL's APT repository."""
    sources, mask = host.path("/etc/apt/sources.list.d/mysql.sources"), host.path(f"{UNIT_DIR}/mysql.service")
    is_own = _KEYRING in text_of(sources) and host.is_newer(sources, began)
    if is_own and mask.resolve() == Path("/dev/null") and host.is_newer(mask, began):
        if has_sql_server:
            found.staying.append(f"the mask of mysql.service, without which {_SQL_SERVER} would start a server")
        else:
            found.paths.append(mask)
    found.paths.append(host.path("/etc/apt/preferences.d/lambdafs-ndb"))
    if is_own:
        keys = (host.path(f"{_KEYRING}.new"), host.path(_KEYRING))
        found.paths += [*(key for key in keys if host.is_newer(key, began)), sources]
    elif _KEYRING in text_of(sources) and not host.is_older(sources, began):
        found.staying.append(f"{sources}, because nothing proves that the deployment has added it")


def _add_exporters(found: Software, host: Host, installation: Installation) -> None:
    queries = host.path("/etc/prometheus-sql-exporter.yml")
    if SQL_EXPORTER_QUERY in text_of(queries):
        found.units.append("prometheus-sql-exporter.service")
        found.paths.append(queries)
    # An upgrade of the package keeps this link
    link = host.path(f"{UNIT_DIR}/multi-user.target.wants/prometheus-node-exporter.service")
    if installation.has_monitoring and host.is_newer(link, installation.began):
        found.units.append(link.name)
    elif link.is_symlink():
        found.staying.append(f"{link.name}, because nothing proves that monitoring.yml has enabled it")
