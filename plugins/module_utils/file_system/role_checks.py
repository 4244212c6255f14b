# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why the settings of drivers, clients, HopsFS NameNodes or a format are invalid."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..software.architecture import architecture_problems
from ..software.archive_names import archive_name
from ..software.builds import unrecorded_problem
from .configuration_files import NAMES
from .driver_software import SoftwarePlan


def driver_problems(plan: SoftwarePlan, given: Mapping[str, Any]) -> Iterator[str]:
    """Check the settings of the role driver_vm.

    Args:
        plan: the selected software.
        given: `install_method`, `jdk`, `ndb_mgmd_hosts`, `ndb_sql_hosts` and `zookeeper_hosts`.
    """
    if not (given["ndb_mgmd_hosts"] and given["ndb_sql_hosts"]):
        yield (
            f"driver_vm_ndb_mgmd_hosts has {len(given['ndb_mgmd_hosts'])} hosts and driver_vm_ndb_sql_hosts "
            f"{len(given['ndb_sql_hosts'])}, expected one or more of each"
        )
    if plan["system"] == "lambdafs" and not given["zookeeper_hosts"]:
        yield "driver_vm_zookeeper_hosts is empty, expected λFS's ZooKeeper servers"
    if given["install_method"] == "archive" and not plan["software"]["hadoop"]["source"]:
        yield (
            f"driver_vm_install_method is archive and driver_vm_{plan['system']}_archive is empty, expected the URL "
            "or path of a Hadoop distribution, or lambdafs_software"
        )
    if given["jdk"] == "archive" and not plan["software"]["jdk"]["source"]:
        yield "driver_vm_jdk is archive and driver_vm_jdk_archive is empty, expected the URL or path of a JDK"
    for one in (*plan["archives"], *plan["single_files"]):
        setting = one["setting"]
        if not re.match("sha256:[0-9a-f]{64}$", str(one["checksum"])):
            yield f"{setting}_checksum is '{one['checksum']}', expected sha256: and 64 digits, because {setting} is set"
        if "directory" in one and not archive_name(one["source"]):
            yield f"{setting} is '{one['source']}', expected the URL or path of a tar archive"


def properties_problems(properties: Mapping[str, Any]) -> Iterator[str]:
    """Check the files that driver_vm_properties names."""
    if others := [name for name in properties if name not in NAMES]:
        yield f"driver_vm_properties contains {', '.join(others)}, expected {', '.join(NAMES)}"


def installation_problems(plan: SoftwarePlan, found: Mapping[str, Any], query: Mapping[str, Any]) -> Iterator[str]:
    """Why Hadoop or Java cannot be installed on a host. `found` is the result of _hadoop_vm_info for `query`."""
    if plan["keep"] and plan["keep"] == found["configured_home"] != found["hadoop_home"]:
        yield unrecorded_problem(plan["keep"])
    missing = {archive["name"]: archive for archive in plan["archives"] if archive["link"] in found["unlinked"]}
    yield from architecture_problems(found["architecture"], missing)
    if found["method"] == "preinstalled" and not found["installed"]:
        yield f"no bin/hdfs found in {found['hadoop_home']}, expected one: choose another driver_vm_install_method"
    if found["method"] == "archive" and not plan["software"]["hadoop"]["source"]:
        yield (
            f"no bin/hdfs found in {query['preinstalled_home']} and driver_vm_{plan['system']}_archive is empty, "
            "expected an image that has Hadoop, or an archive: set lambdafs_software"
        )
    if found["jdk"] == "preinstalled" and not found["java_installed"]:
        home = query["jdk_preinstalled_home"]
        where = f"found in {home}" if home else "8 found on PATH or in /usr/lib/jvm"
        yield f"no Java {where}, expected one: set driver_vm_jdk_home, or choose another driver_vm_jdk"
    if found["java_offered"] is False:
        yield (
            f"no Java 8 found, and APT does not offer {query['jdk_package']}; expected Java 8, because Hadoop runs on "
            "no later version: add jdk.tar.gz to the software bundle, set driver_vm_jdk_archive, or install Java 8 and "
            "set driver_vm_jdk_home"
        )
    if found["jdk"] == "package" and not found["java_installed"] and not found["apt"]:
        yield "no Java and no apt-get found, expected Debian or Ubuntu, or driver_vm_jdk_archive"


def hopsfs_namenode_problems(host: str, namenodes: Sequence[str], sql_hosts: Sequence[str]) -> Iterator[str]:
    """Check the host lists of the role hopsfs_namenode."""
    if host not in namenodes:
        yield f"hopsfs_namenode_hosts is {', '.join(namenodes) or 'empty'}, expected {host} among them"
    if not sql_hosts:
        yield "hopsfs_namenode_ndb_sql_hosts is empty, expected NDB's SQL nodes"


def format_problems(confirmation: str, cluster: str, shared_database: str = "", test_files: int = 1) -> Iterator[str]:
    """Check confirm_format and the size of the basic test. `shared_database` is the one that both systems use."""
    if confirmation not in ("", cluster):
        yield (
            f"confirm_format is '{confirmation}', expected the cluster's name {cluster}: correct it, or remove it; "
            "nothing was formatted"
        )
    if confirmation and shared_database:
        yield (
            f"confirm_format is set and λFS and HopsFS share database {shared_database}, expected separate databases "
            "for reformatting: remove confirm_format, or set lambdafs_hopsfs_database to another name; nothing was "
            "formatted"
        )
    if test_files not in range(1, 101):
        yield f"file_system_basic_test_files is {test_files}, expected 1 to 100: correct it"
