# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans a deployment's route table. Only its default route and the associations of its own subnets are managed."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...common.aws_resources import Resource, has_tags
from ...common.steps import is_forced

_DEFAULT_ROUTE = "0.0.0.0/0"


def route_table_plan(
    tables: Sequence[Resource],
    tags: Mapping[str, str],
    subnets: Sequence[str],
    gateway: Mapping[str, str],
    nat_gateways: Collection[str],
) -> dict[str, Any]:
    """Return the arguments of amazon.aws.ec2_vpc_route_table, whether the table `is_current`, and its `problems`.

    Args:
        tables: the deployment's route tables.
        tags: the tags of this table, with its name.
        subnets: the IDs of its subnets.
        gateway: the target of its default route, such as `{"gateway_id": ID}`; empty for no such route.
        nat_gateways: the IDs of the deployment's NAT gateways.
    """
    found = [table for table in tables if table["name"] == tags["Name"]]
    table: Resource = found[0] if found else {"id": "", "routes": [], "associations": []}
    routes = {route.get("destination_cidr_block"): route for route in table["routes"] if _target(route) != "local"}
    default = routes.pop(_DEFAULT_ROUTE, None)
    is_own = default is not None and _is_replaceable(default, nat_gateways)
    is_obsolete = is_own and not gateway
    wanted = [{"dest": _DEFAULT_ROUTE, **gateway}] if gateway else []
    is_routed = not gateway or (default is not None and {**gateway, "state": "active"}.items() <= dict(default).items())
    return {
        "table_id": table["id"],
        "tags": dict(tags),
        "subnet_ids": list(subnets),
        # The module deletes a route only by purging all that are not listed. A route without a target matches any
        "routes": [{"dest": cidr} for cidr in routes if cidr] if is_obsolete else wanted,
        "purge_routes": is_obsolete,
        "is_current": len(found) == 1
        and has_tags(table, tags)
        and set(subnets) <= {one.get("subnet_id") for one in table["associations"]}
        and is_routed
        and not is_obsolete
        and not is_forced(),
        "problems": [_conflict(table, default, gateway)] if gateway and default and not is_own else [],
    }


def _target(route: Resource) -> str:
    return next((str(value) for key, value in route.items() if key.endswith("_id") and "destination" not in key), "")


def _is_replaceable(route: Resource, nat_gateways: Collection[str]) -> bool:
    """Whether a default route leads to the VPC's internet gateway, or to an own or a deleted NAT gateway."""
    target = _target(route)
    is_dead = target.startswith("nat-") and route["state"] == "blackhole"
    return target.startswith("igw-") or target in nat_gateways or is_dead


def _conflict(table: Resource, route: Resource, gateway: Mapping[str, str]) -> str:
    is_private = "nat_gateway_id" in gateway
    return (
        f"Found a route to {_DEFAULT_ROUTE} through {_target(route)} in route table {table['id']} ({table['name']}), "
        f"expected one through the {'NAT' if is_private else 'internet'} gateway. It is not replaced: delete it or "
        f"narrow its destination{', or set lambdafs_nat_gateway=false' if is_private else ''}."
    )
