# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_mgmd has to do, given the state of each host."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..common.steps import hosts_by_step, is_forced
from ..software.planning import Host, pending_files
from . import common_plan as common
from .foreign_servers import foreign_server_problem
from .nodes import MGMD
from .version_change import version_problems

UNIT = "ndb-mgmd.service"
SHUTDOWN_UNIT = "ndb-mgmd-shutdown.service"
_BESIDE = {"ndbmtd": "ndb_common_datanode_hosts", "mysqld": "ndb_common_sql_hosts"}


class ManagerPlan(common.CommonPlan):
    """The state of a management server, and what to write on its host."""

    host: str  # its IP address
    address: str  # with the port
    config: str  # the path of config.ini
    version: str  # the one to be installed, if the name of the archive or APT component contains it
    service: dict[str, Any]  # the state of its unit
    files: list[Mapping[str, Any]]  # for _vm_files; empty if none differs
    data_nodes: dict[str, dict[str, Any]]  # by host, as data_node_hosts takes them
    unmeasured: list[str]  # the data node hosts whose memory and CPUs are needed and not yet known


def host_plan(host: Host) -> ManagerPlan:
    """Plan one management server. Preflight also checks the binaries of other NDB nodes on the same host."""
    host.require(host.variables.problems())
    nodes, port = common.cluster_nodes(host), host["ndb_common_mgmd_port"]
    own, directories = common.own_node(host, nodes, MGMD), [host["ndb_mgmd_conf_dir"], host["ndb_mgmd_data_dir"]]
    plan = common.common_plan(
        host,
        nodes,
        ["ndb_mgmd", *(program for program, hosts in _BESIDE.items() if host.checks and host.name in host[hosts])],
        units={UNIT: host.paths("unit"), SHUTDOWN_UNIT: []},
        files=host.paths(),
    )
    server, address, config = plan["server"], f"{own['host']}:{port}", host.inputs["config_ini"]
    host.require([foreign_server_problem(server["processes"], UNIT, port)], version_problems(host, plan, "ndb_mgmd"))
    wanted = host.rendered(plan["owner"], plan=plan, node_id=own["id"], config=config, address=address)
    files = pending_files(wanted, server)
    if host.checks and files:
        common.check_directories(
            host,
            plan,
            {"setting": "ndb_mgmd_conf_dir", "path": directories[0], "markers": ["config.ini"]},
            {"setting": "ndb_mgmd_data_dir", "path": directories[1], "markers": ["config.ini", "ndb_[0-9]*"]},
        )
    data_nodes = {name: _data_node(host, name) for name in host["ndb_common_datanode_hosts"]}
    is_sized = host["ndb_mgmd_datanode_memory_mb"] and host["ndb_mgmd_datanode_cpus"]
    return {
        **plan,
        "host": own["host"],
        "address": address,
        "config": config,
        "version": _version(plan, host["ndb_common_apt_component"]),
        "service": server["units"][UNIT],
        "files": files,
        "data_nodes": data_nodes,
        "unmeasured": [name for name, known in data_nodes.items() if not is_sized and not known["state"]],
    }


def _data_node(host: Host, name: str) -> dict[str, Any]:
    server = next((plan["server"] for plan in host.registered([host.inputs["data_node_plan"]], name)), None)
    state = {key: server[key] for key in ("memory_mb", "cpus", "data_node")} if server else None
    return {"state": state, "device": host.hostvars[name].get("ndb_datanode_data_device")}


def _version(plan: common.CommonPlan, component: str) -> str:
    name = plan["archive"]["name"] if plan["server"]["method"] == "archive" else plan["apt"]["version"] or component
    found = re.search(r"\d+\.\d+(\.\d+)?", name)
    return found[0] if found else ""


def _host_steps(plan: ManagerPlan, configuration: Mapping[str, Any]) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    return {
        "configure": plan["files"] or not (plan["is_current"] and configuration.get("in_place")),
        "start": not plan["service"]["settled"] or is_forced(),
        "start_shutdown_unit": not plan["server"]["units"][SHUTDOWN_UNIT]["settled"] or is_forced(),
        "wait": not plan["service"]["running"],
        "restart": plan["service"]["restart_reasons"],
    }


def mgmd_steps(hosts: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """The hosts on which each step is pending.

    Args:
        hosts: by host of the play: its `plan`, and `configuration`, the result of _ndb_config or None.
    """
    return hosts_by_step({name: _host_steps(host["plan"], host["configuration"] or {}) for name, host in hosts.items()})
