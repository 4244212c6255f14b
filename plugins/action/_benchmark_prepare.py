# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._benchmark_prepare)."""

from __future__ import annotations

from typing import Any

from ..plugin_utils.redacting_action import RedactingAction


class ActionModule(RedactingAction):
    """Transfers the `uploads`, which may be too large for a module's arguments, as the login user."""

    _supports_async = False
    _supports_check_mode = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result = super().run(tmp, task_vars)
        if not result.get("failed"):
            for name, source in self._task.args.get("uploads", {}).items():
                self._transfer_file(source, f"{self._task.args['path']}/{name}")
        return result
