# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the argument specs of the collection's roles."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

ROLES = Path(__file__).resolve().parents[2] / "roles"


def options_of(specs: Path) -> dict[str, dict[str, Any]]:
    """The options of all entry points in a role's `argument_specs.yml`, by name."""
    entry_points = yaml_load(specs.read_text(encoding="utf-8"))["argument_specs"].values()
    return {name: spec for entry_point in entry_points for name, spec in entry_point.get("options", {}).items()}
