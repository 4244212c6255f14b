# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._validate_sources)."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ..plugin_utils.misplaced_settings import check_sources


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Refuse a run that would ignore settings."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _VALID_ARGS: frozenset[str] = frozenset()

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return ``problems`` and ``warnings``; fail with one line for each problem."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        problems, warnings = check_sources(self._loader, task_vars or {}, self._templar)
        result.update(changed=False, problems=problems, warnings=warnings)
        if problems:
            result.update(failed=True, msg="\n".join(problems))
        return result
