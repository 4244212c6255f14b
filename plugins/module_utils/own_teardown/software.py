# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides what becomes of the packages on a host, and of the units that they bring."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from pathlib import Path

from ..own_hosts.units import NODE_EXPORTER_LINK, SQL_EXPORTER_FILE, SQL_EXPORTER_QUERY, UNIT_DIR
from .host import Host, text_of

MYSQL_MASK = f"{UNIT_DIR}/mysql.service"
_SQL_SERVER = "mysql-cluster-community-server"
_PACKAGES = re.compile(
    r"zookeeper|default-jre-headless|openjdk-8-j..-headless|mysql-cluster-community-.+|python3-(kazoo|pymysql)"
    r"|prometheus-(node|sql)-exporter"
)


@dataclass
class Software:
    """The `paths` to delete, the packages' `units` to disable, and a phrase for what is `staying`."""

    paths: set[Path]
    units: list[str] = field(default_factory=list)
    staying: list[str] = field(default_factory=list)


def find_software(host: Host, created: Collection[Path]) -> Software:
    """Return what to delete, disable and keep, given the paths that the deployment has `created`.

    No package is removed, because other software may depend on it by now.
    """
    found = Software(set(created))
    listing = host.run(["dpkg-query", "--show", r"--showformat=${db:Status-Status} ${Package}\n"])
    packages = sorted(filter(_PACKAGES.fullmatch, re.findall(r"^installed (\S+)", listing, re.MULTILINE)))
    if _SQL_SERVER in packages and host.path(MYSQL_MASK) in created:
        found.paths.remove(host.path(MYSQL_MASK))
        found.staying.append(f"the mask of mysql.service, without which {_SQL_SERVER} would start a server")
    queries = host.path(SQL_EXPORTER_FILE)
    if SQL_EXPORTER_QUERY in text_of(queries):
        found.units.append("prometheus-sql-exporter.service")
        found.paths.add(queries)
    link = host.path(NODE_EXPORTER_LINK)
    if link in created:
        found.units.append(link.name)
        found.paths.remove(link)  # systemctl disable removes the link
    elif link.is_symlink():
        found.staying.append(f"{link.name}, because nothing proves that monitoring.yml has enabled it")
    found.staying += [f"the packages {', '.join(packages)}"] if packages else []
    return found
