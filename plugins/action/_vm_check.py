# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of the module _vm_check."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.vms.host_check import COMMAND, findings


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Runs a plain command, because no module can start on a full root volume."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec({"fail": {"type": "bool", "default": True}})
        try:
            _code, output, _error = self._connection.exec_command(COMMAND, sudoable=False)
        except AnsibleConnectionFailure:
            return result | {"changed": False, "problems": []}
        host = self._task.delegate_to or (task_vars or {})["inventory_hostname"]
        errors, warnings = findings(host, output.decode(errors="replace"))
        for warning in warnings if given["fail"] else errors + warnings:
            Display().warning(warning)
        if errors and given["fail"]:
            return result | {"failed": True, "msg": "\n".join(errors)}
        return result | {"changed": False, "problems": errors + warnings}
