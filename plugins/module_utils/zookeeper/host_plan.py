# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role zookeeper has to install and write on a host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict

from ..common.steps import is_forced
from ..software.archive_names import decompressors
from ..software.planning import Archive, Host, pending_files
from . import inventory
from .checks import host_problems, settings_problems

_LARGEST_DEFAULT_HEAP_MB = 4000
# By setting, the entries that show that its directory is already ZooKeeper's
_MARKERS = {
    "zookeeper_conf_dir": ["zoo.cfg.dynamic*"],
    "zookeeper_data_dir": ["myid", "version-2"],
    "zookeeper_data_log_dir": ["myid", "version-2"],
}


class ServerState(TypedDict):
    """The current state of the ZooKeeper server on one host."""

    server: dict[str, Any]  # the result of _zookeeper_server_info
    directories: list[str]


class ServerPlan(ServerState):
    """The state of a ZooKeeper server, and what to install and write on its host."""

    id: int
    archive: Archive
    packages: list[str]  # the missing ones; none is upgraded
    needs_user: bool
    complete: bool  # nothing is to be installed
    owner: dict[str, str]  # `owner` and `group` of its files
    settings: dict[str, Any]  # for zoo.cfg
    has_settings: bool  # whether the server has these settings; only the phase preflight compares them
    files: list[Mapping[str, Any]]  # for _vm_files; empty if none differs


def host_state(host: Host, **options: Any) -> ServerState:
    """Inspect one server, with further `options` for _zookeeper_server_info."""
    server = host.inspect(
        "lambdafs.cluster._zookeeper_server_info",
        method=_method(host),
        preinstalled_home=host["zookeeper_preinstalled_home"],
        archive_home=host.archive("zookeeper_archive")["home"],
        require_record=host.is_own_machine and _method(host) == "archive",
        conf_dir=host["zookeeper_conf_dir"],
        data_dir=host["zookeeper_data_dir"],
        log_dir=host["zookeeper_data_log_dir"],
        exporter=host.files["exporter"]["path"],
        user=host["zookeeper_user"],
        files=host.paths(),
        restart_asked_ago=host.seconds_since("zookeeper_restart_asked"),
        **options,
    )
    return {"server": server, "directories": [host[setting] for setting in _MARKERS]}


def host_plan(host: Host) -> ServerPlan:
    """Plan the installation and the files of one server."""
    host.require(host.variables.problems())
    archive, keys = host.archive("zookeeper_archive"), host.inputs["zoo_cfg"]
    server_id = _server_id(host, _method(host), archive)
    settings = {**host["zookeeper_extra_settings"], **host.resolved({**keys["general"], **keys["fixed"]})}
    metrics = host.resolved(keys["metrics"]) if host["zookeeper_metrics"] else {}
    expected = {
        "settings": settings,
        "prometheus_settings": metrics,
        "server_id": server_id,
        "super_password_file": host["zookeeper_super_password_file"],
        "group": host["zookeeper_group"],
    }
    state = host_state(host, **({"expected": expected} if host.checks else {}))
    server = state["server"]
    lacks_package = server["method"] == "package" and not server["installed"]
    packages = [
        *(["zookeeper", "libslf4j-java"] if lacks_package else []),
        *([] if server["java"] else ["default-jre-headless"]),
        *([] if server["kazoo"] else ["python3-kazoo"]),
        *(decompressors(archive["source"]) if server["method"] == "archive" and not server["installed"] else []),
    ]
    # Debian's package creates the user zookeeper
    needs_user = not server["user_exists"] and (server["method"], host["zookeeper_user"]) != ("package", "zookeeper")
    plan: ServerPlan = {
        **state,
        "id": server_id,
        "archive": archive,
        "packages": packages,
        "needs_user": needs_user,
        "complete": server["installed"] and not packages and not needs_user,
        "owner": host.owner("zookeeper", server["user_exists"]),
        "settings": {**settings, **(metrics if server["prometheus_provider"] else {})},
        "has_settings": bool(server.get("configured")) and not is_forced(),
        "files": pending_files(_files(host, server, server_id), server),
    }
    if host.checks:
        _check_host(host, plan)
    return plan


def _method(host: Host) -> str:
    method = host["zookeeper_install_method"]
    return "archive" if method == "auto" and host.source("zookeeper_archive") else str(method)


def _server_id(host: Host, method: str, archive: Archive) -> Any:
    """Return the server's ID from the inventory. In preflight, first check all servers and the settings."""
    ports = {name: host[f"zookeeper_{name}_port"] for name in ("client", "quorum", "election")}
    first_id = host["zookeeper_first_server_id"]
    if host.checks:
        given = {
            "method": method,
            "archive": archive["source"],
            "checksum": host["zookeeper_archive_checksum"],
            "extra_settings": host["zookeeper_extra_settings"],
            "fixed_settings": host.inputs["zoo_cfg"]["fixed"],
            "four_letter_words": host["zookeeper_four_letter_words"],
        }
        servers = inventory.describe_servers(host["zookeeper_hosts"], host.hostvars, first_id, ports)
        host.require(inventory.server_problems(servers), settings_problems(given))
        if host.name not in host["zookeeper_hosts"]:
            host.require([f"{host.name} is not in zookeeper_hosts, expected it there: add it, or skip this host"])
    return inventory.describe_servers([host.name], host.hostvars, first_id, ports)[0]["id"]


def _files(host: Host, server: Mapping[str, Any], server_id: int) -> list[dict[str, Any]]:
    conf_dir = host["zookeeper_conf_dir"]
    command = [
        server["java"] or "/usr/bin/java",
        f"-Xmx{host['zookeeper_heap_mb'] or min(_LARGEST_DEFAULT_HEAP_MB, server['memory_mb'] // 2)}m",
        "-XX:+ExitOnOutOfMemoryError -Dzookeeper.jmx.log4j.disable=true -Dorg.slf4j.simpleLogger.defaultLogLevel=info",
        *host["zookeeper_jvm_options"],
        f"-cp {conf_dir}:{server['classpath']} org.apache.zookeeper.server.quorum.QuorumPeerMain {conf_dir}/zoo.cfg",
    ]
    needs_exporter = host["zookeeper_metrics"] and not server["prometheus_provider"]
    skip = () if needs_exporter else ("exporter", "exporter_unit")
    return host.rendered(skip=skip, server_id=server_id, command=" ".join(command))


def _check_host(host: Host, plan: ServerPlan) -> None:
    # First, because a forgotten directory looks like lost data to the other checks
    if plan["files"] or not plan["has_settings"]:
        wanted = [{"setting": name, "path": host[name], "markers": markers} for name, markers in _MARKERS.items()]
        if plan["server"]["method"] == "archive":
            wanted.append({"setting": "zookeeper_archive_dir", "path": host["zookeeper_archive_dir"], "kind": "parent"})
        user, group = host["zookeeper_user"], host["zookeeper_group"]
        host.inspect("lambdafs.cluster._directories_check", directories=wanted, user=user, group=group)
    names = ("preinstalled_home", "heap_mb", "jvm_options", "stop_foreign_server")
    given = {"missing_packages": plan["packages"], "log_dir": host["zookeeper_data_log_dir"]}
    host.require(host_problems(plan["server"], {**given, **{name: host[f"zookeeper_{name}"] for name in names}}))
