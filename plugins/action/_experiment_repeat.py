# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._experiment_repeat): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.common.advice import file_advice
from ..module_utils.experiment.file import ExperimentError
from ..module_utils.experiment.repeat_directory import Changes, Experiment, changes_for, stored_text
from ..module_utils.software.tags import decode
from ..plugin_utils.plain_values import plain

_SPEC = {
    "folder": {"type": "path", "required": True},
    "definition": {"type": "dict", "required": True},
    "settings": {"type": "str"},
    **{
        name: {"type": "dict", "default": {}}
        for name in ("variants", "software_tags", "versions", "clients", "hourly_prices")
    },
}


def _diff(changes: Changes) -> list[dict[str, str]]:
    texts = [
        {"before_header": str(file), "after_header": str(file), "before": stored_text(file), "after": text}
        for file, text in changes.texts.items()
    ]
    return [*texts, *({"prepared": f"Copy {source} to {file}\n"} for file, source in changes.jars.items())]


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Write the directory that repeats an experiment."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return whether a file has changed."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        given = plain(self.validate_argument_spec(_SPEC)[1])
        experiment = Experiment(
            Path(given["folder"]),
            given["definition"],
            given["variants"],
            decode(given["software_tags"]),
            given["versions"],
            {group: int(count) for group, count in given["clients"].items()},
            given["hourly_prices"],
        )
        try:
            changes = changes_for(experiment, given["settings"])
            if self._task.diff:
                result["diff"] = _diff(changes)
            if not self._task.check_mode:
                changes.apply()
        except OSError as error:
            advice = file_advice(error, "correct it, and run the same command again")
            msg = (
                f"{error.filename} cannot be used ({error.strerror}), expected to write the files of a repeat: {advice}"
            )
            return result | {"failed": True, "msg": msg}
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        return result | {"changed": bool(changes.jars or changes.texts)}
