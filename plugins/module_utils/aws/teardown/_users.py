# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the live resources, whoever owns them, that use a resource of the deployment."""

from __future__ import annotations

import re
from collections.abc import Mapping

from ansible_collections.amazon.aws.plugins.module_utils.errors import AWSErrorHandler
from ansible_collections.amazon.aws.plugins.module_utils.retries import AWSRetry
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.kinds import (
    KINDS_BY_NAME,
    Owner,
    Resource,
    to_resource,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.listing import Clients, list_items
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.services import load_balancers
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.calls import ENDING_STATES
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.teardown.holders import Holder

# The descriptions that AWS gives the network interfaces of a NAT gateway and of a Classic Load Balancer
_NAT_INTERFACE = re.compile(r"Interface for NAT Gateway (nat-\w+)")
_BALANCER_INTERFACE = re.compile(r"ELB ([\w-]+)")


def alive(clients: Clients, kind: str, filters: Mapping[str, str]) -> list[Resource]:
    """Return the resources that match and are neither deleted nor being deleted."""
    row = KINDS_BY_NAME[kind]
    found = (to_resource(row, item) for item in list_items(clients, row, filters))
    return [one for one in found if one["state"].lower() not in row.gone | ENDING_STATES]


def users(clients: Clients, owner: Owner, kind: str, resource: Resource) -> list[Holder]:
    """Return the users of an address, a route table or a certificate.

    AWS disassociates an address or a route table from a running instance without an error. Its error for a
    certificate in use does not name the load balancer.
    """
    if kind == "server_certificates" and "elb" in clients:
        return [
            Holder("load_balancers", one)
            for one in _balancers(clients, owner)
            if any(
                item["listener"].get("ssl_certificate_id") == resource["id"] for item in one["listener_descriptions"]
            )
        ]
    if kind == "elastic_ips" and resource.get("instance_id"):
        filters = [{"instance-id": resource["instance_id"]}]
    elif kind == "route_tables":
        filters = [{"subnet-id": one["subnet_id"]} for one in resource.get("associations", []) if one.get("subnet_id")]
    else:
        return []
    return [Holder("instances", one) for query in filters for one in alive(clients, "instances", query)]


def has_live_service(clients: Clients, owner: Owner, interface: Resource) -> bool:
    """Whether a network interface belongs to a NAT gateway or a Classic Load Balancer that still exists."""
    description = interface.get("description", "")
    if gateway := _NAT_INTERFACE.fullmatch(description):
        return bool(alive(clients, "nat_gateways", {"nat-gateway-id": gateway[1]}))
    balancer = _BALANCER_INTERFACE.fullmatch(description)
    return bool(balancer and "elb" in clients and any(one["id"] == balancer[1] for one in _balancers(clients, owner)))


def _balancers(clients: Clients, owner: Owner) -> list[Resource]:
    listing = AWSErrorHandler.common_error_handler("list the load balancers")
    items = listing(AWSRetry.jittered_backoff()(load_balancers))(clients["elb"], owner)
    return [to_resource(KINDS_BY_NAME["load_balancers"], item) for item in items]
