# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How lambdafs_spot appears in launch templates and instances. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

MARKET = "instance_market_options"
"""The field of a launch template that requests Spot Instances."""
# Auto Scaling supports only one-time requests. Without a maximum price, EC2 charges at most the On-Demand price
_OPTIONS = {"spot_instance_type": "one-time", "instance_interruption_behavior": "terminate"}
SPOT_REQUEST = {MARKET: {"market_type": "spot", "spot_options": _OPTIONS}}


def has_own_spot_options(template: Mapping[str, Any]) -> bool:
    """Return whether the data of a launch template has the Spot options of lambdafs_spot."""
    found = template.get(MARKET, {}).get("spot_options", {})
    return all(found.get(name) == value for name, value in _OPTIONS.items())


def is_spot(instance: Mapping[str, Any]) -> bool:
    """Return whether an instance, as aws_deployment_info lists it, is a Spot Instance."""
    return instance.get("instance_lifecycle") == "spot"
