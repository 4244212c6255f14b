# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_sql has to do, given the state of each host."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from typing import Any

from ..common.steps import hosts_by_step, is_forced
from ..software.planning import Host, pending_files
from . import common_plan as common
from .apparmor import sql_paths
from .foreign_servers import foreign_server_problem
from .nodes import DATANODE, SQL, of_kind
from .role_checks import sql_problems
from .version_change import version_problems

UNIT = "ndb-sql.service"
# The server reads these when it starts
_READ_FILES = ("my_cnf", "init_sql", "unit")


class SqlNodeState(common.CommonPlan):
    """The current state of the SQL node on one host."""

    service: dict[str, Any]  # the state of its unit


class SqlNodePlan(SqlNodeState):
    """The state of an SQL node, and what to write on its host."""

    serves: bool  # whether tasks can connect to the server; false in check mode unless it already runs
    files: list[Mapping[str, Any]]  # for _vm_files; empty if none differs, or the host is to have no SQL node
    apparmor_profile: str
    apparmor_paths: list[dict[str, str]]
    staging: str  # the directory that becomes the data directory when it is complete
    is_configured: bool


def host_state(host: Host, **options: Any) -> SqlNodeState:
    """Inspect one SQL node, with further `options` for _ndb_server_info."""
    units = {UNIT: host.paths(*_READ_FILES)}
    plan = common.common_plan(host, common.cluster_nodes(host), ["mysqld"], units=units, files=host.paths(), **options)
    return {**plan, "service": plan["server"]["units"][UNIT]}


def host_plan(host: Host) -> SqlNodePlan:
    """Plan the installation and the files of one SQL node."""
    host.require(host.variables.problems())
    plan, keys = host_state(host, sql_data_dir=host["ndb_sql_data_dir"]), host.inputs["my_cnf"]
    conf_dir, socket_dir = host["ndb_sql_conf_dir"], posixpath.dirname(host["ndb_sql_socket"])
    server, extra = plan["server"], host["ndb_sql_extra_settings"]
    tls = {key: path for key, path in host.resolved(keys["tls"]).items() if path}
    files = []
    if host.checks or host.name in host["ndb_common_sql_hosts"]:
        node_id = common.own_node(host, plan["nodes"], SQL)["id"]
        computed = {"node_id": node_id, "connectstring": plan["connectstring"], "pid_file": f"{socket_dir}/mysqld.pid"}
        directories = {name: server[name] for name in ("base_dir", "plugin_dir", "sql_data_dir")}
        fixed = host.resolved(keys["fixed"], **directories, **computed)
        foreign = foreign_server_problem(server["processes"], UNIT, host["ndb_sql_port"])
        host.require(sql_problems(host["ndb_sql_socket"], extra, fixed, tls), [foreign])
        host.require(version_problems(host, plan, "mysqld", server["sql_has_data"]))
        settings = {**host.resolved(keys["general"]), **extra, **tls, **fixed}
        wanted = host.rendered(plan=plan, node_id=node_id, settings=settings, read=host.paths(*_READ_FILES))
        files = pending_files(wanted, server)
    # Checked even if no file differs, because a data directory with other content would not be initialized
    if host.checks:
        common.check_directories(
            host,
            plan,
            {"setting": "ndb_sql_conf_dir", "path": conf_dir, "kind": "configuration", "markers": ["init.sql"]},
            {"setting": "ndb_sql_data_dir", "path": server["sql_data_dir"], "kind": "new", "markers": ["mysql.ibd"]},
            {"setting": "ndb_sql_socket", "path": socket_dir, "kind": "runtime"},
        )
    service, profile = plan["service"], server["apparmor_profiles"]["mysqld"]
    parent, name = posixpath.split(posixpath.normpath(server["sql_data_dir"]))
    return {
        **plan,
        "serves": service["running"] or not host["ansible_check_mode"],
        "files": files,
        "apparmor_profile": profile,
        "apparmor_paths": sql_paths({"configuration": conf_dir, "data": parent, "socket": socket_dir}, tls, extra),
        "staging": f"{parent}/.lambdafs-{name}.new",  # not a name that the host's owner would choose
        "is_configured": service["running"] and server["sql_has_data"] and not files and not profile,
    }


def _host_steps(host: Mapping[str, Any], started: int) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    unit, data_nodes = host["plan"]["service"], len(of_kind(host["plan"]["nodes"], DATANODE))
    known = connected = data_nodes
    if results := (host["status"] or {}).get("query_result"):
        # A server that runs without the NDB engine has neither number
        counts = {row["Variable_name"]: int(row["Value"]) for row in results[0]}
        known, connected = (counts.get(f"Ndb_number_of_{name}", 0) for name in ("data_nodes", "ready_data_nodes"))
    # An SQL node learns of new data nodes, and of new addresses, only when it starts
    is_outdated = unit["restart_reasons"] or known < data_nodes
    return {
        "start": not unit["settled"] or is_forced(),
        "reconnect": not is_outdated and connected < (started or data_nodes),
        "restart": is_outdated or connected < min(started, data_nodes),
    }


def sql_tier_plan(hosts: Mapping[str, Mapping[str, Any]], cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Plan the work on the hosts of a play. It fails if one of them was not inspected.

    Args:
        hosts: by host of the play: its `plan`, and `status`, the result of the health check's query for the numbers
            of data nodes. `status` is None until the server was queried.
        cluster: the result of ndb_cluster_info if SQL nodes were given time to reconnect, otherwise empty.

    Returns:
        `steps`, with the hosts on which each step is pending; `started`, the number of started data nodes in
        `cluster`; and `outdated`, the hosts that do not run with the files on disk.
    """
    started = sum(node["state"] == "started" for node in cluster.get("nodes", ()))
    return {
        "steps": hosts_by_step({name: _host_steps(host, started) for name, host in hosts.items()}),
        "started": started,
        "outdated": [name for name, host in hosts.items() if host["plan"]["service"]["restart_reasons"]],
    }
