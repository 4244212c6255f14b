"""The credentials with which the lab's Step Functions calls the API, and the policies that limit them."""

from __future__ import annotations

import json
import re
from typing import Any

from moto.core import DEFAULT_ACCOUNT_ID
from moto.iam.models import iam_backends

from lab.aws.policy import Policy

_PREFIX = "LABROLE"


def access_key(role: Any) -> str:
    """The access key that has the permissions of one of moto's roles."""
    return f"{_PREFIX}{role.id}"


def role_policies(authorization: str) -> list[Policy]:
    """The policies that must all allow a request: its role's inline ones, and the boundary. None for other keys."""
    key = re.search(f"Credential={_PREFIX}([^/]+)/", authorization)
    if not key:
        return []
    role = iam_backends[DEFAULT_ACCOUNT_ID]["aws"].roles[key[1]]
    inline = {"Statement": [one for text in role.policies.values() for one in json.loads(text)["Statement"]]}
    return [inline, *boundaries(role.arn)]


def boundaries(principal: str) -> list[Policy]:
    """The permissions boundary of the role with this ARN, if there is one."""
    iam = iam_backends[DEFAULT_ACCOUNT_ID]["aws"]
    return [
        json.loads(version.document)
        for role in iam.roles.values()
        if role.arn == principal and role.permissions_boundary_arn
        for version in iam.managed_policies[role.permissions_boundary_arn].versions
        if version.is_default
    ]
