# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster.experiment_report): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.experiment.figure import figure_problem
from ..module_utils.experiment.file import ExperimentError
from ..module_utils.experiment.report_files import draw_report


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Write the table, the manifest and the figure of experiments."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {
                "folders": {"type": "list", "elements": "path", "required": True},
                "path": {"type": "path", "required": True},
                "prices": {"type": "dict", "default": {}},
            }
        )
        directories = [Path(directory) for directory in given["folders"]]
        try:
            report = draw_report(directories, Path(given["path"]), given["prices"])
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        unstored = "" if self._task.check_mode else report.write()
        for notice in filter(None, (report.notice, unstored)):
            Display().warning(notice)
        result |= {
            "changed": bool(report.before or report.outdated or (report.summaries and not unstored)),
            "files": [str(file) for file in report.files],
            "runs": report.runs,
            "ratios": report.ratios,
            "invalid_runs": report.invalid_runs,
            "problem": figure_problem(),
        }
        if self._task.diff:
            result["diff"] = [
                {
                    "before_header": str(file),
                    "after_header": str(file),
                    "before": report.before[file].decode(errors="replace"),
                    "after": after.decode(),
                }
                for file, after in report.files.items()
                if file in report.before and file.suffix in (".csv", ".json", ".txt")
            ]
        return result
