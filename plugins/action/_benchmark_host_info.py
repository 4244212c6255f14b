# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._benchmark_host_info)."""

from __future__ import annotations

from typing import Any

from ansible.utils.display import Display

from ..module_utils.vms.host_check import COMMAND, findings
from ..plugin_utils.redacting_action import RedactingAction


class ActionModule(RedactingAction):
    """Checks the file systems first with a plain command, because no module can start on a full root volume."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        _code, output, _error = self._connection.exec_command(COMMAND, sudoable=False)
        host = self._task.delegate_to or (task_vars or {})["inventory_hostname"]
        errors, warnings = findings(host, output.decode(errors="replace"))
        for warning in warnings:
            Display().warning(warning)
        return {"failed": True, "msg": "\n".join(errors)} if errors else super().run(tmp, task_vars)
