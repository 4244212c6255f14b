# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the VMs of a series with those that EC2 runs now."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..scaling.plan import size_before_stop


def compare_vms(resources: Mapping[str, Sequence[Mapping[str, Any]]], ids: Sequence[str]) -> dict[str, Any]:
    """Find the VMs that a series has lost.

    Args:
        resources: the deployment's `instances` and `auto_scaling_groups`; empty if they are unknown.
        ids: the instances of the series.

    Returns:
        The `lost` and the `remaining` IDs; `is_stopped`, whether stop.yml or the deadline has scaled a group to zero;
        and `is_settled`, whether every instance that a group counts as healthy is running.
    """
    running = {one["id"] for one in resources["instances"] if one["state"] == "running"} if resources else set(ids)
    groups = resources.get("auto_scaling_groups", ())
    healthy = {
        one["instance_id"]
        for group in groups
        for one in group.get("instances", ())
        if (one["lifecycle_state"], one["health_status"]) == ("InService", "Healthy")
    }
    return {
        "lost": [one for one in ids if one not in running],
        "remaining": [one for one in ids if one in running],
        "is_stopped": any(size_before_stop(group) for group in groups),
        "is_settled": healthy <= running,
    }
