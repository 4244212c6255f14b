# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster.experiment_info): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import (
    COMMON,
    MAX_BYTES,
    SETTINGS,
    ExperimentError,
    read_experiment,
    setting_defaults,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import estimate, paths_of, plan_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import (
    has_earlier_format,
    read_results,
)


class ActionModule(ActionBase):  # type: ignore[misc] # ansible-core has no types
    """Read an experiment's file and its results directory."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's documented result."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(
            {
                "file": {"type": "path", "required": True},
                "folder": {"type": "path", "required": True},
                "deployment": {"type": "dict", "required": True},
                "clients": {"type": "dict", "default": {}},
                "hourly_prices": {"type": "dict", "default": {}},
            }
        )
        file = Path(given["file"])
        try:
            with file.open("rb") as stream:
                content = stream.read(MAX_BYTES + 1)
            definition = read_experiment(content, str(file)) | {"deployment": given["deployment"]}
        except OSError as error:
            msg = (
                f"{file} cannot be read ({error.strerror}), expected the file of an experiment: correct experiment_file"
            )
            return result | {"failed": True, "msg": msg}
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        directory = Path(given["folder"]) / definition["name"]
        earlier = has_earlier_format(directory)
        results = [] if earlier else read_results(directory)
        plan = plan_of(definition, results)
        present = {system: int(count) for system, count in given["clients"].items()}
        remaining = estimate(plan, results, present)
        prices = given["hourly_prices"]
        client_usd = sum(hours * float(prices.get(group, 0)) for group, hours in remaining["client_hours"].items())
        return result | {
            "changed": False,
            "file": str(file),
            "definition": definition,
            "folder": str(directory),
            "earlier_format": earlier,
            "plan": plan,
            "estimate": remaining | {"client_usd": client_usd},
            "paths": {system: paths_of(definition, system, results) for system in definition["systems"]},
            "figure_problem": figure_problem(),
            "defaults": {
                key: setting_defaults()[key] for key in [*COMMON, *(key for keys in SETTINGS.values() for key in keys)]
            },
        }
