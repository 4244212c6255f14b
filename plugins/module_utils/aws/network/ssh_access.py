# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manages the addresses that the security group allows on the SSH port.

A rule that a control node added records the date of its last use, so that it can expire.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from http.client import HTTPException
from typing import Any

from ansible.module_utils.urls import open_url
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from ...common.aws_calls import call
from ...common.redaction import Redactor, secret_parts
from ..deployment.own_group import own_group

Rules = dict[str, str]
"""The description of each rule by its address range."""

DESCRIPTION = "SSH from the operator"
_DATED = re.compile(rf"{DESCRIPTION}, last used (\d{{4}}-\d\d-\d\d)")
_EXPIRY_DAYS = 30
# The date is not refreshed sooner, so that a rerun is idempotent
_REFRESH_DAYS = 7


def today() -> date:
    """The day in UTC."""
    return datetime.now(UTC).date()


def ssh_rules(group: Mapping[str, Any]) -> Rules:
    """The rules of a security group for the SSH port."""
    return {
        source["cidr_ip"]: source.get("description", "")
        for rule in group.get("ip_permissions", [])
        if (rule["ip_protocol"], rule.get("from_port"), rule.get("to_port")) == ("tcp", 22, 22)
        for source in rule["ip_ranges"]
    }


def configured_ranges(group: Mapping[str, Any]) -> list[str]:
    """The ranges that came from lambdafs_operator_cidrs. Their rules have no date."""
    return sorted(cidr for cidr, description in ssh_rules(group).items() if description == DESCRIPTION)


def _age(description: str, day: date) -> int | None:
    with suppress(ValueError):
        if dated := _DATED.fullmatch(description):
            return (day - date.fromisoformat(dated[1])).days
    return None


def rules_with_address(rules: Rules, address: str, day: date, *, dates_all: bool = False) -> Rules:
    """The rules with one for this address and without those that have expired.

    Args:
        rules: the existing rules.
        address: the address of this control node.
        day: today.
        dates_all: whether rules without a date get today's, so that they expire too.
    """
    used, own = f"{DESCRIPTION}, last used {day}", f"{address}/32"
    ages = {cidr: _age(description, day) for cidr, description in rules.items()}
    kept = {cidr: rules[cidr] for cidr, age in ages.items() if age is None or age <= _EXPIRY_DAYS}
    undated = {cidr: used for cidr, age in ages.items() if age is None and dates_all}
    is_due = own not in rules or (ages[own] or 0) >= _REFRESH_DAYS
    return kept | undated | ({own: used} if is_due else {})


def allow_ssh(task: Any, warn: Callable[[str], None]) -> dict[str, Any]:
    """The result of the _ec2_ssh_access module. Errors are only warnings, because SSH may work anyway."""
    try:
        return _allow_ssh(task, warn)
    except (AnsibleAWSError, HTTPException, OSError, ValueError) as error:
        warn(
            f"Could not maintain the SSH rule of security group {task.params['group_name']} ({error}). If SSH times "
            "out, the group does not allow this machine's address: set lambdafs_operator_cidrs and run site.yml "
            "--tags network with the operator's permissions."
        )
        return {"changed": False}


def _allow_ssh(task: Any, warn: Callable[[str], None]) -> dict[str, Any]:
    ec2 = task.client("ec2")
    group = own_group(ec2, task.params)
    if group is None:
        return {"changed": False}
    before = ssh_rules(group)
    if task.params["cidrs"]:
        after = dict.fromkeys(task.params["cidrs"], DESCRIPTION) | before
    elif ranges := configured_ranges(group):
        warn(
            f"Security group {group['id']} allows SSH from {', '.join(ranges)}, and this run lacks "
            "lambdafs_operator_cidrs, so it adds no address. If SSH times out, pass the deployment's settings."
        )
        after = before
    else:
        after = rules_with_address(before, _own_address(task.params["address_url"]), today())
    changes = {
        "authorize_security_group_ingress": [cidr for cidr in after if cidr not in before],
        "update_security_group_rule_descriptions_ingress": [c for c in after if before.get(c, after[c]) != after[c]],
        "revoke_security_group_ingress": [cidr for cidr in before if cidr not in after],
    }
    for operation, cidrs in changes.items():
        if cidrs and not task.check_mode:
            call(ec2, operation, GroupId=group["id"], IpPermissions=[_permission(cidrs, before | after)])
    return {"changed": before != after, "diff": {"before": before, "after": after}}


def _permission(cidrs: Sequence[str], rules: Rules) -> dict[str, Any]:
    ranges = [{"CidrIp": cidr, "Description": rules[cidr]} for cidr in cidrs]
    return {"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": ranges}


def _own_address(url: str) -> str:
    try:
        return str(ipaddress.IPv4Address(open_url(url, timeout=10).read(64).decode("ascii").strip()))
    except (HTTPException, OSError, ValueError) as error:
        message = f"lambdafs_operator_address_url did not return this machine's IPv4 address: {error}"
        raise ValueError(Redactor(secret_parts(url)).values(message)) from None
