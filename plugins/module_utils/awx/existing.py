# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the objects that AWX already has for a deployment."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property
from typing import Any

Found = dict[str, Any]
"""An object as AWX's API returns it."""
Query = Callable[[str, dict[str, str]], list[Found]]
"""Lists the objects of an endpoint that match some filters."""


class Existing:
    """Names are unique only within an organization, so later tasks refer to objects by id."""

    def __init__(self, query: Query, organization: str, prefix: str) -> None:
        self._query = query
        self._listed: dict[str, list[Found]] = {}
        self.organization_name = organization
        self.prefix = prefix

    @cached_property
    def is_system_admin(self) -> bool:
        """Whether the user may create organizations and credential types."""
        return bool(self._query("me", {})[0]["is_superuser"])

    @cached_property
    def organization(self) -> Found:
        """The organization, or an empty dictionary."""
        return next(iter(self._query("organizations", {"name": self.organization_name})), {})

    @cached_property
    def variables(self) -> dict[str, Any]:
        """The variables of the inventory, if awx.yml has written them."""
        with suppress(ValueError):
            return dict(json.loads(self.own("inventories", self.prefix).get("variables") or "{}"))
        return {}

    def find(self, endpoint: str, name: str, **fields: object) -> Found:
        """The object with this name, which starts with the prefix, and these fields; or an empty dictionary."""
        if endpoint not in self._listed:
            self._listed[endpoint] = self._query(endpoint, {"name__startswith": self.prefix})
        wanted = {"name": name, **fields}.items()
        return next((one for one in self._listed[endpoint] if all(one.get(key) == value for key, value in wanted)), {})

    def own(self, endpoint: str, name: str) -> Found:
        """The same for an object of the organization."""
        return self.find(endpoint, name, organization=self.organization["id"]) if self.organization else {}

    def credentials_named(self, name: str) -> list[Found]:
        """The organization's credentials of any name, or else all that the user can see."""
        found = self._query("credentials", {"name": name})
        return [one for one in found if self.organization and one["organization"] == self.organization["id"]] or found
