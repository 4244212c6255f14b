# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Formats values for the configuration files of Hadoop and ZooKeeper."""

from __future__ import annotations

from typing import Any


def as_text(value: Any) -> str:
    """A value as a string: booleans in lower case, lists separated by commas."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, (list, tuple)):
        return ",".join(as_text(item) for item in value)
    return str(value)
