# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares IAM roles with their definitions. Makes no AWS calls."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any

from ...common.aws_resources import Resource, has_tags
from ...common.steps import is_forced


def iam_role_plan(
    wanted: Iterable[Resource], found: Iterable[Resource], boundary: str, path: str, tags: Mapping[str, str]
) -> list[dict[str, Any]]:
    """Return the roles to create or update. A new role gets the permissions `boundary`, if the account has one.

    Args:
        wanted: the `name`, `description`, `trust` policy and managed `policies` of each role.
        found: the existing roles, from _iam_roles_info.
        boundary: the ARN of the permissions boundary, or empty.
        path: the IAM path of the deployment.
        tags: the tags of the deployment.
    """
    existing = {role["name"]: role for role in found}
    return [
        {**role, "boundary": "" if role["name"] in existing else boundary}
        for role in wanted
        if role["name"] not in existing or not _matches(existing[role["name"]], role, path, tags) or is_forced()
    ]


def _matches(role: Resource, wanted: Resource, path: str, tags: Mapping[str, str]) -> bool:
    return (
        (role["path"], role["description"]) == (path, wanted["description"])
        and wanted["trust"] == json.loads(role["trust"])
        and set(wanted["policies"]) <= set(role["policies"])
        and has_tags(role, tags)
    )
