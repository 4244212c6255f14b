# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster._benchmark_log_info): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.benchmark.completeness import completeness_problems
from ..module_utils.benchmark.logs import DEFAULT_MAX_FAILED_PERCENT, check_logs


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Count the failed operations in the fetched logs of a benchmark."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {
                "path": {"type": "path", "required": True},
                "warmup_trials": {"type": "int", "default": 0},
                "max_failed_percent": {"type": "float", "default": DEFAULT_MAX_FAILED_PERCENT},
                "manifest": {"type": "dict", "default": {}},
            }
        )
        directory = Path(given["path"])
        if not directory.is_dir():
            msg = f"{directory} is not a directory, expected the results of a benchmark: correct path"
            return result | {"failed": True, "msg": msg}
        logs = check_logs(directory, given["warmup_trials"], given["max_failed_percent"])
        logs["problems"] += completeness_problems(directory, given["manifest"])
        return result | {"changed": False, **logs}
