# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validation of the settings of a deployment in the user's subnets: pure functions that return messages."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

Settings = Mapping[str, Any]

NETWORK_SETTINGS = (
    "lambdafs_vpc_name",
    "lambdafs_vpc_cidr",
    "lambdafs_public_subnet_cidrs",
    "lambdafs_private_subnet_cidrs",
    "lambdafs_nat_gateway",
)
"""The settings of the network that the deployment would otherwise create."""
_SUBNET_ID = re.compile(r"subnet-[0-9a-f]{8}(?:[0-9a-f]{9})?")


def subnet_id_problems(settings: Settings) -> list[str]:
    """There must be two subnets, and a way to reach VMs without public addresses."""
    ids = settings.get("lambdafs_subnet_ids")
    if not ids:
        return []
    problems = []
    if len(ids) != 2 or ids[0] == ids[1] or not all(map(_SUBNET_ID.fullmatch, ids)):
        problems.append(
            f"lambdafs_subnet_ids contains {', '.join(ids)}; expected the IDs of two subnets, such as "
            "subnet-0123456789abcdef0; correct it"
        )
    if settings.get("lambdafs_connection") == "public":
        problems.append(
            "lambdafs_connection is public; expected private or bastion, because the VMs in lambdafs_subnet_ids have "
            "no public addresses; set it, and lambdafs_operator_cidrs to the range that SSH comes from"
        )
    return problems


def given_setting_messages(given: Settings) -> tuple[list[str], list[str]]:
    """The problems and the warnings for the variables that the user has set beside lambdafs_subnet_ids."""
    is_public = str(given.get("eks_openwhisk_internal")).lower() in ("false", "no", "off", "0")
    problem = "eks_openwhisk_internal is false; expected true, because lambdafs_subnet_ids are private; remove it"
    unused = ", ".join(name for name in NETWORK_SETTINGS if name in given)
    warning = f"With lambdafs_subnet_ids, the deployment creates no network and does not use {unused}"
    return [problem] if is_public else [], [warning] if unused else []
