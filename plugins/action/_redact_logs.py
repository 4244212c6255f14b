# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._redact_logs): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.diagnostics.bundle import state_secrets
from ..module_utils.diagnostics.log_redaction import redact_log
from ..plugin_utils.secret_values import for_sharing


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Remove the secrets from the logs that a benchmark has fetched."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return whether a log had a secret."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        spec = {name: {"type": "path", "required": True} for name in ("path", "state_dir")}
        given = self.validate_argument_spec(spec)[1]
        password = self._templar.template((task_vars or {}).get("lambdafs_ndb_password"))
        redactor = for_sharing(self._templar, self._loader, [*state_secrets(Path(given["state_dir"])), str(password)])
        for log in list(Path(given["path"]).glob("*.log")):
            result["changed"] |= redact_log(log, redactor, self._task.check_mode)
        return result
