# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster._experiment_info): no connection."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.benchmark.config import LAMBDAFS
from ..module_utils.benchmark.rate_limiter import UNTHROTTLED
from ..module_utils.common.advice import file_advice
from ..module_utils.experiment.builds import build_warnings, register_builds, register_variants
from ..module_utils.experiment.capacity import peak_inodes
from ..module_utils.experiment.directory import DEFINITION, read_definition
from ..module_utils.experiment.earlier_formats import earlier_folder, has_earlier_format, has_earlier_mix
from ..module_utils.experiment.figure import figure_problem
from ..module_utils.experiment.file import (
    COMMON,
    MAX_BYTES,
    SETTINGS,
    ExperimentError,
    original_of,
    read_experiment,
    require_scipy,
    setting_defaults,
)
from ..module_utils.experiment.forecast import with_client_usd
from ..module_utils.experiment.matching import check_throughputs
from ..module_utils.experiment.metric_columns import check_metric_columns
from ..module_utils.experiment.notices import moved_notices, stored_notices
from ..module_utils.experiment.plan import estimate, paths_of, plan_of
from ..module_utils.experiment.property_names import check_names, wanted_names
from ..module_utils.experiment.repeat_check import check_repeat
from ..module_utils.experiment.repeat_record import read_record
from ..module_utils.experiment.results import read_results
from ..module_utils.experiment.variant_files import identified, located, with_checksums
from ..module_utils.file_system.hadoop_properties import WRITE_ONLY_DEPLOYMENTS
from ..module_utils.software.tags import decode


def _variant_files(definition: dict[str, Any], file: Path, given: dict[str, Any]) -> dict[str, Any]:
    """Only the first call with the deployed builds reads the files, so rebuilding a jar does not affect this run."""
    if given["variants"]:
        return dict(given["variants"])
    variants = located(definition, file)
    if variants and given["build_label"]:
        raise ExperimentError([f"experiment_build is set, expected the variants in {file} to name the builds: omit it"])
    properties = wanted_names(definition)[LAMBDAFS]
    return (
        identified(variants, definition["systems"], decode(given["software_tags"]), properties)
        if given["builds"]
        else {}
    )


def _repeat_warnings(
    content: bytes, file: Path, definition: dict[str, Any], variants: dict[str, Any], versions: dict[str, Any]
) -> list[str]:
    """Only the call that plans the experiment has the versions, and compares a repeat with its original."""
    record = original_of(content, file) if versions else None
    return check_repeat(read_record(record), definition, variants, versions, file) if record else []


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
                "builds": {"type": "dict", "default": {}},
                "build_label": {"type": "str", "default": ""},
                "variants": {"type": "dict", "default": {}},
                "property_names": {"type": "dict", "default": {}},
                "software_tags": {"type": "dict", "default": {}},
                "versions": {"type": "dict", "default": {}},
                "write_only_deployments": {"type": "int", "default": WRITE_ONLY_DEPLOYMENTS},
                "clients": {"type": "dict", "default": {}},
                "hourly_prices": {"type": "dict", "default": {}},
            }
        )
        file = Path(given["file"])
        try:
            require_scipy()
            with file.open("rb") as stream:
                content = stream.read(MAX_BYTES + 1)
            definition = read_experiment(content, str(file))
            check_metric_columns(definition, str(file))
            definition |= {key: given[key] for key in ("deployment", "write_only_deployments")}
            directory = Path(given["folder"]) / definition["name"]
            stored = read_definition(directory) if (directory / DEFINITION).exists() else {}
            definition |= register_builds(stored.get("builds", {}), given["builds"], given["build_label"].strip())
            variants = _variant_files(definition, file, given)
            differences = _repeat_warnings(content, file, definition, variants, given["versions"])
            check_names(definition, given["property_names"], variants, str(file))
            definition = with_checksums(definition, variants)
            definition |= register_variants(definition, variants)
            earlier = has_earlier_format(stored) or has_earlier_mix(stored, definition)
            results = [] if earlier else read_results(directory)
            check_throughputs(definition, results)
            notices, earlier_tables = stored_notices(definition, stored, results, directory)
            if earlier:
                notices += moved_notices(read_results(directory), earlier_folder(directory))
        except OSError as error:
            advice = file_advice(error, "correct experiment_file")
            msg = f"{error.filename} cannot be read ({error.strerror}), expected the file of an experiment: {advice}"
            return result | {"failed": True, "msg": msg}
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        for warning in (*differences, *build_warnings(definition)):
            Display().warning(warning)
        distribution = definition["operations"].get("random_workload", {}).get("workload_distribution")
        if distribution in UNTHROTTLED:
            Display().warning(
                f"The benchmark utility has no rate limiter for workload_distribution {distribution}, so the workload"
                " runs unthrottled and has no timeline: use PARETO or POISSON for a limited rate"
            )
        unused, default = "workload_warmup_wait_ms", setting_defaults()["workload_warmup_wait_ms"]
        wait = definition["operations"].get("random_workload", {}).get(unused, default)
        if wait != default or unused in (definition.get("axis") or {}):
            Display().warning(f"{unused} has no effect, because upstream's benchmark utility never uses it: remove it")
        plan = plan_of(definition, results)
        present = {system: int(count) for system, count in given["clients"].items()}
        remaining = with_client_usd(estimate(plan, results, present), given["hourly_prices"])
        return result | {
            "changed": False,
            "file": str(file),
            "definition": definition,
            "variants": variants,
            "wanted_names": wanted_names(definition),
            "folder": str(directory),
            "earlier_format": earlier,
            "earlier_folder": str(earlier_folder(directory)),
            "earlier_tables": earlier_tables,
            "notices": notices,
            "plan": plan,
            "estimate": remaining | {"inodes": peak_inodes(definition, plan)},
            "paths": {system: paths_of(definition, system, results) for system in definition["systems"]},
            "figure_problem": figure_problem(),
            "defaults": {
                key: setting_defaults()[key] for key in [*COMMON, *(key for keys in SETTINGS.values() for key in keys)]
            },
        }
