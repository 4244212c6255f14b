# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The load and the scale of a stored run, in the terms in which the λFS paper describes its own."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..benchmark.config import LAMBDAFS
from .axis import HANDLERS_PROPERTY, POOL_MEMORY, PROPERTIES, STRAGGLER_PROPERTY
from .file import PAPER_SEED, SEED
from .namenode_prices import vm_size
from .plan import has_own_start
from .tuning import IDLE_CONTAINER, TUNING, UNLABELED

# By the name that captions use; None if the run has not recorded it
Aspects = Mapping[str, "float | str | None"]

THREADS = "client threads"
OPERATIONS, PLACEMENT = "operations per thread", "parent directories"
MIX, BURSTS, SEEDS = "mix", "bursts", "seed of the bursts"
RATE, SECONDS, KILLS = "base rate in ops/s", "duration in s", "seconds between kills"
INVOKER_VCPUS, HOPSFS_VCPUS = "vCPUs for λFS's NameNodes", "vCPUs for HopsFS's NameNodes"
NAMENODE_VCPUS, NAMENODE_GB = "vCPUs of a λFS NameNode", "GB of a λFS NameNode"
HANDLERS, DATA_NODES, STRAGGLERS = "HopsFS's handlers", "NDB data nodes", "straggler mitigation"
IDLE_TIMEOUT, POOL = "OpenWhisk's idle timeout", "OpenWhisk's pool"

# The operations of the paper's table 2, and the utility's that each consists of
_WRITES = {"create": ("create",), "mkdir": ("mkdir",), "delete": ("delete",), "rename": ("rename",)}
_READS = {"read": ("read",), "stat": ("file_info", "dir_info"), "list": ("ls_dirs", "ls_files")}
# The paper does not divide stat and list between files and directories; these are the proportions of its utility
PAPER_MIX = {
    "create": 2.7,
    "rename": 1.3,
    "delete": 0.75,
    "mkdir": 0.02,
    "read": 69.22,
    "ls_dirs": 8.32,
    "ls_files": 0.69,
    "file_info": 13.3,
    "dir_info": 3.7,
}


@dataclass(frozen=True)
class Setup:
    """What the clients of a run did, and what served them. Only runs of the same `load` are compared.

    `tuning` is the run's label of that name, and `shared_hosts` has the tiers that ran on one host.
    `has_own_start` is false if it shared its NameNodes with other repetitions, as up to release 0.10.0.
    """

    load: Aspects = field(default_factory=dict)
    scale: Aspects = field(default_factory=dict)
    tuning: Mapping[str, str] = field(default_factory=dict)
    shared_hosts: Sequence[Sequence[str]] = ()
    has_own_start: bool = True


def setup_of(manifest: Mapping[str, Any]) -> Setup:
    """The setup of a run, from its own manifest."""
    labels = manifest["labels"]
    scale = _lambdafs_scale(manifest) if labels["system"] == LAMBDAFS else _hopsfs_scale(manifest)
    return Setup(
        load_of(labels, manifest.get("workload") or {}),
        {**scale, DATA_NODES: labels["deployment"].get("ndb_datanode")},
        labels.get(TUNING, {}),
        manifest.get("shared_hosts", ()),
        has_own_start(labels),
    )


def write_percent(shares: Mapping[str, Any]) -> float:
    """The share of the operations of a mix that write."""
    return round(sum(_grouped(shares, _WRITES).values()), 2)


def mix_name(shares: Mapping[str, Any]) -> str:
    """A mix by its writes. One that has the paper's writes but is not the paper's lists its operations."""
    own, papers = (_grouped(one, _WRITES | _READS) for one in (shares, PAPER_MIX))
    if write_percent(shares) == write_percent(PAPER_MIX) and own != papers:
        return ", ".join(f"{share:g}% {name}" for name, share in own.items())
    return f"{write_percent(shares):g}% writes"


def _grouped(shares: Mapping[str, Any], groups: Mapping[str, tuple[str, ...]]) -> dict[str, float]:
    return {name: round(sum(float(shares.get(part, 0)) for part in parts), 2) for name, parts in groups.items()}


def load_of(labels: Mapping[str, Any], workload: Mapping[str, Any]) -> Aspects:
    """What the clients of a run with these labels did. `workload` is that of its manifest."""
    settings, vms = labels["settings"], labels["clients"] + 1
    if "workload_percentages" not in settings:
        placement = {PLACEMENT: settings["spread"]} if "spread" in settings else {}
        return {THREADS: vms * int(settings["threads"]), OPERATIONS: int(settings["operations"]), **placement}
    shape = f" {float(settings['workload_pareto_alpha']):g}" if settings["workload_distribution"] == "PARETO" else ""
    skipped = f", without the first {count}" if (count := int(settings.get("workload_rate_skipped", 0))) else ""
    seed = settings.get("workload_extra", {}).get(SEED, "one for each repetition" if SEED in workload else PAPER_SEED)
    return {
        THREADS: vms * int(settings["workload_threads"]),
        MIX: mix_name(settings["workload_percentages"]),
        RATE: float(settings["workload_pareto_location"]),
        BURSTS: f"{settings['workload_distribution']}{shape} every {settings['workload_rate_interval']} s{skipped}",
        SEEDS: str(seed),
        SECONDS: float(settings["workload_duration_ms"]) / 1000,
        KILLS: float(settings.get("workload_kill_interval", 0)),
    }


def _lambdafs_scale(manifest: Mapping[str, Any]) -> Aspects:
    deployment = manifest["labels"]["deployment"]
    invokers = (manifest.get("node_groups") or {}).get("invoker", {})
    size = deployment.get("namenode_size")
    settings = {**UNLABELED[LAMBDAFS], **manifest["labels"].get(TUNING, {})}
    pool = settings[POOL_MEMORY]
    return {
        INVOKER_VCPUS: _vcpus(manifest, invokers.get("count", 0), invokers.get("instance_type", "")),
        NAMENODE_VCPUS: size["millicpus"] / 1000 if size else None,
        NAMENODE_GB: size["memory_mb"] / 1000 if size else None,
        STRAGGLERS: {True: "on", False: "off"}.get(_applied(deployment, "straggler_mitigation", STRAGGLER_PROPERTY)),
        IDLE_TIMEOUT: str(settings[IDLE_CONTAINER]),
        POOL: "what the nodes hold" if str(pool) == "0" else f"{pool} MB",
    }


def _hopsfs_scale(manifest: Mapping[str, Any]) -> Aspects:
    tier = manifest.get("tiers", {}).get("namenode_hopsfs", {})
    by_type = _vcpus(manifest, tier.get("count", 0), next(iter(tier.get("instance_types", [])), ""))
    return {
        HOPSFS_VCPUS: by_type or manifest.get("namenode_vcpus"),
        HANDLERS: _applied(manifest["labels"]["deployment"], "hopsfs_handlers", HANDLERS_PROPERTY),
    }


def _applied(deployment: Mapping[str, Any], setting: str, name: str) -> Any:
    """The value of a setting, unless its property was the axis."""
    return deployment.get(PROPERTIES, {}).get(name, deployment.get(setting))


def _vcpus(manifest: Mapping[str, Any], count: int, instance_type: str) -> float | None:
    size = vm_size(instance_type, manifest.get("experiment", {}).get("instance_types", {}))
    return int(count) * size["millicpus"] / 1000 if size else None
