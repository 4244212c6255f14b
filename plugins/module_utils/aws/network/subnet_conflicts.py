# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds wanted subnets that overlap other subnets of the VPC, and proposes free ranges. Makes no AWS calls."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from ipaddress import IPv4Network
from typing import Any

from ...common.aws_resources import Resource

_SETTINGS = {"public_cidrs": "lambdafs_public_subnet_cidrs", "private_cidrs": "lambdafs_private_subnet_cidrs"}
_SMALLEST_PREFIX = 26


def subnet_conflicts(
    vpc: Resource, own: Sequence[Resource], subnets: Sequence[Resource], wanted: Mapping[str, Any]
) -> list[str]:
    """Return one message if a subnet that does not exist yet cannot be created.

    Args:
        vpc: the VPC.
        own: the deployment's subnets.
        subnets: all subnets of the VPC.
        wanted: `public_cidrs` and `private_cidrs`.
    """
    cidrs = [cidr for key in _SETTINGS for cidr in wanted[key]]
    own_cidrs = {one["cidr_block"] for one in own}
    existing = {one["id"]: IPv4Network(one["cidr_block"]) for one in subnets if one.get("cidr_block")}
    overlaps = {
        cidr: [f"{subnet} ({network})" for subnet, network in existing.items() if network.overlaps(IPv4Network(cidr))]
        for cidr in cidrs
        if cidr not in own_cidrs
    }
    conflicts = {cidr: others for cidr, others in overlaps.items() if others}
    if not conflicts:
        return []
    blocks = [
        IPv4Network(block["cidr_block"])
        for block in vpc["cidr_block_association_set"]
        if block["cidr_block_state"]["state"] == "associated"
    ]
    taken = [*existing.values(), *(IPv4Network(cidr) for cidr in cidrs if cidr not in conflicts)]
    free = _replacements(list(conflicts), blocks, taken)
    found = "; ".join(f"{cidr} overlaps {', '.join(others[:3])}" for cidr, others in conflicts.items())
    advice = "The VPC has no room for them: add a CIDR block to it, or use another VPC."
    if free:
        settings = {name: [free.get(cidr, cidr) for cidr in wanted[key]] for key, name in _SETTINGS.items()}
        advice = (
            f"These ranges are free: -e '{json.dumps(settings)}'. Fixed addresses, such as "
            "lambdafs_zookeeper_private_ips and lambdafs_ndb_mgmd_private_ips, must be in a public subnet."
        )
    return [f"Found subnets in VPC {vpc['id']} that overlap the settings ({found}), expected unused ranges. {advice}"]


def _replacements(cidrs: Sequence[str], blocks: Sequence[IPv4Network], taken: Sequence[IPv4Network]) -> dict[str, str]:
    """A free range for each of `cidrs`, as large as the largest of them if there is room; empty if there is none."""
    largest = min(IPv4Network(cidr).prefixlen for cidr in cidrs)
    for prefix in range(largest, max(largest, _SMALLEST_PREFIX) + 1):
        free = dict(zip(cidrs, _free_ranges(blocks, taken, prefix), strict=False))
        if len(free) == len(cidrs):
            return free
    return {}


def _free_ranges(blocks: Sequence[IPv4Network], taken: Sequence[IPv4Network], prefix: int) -> Iterator[str]:
    for block in blocks:
        for candidate in block.subnets(new_prefix=prefix) if prefix >= block.prefixlen else ():
            if not any(candidate.overlaps(one) for one in taken):
                yield str(candidate)
