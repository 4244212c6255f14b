# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""OpenWhisk's credentials: the API keys `system` and `guest`, and the password of the `database`."""

from __future__ import annotations

import base64
import secrets
import string
import uuid
from collections.abc import Mapping, Sequence
from typing import Any

_FIELDS = {"system": "system", "guest": "guest", "db_password": "database"}


def installed_keys(release_secrets: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the credentials that are stored in a release's Secrets."""
    return {
        _FIELDS[field]: base64.b64decode(value).decode(errors="surrogateescape")
        for secret in release_secrets
        if secret["metadata"]["name"].endswith(("-whisk.auth", "-db.auth"))
        for field, value in secret.get("data", {}).items()
        if field in _FIELDS
    }


def select_keys(sources: Sequence[Mapping[str, str | None]]) -> dict[str, str]:
    """Take each credential from the first source that has it, or generate it. Later sources are not read."""
    return {
        name: next(filter(None, (source.get(name) for source in sources)), None) or _generate(name)
        for name in _FIELDS.values()
    }


def _generate(name: str) -> str:
    password = "".join(secrets.choice(string.ascii_letters + string.digits) for _index in range(64))
    return password if name == "database" else f"{uuid.uuid4()}:{password}"
