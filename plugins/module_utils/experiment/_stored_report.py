# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the report that an earlier run has written into a directory."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import Prices

MANIFEST, TABLE = "manifest.json", "results.csv"


def stored_manifest(directory: Path) -> dict[str, Any]:
    """The manifest of the report in a directory; empty if there is none."""
    with suppress(OSError, ValueError):
        found = json.loads((directory / MANIFEST).read_text(encoding="utf-8-sig"))
        if isinstance(found, dict) and "experiments" in found:
            return found
    return {}


def stored_prices(name: str, *directories: Path) -> Prices:
    """An experiment's prices in the first of these reports that has it; empty for the built-in list."""
    for manifest in map(stored_manifest, directories):
        for experiment in manifest.get("experiments", []):
            if experiment["definition"]["name"] == name:
                # Up to release 0.8.0, all experiments of a report had the same prices
                prices = experiment.get("prices", manifest.get("prices"))
                return prices if isinstance(prices, Mapping) else {}
    return {}
