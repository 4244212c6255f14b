# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings that a deployment does not remember yet. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ..compute.instance_plan import Instance, Tier, tier_instances


def pending_sizing(
    tiers: Sequence[Tier], instances: Sequence[Instance], checked: Collection[str], volumes: Sequence[Mapping[str, Any]]
) -> dict[str, Any]:
    """The values that the resources have, by the name of a setting that may still be rejected.

    Args:
        tiers: as for instance_plan().
        instances: the deployment's instances.
        checked: the IDs of the instances whose new type is confirmed and has passed its checks.
        volumes: the entries of volume_plan()'s `modify` that EC2 has not accepted.
    """
    pending = {name: value for volume in volumes for name, value in volume["present"].items()}
    for tier in tiers:
        for index, one in tier_instances(tier, instances)[0].items():
            if index < tier["count"] and one["instance_type"] != tier["instance_type"] and one["id"] not in checked:
                pending[f"lambdafs_{tier['name']}_instance_type"] = one["instance_type"]
    return pending
