# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describes the resources that can block a deletion. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from ..deployment.kinds import Resource
from .plan import describe


@dataclass(frozen=True)
class Query:
    """How to find a holder: a kind, and the filter that takes the ID of the blocked resource."""

    kind: str
    filter: str


# A volume or network interface is queried by its own ID, because its description lists its attachments
INTERFACE_QUERIES = (Query("network_interfaces", "network-interface-id"),)
GROUP_QUERIES = (Query("network_interfaces", "group-id"), Query("security_groups", "ip-permission.group-id"))
VOLUME_QUERIES = (Query("volumes", "volume-id"),)
QUERIES: Mapping[str, tuple[Query, ...]] = {
    "internet_gateways": (Query("network_interfaces", "vpc-id"),),
    "kubernetes_network_interfaces": INTERFACE_QUERIES,
    "kubernetes_security_groups": GROUP_QUERIES,
    "kubernetes_volumes": VOLUME_QUERIES,
    "network_interfaces": INTERFACE_QUERIES,
    "security_groups": GROUP_QUERIES,
    "subnets": (Query("network_interfaces", "subnet-id"),),
    "volumes": VOLUME_QUERIES,
    "vpcs": (
        Query("network_interfaces", "vpc-id"),
        Query("subnets", "vpc-id"),
        Query("security_groups", "vpc-id"),
        Query("route_tables", "vpc-id"),
        Query("internet_gateways", "attachment.vpc-id"),
    ),
}


@dataclass(frozen=True)
class Holder:
    """A resource, ours or foreign, that blocks the deletion of another one."""

    kind: str
    resource: Resource

    @property
    def text(self) -> str:
        """The holder in one phrase, with the instance that it is attached to."""
        instance = attached_instance(self.resource)
        attached = f" attached to instance {instance}" if instance else ""
        purpose = f" '{self.resource['description']}'" if self.resource.get("description") else ""
        return f"{describe(self.kind, self.resource)}{purpose}{attached}"

    @property
    def lasting(self) -> bool:
        """Whether the holder remains however long the teardown waits. AWS detaches only what it attached itself."""
        if self.kind == "volumes":
            return False
        if self.kind == "network_interfaces":
            # An AWS service detaches its own interface before it deletes it
            abandoned = self.resource["state"] == "available" and not self.resource.get("requester_managed")
            return bool(abandoned or attached_instance(self.resource))
        return True


def attached_instance(resource: Resource) -> str:
    """Return the instance that a volume or an interface is attached to and not detaching from, or an empty string."""
    attachments = resource.get("attachments") or [resource.get("attachment") or {}]
    lasting = [item for item in attachments if item.get("status", item.get("state")) != "detaching"]
    return next((item["instance_id"] for item in lasting if item.get("instance_id")), "")


def filter_value(held: Resource) -> str:
    """Return the ID by which the holders of a resource are found: its own, or for an internet gateway its VPC's."""
    return str(next((one["vpc_id"] for one in held.get("attachments", []) if "vpc_id" in one), held["id"]))


def holds(holder: Holder, held: Resource) -> bool:
    """Whether a query result blocks the deletion. A VPC's main route table and default group are deleted with it."""
    resource = holder.resource
    if "internet_gateway_id" in held:
        return bool(resource.get("association", {}).get("public_ip"))
    if holder.kind == "route_tables":
        return not any(association.get("main") for association in resource.get("associations", []))
    if holder.kind == "security_groups":
        return bool(resource["id"] != held["id"] and resource["group_name"] != "default")
    # A volume or an interface can be detached between the rejected deletion and the query
    return bool(resource["id"] != held["id"] or resource.get("state") != "available")
