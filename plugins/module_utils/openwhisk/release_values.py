# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Divides the chart's values among the options `values`, `secret_values` and `first_values` of helm_release."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def plain_values(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values for every revision: without the database wipe, and without passwords, which would be logged."""
    plain = {**values, "db": {**(values["db"] or {}), "wipeAndInit": False}}
    registry = (values.get("docker") or {}).get("registry") or {}
    if registry.get("password"):
        plain["docker"] = {**values["docker"], "registry": {**registry, "password": ""}}
    return plain


def secret_values(keys: Mapping[str, str], registry_password: str) -> dict[str, Any]:
    """The values that must not be logged."""
    return {
        "whisk": {"auth": {"system": keys["system"], "guest": keys["guest"]}},
        "db": {"auth": {"password": keys["database"]}},
        **({"docker": {"registry": {"password": registry_password}}} if registry_password else {}),
    }


def first_values(own: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that initialize, and so wipe, a new or empty database.

    An external database may hold data, so it is wiped only if the user's `own` values request that.
    """
    database = own.get("db") or {}
    return {"db": {"wipeAndInit": True}} if database.get("wipeAndInit") or not database.get("external") else {}
