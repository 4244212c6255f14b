# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role driver_vm has to install and write on a driver, client or HopsFS NameNode."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any, TypedDict

from ..common.steps import is_forced
from ..software.archive_names import decompressors
from ..software.planning import Host, public_file
from .configuration_files import NAMES
from .driver_software import SoftwarePlan, has_tools, software_plan
from .driver_ssh import SshPlan, ssh_plan
from .role_checks import driver_problems, installation_problems, properties_problems

# These settings are read and checked after the inspection, because they may use paths such as driver_vm_hadoop_home
_LATE_SETTINGS = ("driver_vm_class_path", "driver_vm_library_path", "driver_vm_environment", "driver_vm_properties")
_CHRONY = "chrony.service"
_TIME_FILE = "/etc/chrony/sources.d/lambdafs.sources"
_JARS = ("common/lib/*", "common/*", "hdfs", "hdfs/lib/*", "hdfs/*")
# Sends the logs of users other than root to their home directory. Even `hdfs dfs` opens a log file, and the
# distribution's own directory `logs` belongs to root
_LOG_LINE = (
    'if [ -z "${HADOOP_LOG_DIR:-}" ] && [ "$(id -u)" != 0 ] && [ -w "${HOME:-/}" ]; '
    'then export HADOOP_LOG_DIR="$HOME/.hadoop/logs"; mkdir -p "$HADOOP_LOG_DIR"; fi'
)


class _Installation(TypedDict):
    found: dict[str, Any]  # the result of _hadoop_vm_info
    query: dict[str, Any]  # the options of _hadoop_vm_info
    missing_archives: list[dict[str, Any]]
    missing_files: list[dict[str, Any]]
    missing_links: dict[str, str]  # the target by symlink
    missing_packages: list[str]
    java_packages: list[str]  # empty unless Java is to be installed from a package
    needs_package_lists: bool  # whether to update APT's lists, which may be empty on a new host, to look for Java
    complete: bool  # nothing is to be installed


class _Paths(TypedDict):
    conf_dir: str
    benchmark_dir: str


class _Configuration(TypedDict):
    configuration_files: list[str]  # the paths; their content has the database password
    library_path: list[str]
    environment: dict[str, Any]  # for Hadoop's commands. Its scripts ignore CLASSPATH and LD_LIBRARY_PATH
    profile: dict[str, Any]  # the same for login shells, as an entry for _vm_files
    java_line: dict[str, str]  # of hadoop-env.sh
    log_line: dict[str, str]


class DriverPlan(SoftwarePlan, _Installation, _Paths, _Configuration, SshPlan):
    """The software and the configuration of one host."""

    problems: list[str]  # why Hadoop or Java cannot be installed
    time_files: list[dict[str, Any]]  # for _vm_files; empty if another time service runs, or the host has no own clock
    routed: str  # the address that a routing rule is to make λFS's client announce; empty for no rule
    needs_kubeconfig: bool
    expected_files: list[dict[str, Any]]  # for _hadoop_config_info; empty if every step is pending


def host_plan(host: Host) -> DriverPlan:
    """Plan the installation and the files of one host."""
    host.require(host.variables.problems(skip=_LATE_SETTINGS))
    software = software_plan(host)
    if host.checks:
        names = ("install_method", "jdk", "ndb_mgmd_hosts", "ndb_sql_hosts", "zookeeper_hosts")
        host.require(driver_problems(software, {name: host[f"driver_vm_{name}"] for name in names}))
    system = software["system"]
    routed = host["private_ip_address"] if host["driver_vm_announce_private_ip"] and system == "lambdafs" else ""
    installation = _installation(host, software, routed)
    found = installation["found"]
    paths = _paths(host, software, found)
    host.variables.define(
        driver_vm_hadoop_home=found["hadoop_home"],
        driver_vm_java_home=found["java_home"],
        driver_vm_conf_dir=paths["conf_dir"],
        driver_vm_benchmark_dir=paths["benchmark_dir"],
    )
    if host.checks:
        host.require(properties_problems(host["driver_vm_properties"]))
    configuration, ssh = _configuration(host, software, found, paths["conf_dir"]), ssh_plan(host)
    problems = list(installation_problems(software, found, installation["query"]))
    runs_chrony = _syncs_time(host, found) and found["time_service"] in ("", _CHRONY)
    sources = "".join(f"server {server} iburst\n" for server in host["driver_vm_time_servers"])
    time_files = [public_file(_TIME_FILE, sources)] if runs_chrony else []
    needs_kubeconfig = host["driver_vm_kubeconfig"] and has_tools(host)
    # The kubeconfig and the operator's key are not compared, so a driver that gets either runs every task
    has_operator_files = needs_kubeconfig or (host["driver_vm_copy_operator_key"] and ssh["is_driver"])
    is_settled = installation["complete"] and not problems and (not runs_chrony or found["units"][_CHRONY]["settled"])
    of_root = configuration["java_line"], configuration["profile"], *time_files
    expected = [{**file, "owner": "root", "group": "root"} for file in of_root]
    expected += [configuration["log_line"], *ssh["known_hosts"], *ssh["ssh_config"]]
    return {
        **software,
        **installation,
        **paths,
        **configuration,
        **ssh,
        "problems": problems,
        "time_files": time_files,
        "routed": routed,
        "needs_kubeconfig": needs_kubeconfig,
        "expected_files": expected if is_settled and not has_operator_files else [],
    }


def driver_steps(plan: DriverPlan, differing: Sequence[str] | None) -> dict[str, bool]:
    """Return whether each step is pending, given the paths that differ. With None, all files are written."""
    if is_forced():
        differing = None
    # The SSH files are matched by name, because the module has expanded ~ in the path of authorized_keys
    ssh = [path for path in differing or () if re.search("/[.]?ssh/(authorized_keys|config)$", path)]
    routed, found = plan["routed"], plan["found"]
    return {
        "hadoop": differing is None or not set(differing) <= {*ssh, _TIME_FILE},
        "ssh": differing is None or bool(ssh),
        "time": differing is None or _TIME_FILE in differing,
        "route": found["routed_address"] != routed or routed not in ("", found["announced_address"]),
        "kubeconfig": plan["needs_kubeconfig"],
    }


def _syncs_time(host: Host, found: Mapping[str, Any]) -> bool:
    return bool(host["driver_vm_time_sync"] and found["own_clock"])


def _client_home(software: SoftwarePlan) -> str:
    return software["links"]["ndb_client"] if software["software"]["ndb_client"]["source"] else ""


def _installation(host: Host, software: SoftwarePlan, routed: str) -> _Installation:
    system, links = software["system"], {archive["link"]: archive["directory"] for archive in software["archives"]}
    if (helm := software["links"]["helm"]) in links:
        links["/usr/local/bin/helm"] = f"{helm}/helm"
    # The modules' clients for ZooKeeper and MySQL. Debian and Ubuntu use the same package names
    clients = ["python3-kazoo", "python3-pymysql"] if host.name in host["driver_vm_drivers"] else []
    query = {
        "method": software["method"],
        "preinstalled_home": host["driver_vm_preinstalled_homes"][system],
        "archive_home": software["links"]["hadoop"],
        "jdk": host["driver_vm_jdk"],
        "jdk_preinstalled_home": host["driver_vm_jdk_home"],
        "jdk_archive_home": software["links"]["jdk"] if software["software"]["jdk"]["source"] else "",
        "jdk_package": host["driver_vm_jdk_package"],
        "ndb_client_home": _client_home(software),
        "links": links,
        "files": {file["path"]: file["checksum"] for file in software["single_files"]},
        "packages": [*clients, *(["iproute2"] if routed else [])],
        "client_address": host.variables.get("private_ip_address", "") if system == "lambdafs" and not routed else "",
        "units": {_CHRONY: []} if host["driver_vm_time_sync"] else {},
    }
    earlier = host.inputs["earlier_plan"]
    is_known = earlier.get("complete") and earlier["query"] == query
    found = earlier["found"] if is_known else host.inspect("lambdafs.cluster._hadoop_vm_info", **query)
    needs_chrony = _syncs_time(host, found) and not found["time_service"]
    archives = [archive for archive in software["archives"] if archive["link"] in found["unlinked"]]
    tools = decompressors(*(archive["source"] for archive in archives if found["apt"]))
    packages = [*found["missing_packages"], *tools, *(["chrony"] if needs_chrony else [])]
    installs_java = found["jdk"] == "package" and not found["java_installed"]
    is_lacking = found["unlinked"] or found["outdated_files"] or packages
    return {
        "found": found,
        "query": query,
        "missing_archives": archives,
        "missing_files": [file for file in software["single_files"] if file["path"] in found["outdated_files"]],
        "missing_links": {link: target for link, target in links.items() if link in found["unlinked"]},
        "missing_packages": packages,
        "java_packages": [host["driver_vm_jdk_package"]] if installs_java else [],
        "needs_package_lists": installs_java and found["apt"] and not found["java_offered"],
        "complete": found["installed"] and found["java_installed"] and not is_lacking,
    }


def _paths(host: Host, software: SoftwarePlan, found: Mapping[str, Any]) -> _Paths:
    preinstalled = host["driver_vm_preinstalled_benchmark_dirs"].get(software["system"], "")
    return {
        "conf_dir": f"{found['hadoop_home']}/etc/hadoop",
        "benchmark_dir": software["links"]["benchmark"]
        if software["software"]["benchmark"]["source"]
        else preinstalled,
    }


def _configuration(host: Host, software: SoftwarePlan, found: Mapping[str, Any], conf_dir: str) -> _Configuration:
    home, java_home, classes = found["hadoop_home"], found["java_home"], host["driver_vm_class_path"]
    client = [f"{client_home}/lib"] if (client_home := _client_home(software)) else []
    libraries = [
        *dict.fromkeys([*client, f"{home}/lib/native", *host["driver_vm_library_path"], *found["library_dirs"]])
    ]
    own = {
        "HADOOP_HOME": home,
        "HADOOP_CONF_DIR": conf_dir,
        "JAVA_HOME": java_home,
        "LD_LIBRARY_PATH": ":".join(libraries),
        "JAVA_LIBRARY_PATH": ":".join(libraries),
        "HADOOP_CLASSPATH": ":".join(classes),
        "HADOOP_USER_NAME": host["driver_vm_hadoop_user"],
    }
    class_path = ":".join([conf_dir, *(f"{home}/share/hadoop/{jars}" for jars in _JARS), *classes])
    # Every JVM reads this variable, whether Hadoop's scripts, a role or a user starts it
    java_options, given = " ".join(found["java_options"]), host["driver_vm_environment"]
    of_java = {"JAVA_TOOL_OPTIONS": f"{java_options} {given.get('JAVA_TOOL_OPTIONS', '')}".strip()}
    (profile,) = host.rendered(own=own, class_path=class_path, java_options=java_options)
    script, prefix = f"{conf_dir}/hadoop-env.sh", "export JAVA_HOME="
    return {
        "configuration_files": [f"{conf_dir}/{name}" for name in NAMES.values()],
        "library_path": libraries,
        "environment": {**own, **given, **(of_java if java_options else {})},
        "profile": profile,
        "java_line": {"path": script, "prefix": prefix, "line": prefix + shlex.quote(java_home), "mode": "0644"},
        "log_line": {"path": script, "line": _LOG_LINE},
    }
