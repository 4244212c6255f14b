# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the remaining runs of an experiment need at their peak: instances, and inodes in NDB."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any

from ..benchmark.config import HOPSFS
from ..benchmark.plan import BENCHMARKS
from ..common.tiers import SCALED
from .file import FILES, PLATFORMS, TREE

# Data memory of one replica of an inode and its indexes, with a margin over what tests/ndb measures
INODE_BYTES = 400
# The mean of a Pareto distribution is unbounded near alpha 1
_MAX_BURST_FACTOR = 10
_MIB = 2**20


def peak_instances(
    plan: Mapping[str, Any], sizes: Mapping[str, int], limits: Mapping[str, int], account: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the `tiers` of the point with the most vCPUs, and the `problems` with the groups' maximum sizes.

    Args:
        plan: what plan_of returns.
        sizes: of the Auto Scaling groups before the experiment, by inventory group.
        limits: their maximum sizes.
        account: the result of _aws_preflight_info for the deployment.
    """
    points = _points(plan, sizes)
    tiers = list(account["tiers"])
    vcpus = {tier["name"]: account["instance_types"].get(tier["instance_type"], {}).get("vcpus", 0) for tier in tiers}
    peak = max(points, key=lambda point: sum(count * vcpus[group] for group, count in point.items()))
    needed = {tier: max(point[tier.group] for point in points) for tier in SCALED if tier.group in limits}
    return {
        "tiers": [{**tier, "count": peak.get(tier["name"], tier["count"])} for tier in tiers],
        "problems": [
            f"it needs {count} {tier.title}, expected at most lambdafs_{tier.setting}_max_count, {limits[tier.group]}:"
            " raise that setting, or lower the number in the file"
            for tier, count in needed.items()
            if count > limits[tier.group]
        ],
    }


def missing_hosts(plan: Mapping[str, Any], sizes: Mapping[str, int]) -> list[str]:
    """Return a message for each group of the user's own machines that is too small; `sizes` are by group."""
    points = _points(plan, sizes)
    return [
        f"it needs {count} hosts in the group {group}, which has {size}: add hosts and run site.yml, or lower the "
        "number in the file"
        for group, size in sizes.items()
        if (count := max(point[group] for point in points)) > size
    ]


def experiment_group_sizes(point: Mapping[str, Any], system: str, original: Mapping[str, int]) -> dict[str, int]:
    """Return the size of each inventory group while a system is measured at a point of the plan."""
    namenodes = {"namenode_hopsfs": point["hopsfs_namenodes"]} if PLATFORMS[system] == HOPSFS else {}
    return {**original, f"client_{PLATFORMS[system]}": point["clients"], **namenodes}


def _points(plan: Mapping[str, Any], sizes: Mapping[str, int]) -> list[dict[str, int]]:
    """Return the sizes of the groups at each point."""
    points = [
        experiment_group_sizes(point, system, sizes)
        for system, part in plan["systems"].items()
        for point in part["sizes"]
    ]
    return points or [dict(sizes)]


def peak_inodes(definition: Mapping[str, Any], plan: Mapping[str, Any]) -> int:
    """Return the most inodes that the experiment has at one time: the prepared ones, and those of one run."""
    tree = _tree_size(definition["prepare"])
    return max(
        (
            prepared_inodes(part["prepare"])
            + (tree if plan["workspaces"][PLATFORMS[system]]["levels"] else 0)
            + created_inodes(run["benchmark"], run["settings"], size["clients"] + 1)
            for system, part in plan["systems"].items()
            for size in part["sizes"]
            for run in size["runs"]
        ),
        default=0,
    )


def _tree_size(settings: Mapping[str, Any]) -> int:
    width = int(settings["subtree_width"])
    return sum(width ** (level + 1) for level in range(int(settings["subtree_depth"]) + 1))


def prepared_inodes(preparations: Sequence[Mapping[str, Any]]) -> int:
    """Return the number of directories and files that these runs create."""
    settings = {run["benchmark"]: run["settings"] for run in preparations}
    return _tree_size(settings[TREE]) * (1 + int(settings.get(FILES, {}).get("operations", 0))) if settings else 0


def created_inodes(benchmark: str, settings: Mapping[str, Any], vms: int) -> int:
    """Return the number of inodes that a measured run creates."""
    needs = BENCHMARKS[benchmark].needs
    if "directories" in needs:
        trials = int(settings["trials"]) + int(settings["warmup_trials"]) if "trials" in needs else 1
        return vms * int(settings["threads"]) * int(settings["operations"]) * trials
    if "workload" not in needs:
        return 0
    alpha, shares = float(settings["workload_pareto_alpha"]), settings["workload_percentages"]
    rate = float(settings["workload_pareto_location"]) * alpha / max(alpha - 1, alpha / _MAX_BURST_FACTOR)
    creates = rate * sum(float(shares.get(name, 0)) for name in ("create", "mkdir")) / 100
    warmup = vms * int(settings["workload_threads"]) * int(settings["workload_warmup_files"])
    return warmup + math.ceil(creates * float(settings["workload_duration_ms"]) / 1000)


def memory_verdict(inodes: int, free_bytes: Sequence[int]) -> dict[str, Any]:
    """Return whether the inodes `fit` into the data memory that the drivers found free, and a `message`."""
    needed, free = inodes * INODE_BYTES, min(free_bytes)
    found = (
        f"The experiment adds up to {inodes} inodes, about {math.ceil(needed / _MIB)} MiB, and NDB has"
        f" {free // _MIB} MiB of data memory free"
    )
    if needed <= free:
        return {"fit": True, "message": f"{found}: they fit"}
    advice = "lower threads, operations or trials in the file and in its key prepare, or raise ndb_mgmd_data_memory"
    return {"fit": False, "message": f"{found}, expected them to fit: {advice}"}
