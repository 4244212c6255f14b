# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._guard)."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils import guard_records


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Record that a guard passed, or require that it did."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Record or require the proof, depending on ``state``."""
        variables = task_vars or {}
        result: dict[str, Any] = super().run(tmp, variables) | {"changed": False}
        _validation, given = self.validate_argument_spec(
            {
                "name": {"type": "str", "required": True},
                "state": {"type": "str", "choices": ["passed", "required"], "required": True},
                "hosts": {"type": "list", "elements": "str"},
                "action": {"type": "str", "default": "continue"},
            },
            required_if=[("state", "required", ["hosts"])],
        )
        if given["state"] == "passed":
            guard_records.record(given["name"], variables["inventory_hostname"])
            return result
        if given["hosts"] is None:
            return result | {"failed": True, "msg": "hosts is null, expected a list of hosts"}
        missing = guard_records.missing(given["name"], given["hosts"])
        result["missing"] = missing
        if missing:
            result["failed"] = True
            result["msg"] = (
                f"Refusing to {given['action']}: the check '{given['name']}' did not pass on {', '.join(missing)} in "
                "this run, expected it to pass on every affected host. Fix the failed or unreachable hosts reported "
                "above, then run the playbook again without a --limit, --skip-tags or --start-at-task that skips the "
                "check."
            )
        return result
