# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Controller side of M(lambdafs.cluster.experiment_report): no connection."""

from __future__ import annotations

import json
from collections import Counter
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_problem, files_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of, table_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload import workload_runs, workload_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images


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
            rows, manifest = report_of(directories, given["prices"])
        except ExperimentError as error:
            return result | {"failed": True, "msg": "\n".join(error.problems)}
        ratios = ratio_tables(rows, sum((Counter(one["discarded"]) for one in manifest["experiments"]), Counter()))
        figures = files_of(rows)
        if runs := workload_runs(directories, rows):
            figures |= {f"{name}.csv": table.encode() for name, table in workload_tables(runs).items()}
            figures |= workload_images(runs)
        path, panels = Path(given["path"]), [name for name in figures if name.endswith(".pdf")]
        contents = {
            "results.csv": table_of(rows).encode(),
            **{f"ratios.{kind}": table.encode() for kind, table in ratios.items()},
            **figures,
            "manifest.json": (json.dumps(manifest | {"panels": panels}, indent=2, ensure_ascii=False) + "\n").encode(),
        }
        files = {path / name: content for name, content in contents.items()}
        before = {file: file.read_bytes() if file.is_file() else b"" for file in files}
        changed = [file for file, content in files.items() if before[file] != content]
        previous = _previous_manifest(path)
        if foreign := [file.name for file in changed if file.exists() and not previous]:
            problem = (
                f"{path} has {', '.join(foreign)} but no report's manifest.json, expected to replace only a report"
            )
            return result | {"failed": True, "msg": f"{problem}: move these files away, and run again"}
        # A panel that no longer has data must not be mistaken for a current one
        written = [file for file in path.glob("panels/*.pdf") if f"panels/{file.name}" in previous.get("panels", ())]
        outdated = [file for file in written if file not in files]
        if not self._task.check_mode:
            for file in outdated:
                file.unlink()
            for file in reversed(changed):  # the manifest first, which shows whose the others are
                replace(file, files[file])
        result |= {
            "changed": bool(changed or outdated),
            "files": [str(file) for file in files],
            "runs": len(rows),
            "ratios": ratios["txt"],
            "invalid_runs": [
                f"{experiment['folder']}/runs/{run}: {problems[0]}"
                for experiment in manifest["experiments"]
                for run, problems in experiment["problems"].items()
            ],
            "problem": figure_problem(),
        }
        if self._task.diff:
            result["diff"] = [
                {
                    "before_header": str(file),
                    "after_header": str(file),
                    "before": before[file].decode(errors="replace"),
                    "after": files[file].decode(),
                }
                for file in changed
                if file.suffix in (".csv", ".json", ".txt")
            ]
        return result


def _previous_manifest(path: Path) -> dict[str, Any]:
    """That of the report in a directory; empty if there is none."""
    with suppress(OSError, ValueError):
        found = json.loads((path / "manifest.json").read_text(encoding="utf-8"))
        if isinstance(found, dict) and "experiments" in found:
            return found
    return {}


def replace(file: Path, content: bytes) -> None:
    """Put a file in place as a whole."""
    file.parent.mkdir(parents=True, exist_ok=True)
    draft = file.with_name(f".{file.name}.new")
    draft.write_bytes(content)
    draft.replace(file)
