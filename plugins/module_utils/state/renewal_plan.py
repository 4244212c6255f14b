# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which of a deployment's secrets the role renew rotates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any


def _problems(existing: Mapping[str, Mapping[str, Any]], requested: Sequence[str]) -> list[str]:
    problems: list[str] = []
    if not existing:
        problems.append(
            "found neither the file system account in NDB nor an OpenWhisk certificate, expected at least one:"
            " run site.yml first"
        )
    if any(name not in existing for name in requested):
        problems.append(
            f"renew_now has {', '.join(requested)}, expected only secrets that the deployment has:"
            f" {', '.join(existing)}"
        )
    return problems + [
        f"{secret['setting']} is set, expected it unset, because the playbook rotates only secrets that it generated:"
        " change that setting and run site.yml"
        for name, secret in existing.items()
        if name in requested and secret["user_supplied"]
    ]


def _action(secret: Mapping[str, Any], is_generated: bool) -> str:
    if secret["interrupted"]:
        return "resuming an interrupted rotation"
    if is_generated:
        return "rotating"
    return "due, but user-supplied, so rotate it yourself" if secret["user_supplied"] and secret["due"] else "not due"


def renewal_plan(secrets: Mapping[str, Mapping[str, Any]], requested: Sequence[str]) -> dict[str, list[str]]:
    """The rotations to resume and the secrets to generate. An interrupted rotation never generates a second secret."""
    existing = {name: secret for name, secret in secrets.items() if secret["exists"]}
    resume = [name for name, secret in existing.items() if secret["interrupted"]]
    due = [name for name, secret in existing.items() if secret["due"] and not secret["user_supplied"]]
    generate = sorted({*due, *requested} - set(resume))
    return {
        "resume": resume,
        "generate": generate,
        "lines": [f"{secret['state']}: {_action(secret, name in generate)}" for name, secret in existing.items()],
        "problems": _problems(existing, requested),
    }
