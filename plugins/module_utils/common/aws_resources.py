# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookups in a deployment's listed AWS resources, shared by the plans of the roles."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

Resource = Mapping[str, Any]

PLACEHOLDER_ID = "unmade"
"""Used in check mode as the ID of a resource that does not exist yet. No real resource has this ID."""

USER_SUBNETS_TAG = "Network:subnets"
"""The tag of the VMs' security group that lists the user's subnets, which get no tag themselves."""


def has_tags(resource: Resource, tags: Mapping[str, str]) -> bool:
    """Return whether a resource has all of the tags. It may have others."""
    found = resource.get("tags", {})
    return all(key in found and found[key] == value for key, value in tags.items())


def subnet_ids(cidrs: Iterable[str], subnets: Iterable[Resource]) -> list[str]:
    """Return the ID of the subnet with each CIDR. If two subnets have the same CIDR, the later one is used."""
    ids = {subnet["cidr_block"]: subnet.get("id", PLACEHOLDER_ID) for subnet in subnets}
    return [ids.get(cidr, PLACEHOLDER_ID) for cidr in cidrs]


def group_names(name: str, cluster_name: str) -> tuple[str, str]:
    """Return the names of a deployment's security group. It gets the second if its VPC already has the first."""
    return name, f"{name}-{cluster_name}"


def select_security_group(groups: Iterable[Resource], name: str, cluster_name: str) -> Resource:
    """Return the group of the VMs among the deployment's security groups, or an empty mapping."""
    by_name = {group["group_name"]: group for group in groups}
    return next((by_name[one] for one in group_names(name, cluster_name) if one in by_name), {})


def vm_groups(groups: Iterable[Resource]) -> list[Resource]:
    """Return the groups that a deployment has created for its VMs. Those of Kubernetes can have the same tags."""
    return [group for group in groups if group["description"].startswith("Members of cluster ")]


def user_subnet_ids(groups: Iterable[Resource]) -> list[str]:
    """Return the IDs of the user's subnets that a deployment with these security groups was created in, in order."""
    return [one for group in groups for one in group.get("tags", {}).get(USER_SUBNETS_TAG, "").split()]


def tagged(resources: Sequence[Resource], tags: Mapping[str, str]) -> list[Resource]:
    """Return the resources that have these tags."""
    return [resource for resource in resources if has_tags(resource, tags)]
