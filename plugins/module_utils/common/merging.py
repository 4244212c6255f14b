# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Merges nested dictionaries."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def merged(*layers: Mapping[str, Any]) -> dict[str, Any]:
    """Layers merged as Helm merges values files: maps key by key, everything else as a whole, later ones win."""
    result: dict[str, Any] = {}
    for layer in layers:
        for key, value in layer.items():
            present = result.get(key)
            if isinstance(present, dict) and isinstance(value, Mapping):
                result[key] = merged(present, value)
            else:
                result[key] = _copy(value)
    return result


def _copy(value: Any) -> Any:
    """A deep copy. `copy.deepcopy` of a list that a filter has received would also copy all of Ansible's variables."""
    if isinstance(value, Mapping):
        return merged(value)
    return [_copy(item) for item in value] if isinstance(value, list) else value
