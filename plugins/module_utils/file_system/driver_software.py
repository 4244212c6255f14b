# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which software a driver, client or HopsFS NameNode gets, and where. This needs no connection to the host."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, TypedDict

from ..settings.paths import local_source
from ..software.planning import Host, PlanError
from ..software.selection import NONE, software_selection
from ..software.sources import sources
from ..software.tags import Files

_COMPONENTS = ("lambdafs", "hopsfs", "jdk", "ndb_client", "benchmark", "basic_test")
# How many digits of its checksum identify the directory of an unpacked archive
_DIGITS = 12


class SoftwarePlan(TypedDict):
    """A host's software. Each component comes from its own setting, the bundle, or the deployment's record."""

    system: str
    location: str  # of the bundle
    bundle: Files | None  # as software_selection takes it
    software: dict[str, dict[str, Any]]  # the result of `sources`
    method: str
    homes: list[str]  # where Hadoop may be, in the order of preference
    keep: str  # the Hadoop home that this run must not replace with the image's, if any
    links: dict[str, str]  # by name of an archive, the symlink to its directory
    archives: list[dict[str, Any]]  # each with `name`, `source`, `checksum`, `setting`, `link` and `directory`
    single_files: list[dict[str, Any]]  # each with `source`, `checksum`, `setting`, `path` and `mode`


def software_plan(host: Host) -> SoftwarePlan:
    """Select the software for driver_vm_system."""
    system, top, method = host["driver_vm_system"], host["driver_vm_archive_dir"], host["driver_vm_install_method"]
    location, bundle = _bundle(host)
    selection = _selection(host, bundle)
    software = sources(selection["archives"], selection["bundle"], system)
    links = {
        "hadoop": f"{top}/hadoop-{system}",
        "jdk": f"{top}/jdk-lambdafs",
        "ndb_client": f"{top}/ndb-client-lambdafs",
        "benchmark": f"{top}/lambdafs-benchmark",
        "helm": f"{top}/helm-lambdafs",
    }
    # A host that runs an archive returns to the image's Hadoop only if a setting says so
    keep = links["hadoop"] if method == "auto" and selection["is_default"] else ""
    # A bundle takes precedence over the image
    method = "archive" if method == "auto" and software["hadoop"]["bundled"] else method
    if system not in (preinstalled := host["driver_vm_preinstalled_homes"]):
        raise PlanError(f"driver_vm_preinstalled_homes has no key {system}, expected one for each deployed file system")
    homes = {"preinstalled": preinstalled[system], "archive": links["hadoop"]}
    return {
        "system": system,
        "location": location,
        "bundle": bundle,
        "software": software,
        "method": method,
        "homes": [home for kind, home in homes.items() if method in ("auto", kind)],
        "keep": keep,
        "links": links,
        "archives": list(_archives(host, software, links)),
        "single_files": [file for file in _single_files(host, software) if file["source"]],
    }


def sources_plan(host: Host) -> dict[str, Any]:
    """Return only `system` and `software`. This runs on the control node, which may lack a VM's variables."""
    system, selection = host["driver_vm_system"], _selection(host, _bundle(host)[1])
    return {"system": system, "software": sources(selection["archives"], selection["bundle"], system)}


def record_plan(host: Host) -> dict[str, Any]:
    """Return the `files` to record for the deployment. Settings that depend on the host are skipped."""
    shared = [
        name
        for name in _COMPONENTS
        if all(f"driver_vm_{name}_{part}" in host.variables for part in ("archive", "archive_checksum"))
    ]
    archives = {name: _given(host, f"{name}_archive") for name in shared}
    return {"files": software_selection(archives, _bundle(host)[1], host.inputs["recorded"])["record"]}


def has_tools(host: Host) -> bool:
    """Whether the host gets the tools with which an operator reaches Kubernetes."""
    return host.name in host["driver_vm_drivers"] and host["driver_vm_system"] == "lambdafs"


def _selection(host: Host, bundle: Files | None) -> Mapping[str, Any]:
    archives = {name: _given(host, f"{name}_archive") for name in _COMPONENTS}
    return software_selection(archives, bundle, host.inputs["recorded"])


def _given(host: Host, name: str) -> dict[str, str]:
    return {"source": host.source(f"driver_vm_{name}"), "checksum": host[f"driver_vm_{name}_checksum"]}


def _bundle(host: Host) -> tuple[str, Files | None]:
    """Return the bundle's location and files. Reuse the listing if this host or a driver has already read it."""
    location = local_source(host["lambdafs_software"])
    if location in ("", NONE):
        return location, {} if location else None
    for reader in ("", *host["driver_vm_drivers"]):
        for plan in host.registered(host.inputs["bundle_plans"], reader):
            if plan.get("location") == location:
                return location, plan["bundle"]
    return location, host.lookup("lambdafs.cluster.software_bundle", location, tags=host.inputs["recorded"])


def _archives(host: Host, software: Mapping[str, Any], links: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield the host's archives. Each gets a directory that is named after its checksum, and a symlink to it."""
    wanted = {name: software[name] for name in ("hadoop", "jdk", "ndb_client")}
    if host.name in host["driver_vm_drivers"] or host.name in host["driver_vm_clients"]:
        wanted["benchmark"] = software["benchmark"]
    if has_tools(host):
        wanted["helm"] = {**_given(host, "helm"), "setting": "driver_vm_helm"}
    for name, archive in wanted.items():
        if archive["source"]:
            digest = archive["checksum"].rpartition(":")[2]
            yield {**archive, "name": name, "link": links[name], "directory": f"{links[name]}-{digest[:_DIGITS]}"}


def _single_files(host: Host, software: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    if host["driver_vm_system"] == "lambdafs":
        yield {**software["basic_test"], "path": host["driver_vm_basic_test_jar"], "mode": "0644"}
    if has_tools(host):
        kubectl = {"setting": "driver_vm_kubectl", "path": "/usr/local/bin/kubectl", "mode": "0755"}
        yield {**_given(host, "kubectl"), **kubectl}
