# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the deployment's servers on a host, and their directories, in the units and configuration that it wrote."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts._units import SIGNATURES, UNIT_DIR
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._host import Host, entries, text_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper import settings as zoo_cfg

DIRECTORY_SETTINGS = {
    "zookeeper": ("zookeeper_data_dir", "zookeeper_data_log_dir", "zookeeper_conf_dir"),
    "ndb_mgmd": ("ndb_mgmd_data_dir", "ndb_mgmd_conf_dir", "ndb_sql_data_dir", "ndb_sql_conf_dir"),
    "ndb_datanode": ("ndb_common_datanode_data_dir",),
    "ndb_sql": ("ndb_sql_data_dir", "ndb_sql_conf_dir"),
}
EVERYTHING = r".+"
_OF_NDB = r"ndb_\d+[_.].+|BACKUP"


@dataclass(frozen=True)
class Content:
    """The entries of a directory whose names match a regular expression."""

    directory: Path
    names: str


@dataclass
class Servers:
    """What the servers have on a host.

    Attributes:
        units: the text of each unit that is ours.
        data: found through `configuration`, which is found through the units. So they are deleted in this order.
        files: single files that are found through `configuration`.
        staying: a phrase for each thing that may be ours, but not provably.
    """

    units: dict[str, str] = field(default_factory=dict)
    data: list[Content] = field(default_factory=list)
    files: list[Path] = field(default_factory=list)
    configuration: list[Content] = field(default_factory=list)
    staying: list[str] = field(default_factory=list)

    def path_in(self, unit: str, pattern: str) -> Iterator[Path]:
        """The absolute path that the pattern's group matches in a unit, if any."""
        return _paths(self.units.get(f"{unit}.service", ""), pattern)


def find_servers(host: Host, settings: Mapping[str, str], groups: Collection[str], marked_at: float) -> Servers:
    """Settings may have changed since. They only locate what an interrupted run has created before its units."""
    found = Servers()
    for name, signature in SIGNATURES.items():
        text = text_of(host.path(UNIT_DIR) / name)
        if signature in text:
            found.units[name] = text
        elif text:
            found.staying.append(f"the unit {name}, which the deployment did not write")
    _add_zookeeper(found, host, settings, marked_at)
    _add_sql_node(found, host, marked_at)
    found.data += [Content(path, _OF_NDB) for path in found.path_in("ndb-datanode", r"^RequiresMountsFor=(.+)")]
    found.data += [Content(path, _OF_NDB) for path in found.path_in("ndb-mgmd", r" --configdir=(\S+)")]
    for path in found.path_in("ndb-mgmd", r" --config-file=(\S+)"):
        found.configuration.append(Content(path.parent, r"config\.ini(\.previous)?"))
    names = {name for group in groups for name in DIRECTORY_SETTINGS.get(group, ())}
    unused = (Path(settings[name]) for name in sorted(names))
    found.configuration += [Content(path, "") for path in unused if path.is_absolute() and not entries(path)]
    return found


def _add_zookeeper(found: Servers, host: Host, settings: Mapping[str, str], marked_at: float) -> None:
    named = next(found.path_in("zookeeper", r"--target-directory=/run/zookeeper (\S+)"), None)
    file = named or Path(settings["zookeeper_conf_dir"], "zoo.cfg")
    config = zoo_cfg.parse(text_of(file))
    is_like_ours = zoo_cfg.SUPER_DIGEST_KEY in config and config.get(zoo_cfg.DYNAMIC_FILE_KEY, "").startswith(str(file))
    is_own = named or (is_like_ours and not host.is_older(file, marked_at))
    password = Path(settings["zookeeper_super_password_file"])
    if is_own and zoo_cfg.super_digest(text_of(password).strip()) == config.get(zoo_cfg.SUPER_DIGEST_KEY):
        found.files.append(password)
    elif password.exists():
        found.staying.append(f"{password}, which the deployment's ZooKeeper does not use")
    if is_own:
        directories = (Path(config.get(key, "")) for key in ("dataDir", "dataLogDir"))
        found.data += [Content(path, "myid|version-2") for path in directories if path.is_absolute()]
        found.configuration.append(Content(file.parent, r"zoo\.cfg(\.(bak|tmp|dynamic.*))?"))


def _add_sql_node(found: Servers, host: Host, marked_at: float) -> None:
    for file in found.path_in("ndb-sql", r" --defaults-file=(\S+)"):
        found.configuration.append(Content(file.parent, r"my\.cnf|init\.sql"))
        for data in _paths(text_of(file), r"^datadir = (.+)"):
            # A database may have any name, so only the directory as a whole can be ours
            if any(host.is_older(path, marked_at) for path in entries(data)):
                found.staying.append(f"{data}, because it has data from before the deployment")
            else:
                found.data += [Content(path, EVERYTHING) for path in (data, data.with_name(f".{data.name}"))]


def _paths(text: str, pattern: str) -> Iterator[Path]:
    paths = (Path(name.strip()) for name in re.findall(pattern, text, re.MULTILINE)[:1])
    return (path for path in paths if path.is_absolute() and path.name)
