# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""OpenWhisk's credentials: the API keys `system` and `guest`, the `database` password, and the `namenode` key."""

from __future__ import annotations

import base64
import secrets
import string
import uuid
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

NAMENODE_SECRET = "namenode.auth"  # noqa: S105 - the end of a name
"""The Secret with the key that the NameNodes require. It exists only once the release can check that key."""
_FIELDS = {"system": "system", "guest": "guest", "db_password": "database", "namenode_auth": "namenode"}


def installed_keys(release_secrets: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the credentials that are stored in a release's Secrets."""
    return {
        _FIELDS[field]: base64.b64decode(value).decode(errors="surrogateescape")
        for secret in release_secrets
        if secret["metadata"]["name"].endswith(("-whisk.auth", "-db.auth", f"-{NAMENODE_SECRET}"))
        for field, value in secret.get("data", {}).items()
        if field in _FIELDS
    }


def select_keys(sources: Sequence[Mapping[str, str | None]]) -> dict[str, str]:
    """Take each credential from the first source that has it, or generate it. Later sources are not read."""

    def stored(name: str) -> Iterator[str]:
        values = filter(None, (source.get(name) for source in sources))
        return (value for value in values if name != "namenode" or not is_api_key(value))

    return {name: next(stored(name), None) or _generate(name) for name in _FIELDS.values()}


def is_api_key(key: str) -> bool:
    """Whether a key for the NameNodes is an API key in Base64, as opposed to one of their own."""
    return ":" not in key


def _generate(name: str) -> str:
    """The NameNodes' key has the form of an API key, which is redacted even where its value is unknown."""
    password = "".join(secrets.choice(string.ascii_letters + string.digits) for _index in range(64))
    return password if name == "database" else f"{uuid.uuid4()}:{password}"
