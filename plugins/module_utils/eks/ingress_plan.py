# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The security group rules that allow traffic between the VMs and the EKS nodes. Makes no AWS calls."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ..common.aws_resources import Resource
from ..common.steps import is_forced


def eks_ingress_plan(groups: Iterable[Resource], vm_group: str, node_group: str) -> list[dict[str, Any]]:
    """Return each of the two security groups that does not allow all traffic from the other, with the `rule` to add."""
    rules = {
        vm_group: {"proto": "all", "group_id": node_group, "rule_desc": "Everything from the nodes of EKS"},
        node_group: {"proto": "all", "group_id": vm_group, "rule_desc": "Everything from the VMs"},
    }
    return [
        {**group, "rule": rules[group["group_id"]]}
        for group in groups
        if rules.keys() - {group["group_id"]} - _allowed_groups(group) or is_forced()
    ]


def _allowed_groups(group: Resource) -> set[str]:
    return {
        pair["group_id"]
        for rule in group["ip_permissions"]
        if rule["ip_protocol"] == "-1"
        for pair in rule["user_id_group_pairs"]
    }
