# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reserves subnet addresses, so that only an instance that explicitly requests one gets it."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.modules import AnsibleAWSModule
from ansible_collections.amazon.aws.plugins.module_utils.tagging import boto3_tag_specifications

from ...common.aws_calls import retried
from ...common.consistency import once_known
from ..deployment.services import reservations_of

EXPLICIT = "explicit"
"""The reservation type whose addresses AWS assigns only on explicit request."""

RESOURCE_TYPE = "subnet-cidr-reservation"

Address = Mapping[str, Any]


def is_reserved(address: str, reservations: Iterable[Mapping[str, Any]]) -> bool:
    """Whether one of a subnet's reservations, as AWS returns them, already covers the address."""
    wanted = ipaddress.ip_address(address)
    return any(
        wanted in ipaddress.ip_network(one["Cidr"]) for one in reservations if one["ReservationType"] == EXPLICIT
    )


def missing(addresses: Sequence[Address], reservations: Mapping[str, Sequence[Mapping[str, Any]]]) -> list[Address]:
    """The addresses that are not reserved yet.

    Args:
        addresses: dicts with `address` and `subnet_id`.
        reservations: the reservations by subnet ID, as AWS returns them.
    """
    return [one for one in addresses if not is_reserved(one["address"], reservations[one["subnet_id"]])]


def reserve(client: Any, one: Address, tags: Mapping[str, str]) -> None:
    """Reserve an address.

    Raises AnsibleAWSError when AWS refuses or cannot be reached.
    """
    purpose = f"reserve {one['address']} in subnet {one['subnet_id']}"
    try:
        retried(client.create_subnet_cidr_reservation, purpose)(
            SubnetId=one["subnet_id"],
            Cidr=f"{one['address']}/32",
            ReservationType=EXPLICIT,
            Description=one["name"],
            TagSpecifications=boto3_tag_specifications({**tags, "Name": one["name"]}, types=RESOURCE_TYPE),
        )
    except AnsibleAWSError:
        # After a lost response, the repeated request conflicts with the reservation of the first
        if not is_reserved(one["address"], reservations_of(client, one["subnet_id"])):
            raise


def lines(addresses: Iterable[Address]) -> str:
    """Return one line for each address, for a diff."""
    return "".join(f"{one['address']} in {one['subnet_id']} for {one['name']}\n" for one in addresses)


def run(module: AnsibleAWSModule) -> dict[str, Any]:
    """Run the module and return its result.

    Raises AnsibleAWSError when AWS refuses or cannot be reached.
    """
    client = module.client("ec2")
    addresses = module.params["addresses"]
    subnets = {one["subnet_id"] for one in addresses}
    reservations = {subnet: once_known(reservations_of, client, subnet) for subnet in sorted(subnets)}
    created = missing(addresses, reservations)
    if not module.check_mode:
        for one in created:
            once_known(reserve, client, one, module.params["tags"])
    kept = [one for one in addresses if one not in created]
    return {
        "changed": bool(created),
        "reserved": [one["address"] for one in created],
        "diff": {"before": lines(kept), "after": lines([*kept, *created])},
    }
