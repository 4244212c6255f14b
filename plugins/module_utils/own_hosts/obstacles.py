# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is in the way of a tier on a machine that the deployment does not own."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ..common.tiers import HOPSFS_PORT, HOPSFS_WEB_PORT
from ..vms.installed import OWNER_FILE, is_same_deployment
from .units import UNIT_DIR


class _Needs(NamedTuple):
    """What a tier uses on its hosts.

    Attributes:
        ports: the settings that name its ports, and the ports that have no setting.
        paths: the same for its directories and files.
        unit: the name of its service.
    """

    ports: tuple[str | int, ...] = ()
    paths: tuple[str, ...] = ()
    unit: str = ""

    @property
    def all_paths(self) -> tuple[str, ...]:
        """With the unit file."""
        return (*self.paths, f"{UNIT_DIR}/{self.unit}.service") if self.unit else self.paths


_NEEDS = {
    "zookeeper": _Needs(
        tuple(f"zookeeper_{name}_port" for name in ("client", "quorum", "election", "admin", "metrics")),
        ("zookeeper_data_dir", "zookeeper_data_log_dir"),
        "zookeeper",
    ),
    "ndb_mgmd": _Needs(("ndb_common_mgmd_port",), ("ndb_mgmd_data_dir",), "ndb-mgmd"),
    "ndb_datanode": _Needs(("ndb_mgmd_datanode_port",), ("ndb_common_datanode_data_dir",), "ndb-datanode"),
    "ndb_sql": _Needs(("ndb_sql_port",), ("ndb_sql_data_dir",), "ndb-sql"),
    "driver_lambdafs": _Needs((), ("~/.wskprops",)),
    "namenode_hopsfs": _Needs((HOPSFS_PORT, HOPSFS_WEB_PORT), (), "hopsfs-namenode"),
}
SETTINGS = frozenset(
    str(name) for needs in _NEEDS.values() for name in (*needs.ports, *needs.paths) if str(name).isidentifier()
)
"""The settings that the functions here read."""


def needed_paths(tiers: Sequence[str], settings: Mapping[str, Any]) -> list[str]:
    """The files and directories that these tiers would write."""
    return [str(settings.get(path, path)) for tier in tiers for path in _NEEDS.get(tier, _Needs()).all_paths]


def server_ports(tiers: Sequence[str], settings: Mapping[str, Any]) -> list[Any]:
    """The ports that the servers of these tiers listen on, as the settings have them."""
    return [settings.get(str(port), port) for tier in tiers for port in _NEEDS.get(tier, _Needs()).ports]


def server_units(tiers: Sequence[str]) -> set[str]:
    """The units that listen on the ports of these tiers."""
    units = {f"{_NEEDS[tier].unit}.service" for tier in tiers if _NEEDS.get(tier, _Needs()).unit}
    return units | ({"zookeeper-exporter.service"} if "zookeeper" in tiers else set())


def has_our_unit(found: Mapping[str, Any], tier: str) -> bool:
    """Whether a host with the deployment's mark has run a tier, also if the record has lost that."""
    return f"{_NEEDS.get(tier, _Needs()).unit}.service" in found["own_units"]


def obstacles(
    host: str, found: Mapping[str, Any], new_tiers: Sequence[str], settings: Mapping[str, Any]
) -> Iterator[str]:
    """One message for each obstacle to the tiers that a host has never run.

    Args:
        host: its name.
        found: the result of _own_host_info.
        new_tiers: those tiers.
        settings: the host's values of SETTINGS.
    """
    if not (found["is_debian"] and found["has_systemd"]):
        yield (
            f"{host} runs {found['system']}{'' if found['has_systemd'] else ' without systemd'}, expected Debian or "
            "Ubuntu with systemd: use another host"
        )
    for tier in new_tiers:
        needs = _NEEDS.get(tier, _Needs())
        for name in needs.ports:
            if str(port := settings.get(str(name), name)).strip() in map(str, found["ports"]):
                instead = f"set {name} for all hosts" if name in SETTINGS else "use another host"
                yield f"{host}: port {port} is in use, expected it to be free for {tier}: stop its server, or {instead}"
        for name in needs.all_paths:
            if (path := str(settings.get(name, name))) not in found["occupied"]:
                continue
            instead = f"set {name} to an unused directory" if name in SETTINGS else "use another host"
            if path.startswith("~"):  # another driver may have written it to a shared home
                yield f"{host}: {path} exists, expected none for a new {tier}: rename it, and site.yml writes its own"
            elif found["owner"]:  # it may be ours
                yield f"{host}: {path} is not empty, expected that for the host's new group {tier}: {instead}"
            else:
                yield (
                    f"{host}: {path} has content that this deployment did not write, or cannot be read; expected it "
                    f"to be unused for {tier}: move it away, or {instead}"
                )


def owner_problems(host: str, found: str, own: str) -> Iterator[str]:
    """A message if the host is marked by another deployment. `found` and `own` have the form of OWNER_FILE."""
    if found and not is_same_deployment(found, own):
        yield (
            f"{host} belongs to the deployment {found.split()[0]} of another state directory, says {OWNER_FILE}; "
            "expected a host that is unused or this deployment's. If that deployment is yours, set its "
            "lambdafs_cluster_name and lambdafs_state_dir, or recover its state with restore.yml --tags state. "
            f"Without a backup, add -e confirm_lost_state={found.split()[0]} to that"
        )
