# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Network settings that cannot take effect on an existing deployment. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import cycle
from typing import Any

from ...common.aws_resources import Resource

_ADVICE = "restore the setting, or deploy with another lambdafs_cluster_name."


def fixed_setting_problems(subnets: Sequence[Resource], vpc_id: str, wanted: Mapping[str, Any]) -> Iterator[str]:
    """Compare the deployment's subnets with the selected VPC, `public_cidrs`, `private_cidrs` and `zones`."""
    existing = {subnet["cidr_block"]: subnet for subnet in subnets}
    if subnets and vpc_id not in (vpcs := {subnet["vpc_id"] for subnet in subnets}):
        expected = f"lambdafs_vpc_id {vpc_id}" if wanted["vpc_id"] else f"the VPC named {wanted['vpc_name']}"
        yield (
            f"Found the deployment in {', '.join(sorted(vpcs))}, expected {expected}, but it cannot move to another "
            f"VPC: pass the deployment's settings file, or set lambdafs_vpc_id to {min(vpcs)}."
        )
    cidrs = {*wanted["public_cidrs"], *wanted["private_cidrs"]}
    if (dropped := existing.keys() - cidrs) and (added := cidrs - existing.keys()):
        yield (
            f"Found the subnets {', '.join(sorted(dropped))}, expected {', '.join(sorted(added))} from "
            "lambdafs_vpc_cidr, lambdafs_public_subnet_cidrs and lambdafs_private_subnet_cidrs, but a subnet's range "
            f"cannot change: {_ADVICE}"
        )
    moved = [
        f"{cidr} in {existing[cidr]['availability_zone']}"
        for side in ("public_cidrs", "private_cidrs")
        for cidr, zone in zip(wanted[side], cycle(wanted.get("zones", ())))
        if cidr in existing and existing[cidr]["availability_zone"] != zone
    ]
    if moved:
        yield (
            f"Found the subnets {', '.join(moved)}, expected lambdafs_availability_zones {', '.join(wanted['zones'])}, "
            f"but a subnet cannot move to another zone: {_ADVICE}"
        )
