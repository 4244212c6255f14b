# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares a deployment's VPC, gateways and route tables with the settings. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from ipaddress import IPv4Network
from typing import Any

from ...common.aws_resources import PLACEHOLDER_ID, Resource, has_tags, subnet_ids
from ...common.steps import is_forced
from .fixed_settings import fixed_setting_problems
from .route_table_plan import route_table_plan
from .subnet_conflicts import subnet_conflicts


def network_plan(
    resources: Mapping[str, Sequence[Resource]],
    vpcs: Sequence[Resource],
    wanted: Mapping[str, Any],
    created: Mapping[str, Resource],
) -> dict[str, Any]:
    """Return the IDs of the network's parts, and which parts need no change.

    Args:
        resources: the deployment's resources at the start of the run, from aws_deployment_info.
        vpcs: the VPCs that were found by ID, by the deployment's tags or by name.
        wanted: `cluster_name`, `region`, `tags`, `vpc_id`, `vpc_name`, `vpc_cidr`, `public_cidrs`, `private_cidrs`
            and `nat_gateway`; `vpc_subnets`, all subnets of the VPC, if one of the deployment's is missing;
            `vpc_gateways`, the IDs of the internet gateways of an external VPC; and the `user_subnets`, if any.
        created: the results of this run's tasks for the `vpc`, `internet_gateway`, `subnets` and `nat_gateway`.
    """
    if wanted.get("user_subnets"):
        return _without_own_network(resources["subnets"], wanted)
    vpc = _vpc(vpcs, wanted, created["vpc"])
    subnets = [
        *resources["subnets"],
        *(
            {**(result.get("subnet") or {}), "cidr_block": result["item"]["cidr"]}
            for result in created["subnets"].get("results", [])
        ),
    ]
    public_ids, private_ids = (subnet_ids(wanted[key], subnets) for key in ("public_cidrs", "private_cidrs"))
    attached = wanted["vpc_gateways"] if vpc["is_external"] else _own_gateways(resources, vpc["id"], wanted["tags"])
    available = [
        gateway["id"]
        for gateway in resources["nat_gateways"]
        if has_tags(gateway, wanted["tags"])
        and gateway["state"] == "available"
        and gateway["subnet_id"] in public_ids[:1]
    ]
    internet_id = attached[0] if attached else created["internet_gateway"].get("gateway_id") or PLACEHOLDER_ID
    nat_id = available[0] if available else created["nat_gateway"].get("nat_gateway_id", PLACEHOLDER_ID)
    public = _route_table(resources, wanted, "public", public_ids, {"gateway_id": internet_id})
    nat = {"nat_gateway_id": nat_id} if wanted["nat_gateway"] else {}
    private = _route_table(resources, wanted, "private", private_ids, nat)
    overlaps = [
        problem
        for one in vpcs
        if one["id"] == vpc["id"]
        for problem in subnet_conflicts(one, resources["subnets"], wanted["vpc_subnets"], wanted)
    ]
    return {
        "vpc": vpc,
        "internet_gateway": {
            "id": internet_id,
            "is_current": vpc["is_external"] or (bool(attached) and not is_forced()),
        },
        "nat_gateway": {"id": nat_id, "is_current": bool(available) and not is_forced()},
        "public": public,
        "private": private,
        "problems": vpc["problems"]
        or [*fixed_setting_problems(resources["subnets"], vpc["id"], wanted)]
        or ([_private_vpc_problem(vpc["id"])] if vpc["is_external"] and not attached else [])
        or [*overlaps, *public["problems"], *private["problems"]],
    }


def _without_own_network(own_subnets: Sequence[Resource], wanted: Mapping[str, Any]) -> dict[str, Any]:
    """The plan for the user's subnets, in which no part is ever pending."""
    vpc_id, problems = wanted["user_subnets"][0]["vpc_id"], []
    if wanted["vpc_id"] not in ("", vpc_id):
        problems.append(
            f"Found lambdafs_subnet_ids in VPC {vpc_id}, expected lambdafs_vpc_id {wanted['vpc_id']}: correct it."
        )
    if own_subnets:
        problems.append(
            f"Found subnets with the deployment's tags ({', '.join(one['id'] for one in own_subnets)}), expected none "
            "with lambdafs_subnet_ids, since it cannot move: remove that setting, or use another lambdafs_cluster_name."
        )
    absent = {"id": PLACEHOLDER_ID, "subnet_ids": [], "is_current": True}
    return {
        "vpc": {"id": vpc_id, "exists": True, "is_external": True, "external_cidrs": [], "is_current": True},
        **dict.fromkeys(("internet_gateway", "nat_gateway", "public", "private"), absent),
        "problems": problems,
    }


def _own_gateways(resources: Mapping[str, Sequence[Resource]], vpc_id: str, tags: Mapping[str, str]) -> list[str]:
    return [
        gateway["id"]
        for gateway in resources["internet_gateways"]
        if has_tags(gateway, tags) and [one["vpc_id"] for one in gateway["attachments"]] == [vpc_id]
    ]


def _private_vpc_problem(vpc_id: str) -> str:
    return (
        f"Found no internet gateway in the existing VPC {vpc_id}, expected one for the deployment's public subnets. "
        "The collection never connects a VPC of others to the internet: set lambdafs_subnet_ids to deploy into its "
        "private subnets, or use another VPC."
    )


def _vpc(vpcs: Sequence[Resource], wanted: Mapping[str, Any], created: Resource) -> dict[str, Any]:
    """Select the VPC. An external VPC is one that the deployment uses but does not own, and never changes."""
    owner = {key: wanted["tags"][key] for key in ("Cluster", "Project")}
    own = [vpc for vpc in vpcs if has_tags(vpc, owner)]
    if wanted["vpc_id"]:
        ids = [wanted["vpc_id"]]
    else:
        ids = [vpc["id"] for vpc in vpcs if has_tags(vpc, owner) or "Cluster" not in vpc.get("tags", {})]
    external = next((vpc for vpc in vpcs if vpc["id"] in ids and not has_tags(vpc, owner)), None)
    return {
        "id": ids[0] if ids else (created.get("vpc") or {}).get("id", PLACEHOLDER_ID),
        "exists": bool(ids),
        "is_external": external is not None,
        "external_cidrs": [
            block["cidr_block"]
            for block in (external or {}).get("cidr_block_association_set", [])
            if block["cidr_block_state"]["state"] == "associated"
        ],
        "is_current": external is not None or (sum(_vpc_matches(vpc, wanted) for vpc in own) == 1 and not is_forced()),
        "problems": _selection_problems(vpcs, ids, wanted) or (_cidr_problems(external, wanted) if external else []),
    }


def _vpc_matches(vpc: Resource, wanted: Mapping[str, Any]) -> bool:
    return (
        has_tags(vpc, {**wanted["tags"], "Name": wanted["vpc_name"]})
        and bool(vpc["enable_dns_support"] and vpc["enable_dns_hostnames"])
        and any(
            block["cidr_block"] == wanted["vpc_cidr"] and block["cidr_block_state"]["state"] == "associated"
            for block in vpc["cidr_block_association_set"]
        )
    )


def _selection_problems(vpcs: Sequence[Resource], ids: Sequence[str], wanted: Mapping[str, Any]) -> list[str]:
    if len(ids) > 1:
        return [
            f"Found {len(ids)} VPCs for cluster {wanted['cluster_name']}, named {wanted['vpc_name']} or with its tags: "
            f"{', '.join(ids)}; expected at most one. Set lambdafs_vpc_id to the one to use."
        ]
    if wanted["vpc_id"] and len(vpcs) != 1:
        return [
            f"Found no VPC {wanted['vpc_id']} in {wanted['region']}; expected lambdafs_vpc_id to be the ID of an "
            "existing VPC. Correct it, or leave it empty to create a VPC."
        ]
    return []


def _cidr_problems(vpc: Resource, wanted: Mapping[str, Any]) -> list[str]:
    blocks = [block["cidr_block"] for block in vpc.get("cidr_block_association_set", [])]
    return [
        f"Found subnet {cidr} in the settings, but VPC {vpc['id']} spans {', '.join(blocks)}. Set lambdafs_vpc_cidr, "
        "or lambdafs_public_subnet_cidrs and lambdafs_private_subnet_cidrs, to unused ranges of that VPC."
        for cidr in (*wanted["public_cidrs"], *wanted["private_cidrs"])
        if not any(IPv4Network(cidr).subnet_of(IPv4Network(block)) for block in blocks)
    ]


def _route_table(
    resources: Mapping[str, Sequence[Resource]],
    wanted: Mapping[str, Any],
    side: str,
    subnets: Sequence[str],
    gateway: Mapping[str, str],
) -> dict[str, Any]:
    tags = {**wanted["tags"], "Name": f"{wanted['cluster_name']}-{side}"}
    nat_gateways = [one["id"] for one in resources["nat_gateways"]]
    return route_table_plan(resources["route_tables"], tags, subnets, gateway, nat_gateways)
