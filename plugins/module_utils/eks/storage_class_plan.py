# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares the StorageClasses of a cluster with the wanted default class. Makes no API calls."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.steps import is_forced

_DEFAULT = "storageclass.kubernetes.io/is-default-class"


def storage_class_plan(classes: Sequence[Mapping[str, Any]], wanted: Mapping[str, Any]) -> dict[str, Any]:
    """Return whether the wanted class `is_current`, and the names of the `others` to mark as not the default."""
    name = wanted["metadata"]["name"]
    annotations = {one["metadata"]["name"]: one["metadata"].get("annotations", {}) for one in classes}
    return {
        "is_current": annotations.get(name, {}).get(_DEFAULT) == "true"
        and any(
            one["provisioner"] == wanted["provisioner"] and one.get("parameters", {}) == wanted["parameters"]
            for one in classes
            if one["metadata"]["name"] == name
        )
        and not is_forced(),
        "others": [
            other for other, found in annotations.items() if other != name and found.get(_DEFAULT, "false") != "false"
        ],
    }
