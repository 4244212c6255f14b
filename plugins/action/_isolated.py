# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._isolated)."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.common.environment import isolated
from ..module_utils.common.mixed_secrets import redacted_result
from ..module_utils.common.redaction import Redactor
from ..plugin_utils.secret_values import secrets_in


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Run a module on the control node without the operator's Helm and Git variables."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {"module": {"type": "str", "required": True}, "arguments": {"type": "dict", "required": True}}
        )
        variables = {**(task_vars or {}), "ansible_no_target_syslog": True}
        try:
            # The local connection passes the environment of this process on to the module
            with isolated():
                result.update(self._execute_module(given["module"], given["arguments"], task_vars=variables))
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("failed"):
            result.pop("exception", None)  # a copy of the message, which Ansible creates again
            result = redacted_result(result, Redactor(secrets_in(self._templar, self._loader)))
        return result | {"invocation": {}}
