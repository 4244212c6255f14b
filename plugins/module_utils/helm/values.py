# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the values of Helm releases."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..common.merging import merged

Values = Mapping[str, Any]

OWN_KEY = "lambdafsChart"
"""Name of the value that holds the digest of a revision's chart. Charts ignore it."""
# The values of OpenWhisk's chart that say where its data is
_LOCATIONS = (
    "activationStoreBackend",
    *(
        f"db.{name}"
        for name in ("external", "host", "port", "dbPrefix", "actionsTable", "activationsTable", "authsTable")
    ),
    *(f"providers.db.{name}" for name in ("external", "host", "port")),
)


def contains(values: Values, part: Values) -> bool:
    """Whether every leaf of a part has the same value in the whole; an empty part is in none."""
    return bool(part) and merged(values, part) == merged(values)


def omitted_locations(installed: Values, wanted: Values, defaults: Values) -> list[str]:
    """Return NAME=VALUE for each installed value whose omission would point OpenWhisk at other data.

    Args:
        defaults: the chart's own values.
    """
    return [
        f"{name}={value}"
        for name in _LOCATIONS
        if (value := _leaf(installed, name)) is not None
        and _leaf(wanted, name) is None
        and (value or None) != (_leaf(defaults, name) or None)
    ]


def _leaf(values: Any, name: str) -> Any:
    for key in name.split("."):
        values = values.get(key) if isinstance(values, Mapping) else None
    return values
