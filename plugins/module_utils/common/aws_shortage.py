# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The message for an instance type of which an Availability Zone has run out. Makes no AWS calls."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from .tiers import ALL

CODE = "InsufficientInstanceCapacity"
_REPORTED = re.compile(r"sufficient (\S+) capacity in the Availability Zone you requested \(([^)]+)\)")
_SETTINGS = {
    **{tier.component: tier.setting for tier in ALL},
    "OpenWhiskCoreNode": "eks_core",
    "OpenWhiskInvokerNode": "eks_invoker",
}


def shortage(instance_type: str, zone: str, tags: Mapping[str, str]) -> str:
    """The message for the tier of a resource with these tags."""
    tier = _SETTINGS.get(tags.get("Component", ""))
    return (
        f"EC2 has no capacity for {instance_type} in {zone} ({CODE}), expected enough for the deployment: run again"
        f" later, or set {f'lambdafs_{tier}_instance_type' if tier else 'the instance type'} to another type"
    )


def reported_shortage(text: str, tags: Mapping[str, str]) -> str:
    """The message if a text of Auto Scaling or EKS reports a shortage, or else an empty string."""
    found = _REPORTED.search(text)
    return shortage(found[1], found[2], tags) if found else ""


def launch_shortage(wanted: Mapping[str, Any], subnets: Iterable[Mapping[str, Any]]) -> str:
    """The message for a planned instance that EC2 did not launch."""
    zones = {one["id"]: one["availability_zone"] for one in subnets}
    return shortage(wanted["instance_type"], zones[wanted["subnet_id"]], wanted["tags"])


def start_shortage(instances: Iterable[Mapping[str, Any]]) -> str:
    """The message for instances, as amazon.aws lists them, that are still stopped after a shortage."""
    lines = {shortage(one["instance_type"], one["placement"]["availability_zone"], one["tags"]) for one in instances}
    return "\n".join(f"{line} and add -e confirm_resize=<cluster name>" for line in sorted(lines))
