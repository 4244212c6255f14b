# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the live resources, whoever owns them, that use a resource of the deployment."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from ...common.aws_calls import retried
from ..deployment.kinds import KINDS_BY_NAME, Owner, Resource, belongs_to, to_resource
from ..deployment.listing import Clients, list_items
from ..deployment.services import load_balancers
from .calls import ENDING_STATES
from .holders import Holder

# The descriptions that AWS gives the network interfaces of a NAT gateway and of a Classic Load Balancer
_NAT_INTERFACE = re.compile(r"Interface for NAT Gateway (nat-\w+)")
_BALANCER_INTERFACE = re.compile(r"ELB ([\w-]+)")
# The name of the instance profile that EKS creates for a node group
_NODE_PROFILE = re.compile(r"eks-(.+-)?[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_CLUSTER_TAG = "eks:cluster-name"
IDENTITY_KINDS = ("instance_profiles", "iam_roles")


def alive(clients: Clients, kind: str, filters: Mapping[str, str]) -> list[Resource]:
    """Return the resources that match and are neither deleted nor being deleted."""
    row = KINDS_BY_NAME[kind]
    found = (to_resource(row, item) for item in list_items(clients, row, filters))
    return [one for one in found if one["state"].lower() not in row.gone | ENDING_STATES]


def users(clients: Clients, owner: Owner, kind: str, resource: Resource) -> list[Holder]:
    """Return the users of an address, a route table, a role, an instance profile or a certificate.

    AWS takes any but the last from a running instance without an error. Its error for a certificate in use does not
    name the load balancer.
    """
    if kind in IDENTITY_KINDS:
        profiles = resource["instance_profile_arns"] if kind == "iam_roles" else [resource["id"]]
        return _profile_users(clients, owner, profiles)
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


def foreign_users(clients: Clients, owner: Owner, kind: str, resource: Resource) -> list[Holder]:
    """Return those users of a resource that the teardown does not delete."""
    return [
        holder
        for holder in users(clients, owner, kind, resource)
        if not belongs_to(holder.resource, owner) and holder.resource["tags"].get(_CLUSTER_TAG) != owner.eks_cluster
    ]


def _profile_users(clients: Clients, owner: Owner, profiles: Sequence[str]) -> list[Holder]:
    """Return the instances with these profiles, and then the profiles that neither we nor EKS have created.

    Such a profile counts without an instance, because another region or an empty Auto Scaling group may use it.
    """
    instances = alive(clients, "instances", {}) if profiles else []
    found = [
        Holder("instances", one) for one in instances if one.get("iam_instance_profile", {}).get("arn") in profiles
    ]
    for arn in profiles:
        name = arn.rpartition("/")[2]
        if not arn.endswith(f":instance-profile{owner.path}{name}") and not _NODE_PROFILE.fullmatch(name):
            found.append(Holder("instance_profiles", {"id": arn, "name": name, "tags": {}}))
    return found


def profile_names(holders: Sequence[Holder]) -> list[str]:
    """Return the instance profiles among the holders, and those of the instances among them."""
    arns = [one.resource["id"] for one in holders if one.kind == "instance_profiles"]
    arns += [one.resource.get("iam_instance_profile", {}).get("arn") for one in holders if one.kind == "instances"]
    return sorted({arn.rpartition("/")[2] for arn in arns if arn})


def has_live_service(clients: Clients, owner: Owner, interface: Resource) -> bool:
    """Whether a network interface belongs to a NAT gateway or a Classic Load Balancer that still exists."""
    description = interface.get("description", "")
    if gateway := _NAT_INTERFACE.fullmatch(description):
        return bool(alive(clients, "nat_gateways", {"nat-gateway-id": gateway[1]}))
    balancer = _BALANCER_INTERFACE.fullmatch(description)
    return bool(balancer and "elb" in clients and any(one["id"] == balancer[1] for one in _balancers(clients, owner)))


def _balancers(clients: Clients, owner: Owner) -> list[Resource]:
    purpose = "list the load balancers"
    items = retried(load_balancers, purpose)(clients["elb"], owner)
    return [to_resource(KINDS_BY_NAME["load_balancers"], item) for item in items]
