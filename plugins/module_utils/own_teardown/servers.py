# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the deployment's servers on a host, and their directories, in the units and configuration that it wrote."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from ..own_hosts.units import SIGNATURES, UNIT_DIR
from ..vms.installed import Installed, real_path
from ..zookeeper import settings as zoo_cfg
from . import names
from .host import Host, text_of
from .sql_keys import generated_keys


@dataclass(frozen=True)
class Content:
    """What a program writes below a directory.

    Attributes:
        names: one of the expressions of the module `names`.
        has_one_owner: whether a path must also have the owner of the directory.
        is_dedicated: whether the directory is for this program alone, so that other files in it are reported.
    """

    directory: Path
    names: str
    has_one_owner: bool = False
    is_dedicated: bool = True


@dataclass
class Servers:
    """The units and directories of the deployment's servers on a host.

    Attributes:
        units: the text of each unit that is ours.
        foreign_units: unit files that have the name of one of ours, but that the deployment did not write.
        data: the data directories. They are found through `configuration`, which is found through the units, so the
            three are deleted in this order.
        sql_directories: the SQL nodes' data directories, if the deployment created them.
        sql_sockets: the SQL nodes' Unix sockets.
        super_digest: the password digest of ZooKeeper's superuser.
        staying: a phrase for each thing that may be ours, but not provably.
    """

    units: dict[str, str] = field(default_factory=dict)
    foreign_units: set[Path] = field(default_factory=set)
    data: list[Content] = field(default_factory=list)
    configuration: list[Content] = field(default_factory=list)
    sql_directories: list[Path] = field(default_factory=list)
    sql_sockets: list[Path] = field(default_factory=list)
    super_digest: str = ""
    staying: list[str] = field(default_factory=list)

    def path_in(self, unit: str, pattern: str) -> Iterator[Path]:
        """The absolute path that the pattern's group matches in a unit, if any."""
        return _paths(self.units.get(f"{unit}.service", ""), pattern)


def find_servers(host: Host, installed: Installed) -> Servers:
    """Find the servers by their units, not by the settings, which may have changed since the installation.

    This misses no data, because a server fills a directory only after its unit was written.
    """
    found = Servers()
    for name, signature in SIGNATURES.items():
        text = text_of(host.path(UNIT_DIR) / name)
        if signature in text:
            found.units[name] = text
        elif text:
            found.foreign_units.add(real_path(host.path(UNIT_DIR) / name))
            found.staying.append(f"the unit {name}, which the deployment did not write")
    for file in found.path_in("zookeeper", r"--target-directory=/run/zookeeper (\S+)"):
        config = zoo_cfg.parse(text_of(file))
        directories = (Path(config.get(key, "")) for key in ("dataDir", "dataLogDir"))
        found.data += [Content(path, names.ZOOKEEPER_DATA) for path in directories if path.is_absolute()]
        found.configuration.append(Content(file.parent, names.ZOOKEEPER_CONFIGURATION))
        found.super_digest = config.get(zoo_cfg.SUPER_DIGEST_KEY, "")
    for unit, pattern in (("ndb-datanode", r"^RequiresMountsFor=(.+)"), ("ndb-mgmd", r" --configdir=(\S+)")):
        found.data += [Content(path, names.NDB_DATA) for path in found.path_in(unit, pattern)]
    for file in found.path_in("ndb-mgmd", r" --config-file=(\S+)"):
        found.configuration.append(Content(file.parent, names.NDB_CONFIGURATION))
    for file in found.path_in("ndb-sql", r" --defaults-file=(\S+)"):
        found.configuration.append(Content(file.parent, names.SQL_CONFIGURATION))
        found.sql_sockets += _paths(text_of(file), r"^socket = (.+)")
        for directory in _paths(text_of(file), r"^datadir = (.+)"):
            _add_sql_data(found, directory, installed)
    return found


def _add_sql_data(found: Servers, directory: Path, installed: Installed) -> None:
    """Add an SQL node's data directory if the deployment created it.

    The file names are no proof, because any MySQL writes them. On a host without a complete record, the database
    ndbinfo is the proof, so it is deleted last.
    """
    if directory.resolve() in installed.paths or (not installed.is_complete and (directory / "ndbinfo").is_dir()):
        databases = Content(directory, names.SQL_DATABASES, has_one_owner=True)
        found.data.append(Content(directory, names.SQL_TABLES, has_one_owner=True))
        found.data += [Content(directory, re.escape(name)) for name in generated_keys(directory)]
        found.data += [Content(directory, names.SQL_DATA), databases, Content(directory, "ndbinfo/")]
        found.sql_directories.append(directory.resolve())
    elif directory.exists():
        found.staying.append(f"{directory}, because the deployment did not create it")


def _paths(text: str, pattern: str) -> Iterator[Path]:
    paths = (Path(name.strip()) for name in re.findall(pattern, text, re.MULTILINE)[:1])
    return (path for path in paths if path.is_absolute() and path.name)
