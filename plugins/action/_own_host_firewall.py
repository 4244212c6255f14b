# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _own_host_firewall."""

from __future__ import annotations

from typing import Any

from ..module_utils.common.steps import is_forced
from ..plugin_utils.tolerant_action import TolerantAction


class ActionModule(TolerantAction):
    """Lets status.yml and a run with --limit continue without a host."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result = super().run(tmp, task_vars)
        if "problem" not in result:
            return result | {"is_pending": result["changed"] or is_forced()}
        message = f"Could not manage the firewall of {self._task.args['host']}: {result.pop('problem')}"
        if self._task.args.get("on_error") == "warn":
            return result | {"warnings": [message], "drift": [message]}
        return result | {"failed": True, "msg": message}
