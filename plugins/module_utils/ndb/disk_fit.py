# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which size of a data node fits the free space of its disk."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import Any

from ..common.tiers import DATA_DEVICE
from .disk import disk_of, in_gib
from .parameters import MIB, InvalidParameter, data_node_parameters, steady

DATA_VOLUME, ROOT_VOLUME = "lambdafs_ndb_datanode_data_volume_gib", "lambdafs_ndb_datanode_root_volume_gib"
SOFTWARE_MB = 4096
"""Left for packages, archives and logs on a disk that is not the data node's alone."""
# The defaults of the role ndb_mgmd that differ from NDB's and affect the disk
_ROLE_PARAMETERS = MappingProxyType({"NoOfFragmentLogParts": 8, "NoOfFragmentLogFiles": 16})


def largest_memory_mb(
    free_mb: int, at_most_mb: int, cpus: int, replicas: int, given: Mapping[str, Any] = _ROLE_PARAMETERS
) -> int | None:
    """The largest ndb_mgmd_datanode_memory_mb whose data node fits a disk; None if no size does.

    Args:
        free_mb: MiB that the data node may fill.
        at_most_mb: the size that the memory allows. It is returned unchanged if it fits.
        cpus: those of the smallest data node. Each thread takes memory from DataMemory, and so needs a larger size.
        replicas: leaves room for the node's share of a backup, which is written to the same disk; 0 leaves none.
        given: the data node parameters that are set.
    """
    memory_mb = at_most_mb
    while memory_mb > 0:
        try:
            parameters, _needed = data_node_parameters(given, memory_mb, cpus, 0)
        except InvalidParameter:  # too small to run
            return None
        if disk_of(parameters, replicas).needed <= free_mb * MIB:
            return memory_mb
        # All sizes that are rounded to the same value have the same parameters
        memory_mb = steady(memory_mb) - 1
    return None


def disk_problems(
    values: Mapping[str, Any], parameters: Mapping[str, str], before: Mapping[str, int], members: Collection[str]
) -> Iterator[str]:
    """Why data nodes with these parameters can fill their disks. A member may keep its size, also to be repaired.

    Args:
        values: the options of _ndb_config.
        parameters: the desired ones.
        before: the numeric parameters of the existing cluster; empty before a first start.
        members: the hosts of its nodes.
    """
    needed = disk_of(parameters).needed
    spelled = {name.lower(): name for name in parameters}
    grows = needed > disk_of({spelled.get(name, name): str(number) for name, number in before.items()}).needed
    small = {
        host: int(disk["room_mb"])
        for host, disk in values.get("data_node_disks", {}).items()
        if (grows or not (disk["has_data"] or host in members)) and int(disk["room_mb"]) * MIB < needed
    }
    if not small:
        return
    found = ", ".join(f"{host} has {room_mb / 1024:.1f} GiB" for host, room_mb in small.items())
    settings = sorted({values["data_node_disks"][host].get("setting", "") for host in small})
    advice = _advice(values, min(small.values()), bool(before))
    if all(settings):
        lacking_gib = in_gib(needed - min(small.values()) * MIB)
        advice = f"raise {' and '.join(settings)} by {lacking_gib} or more, or lower ndb_mgmd_data_memory"
    yield (
        f"{found} for {values['datanode_data_dir']}, expected {in_gib(needed)} GiB for the checkpoints and the redo "
        f"log of DataMemory={parameters['DataMemory']}: {advice}"
    )


def _advice(values: Mapping[str, Any], room_mb: int, exists: bool) -> str:
    given = values["parameters"]
    if exists:  # an existing node cannot change its redo log or its directory
        return "free or add disk space, or lower ndb_mgmd_data_memory"
    larger = "set ndb_common_datanode_data_dir to a larger file system, or ndb_datanode_data_device to a larger disk"
    if given.get("DataMemory"):
        return f"lower ndb_mgmd_data_memory, or {larger}"
    size = largest_memory_mb(room_mb, values["memory_mb"], values["cpus"], values["replicas"], given)
    return f"set ndb_mgmd_datanode_memory_mb to {size}, or {larger}" if size else larger


def data_node_hosts(
    hosts: Mapping[str, Mapping[str, Any]],
    sizes: Sequence[Mapping[str, Any]],
    probes: Sequence[Mapping[str, Any]],
    is_on_aws: bool = False,
    pending: Mapping[str, Mapping[str, Any]] | None = None,
) -> dict[str, Any]:
    """What this run has found on the data node hosts, as the options of _ndb_config.

    Args:
        hosts: by data node host: `state`, the result of _ndb_server_info, and `device`, its ndb_datanode_data_device.
            Each is None if it is not defined.
        sizes: the results of _ndb_server_info for the hosts without a state.
        probes: the results of _ndb_datanode_info for each node. Their disks count only if the device was known.
        is_on_aws: whether the collection's settings size the hosts' volumes.
        pending: by host, the instance types (`resizing`) and volumes (`growing`) that check mode has left unchanged.
    """
    states = {name: host["state"] for name, host in hosts.items() if host["state"]}
    disks = {probe["item"]["name"]: probe for probe in probes if hosts[probe["item"]["name"]]["device"] is not None}
    disks.update({name: state["data_node"] for name, state in states.items()})
    measured = {**states, **{size["item"]: size for size in sizes if not size.get("skipped")}}
    resizing, growing = ((pending or {}).get(key, {}) for key in ("resizing", "growing"))
    rooms = {name: {"room_mb": disk["room_mb"], "has_data": disk["has_data"]} for name, disk in disks.items()}
    for name, disk in disks.items() if is_on_aws else ():
        rooms[name].update(_ebs_volume(disk, hosts[name]["device"], growing.get(name, [])))
    return {
        **{key: min((host[key] for host in measured.values()), default=0) for key in ("memory_mb", "cpus")},
        "memory": {name: host["memory_mb"] for name, host in measured.items() if name not in resizing},
        "disks": rooms,
        "ids_with_data": [probe["item"]["id"] for probe in probes if probe.get("has_data")],
    }


def _ebs_volume(disk: Mapping[str, Any], device: str | None, growing: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """The `setting` that sizes a node's volume, and its `room_mb` once it has grown. A named device may be any disk."""
    is_root = not disk["device"]
    planned = [
        one["size_gib"] * 1024 - SOFTWARE_MB * is_root for one in growing if (one["device"] != DATA_DEVICE) is is_root
    ]
    setting = ROOT_VOLUME if is_root else DATA_VOLUME if device in (None, "auto") else ""
    return {"setting": setting, "room_mb": max([disk["room_mb"], *planned])}
