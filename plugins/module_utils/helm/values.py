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


def contains(values: Values, part: Values) -> bool:
    """Whether every leaf of a part has the same value in the whole; an empty part is in none."""
    return bool(part) and merged(values, part) == merged(values)
