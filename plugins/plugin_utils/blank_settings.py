# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds blank settings that need a value. Ansible's validation of a role accepts null for a string."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ..module_utils.settings.blanks import blank_problem, is_optional
from .role_options import ROLES, options_of

# An empty string would put the files of these settings into the root directory
_PATH_SUFFIXES = ("_dir", "_kubeconfig", "_ssh_key", "status_file")


def blank_settings(variables: Mapping[str, Any]) -> dict[str, str]:
    """The message for each such setting. Evaluates no template, and reads only the specs of roles with a blank."""
    blank = [name for name, value in variables.items() if value is None or _is_empty_path(name, value)]
    return dict(_problems(blank)) if blank else {}


def _is_empty_path(name: str, value: object) -> bool:
    return name.endswith(_PATH_SUFFIXES) and isinstance(value, str) and not value.strip()


def _problems(blank: list[str]) -> Iterator[tuple[str, str]]:
    for path in sorted(ROLES.glob("*/meta/argument_specs.yml")):
        role = path.parents[1].name
        names = {name for name in blank if name.startswith("lambdafs_" if role == "settings" else f"{role}_")}
        for name, spec in options_of(path).items() if names else ():
            if name in names and not is_optional(name, spec):
                yield name, blank_problem(name, spec["type"])
