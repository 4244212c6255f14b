# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the variables that the user has set for a host, without the defaults of roles."""

from __future__ import annotations

from collections.abc import Collection
from functools import cache
from typing import Any

from ..module_utils.settings.rules import CONFIRM_VARIABLES
from ..module_utils.settings.upstream import SETTINGS as UPSTREAM_SETTINGS
from .plain_values import plain
from .role_options import ROLES, read_role_options


@cache
def setting_defaults() -> dict[str, Any]:
    """The documented default of every setting, or None."""
    declared = {
        name: spec.get("default") for options in read_role_options(ROLES).values() for name, spec in options.items()
    }
    return dict.fromkeys((*CONFIRM_VARIABLES, *UPSTREAM_SETTINGS)) | declared


def given(hostvars: Any, host: str, names: Collection[str]) -> dict[str, Any]:
    """The values of those of the variables that are set.

    Raises:
        AnsibleError: the template of one fails.
    """
    variables = hostvars[host]
    return {name: plain(variables[name]) for name in hostvars.raw_get(host) if name in names}
