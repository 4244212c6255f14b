# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the network of the EKS cluster and checks whether an existing cluster may be changed. Makes no AWS calls."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ..common.aws_resources import (
    PLACEHOLDER_ID,
    Resource,
    has_tags,
    select_security_group,
    subnet_ids,
    user_subnet_ids,
)
from ..common.steps import is_forced
from ..settings.eks_rules import AUTO
from ..settings.endpoint_ranges import public_endpoint_problem
from .stop_plan import UNRECOVERABLE
from .versions import keeps_version

# The EBS CSI driver sets it on the volume of a PersistentVolumeClaim
_CLAIM_TAG = "kubernetes.io/created-for/pvc/name"


def eks_cluster_plan(
    subnets: Sequence[Resource], groups: Sequence[Resource], clusters: Sequence[Resource], wanted: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the `control_subnets`, the `node_subnets`, the `vm_group` and a `problem`.

    `version` is the one to request. If it is empty, an existing cluster keeps its own and a new one gets AWS's default.

    Args:
        subnets: the deployment's subnets.
        groups: the deployment's security groups.
        clusters: the EKS cluster with the wanted name, if there is one.
        wanted: `name`, `version`, `upgrade_confirmed`, `cluster_name`, `project`, `region`, `public_cidrs`,
            `private_cidrs`, `nat_gateway` and `security_group`; the `endpoint_cidrs`, or None without a public
            endpoint; the user's `subnet_ids`, if any; and the `selected_version`, if preflight has run.
    """
    public, private = (subnet_ids(wanted[key], subnets) for key in ("public_cidrs", "private_cidrs"))
    of_user = user_subnet_ids(groups) or wanted.get("subnet_ids")
    selected = "" if any(map(keeps_version, clusters)) else wanted.get("selected_version", "")
    return {
        "version": selected if wanted["version"] == AUTO else wanted["version"],
        "control_subnets": of_user or private + public,
        # Nodes need internet access to pull images and to call AWS APIs
        "node_subnets": of_user or (private if wanted["nat_gateway"] else public),
        "vm_group": select_security_group(groups, wanted["security_group"], wanted["cluster_name"]).get(
            "id", PLACEHOLDER_ID
        ),
        "problem": (_problem(clusters[0], wanted) if clusters else "")
        or ("" if wanted.get("endpoint_cidrs") is None else public_endpoint_problem(wanted["endpoint_cidrs"])),
    }


def node_group_plan(groups: Sequence[Mapping[str, Any]], existing: Sequence[Resource]) -> dict[str, list[Any]]:
    """Return the wanted groups that are `new` or will be replaced, and the `stopped_core` groups."""
    kept = {one["nodegroup_name"] for one in existing if _is_kept(one)}
    empty = {one["nodegroup_name"] for one in existing if not one["scaling_config"]["desired_size"]}
    return {
        "new": [group for group in groups if group["name"] not in kept or is_forced()],
        "stopped_core": [group for group in groups if group["label"] == "core" and group["name"] in empty],
    }


def _is_kept(group: Resource) -> bool:
    return group["status"] not in ("DELETING", *UNRECOVERABLE)


def node_group_subnets(
    group: Mapping[str, Any],
    subnets: Sequence[str],
    existing: Sequence[Resource],
    resources: Mapping[str, Sequence[Resource]],
) -> list[str]:
    """Return the subnets of a node group. EKS cannot move one, so an existing group keeps its own.

    A volume attaches only within its zone, so a single node that holds volumes must always start in the same zone.

    Args:
        group: its `name`, `single_zone`, and whether it `has_one_volume_node`.
        subnets: the plan's `node_subnets`. The first is in NDB's Availability Zone.
        existing: the cluster's node groups.
        resources: for a new group with such a node, the deployment's `subnets` and `volumes`.
    """
    for one in existing:
        if one["nodegroup_name"] == group["name"] and _is_kept(one):
            return list(one["subnets"] if len(one["subnets"]) == 1 and one["subnets"][0] in subnets else subnets)
    if group["has_one_volume_node"]:
        zones = {one["availability_zone"] for one in resources["volumes"] if _CLAIM_TAG in one["tags"]}
        with_volumes = {one["id"] for one in resources["subnets"] if one["availability_zone"] in zones}
        return [subnet for subnet in subnets if subnet in with_volumes] or list(subnets[:1])
    return list(subnets[:1] if group["single_zone"] else subnets)


def _problem(cluster: Resource, wanted: Mapping[str, Any]) -> str:
    if not has_tags(cluster, {"Cluster": wanted["cluster_name"], "Project": wanted["project"]}):
        return (
            f"Found an EKS cluster {wanted['name']} in {wanted['region']} with the tags "
            f"{json.dumps(dict(cluster.get('tags', {})))}; expected none, or one tagged "
            f"Cluster={wanted['cluster_name']} and Project={wanted['project']}: set lambdafs_eks_cluster_name to an "
            "unused name."
        )
    version = cluster.get("version", wanted["version"])
    if wanted["version"] not in (version, AUTO) and not wanted["upgrade_confirmed"]:
        return (
            f"Found EKS cluster {wanted['name']} with Kubernetes {version}, expected lambdafs_eks_version "
            f"{wanted['version']}. AWS can roll back an upgrade only by one minor version and within seven days: "
            f'set lambdafs_eks_version to "{version}" or {AUTO}, or confirm the upgrade with '
            f"-e confirm_eks_upgrade={wanted['cluster_name']}."
        )
    return ""
