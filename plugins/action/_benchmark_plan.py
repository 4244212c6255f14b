# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Controller side of M(lambdafs.cluster._benchmark_plan): no connection."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.benchmark.config import benchmark_workload
from ..module_utils.benchmark.plan import BENCHMARKS, benchmark_plan, benchmark_problems
from ..module_utils.benchmark.results_dir import results_dir_problem
from ..plugin_utils.plain_values import plain
from ..plugin_utils.secret_values import for_sharing

_SPEC = {
    **{name: {"type": "str", "required": True} for name in ("name", "system", "paths_file", "results_dir", "recorded")},
    "settings": {"type": "dict", "required": True},
}
# The default of such a variable may generate a secret
_NOT_EVALUATED = re.compile(r"password|secret|auth_|private_key|public_key")


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Plans a run. The manifest's variables are read now, so that an unreadable one does not waste the run."""

    TRANSFERS_FILES = False
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars) | {"changed": False}
        given = plain(self.validate_argument_spec(_SPEC)[1])
        if problem := _problem(given):
            return result | {"failed": True, "msg": problem}
        name, settings = given["name"], given["settings"]
        recorded = {
            variable: value
            for variable, value in self._templar.available_variables.items()
            if re.search(given["recorded"], variable) and not _NOT_EVALUATED.search(variable)
        }
        return result | {
            "menu": benchmark_plan(name, given["system"], settings),
            "is_measured": bool(BENCHMARKS[name].done),
            "workload": benchmark_workload(settings) if "workload" in BENCHMARKS[name].needs else {},
            "recorded": for_sharing(self._templar, self._loader).values(plain(self._templar.template(recorded))),
        }


def _problem(given: Mapping[str, Any]) -> str:
    if problems := benchmark_problems(given["name"], given["system"], given["settings"]):
        return "; ".join(problems)
    if (file := given["paths_file"]) and not Path(file).is_file():
        return f"benchmark_paths_file is {file}, which does not exist, expected a file on the control node; correct it"
    return results_dir_problem(given["results_dir"])
