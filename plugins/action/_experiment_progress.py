# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of the module _experiment_progress: no connection."""

from __future__ import annotations

from pathlib import Path
from time import time
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.experiment.directory import read_definition
from ..module_utils.experiment.file import ExperimentError
from ..module_utils.experiment.progress import announcement, cost_so_far, point_announcement, progress
from ..module_utils.experiment.results import read_results


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Prints one line, for which a debug task would need several."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {
                "folder": {"type": "path", "required": True},
                "starts": {"type": "dict"},
                "point": {"type": "dict"},
                "scaled": {"type": "dict", "default": {}},
                "run": {"type": "dict"},
                "error": {"type": "str", "default": ""},
                "sizes": {"type": "list", "elements": "list"},
                "prices": {"type": "dict", "default": {}},
            },
            required_one_of=[["starts", "point", "run"]],
            required_by={"run": "sizes"},
        )
        directory, history = Path(given["folder"]), given["sizes"]
        try:
            definition, results = read_definition(directory), read_results(directory)
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        if given["point"]:
            Display().display(point_announcement(definition, given["point"], given["scaled"]))
        if given["starts"]:
            Display().display(announcement(definition, results, given["starts"]))
        if not given["run"]:
            return result | {"changed": False}
        line, left = progress(definition, results, given["run"], " ".join(given["error"].split()), history[0][1])
        if given["prices"]:
            line += f"; ${cost_so_far(history, given['prices'], time()):.2f} so far"
        Display().display(line)
        return result | {"changed": False, "left": left}
