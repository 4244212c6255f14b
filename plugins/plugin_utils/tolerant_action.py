# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The base of actions that query a host which may be broken or unreachable."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ..module_utils.common.failure_text import failure_text


class TolerantAction(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Returns a failure as `problem`."""

    TRANSFERS_FILES = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The module's result, or `problem`."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        try:
            found = dict(self._execute_module(module_args=self.arguments(), task_vars=task_vars))
        except AnsibleError as error:
            found = {"failed": True, "msg": error.message}
        if found.get("failed"):
            return result | {"changed": False, "problem": failure_text(found)}
        return result | found

    def arguments(self) -> dict[str, Any]:
        """The module's arguments."""
        return dict(self._task.args)
