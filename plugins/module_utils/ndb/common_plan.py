# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role ndb_common has to install on a host. The plans of NDB's three kinds of nodes extend it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, TypedDict

from ..software.archive_names import decompressors
from ..software.planning import Archive, Host, PlanError
from . import nodes as ndb_nodes
from .package_plan import package_plan
from .packages import SERVER_PACKAGES
from .role_checks import install_problems, is_valid_key, method_problems
from .version_change import started_versions

_KEYRING = "/etc/apt/keyrings/mysql.asc"
_UNITS = ("ndb-mgmd.service", "ndb-datanode.service", "ndb-sql.service")


class CommonPlan(TypedDict):
    """What is installed of NDB on one host, and what is missing."""

    server: dict[str, Any]  # the result of _ndb_server_info
    programs: list[str]
    nodes: list[dict[str, Any]]  # the cluster according to the inventory
    connectstring: str
    owner: dict[str, str]  # `owner` and `group` of NDB's files
    archive: Archive
    apt: dict[str, Any]  # the result of package_plan
    tools: list[str]  # the distribution's packages that the installation needs
    keyring: str
    has_valid_key: bool
    has_expired_key: bool  # an expired key prevents APT from updating its cache
    is_pinned: bool
    needs_repository: bool
    needs_apt: bool
    method_problems: list[str]
    binary_problems: list[str]
    complete: bool  # nothing is to be installed
    is_current: bool  # preflight found nothing to install, so this plan stays valid for the later phases


def cluster_nodes(host: Host) -> list[dict[str, Any]]:
    """Return the cluster's nodes from the inventory. This needs no facts, so --limit works."""
    hosts = {kind: host[f"ndb_common_{kind}_hosts"] for kind in ndb_nodes.FIRST_ID}
    nodes = ndb_nodes.describe_nodes(hosts, host.hostvars)
    if host.checks:
        method, archive = host["ndb_common_install_method"], host.source("ndb_common_archive")
        host.require(
            ndb_nodes.problems(nodes, host["ndb_common_replicas"], host["ndb_common_shared_arbitrator"]),
            install_problems(
                method, archive, host["ndb_common_archive_checksum"], host["ndb_common_apt_key_fingerprint"]
            ),
        )
    return nodes


def own_node(host: Host, nodes: Sequence[Mapping[str, Any]], kind: str) -> Mapping[str, Any]:
    """Return the node of this kind that runs on the host."""
    for node in ndb_nodes.of_kind(nodes, kind):
        if node["name"] == host.name:
            return node
    raise PlanError(f"{host.name} is not in ndb_common_{kind}_hosts, expected it there: add it, or skip this host")


def host_plan(host: Host) -> CommonPlan:
    """Plan the installation of ndb_common_programs. An upgrade also needs to know what each unit runs."""
    host.require(host.variables.problems())
    units: dict[str, list[str]] = {unit: [] for unit in _UNITS if host.inputs["upgrading"]}
    return common_plan(host, cluster_nodes(host), host["ndb_common_programs"], units=units)


def common_plan(host: Host, nodes: list[dict[str, Any]], programs: list[str], **options: Any) -> CommonPlan:
    """Inspect the host, with further `options` for _ndb_server_info, and plan the installation of the programs."""
    archive, version = host.archive("ndb_common_archive"), host["ndb_common_package_version"]
    image = host["ndb_common_preinstalled_bin_dir"], host["ndb_common_preinstalled_base_dir"]
    server = host.inspect(
        "lambdafs.cluster._ndb_server_info",
        method=host["ndb_common_install_method"],
        programs=programs,
        preinstalled_bin_dir=image[0],
        preinstalled_base_dir=image[1],
        archive_home=archive["home"] if archive["source"] else "",
        require_record=host.is_own_machine and bool(archive["source"]),
        user=host["ndb_common_user"],
        keyring=_KEYRING,
        package_version=version,
        upgrading=host.inputs["upgrading"],
        restart_asked_ago=host.seconds_since("ndb_common_restart_asked"),
        **options,
    )
    problems = list(method_problems(server, *image))
    host.require(problems)
    uses_packages = server["method"] == "package"
    cluster = [_installed_version(host, node["name"]) for node in nodes if uses_packages and node["name"] != host.name]
    if uses_packages and SERVER_PACKAGES.keys() & server["missing"] and not any([server["package_version"], *cluster]):
        cluster = started_versions(host, nodes)  # --limit may exclude every other host
    apt = package_plan(server, version, cluster, host.inputs["upgrading"])
    has_valid_key = is_valid_key(server["apt_key"], host["ndb_common_apt_key_fingerprint"])
    has_expired_key = bool(server["apt_key"]) and not has_valid_key
    is_pinned = apt["held_version"] in ("", server["held_version"])
    binary_problems = [*server["unfit"], *(f"{library} is missing" for library in server["missing_libraries"])]
    lacks_client = "mysqld" in programs and not server["pymysql"]
    unpacks = server["method"] == "archive" and server["missing"] and server["apt"]
    tools = [
        *(["gpg", "python3-debian"] if apt["packages"] else []),
        *(decompressors(archive["source"]) if unpacks else []),
        *(["python3-pymysql"] if lacks_client else []),
    ]
    is_lacking = server["missing"] or apt["packages"] or binary_problems or has_expired_key or lacks_client
    complete = server["user_exists"] and is_pinned and not is_lacking
    return {
        "server": server,
        "programs": programs,
        "nodes": nodes,
        "connectstring": ndb_nodes.connectstring(nodes, host["ndb_common_mgmd_port"]),
        "owner": host.owner("ndb_common", server["user_exists"]),
        "archive": archive,
        "apt": apt,
        "tools": tools,
        "keyring": _KEYRING,
        "has_valid_key": has_valid_key,
        "has_expired_key": has_expired_key,
        "is_pinned": is_pinned,
        "needs_repository": bool(server["apt"] and apt["packages"]),
        "needs_apt": bool(server["apt"] and tools),
        "method_problems": problems,
        "binary_problems": binary_problems,
        "complete": complete,
        "is_current": complete and host.checks,
    }


def check_directories(host: Host, plan: CommonPlan, *directories: Mapping[str, Any]) -> None:
    """Fail if the node cannot use these directories. Each is an entry for the module _directories_check."""
    parent = {"setting": "ndb_common_archive_dir", "path": host["ndb_common_archive_dir"], "kind": "parent"}
    host.inspect(
        "lambdafs.cluster._directories_check",
        directories=[*directories, *([parent] if plan["server"]["method"] == "archive" else [])],
        user=host["ndb_common_user"],
        group=host["ndb_common_group"],
        unit_file="/etc/systemd/system/ndb-sql.service",
        others=host.inputs["zookeeper_directories"],
    )


def _installed_version(host: Host, other: str) -> str:
    """The version of the packages that this run has found on another host."""
    plans = host.registered(host.inputs["peer_plans"], other)
    return next((str(plan["server"]["package_version"]) for plan in plans), "")
