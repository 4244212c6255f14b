# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rules of a deployment's security group, compared with those that it has. Nothing here talks to AWS."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...common.aws_resources import USER_SUBNETS_TAG, group_names, has_tags, select_security_group
from ...common.steps import is_forced
from ...settings.endpoint_ranges import is_refused
from ..tags.plan import tag_record_additions
from .ssh_access import DESCRIPTION, rules_with_address, ssh_rules, today

_SOURCES = {
    "ip_ranges": "cidr_ip",
    "user_id_group_pairs": "group_id",
    "ipv6_ranges": "cidr_ipv6",
    "prefix_list_ids": "prefix_list_id",
}


def security_group_plan(groups: Sequence[Mapping[str, Any]], wanted: Mapping[str, Any]) -> dict[str, Any]:
    """The `name`, `tags` and inbound `rules` for amazon.aws.ec2_security_group, and how the group differs.

    The result also has the `removed` rules, whether the group `is_current`, and `problems`.

    Args:
        groups: the deployment's security groups.
        wanted: `name`, `vpc_id` and `tags` of the group; `cluster_name`; the operator's `cidrs`, or else `address`;
            `node_group`, the id of the group of the EKS nodes if there is one; the `api` of _api_ranges() if there
            is a private Kubernetes endpoint; the user's `subnet_ids`, if any; and, if the deployment has no group, the
            `others` of the VPC and the deployment's `instances`.
    """
    own = [one for one in groups if one["vpc_id"] == wanted["vpc_id"]]
    group = select_security_group(own, wanted["name"], wanted["cluster_name"])
    name, problems = (group["group_name"], []) if group else _unused_name(wanted)
    tags = {**wanted["tags"], "Name": name, **tag_record_additions(group.get("tags", {}), wanted["tags"])}
    if wanted.get("subnet_ids"):
        tags[USER_SUBNETS_TAG] = " ".join(wanted["subnet_ids"])
    ssh = dict.fromkeys(wanted["cidrs"], DESCRIPTION) or rules_with_address(
        ssh_rules(group), wanted["address"], today(), dates_all=True
    )
    rules: list[dict[str, Any]] = [
        {"proto": "all", "group_name": name, "rule_desc": "Everything between members"},
        *({"proto": "tcp", "ports": [22], "cidr_ip": cidr, "rule_desc": text} for cidr, text in ssh.items()),
        *(
            {"proto": "tcp", "ports": [443], "cidr_ip": cidr, "rule_desc": "Kubernetes API from the operator"}
            for cidr in (_api_ranges(wanted["cidrs"], **wanted["api"]) if wanted.get("api") else [])
        ),
    ]
    if wanted["node_group"]:
        rules.append(
            {"proto": "all", "group_id": wanted["node_group"], "rule_desc": "Everything from the nodes of EKS"}
        )
    expected = {"outbound all to 0.0.0.0/0": ""}
    for rule in rules:
        source = rule.get("cidr_ip") or rule.get("group_id") or group.get("id")
        traffic = f"tcp {rule['ports'][0]}" if "ports" in rule else "all"
        expected[f"inbound {traffic} from {source}"] = rule["rule_desc"]
    live = dict(_live_rules(group))
    return {
        "name": name,
        "tags": tags,
        "rules": rules,
        "problems": problems,
        "removed": [f"{rule} ({text})" if text else rule for rule, text in live.items() if rule not in expected],
        "is_current": live == expected and has_tags(group, tags) and not is_forced(),
    }


def _api_ranges(operators: Sequence[str], connection: str, is_public: bool, vpc_cidrs: Sequence[str]) -> list[str]:
    """The ranges that may reach the private Kubernetes endpoint, whose network interfaces are members of the group.

    Inside the VPC, the cluster's name resolves to that endpoint even if there is a public one.

    Args:
        operators: the operators' ranges.
        connection: the connection mode.
        is_public: whether there is a public endpoint too.
        vpc_cidrs: the ranges of an external VPC, which may contain the control node.
    """
    arrives_privately = connection == "private" or not is_public
    return (
        [cidr for cidr in dict.fromkeys(operators) if arrives_privately or is_refused(cidr)]
        if operators
        else [*vpc_cidrs]
    )


def _unused_name(wanted: Mapping[str, Any]) -> tuple[str, list[str]]:
    """Return the name for a new group, and any problem that prevents its creation."""
    names = group_names(wanted["name"], wanted["cluster_name"])
    taken = {one["group_name"]: one["group_id"] for one in wanted["others"] if one["group_name"] in names}
    used = {group["group_id"] for instance in wanted["instances"] for group in instance["security_groups"]}
    if lost := used.intersection(taken.values()):
        return names[0], [
            f"Found the deployment's instances in security group {min(lost)}, expected it to have the tags "
            f"Cluster={wanted['cluster_name']} and Project={wanted['tags']['Project']}: restore them. If another "
            "deployment uses the same group, first give that one a group of its own, with its tags, and move its "
            "instances there."
        ]
    unused = [name for name in names if name not in taken]
    if not unused:
        return names[0], [
            f"Found the security groups {' and '.join(names)} in VPC {wanted['vpc_id']} without the deployment's "
            "tags, expected an unused name: set lambdafs_security_group_name."
        ]
    return unused[0], []


def _live_rules(group: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for key, words in (("ip_permissions", "inbound {} from {}"), ("ip_permissions_egress", "outbound {} to {}")):
        for rule in group.get(key, []):
            ports = "-".join(dict.fromkeys(str(rule.get(end, "all")) for end in ("from_port", "to_port")))
            traffic = "all" if rule["ip_protocol"] == "-1" else f"{rule['ip_protocol']} {ports}"
            for kind, field in _SOURCES.items():
                for source in rule.get(kind, []):
                    yield words.format(traffic, source[field]), source.get("description", "")
