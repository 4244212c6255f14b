# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_teardown."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.own_teardown.teardown import SETTINGS
from ..plugin_utils.given_settings import given, setting_defaults


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Adds the settings of the tiers' roles, whose defaults a teardown does not load."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        variables = task_vars or {}
        result: dict[str, Any] = super().run(tmp, variables)
        values = {name: setting_defaults()[name] for name in SETTINGS}
        values |= given(variables["hostvars"], variables["inventory_hostname"], SETTINGS)
        settings = {name: str(value or "").strip() for name, value in values.items()}
        arguments = {**self._task.args, "settings": settings}
        return result | dict(self._execute_module(module_args=arguments, task_vars=variables))
