# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lists the user's own machines as aws_deployment_info lists EC2 instances, for the code that reads both."""

from __future__ import annotations

from typing import Any

from ..common.tiers import ALL
from .plan import Plan

_OTHER_KINDS = ("vpcs", "subnets", "internet_gateways", "nat_gateways", "security_groups", "auto_scaling_groups")


def listing(plan: Plan) -> dict[str, list[dict[str, Any]]]:
    """The resources by kind, with one instance for each tier of each host."""
    instances = []
    unreachable = plan.unreachable
    for tier in ALL:
        members = sorted(
            (host.indexes[tier.group], name) for name, host in plan.hosts.items() if tier.group in host.indexes
        )
        for place, (index, name) in enumerate(members):
            # An index that is unused would count as a missing instance. Only NDB's node IDs derive from this tag
            tags = {"Component": tier.component, "Index": str(index if tier.tag == "ndb" else place)}
            instances.append(
                {
                    "id": name,
                    "name": name,
                    "state": "unreachable" if name in unreachable else "running",
                    "private_ip_address": plan.hosts[name].address,
                    "instance_type": "",
                    "image_id": "",
                    "tags": tags,
                }
            )
    return {"instances": instances, **{kind: [] for kind in _OTHER_KINDS}}
