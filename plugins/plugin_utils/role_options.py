# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the argument specs of the collection's roles."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.module_utils.common.yaml import yaml_load

ROLES = Path(__file__).resolve().parents[2] / "roles"
SETTINGS_ROLE = "settings"

# Argument specs by option name
Options = dict[str, dict[str, Any]]


def options_of(specs: Path) -> Options:
    """The options of all entry points in a role's `argument_specs.yml`, by name."""
    entry_points = yaml_load(specs.read_text(encoding="utf-8"))["argument_specs"].values()
    return {name: spec for entry_point in entry_points for name, spec in entry_point.get("options", {}).items()}


@cache
def read_role_options(roles: Path) -> dict[str, Options]:
    """Return the options of each role that has an argument spec. The result is cached, so callers must not change it.

    Raises:
        AnsibleError: the settings role has none.
    """
    found = {path.parents[1].name: options_of(path) for path in sorted(roles.glob("*/meta/argument_specs.yml"))}
    if SETTINGS_ROLE not in found:
        raise AnsibleError(
            f"{roles / SETTINGS_ROLE}/meta/argument_specs.yml is missing; expected it to define the collection's "
            "settings; reinstall lambdafs.cluster"
        )
    return found
