# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the report of experiments: their tables, figures and manifest."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils._advice import file_advice
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.prices import Prices
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._captions import renamed
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._notices import left_out_text
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._ratio_table import ratio_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._stored_report import (
    MANIFEST,
    TABLE,
    keep_report,
    stored_manifest,
    stored_panels,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.figure import figure_problem, files_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.report import report_of, table_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import EARLIER
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload import workload_runs, workload_tables
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.workload_figure import workload_images


@dataclass(frozen=True)
class Report:
    """A report, and what writing it changes in its directory.

    Attributes:
        files: the content of each file.
        before: the previous content of those that change.
        outdated: the panels of the previous report that no longer have data.
        kept: the files that preserve the previous report, if it has runs that this one lacks.
        notice: says where those runs remain; empty if there are none.
        runs: the number of runs in the tables.
        ratios: the table of ratios as text.
        invalid_runs: each invalid run with its first problem.
    """

    files: Mapping[Path, bytes]
    before: Mapping[Path, bytes]
    outdated: Sequence[Path]
    kept: Mapping[Path, bytes]
    notice: str
    runs: int
    ratios: str
    invalid_runs: list[str]

    def write(self) -> None:
        """Bring the directory up to date."""
        for file, content in self.kept.items():
            _replace(file, content)
        for file in self.outdated:
            file.unlink()
        for file in reversed(list(self.before)):  # the manifest first, which shows whose the others are
            _replace(file, self.files[file])


def draw_report(
    directories: Sequence[Path], path: Path, prices: Prices | None = None, names: Mapping[str, str] | None = None
) -> Report:
    """Draw experiments for the directory `path`, without writing to it.

    Args:
        prices: by default, those of the experiments' last reports.
        names: new names of series, by their usual ones.

    Raises:
        ExperimentError: see report_of and renamed; or the report would replace other files than a report.
    """
    try:
        return _draw(directories, path, prices, names or {})
    except OSError as error:
        advice = file_advice(error, "restore it")
        raise ExperimentError(
            [f"{error.filename} cannot be read ({error.strerror}), expected a file of the results: {advice}"]
        ) from error


def _draw(directories: Sequence[Path], path: Path, prices: Prices | None, names: Mapping[str, str]) -> Report:
    rows, manifest = report_of(directories, prices)
    rows = renamed(rows, names)
    discarded = sum((Counter(one["discarded"]) for one in manifest["experiments"]), Counter())
    ratios = ratio_tables(rows, discarded, list(_left_out_notes(manifest)))
    figures = files_of(rows)
    if runs := workload_runs(directories, rows):
        figures |= {f"{name}.csv": table.encode() for name, table in workload_tables(runs).items()}
        figures |= workload_images(runs)
    previous = stored_manifest(path)
    # Without matplotlib, nothing can replace the existing panels
    panels = previous.get("panels", []) if figure_problem() else [name for name in figures if name.endswith(".pdf")]
    contents = {
        TABLE: table_of(rows).encode(),
        **{f"ratios.{kind}": table.encode() for kind, table in ratios.items()},
        **figures,
        MANIFEST: (json.dumps(manifest | {"panels": panels}, indent=2, ensure_ascii=False) + "\n").encode(),
    }
    files = {path / name: content for name, content in contents.items()}
    found = {file: file.read_bytes() if file.is_file() else b"" for file in files}
    before = {file: content for file, content in found.items() if content != files[file]}
    if foreign := [file.name for file in before if file.exists() and not previous]:
        problem = f"{path} has {', '.join(foreign)} but no report's {MANIFEST}, expected to replace only a report"
        raise ExperimentError([f"{problem}: move these files away, and run again"])
    # A panel that no longer has data must not be mistaken for a current one
    outdated = [file for file in stored_panels(path) if f"panels/{file.name}" not in panels]
    earlier, kept = keep_report(path, contents[TABLE])
    notice = f"The previous tables in {path} had runs that the new ones lack: they stay in {earlier}" if earlier else ""
    return Report(files, before, outdated, kept, notice, len(rows), ratios["txt"], _invalid_runs(manifest))


def _left_out_notes(manifest: Mapping[str, Any]) -> Iterator[str]:
    for experiment in manifest["experiments"]:
        if reasons := experiment["runs_left_out"].values():
            yield (
                f"Valid runs of {experiment['definition']['name']} that are not in these tables:"
                f" {left_out_text(reasons)}. Earlier tables are in {EARLIER}/."
            )


def _invalid_runs(manifest: Mapping[str, Any]) -> list[str]:
    return [
        f"{experiment['folder']}/runs/{run}: {problems[0]}"
        for experiment in manifest["experiments"]
        for run, problems in experiment["problems"].items()
    ]


def _replace(file: Path, content: bytes) -> None:
    """Write a file atomically."""
    file.parent.mkdir(parents=True, exist_ok=True)
    draft = file.with_name(f".{file.name}.new")
    draft.write_bytes(content)
    draft.replace(file)
