# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._validate_scope)."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible import context
from ansible.plugins.action import ActionBase

from ..plugin_utils import guard_records
from ..plugin_utils.blank_settings import blank_settings
from ..plugin_utils.scope import Declaration, Run, is_imported, scope_problems, selection

_LISTS = ("parts", "extras", "alone", "skippable", "internal", "hosts")


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Reject tags and limits that would leave the job of a playbook incomplete."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return ``problems``; fail with one line for each."""
        variables = task_vars or {}
        result: dict[str, Any] = super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(
            {
                "playbook": {"type": "str", "required": True},
                "whole": {"type": "str"},
                **{name: {"type": "list", "elements": "str", "default": []} for name in _LISTS},
            }
        )
        guard_records.clear()
        entry_points = Path(variables["playbook_dir"]).parent  # this task is in their subdirectory
        run = Run(
            tags=frozenset(variables["ansible_run_tags"]),
            skipped=frozenset(variables["ansible_skip_tags"]),
            imported=is_imported(given["playbook"], context.CLIARGS.get("args", ()), entry_points),
            inherited=frozenset(self._task.get_play().tags),
            groups=variables["groups"],
            hosts=frozenset(variables["ansible_play_hosts_all"]) if variables.get("ansible_limit") else None,
        )
        declared = Declaration(**given)
        problems = [*scope_problems(declared, run), *blank_settings(variables).values()]
        tags, is_complete = selection(declared, run)
        result.update(changed=False, problems=problems, playbook=declared.playbook, tags=tags, is_complete=is_complete)
        if problems:
            result.update(failed=True, msg="\n".join(problems))
        return result
