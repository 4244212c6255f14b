# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_sql has to do, given the state of each host."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._planning import Host, pending_files
from ansible_collections.lambdafs.cluster.plugins.module_utils._steps import hosts_by_step
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb import _common_plan as common
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._apparmor import sql_paths
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._role_checks import sql_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.foreign_servers import foreign_server_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.nodes import DATANODE, SQL, of_kind

UNIT = "ndb-sql.service"
_UNIT_FILE = f"/etc/systemd/system/{UNIT}"
_TLS = {"ssl_ca": "ndb_sql_tls_ca", "ssl_cert": "ndb_sql_tls_certificate", "ssl_key": "ndb_sql_tls_key"}
_DEFAULTS = {"skip_name_resolve": "ON", "disable_log_bin": "ON", "ndb_wait_connected": 120, "ndb_wait_setup": 120}


class SqlNodeState(common.CommonPlan):
    """The SQL node on one host, as it is."""

    service: dict[str, Any]  # the state of its unit


class SqlNodePlan(SqlNodeState):
    """What is to be done about it."""

    serves: bool  # in check mode, a new host has no server to connect to
    files: list[Mapping[str, Any]]  # for vm_files; empty if none differs, or the host is to have no SQL node
    apparmor_profile: str
    apparmor_paths: list[dict[str, str]]
    staging: str  # the directory that becomes the data directory when it is complete
    is_configured: bool


def host_state(host: Host, **options: Any) -> SqlNodeState:
    """Inspect one SQL node, with further `options` for ndb_server_info."""
    read = _read_files(host)
    files = [host["__lambdafs_needrestart"]["path"], *read]
    plan = common.common_plan(host, common.cluster_nodes(host), ["mysqld"], units={UNIT: read}, files=files, **options)
    return {**plan, "service": plan["server"]["units"][UNIT]}


def _read_files(host: Host) -> list[str]:
    """Those that the server starts with."""
    return [f"{host['ndb_sql_conf_dir']}/my.cnf", f"{host['ndb_sql_conf_dir']}/init.sql", _UNIT_FILE]


def host_plan(host: Host) -> SqlNodePlan:
    """Plan the installation and the files of one SQL node."""
    plan, needrestart = host_state(host, sql_data_dir=host["ndb_sql_data_dir"]), host["__lambdafs_needrestart"]
    conf_dir, socket_dir = host["ndb_sql_conf_dir"], posixpath.dirname(host["ndb_sql_socket"])
    my_cnf, init_file, _unit_file = read = _read_files(host)
    server, extra = plan["server"], host["ndb_sql_extra_settings"]
    tls = {name: host[setting] for name, setting in _TLS.items() if host[setting]}
    files = []
    if host.checks or host.name in host["ndb_common_sql_hosts"]:
        node_id = common.own_node(host, plan["nodes"], SQL)["id"]
        fixed = _fixed_settings(host, plan, node_id, init_file)
        foreign = foreign_server_problem(server["processes"], UNIT, host["ndb_sql_port"])
        host.require(sql_problems(host["ndb_sql_socket"], extra, fixed, tls), [foreign])
        settings = {"max_connections": host["ndb_sql_max_connections"], **_DEFAULTS, **extra, **tls, **fixed}
        unit = host.rendered(_UNIT_FILE, plan=plan, node_id=node_id, my_cnf=my_cnf, read=read)
        # init.sql is first, since it shows that the my.cnf beside it is ours
        wanted = [needrestart, host.rendered(init_file), host.rendered(my_cnf, settings=settings), unit]
        files = pending_files(wanted, server)
    if host.checks:  # whatever the files: a data directory that was emptied would not be initialized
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
        "is_configured": service["running"] and not files and not profile,
    }


def _fixed_settings(host: Host, plan: common.CommonPlan, node_id: int, init_file: str) -> dict[str, Any]:
    """The role depends on these, so ndb_sql_extra_settings must not override them."""
    return {
        "user": host["ndb_common_user"],
        "basedir": plan["server"]["base_dir"],
        "plugin_dir": plan["server"]["plugin_dir"],
        "datadir": plan["server"]["sql_data_dir"],
        "socket": host["ndb_sql_socket"],
        "pid_file": f"{posixpath.dirname(host['ndb_sql_socket'])}/mysqld.pid",
        "port": host["ndb_sql_port"],
        "bind_address": host["ndb_sql_bind_address"],
        "loose_mysqlx": "OFF",
        "secure_file_priv": "NULL",
        "require_secure_transport": "ON",  # Unix sockets count as secure
        "plugin_load_add": "auth_socket.so",  # lets the system user root log in through the socket
        "init_file": init_file,
        "ndbcluster": "ON",
        "ndb_connectstring": plan["connectstring"],
        "ndb_nodeid": node_id,
        "server_id": node_id,
    }


def _host_steps(host: Mapping[str, Any]) -> dict[str, Any]:
    """Whether each step is pending on one host."""
    unit, data_nodes = host["plan"]["service"], len(of_kind(host["plan"]["nodes"], DATANODE))
    engines, counts = (host["status"] or {}).get("query_result", ([], []))
    # An SQL node learns of new data nodes only when it starts
    restart = unit["restart_reasons"] or any(int(row["Value"]) < data_nodes for row in counts)
    return {
        "start": not unit["settled"],
        "restart": restart,
        "wait": not any(row["SUPPORT"] in ("YES", "DEFAULT") for row in engines),
    }


def sql_plan(hosts: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Plan the work on the hosts of a play. It fails if one of them was not inspected.

    Args:
        hosts: by host of the play: its `plan`, and `status`, the result of the queries for the NDB engine and the
            number of data nodes. `status` is None until the server was queried.

    Returns:
        `steps`, with the hosts on which each step is pending, and `outdated`, the hosts that do not run with the files
        on disk.
    """
    return {
        "steps": hosts_by_step({name: _host_steps(host) for name, host in hosts.items()}),
        "outdated": [name for name, host in hosts.items() if host["plan"]["service"]["restart_reasons"]],
    }
