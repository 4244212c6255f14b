# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _failed_wait."""

from __future__ import annotations

from typing import Any

from ..plugin_utils.redacting_action import with_hidden
from ..plugin_utils.secret_values import OF_SERVICES
from ..plugin_utils.tolerant_action import TolerantAction


class ActionModule(TolerantAction):
    """Reports the failure of the wait whether or not the log can be read."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """A failed result."""
        found, given = super().run(tmp, task_vars), self._task.args
        host = self._task.delegate_to or (task_vars or {})["inventory_hostname"]
        log = found.get("quote") or f"the log of {given['unit']} could not be read: {found.get('problem')}"
        return {"changed": False, "failed": True, "msg": f"{given['failure'].rstrip('.')}. On {host}, {log}"}

    def arguments(self) -> dict[str, Any]:
        """The task's, and the secrets that a service may have logged."""
        return with_hidden(self._task.args, self._templar, self._loader, OF_SERVICES)
