# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_datanode has to do, given the inventory, the state of each host and the live cluster."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ..common.steps import hosts_by_step, is_forced
from ..common.tiers import DATA_DEVICE
from ..software.planning import Host, pending_files, public_file
from . import common_plan as common
from .datanode_state import lost_groups
from .foreign_servers import foreign_server_problem
from .management import Address, parse_connectstring
from .nodes import DATANODE, MGMD, of_kind
from .version_change import version_problems

UNIT = "ndb-datanode.service"
_LABEL = "ndb-data"


class DataNodeState(common.CommonPlan):
    """The current state of the data node on one host."""

    id: int
    service: dict[str, Any]  # the state of its unit


class DataNodePlan(DataNodeState):
    """The state of a data node, and what to write and mount on its host."""

    files: list[Mapping[str, Any]]  # for _vm_files; empty if none differs
    volume: dict[str, str]  # the data volume to format and mount; empty if it is mounted or there is none


def host_state(host: Host, device: str = "") -> DataNodeState:
    """Inspect one data node, and the device that is to become its data volume."""
    nodes, directory = common.cluster_nodes(host), host["ndb_common_datanode_data_dir"]
    node_id = common.own_node(host, nodes, DATANODE)["id"]
    disk = {"node_id": node_id, "data_dir": directory, "known_file": host["ndb_datanode_known_file"], "label": _LABEL}
    attachments = host.hostvars[host.name].get("ec2_block_device_mappings") or []
    units, disk = {UNIT: host.paths("unit")}, {**disk, "device": device, "attachments": attachments}
    plan = common.common_plan(host, nodes, ["ndbmtd"], units=units, files=host.paths(), data_node=disk)
    return {**plan, "id": node_id, "service": plan["server"]["units"][UNIT]}


def host_plan(host: Host) -> DataNodePlan:
    """Plan the installation and the files of one data node."""
    host.require(host.variables.problems())
    plan = host_state(host, host["ndb_datanode_data_device"])
    server, node_id, directory = plan["server"], plan["id"], host["ndb_common_datanode_data_dir"]
    host.require(_problems(host, server), version_problems(host, plan, "ndbmtd", server["data_node"]["has_data"]))
    files = pending_files(host.rendered(plan["owner"], plan=plan, node_id=node_id), server)
    if host.checks and files:
        wanted = {"setting": "ndb_common_datanode_data_dir", "path": directory, "markers": ["ndb_[0-9]*"]}
        common.check_directories(host, plan, wanted)
    volume = _volume(server["data_node"], directory, host["ndb_datanode_filesystem"])
    return {**plan, "files": files, "volume": volume}


def _problems(host: Host, server: Mapping[str, Any]) -> Iterator[str]:
    yield foreign_server_problem(server["processes"], UNIT)
    if server["data_node"]["volume_missing"]:
        yield (
            f"found no disk with the label {_LABEL}, expected the data volume that /etc/fstab mounts at "
            f"{host['ndb_common_datanode_data_dir']}: attach it again, or attach a blank one to copy the data from the "
            f"node's peer: on AWS as {DATA_DEVICE}, elsewhere with its name in ndb_datanode_data_device"
        )
    if (seconds := host["ndb_datanode_stop_timeout"]) <= 30:
        yield f"ndb_datanode_stop_timeout is {seconds} s, expected more than 30: a stop may include a checkpoint"


def _volume(disk: Mapping[str, Any], directory: str, file_system: str) -> dict[str, str]:
    # With nofail, a missing volume stops the data node from starting, but the host still boots
    mount = {"src": f"LABEL={_LABEL}", "path": directory, "fstype": file_system, "opts": "defaults,noatime,nofail"}
    if not disk["device"] or disk["mount"] == list(mount.values()):
        return {}
    return {**mount, "device": disk["device"], "label": _LABEL}


def _host_steps(plan: DataNodePlan, known: Collection[int]) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    disk = plan["server"]["data_node"]
    # Its ID is removed from the host's record so that the unit starts, and is recorded again with the data
    has_lost_data = plan["id"] in disk["known_ids"] and not disk["has_data"]
    return {
        "configure": plan["files"] or plan["volume"],
        "release": has_lost_data,
        "start": not plan["service"]["settled"] or is_forced(),
        "record": has_lost_data or not set(known) <= set(disk["known_ids"]) or is_forced(),
    }


def _record(plan: DataNodePlan, known: Sequence[int]) -> list[int]:
    """The IDs to record on a host. Its own is among them only with its data, without which the unit would not start."""
    return [node_id for node_id in known if node_id != plan["id"] or plan["server"]["data_node"]["has_data"]]


def _lost_manager(plan: DataNodePlan) -> Address | None:
    """The first management server that the node dials, if it runs and was started with none of the present ones."""
    found = re.search(r"--ndb-connectstring=(\S+)", plan["service"]["command"])
    dialed = parse_connectstring(found[1]) if found else []
    managers = {node["host"] for node in of_kind(plan["nodes"], MGMD)}
    return dialed[0] if dialed and managers.isdisjoint(address.host for address in dialed) else None


def _hosts_to_stop(hosts: Mapping[str, DataNodePlan], started: Collection[int], stranded: Collection[int]) -> list[str]:
    """The hosts whose nodes stop together for a system restart; empty unless a node runs with an old address.

    A node that is not started stops too, because systemd may be about to start it with the old address again.
    """
    if not stranded and not any(plan["id"] not in started and _lost_manager(plan) for plan in hosts.values()):
        return []
    return [
        name
        for name, plan in hosts.items()
        if plan["service"]["loaded"] and (plan["id"] in stranded or plan["id"] not in started)
    ]


def datanode_tier_plan(
    plans: Sequence[DataNodePlan],
    cluster: Mapping[str, Any],
    managers: Sequence[Mapping[str, Any]],
    replicas: int,
    data_dir: str,
) -> dict[str, Any]:
    """Plan the work on the hosts of a play. It fails if one of them was not inspected.

    Args:
        plans: the plan of each host.
        cluster: the result of ndb_cluster_info.
        managers: the result of _ndb_datanode_info on each management server.
        replicas: the number of data nodes in a node group.
        data_dir: the DataDir of the data nodes.

    Returns:
        The tier's plan. A step in `steps` is pending if its value is true or not empty. `restart` lists node IDs.
        `unmanaged` has, by host, the old management server of each running node that no present one can stop.
    """
    names = {node["id"]: node["name"] for node in of_kind(plans[0]["nodes"], DATANODE)}
    hosts = {names[plan["id"]]: plan for plan in plans}
    disks = {name: plan["server"]["data_node"] for name, plan in hosts.items()}
    in_play = {node_id: name for node_id, name in names.items() if name in hosts}

    started = {node["id"] for node in of_kind(cluster["nodes"], DATANODE) if node["state"] == "started"}
    records = [*disks.values(), *managers]
    known = sorted(started.union(*(record["known_ids"] for record in records)))
    # An existing cluster starts its new nodes only after the SQL nodes have learned of them
    new = [node_id for node_id in names if known and node_id not in known]

    stop = _hosts_to_stop(hosts, started, cluster["stranded_ids"])
    # Nodes that stop for a system restart do not count as running, because only their disks will have the data
    running = set() if stop else started
    has_data = {node_id: bool(disks[name]["has_data"]) for node_id, name in in_play.items()}
    lost = lost_groups(known, int(replicas), has_data, running)
    lost_ids = [node_id for group in lost for node_id in group]
    # Node groups in which no node has shown data: a host outside the play may hold the only copy
    unproven = lost_groups(known or list(names), int(replicas), {**dict.fromkeys(names, False), **has_data}, running)

    is_started = started.issuperset(names) and not cluster["outdated_ids"] and not cluster["newcomer_ids"]
    return {
        "steps": {
            **hosts_by_step({name: _host_steps(plan, known) for name, plan in hosts.items()}),
            "stop": stop,
            "wait": not is_started,
            "restart": [
                node_id
                for node_id, name in in_play.items()
                if hosts[name]["service"]["restart_reasons"] or node_id in cluster["outdated_ids"]
            ],
            "record_on_managers": any(set(manager["known_ids"]) != set(names) for manager in managers),
        },
        "hosts": list(names.values()),
        "unmanaged": {
            name: asdict(old)
            for name, plan in hosts.items()
            if plan["id"] not in started and (old := _lost_manager(plan))
        },
        "known_ids": known,
        "records": {name: _record(plan, known) for name, plan in hosts.items()},
        "new_ids": new,
        "established_play_ids": [node_id for node_id in in_play if node_id not in new],
        "new_play_ids": [node_id for node_id in in_play if node_id in new],
        "deciding_hosts": [name for node_id, name in names.items() if any(node_id in group for group in unproven)],
        "lost_groups": lost,
        "lost_directories": [f"{names[node_id]}:{data_dir}/ndb_{node_id}_fs" for node_id in lost_ids],
        "all_lost": len(lost_ids) == len(names),
    }


def ndb_known_files(ids: Sequence[int], path: str) -> list[dict[str, Any]]:
    """Return the entries for _vm_files that record which nodes have ever been started."""
    directory = {"path": posixpath.dirname(path), "state": "directory", "mode": "0755", "force": False}
    return [directory, *([public_file(path, f"{json.dumps(list(ids))}\n")] if ids else [])]
