# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _experiment_summaries: no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.experiment.file import ExperimentError
from ..module_utils.experiment.results import new_summaries, read_results, store_summaries


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Write the summary of each valid run that has none."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return whether a summary was missing."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec({"folder": {"type": "path", "required": True}})
        try:
            summaries = new_summaries(read_results(Path(given["folder"])))
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        if not self._task.check_mode and (notice := store_summaries(summaries)):
            Display().warning(notice)
        return result | {"changed": bool(summaries)}
