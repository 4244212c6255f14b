"""Updating the descriptions of security group rules returns `Return`, which amazon.aws reads."""

from __future__ import annotations

from typing import Any

from moto.core.responses import ActionResult
from moto.ec2.responses.security_groups import SecurityGroups

from lab.aws.moto_fixes.patching import replace


def apply() -> None:
    """Fix the responses for both directions."""
    for direction in ("ingress", "egress"):
        _answer_true(f"update_security_group_rule_descriptions_{direction}")


def _answer_true(name: str) -> None:
    def update(self: Any) -> ActionResult:
        original(self)
        return ActionResult({"Return": True})

    original = replace(SecurityGroups, name, update)
