# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which resources a teardown keeps because a resource that needs them could not be deleted.

AWS does not enforce all of these dependencies. It would delete the IAM roles that EKS needs to delete a cluster, and
the route to a running instance. Instances, NAT gateways and load balancers are never kept, because they are billed
and no deletion needs them. The order of deletion is `STAGES` in plan.py. Makes no AWS calls.
"""

from __future__ import annotations

from collections.abc import Mapping

from ..deployment.kinds import Resource, Resources
from .holders import Holder, attached_instance

# IAM roles are kept for all of these, because the deadline's role can still stop instances and groups
_COMPUTE = ("auto_scaling_groups", "eks_nodegroups", "eks_clusters", "instances")
_IN_NETWORK = (*_COMPUTE, "nat_gateways", "load_balancers")
NEEDED_BY: Mapping[str, tuple[str, ...]] = {
    "eks_clusters": ("eks_nodegroups",),
    "launch_templates": ("auto_scaling_groups", "eks_nodegroups"),
    "volumes": ("instances",),
    "network_interfaces": ("instances",),
    "kubernetes_volumes": ("eks_nodegroups",),
    "kubernetes_network_interfaces": ("eks_nodegroups", "eks_clusters"),
    "elastic_ips": ("nat_gateways",),
    "oidc_providers": ("eks_clusters",),
    "instance_profiles": _COMPUTE,
    "iam_roles": _COMPUTE,
    "server_certificates": ("load_balancers",),
    "route_tables": _IN_NETWORK,
    "security_groups": _IN_NETWORK,
    "kubernetes_security_groups": _IN_NETWORK,
    "guardduty_security_groups": ("guardduty_endpoints",),
    "internet_gateways": _IN_NETWORK,
    "subnets": (*_IN_NETWORK, "guardduty_endpoints"),
    "vpcs": _IN_NETWORK,
    "log_groups": ("eks_clusters",),
}
"""For each kind, the kinds of earlier stages that need it."""


def dependents(kind: str, resource: Resource, remaining: Resources) -> list[Holder]:
    """Return the remaining resources that need this one."""
    return [
        Holder(other, one)
        for other in NEEDED_BY.get(kind, ())
        for one in remaining.get(other, [])
        if _uses(one, kind, resource)
    ]


def _uses(dependent: Resource, kind: str, resource: Resource) -> bool:
    """Whether a remaining resource uses this one. Volumes and addresses are billed, so only attached ones count."""
    if kind in ("volumes", "network_interfaces"):
        return bool(attached_instance(resource) == dependent["id"])
    if kind == "kubernetes_volumes":
        return bool(attached_instance(resource))
    if kind == "elastic_ips":
        return any(one.get("allocation_id") == resource["id"] for one in dependent.get("nat_gateway_addresses", []))
    return True
