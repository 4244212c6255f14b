# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why the settings of drivers, clients, HopsFS NameNodes or a format are invalid."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

_CHOICES = {
    "system": ("lambdafs", "hopsfs"),
    "install_method": ("auto", "archive", "preinstalled"),
    "jdk": ("auto", "archive", "package", "preinstalled"),
}


def driver_problems(given: Mapping[str, Any]) -> Iterator[str]:
    """Check the settings of the role driver_vm.

    Args:
        given: `system`, `install_method`, `jdk`, `ndb_mgmd_hosts`, `ndb_sql_hosts`, `zookeeper_hosts`, `properties`,
            the `files` that can have properties, the selected `software`, and the `plan` of `driver_plan`. The last
            two are read only if the first three are valid.
    """
    unknown = {name: choices for name, choices in _CHOICES.items() if given[name] not in choices}
    for name, choices in unknown.items():
        yield f"driver_vm_{name} is '{given[name]}', expected {', '.join(choices[:-1])} or {choices[-1]}"
    if not (given["ndb_mgmd_hosts"] and given["ndb_sql_hosts"]):
        yield (
            f"driver_vm_ndb_mgmd_hosts has {len(given['ndb_mgmd_hosts'])} hosts and driver_vm_ndb_sql_hosts "
            f"{len(given['ndb_sql_hosts'])}, expected one or more of each"
        )
    if given["system"] == "lambdafs" and not given["zookeeper_hosts"]:
        yield "driver_vm_zookeeper_hosts is empty, expected λFS's ZooKeeper servers"
    if others := [name for name in given["properties"] if name not in given["files"]]:
        yield f"driver_vm_properties contains {', '.join(others)}, expected {', '.join(given['files'])}"
    if not unknown:
        yield from _source_problems(given)


def _source_problems(given: Mapping[str, Any]) -> Iterator[str]:
    if given["install_method"] == "archive" and not given["software"]["hadoop"]["source"]:
        yield (
            f"driver_vm_install_method is archive and driver_vm_{given['system']}_archive is empty, expected the URL "
            "or path of a Hadoop distribution, or lambdafs_software"
        )
    if given["jdk"] == "archive" and not given["software"]["jdk"]["source"]:
        yield "driver_vm_jdk is archive and driver_vm_jdk_archive is empty, expected the URL or path of a JDK"
    for one in (*given["plan"]["archives"], *given["plan"]["single_files"]):
        setting = one["setting"]
        if not re.match("sha256:[0-9a-f]{64}$", str(one["checksum"])):
            yield f"{setting}_checksum is '{one['checksum']}', expected sha256: and 64 digits, because {setting} is set"
        if "directory" in one and not re.match(r".+\.(tar|tgz|tar\.(gz|bz2|xz|zst))$", one["source"]):
            yield f"{setting} is '{one['source']}', expected the URL or path of a tar archive"


def namenode_problems(host: str, namenodes: Sequence[str], sql_hosts: Sequence[str]) -> Iterator[str]:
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
