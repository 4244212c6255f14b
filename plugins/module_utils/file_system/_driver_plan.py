# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the role driver_vm installs on a host, and what the host still lacks."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.software._builds import unrecorded_problem

_HELM = "/usr/local/bin/helm"
_KUBECTL = "/usr/local/bin/kubectl"
# How many digits of its checksum identify the directory of an unpacked archive
_DIGITS = 12


def driver_plan(settings: Mapping[str, Any], found: Mapping[str, Any]) -> dict[str, Any]:
    """Plan the installation on one host.

    Args:
        settings: `system`, `software` (the result of `software.sources.sources`), `links` (symlink by archive name),
            `runs_benchmarks`, `has_tools` (whether the host gets `helm` and `kubectl`, each with `source` and
            `checksum`), `basic_test_jar`, `preinstalled_home`, `jdk_home`, and `keep` (the Hadoop home that this run
            must not replace with the image's, if any).
        found: the result of the module hadoop_vm_info; empty before the host has been inspected.

    Returns:
        `archives` and `single_files` to install, `links` (target by symlink) and `checksums` (by path of a single
        file). After the inspection also `missing_archives`, `missing_files`, `missing_links` (target by symlink)
        and `problems`.
    """
    archives = _archives(settings)
    files = _single_files(settings)
    has_helm = any(archive["name"] == "helm" for archive in archives)
    executables = {_HELM: f"{settings['links']['helm']}/helm"} if has_helm else {}
    plan: dict[str, Any] = {
        "archives": archives,
        "single_files": files,
        "links": {**{archive["link"]: archive["directory"] for archive in archives}, **executables},
        "checksums": {file["path"]: file["checksum"] for file in files},
    }
    if not found:
        return plan
    return {
        **plan,
        "missing_archives": [archive for archive in archives if archive["link"] in found["unlinked"]],
        "missing_files": [file for file in files if file["path"] in found["outdated_files"]],
        "missing_links": {link: target for link, target in plan["links"].items() if link in found["unlinked"]},
        "problems": _problems(settings, found),
    }


def _archives(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the archives. Each is unpacked into a directory named after its checksum, which a symlink points to."""
    names = ["hadoop", "jdk", "ndb_client", *(["benchmark"] if settings["runs_benchmarks"] else [])]
    software = settings["software"]
    wanted = [{**software[name], "name": name} for name in names]
    if settings["has_tools"]:
        wanted.append({**settings["helm"], "name": "helm", "setting": "driver_vm_helm"})
    archives = []
    for archive in wanted:
        if archive["source"]:
            link = settings["links"][archive["name"]]
            digest = str(archive["checksum"]).rpartition(":")[2]
            archives.append({**archive, "link": link, "directory": f"{link}-{digest[:_DIGITS]}"})
    return archives


def _single_files(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the files that are installed without unpacking."""
    wanted = []
    if settings["system"] == "lambdafs":
        wanted.append({**settings["software"]["basic_test"], "path": settings["basic_test_jar"], "mode": "0644"})
    if settings["has_tools"]:
        wanted.append({**settings["kubectl"], "setting": "driver_vm_kubectl", "path": _KUBECTL, "mode": "0755"})
    return [file for file in wanted if file["source"]]


def _problems(settings: Mapping[str, Any], found: Mapping[str, Any]) -> list[str]:
    """Return the reasons why Hadoop or Java cannot be installed on the host with these settings."""
    problems = []
    if settings.get("keep") and settings["keep"] == found.get("configured_home") != found["hadoop_home"]:
        problems.append(unrecorded_problem(settings["keep"]))
    if found["method"] == "preinstalled" and not found["installed"]:
        problems.append(
            f"no bin/hdfs found in {found['hadoop_home']}, expected one: choose another driver_vm_install_method"
        )
    if found["method"] == "archive" and not settings["software"]["hadoop"]["source"]:
        problems.append(
            f"no bin/hdfs found in {settings['preinstalled_home']} and driver_vm_{settings['system']}_archive "
            "is empty, expected an image that has Hadoop, or an archive: set lambdafs_software"
        )
    if found["jdk"] == "preinstalled" and not found["java_installed"]:
        where = f"found in {settings['jdk_home']}" if settings["jdk_home"] else "8 found on PATH or in /usr/lib/jvm"
        problems.append(f"no Java {where}, expected one: set driver_vm_jdk_home, or choose another driver_vm_jdk")
    if found.get("java_offered") is False:
        problems.append(
            f"no Java 8 found, and APT does not offer {found['asked']['jdk_package']}; expected Java 8, because "
            "Hadoop runs on no later version: add jdk.tar.gz to the software bundle, set driver_vm_jdk_archive, or "
            "install Java 8 and set driver_vm_jdk_home"
        )
    if found["jdk"] == "package" and not found["java_installed"] and not found["apt"]:
        problems.append("no Java and no apt-get found, expected Debian or Ubuntu, or driver_vm_jdk_archive")
    return problems
