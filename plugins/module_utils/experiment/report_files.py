# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes the report of experiments: their tables, figures and manifest."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from ..aws.prices import Prices
from ..common.advice import file_advice
from .captions import renamed
from .directory import DISTRIBUTION_TABLE, EARLIER, MANIFEST, RUNS, TABLE, stored_manifest, write_result
from .distributions import distribution_images, distribution_table
from .figure import figure_problem, files_of
from .file import ExperimentError, require_scipy
from .notices import left_out_text
from .ratio_table import ratio_tables
from .report import Row, report_of
from .results import new_summaries, read_results, store_summaries
from .stored_report import (
    CHECKSUMS,
    FIGURES,
    FURTHER_TABLES,
    Kept,
    checksum,
    edited_files,
    keep_report,
    stored_files,
    stored_panels,
)
from .tables import table_of
from .workload import WorkloadRun, workload_runs, workload_tables
from .workload_figure import workload_images


@dataclass(frozen=True)
class Report:
    """A report, and what writing it changes in its directory.

    Attributes:
        files: the content of each file.
        before: the previous content of those that change, in the order in which they are written.
        outdated: the files of the previous report that no longer have data.
        kept: the files that preserve the previous report, if it has numbers or edits that this one lacks.
        notice: says where those remain, and which edited captions stay; empty if there are none.
        summaries: the summaries that runs lacked.
        is_incomplete: whether a run of the Spotify workload has lost its timeline or its latencies.
        runs: the number of runs in the tables.
        ratios: the table of ratios as text.
        invalid_runs: each invalid run with its first problem.
    """

    files: Mapping[Path, bytes]
    before: Mapping[Path, bytes]
    outdated: Sequence[Path]
    kept: Mapping[Path, bytes]
    notice: str
    summaries: Mapping[Path, bytes]
    is_incomplete: bool
    runs: int
    ratios: str
    invalid_runs: list[str]

    def write(self) -> str:
        """Bring the directory up to date. Returns a notice if summaries could not be stored."""
        for file, content in self.kept.items():
            write_result(file, content)
        for file in self.outdated:
            file.unlink()
        for file in self.before:
            write_result(file, self.files[file])
        return store_summaries(self.summaries)


def draw_report(
    directories: Sequence[Path], path: Path, prices: Prices | None = None, names: Mapping[str, str] | None = None
) -> Report:
    """Draw experiments for the directory `path`, without writing to it.

    Args:
        prices: by default, those of the experiments' last reports.
        names: new names of series, by their usual ones.

    Raises:
        ExperimentError: see require_scipy, report_of and renamed; or other files than a report would be replaced.
    """
    require_scipy()
    if (path / RUNS).is_dir() and path.resolve() not in (directory.resolve() for directory in directories):
        raise ExperimentError(
            [f"{path} has the runs of another experiment, expected not to replace its report: name another directory"]
        )
    try:
        return _draw(directories, path, prices, names or {})
    except OSError as error:
        advice = file_advice(error, "restore it")
        raise ExperimentError(
            [f"{error.filename} cannot be read ({error.strerror}), expected a file of the results: {advice}"]
        ) from error


def _draw(directories: Sequence[Path], path: Path, prices: Prices | None, names: Mapping[str, str]) -> Report:
    read = cache(read_results)
    rows, manifest = report_of(directories, prices, read)
    rows = renamed(rows, names)
    discarded = sum((Counter(one["discarded"]) for one in manifest["experiments"]), Counter())
    ratios = ratio_tables(rows, discarded, [*_left_out_notes(manifest), *_missing_notes(manifest)])
    workloads = workload_runs(rows)
    figures = _figures(workloads, rows)
    previous = stored_manifest(path)
    # Without matplotlib, nothing can replace the existing panels
    panels = previous.get("panels", []) if figure_problem() else [name for name in figures if name.endswith(".pdf")]
    contents = {
        TABLE: table_of(rows).encode(),
        **{f"ratios.{kind}": table.encode() for kind, table in ratios.items()},
        **_further_tables(workloads, rows),
        **figures,
    }
    own = stored_files(path) if previous else []
    # A file that no longer has data must not be mistaken for a current one
    optional = (*FURTHER_TABLES, *(() if figure_problem() else FIGURES))
    outdated = [
        *(file for file in stored_panels(path) if f"panels/{file.name}" not in panels),
        *(path / name for name in optional if name not in contents and path / name in own),
    ]
    drawn, checksums = previous.get(CHECKSUMS, {}), {name: checksum(content) for name, content in contents.items()}
    # An interrupted drawing has left some files as they are drawn now
    edited = edited_files(path, checksums)
    captions = [name for name in contents if name.endswith("-caption.txt") and path / name in edited]
    staying = [path / name for name in captions if checksums[name] == drawn[name]]
    replaced = {*outdated, *(path / name for name in contents)} - {*staying}
    # The figures may be all that is left of the files that are now missing
    has_lost = bool(_missing(manifest) - _missing(previous))
    lost_edits = [file for file in edited if file in replaced]
    kept = keep_report(path, contents, lost_edits, has_lost=has_lost) if previous else Kept()
    remaining = {file.relative_to(path).as_posix() for file in own if file not in outdated}
    record = {
        "panels": panels,
        "files": sorted({*contents, *remaining, MANIFEST} - {*panels}),
        CHECKSUMS: {
            name: checksums.get(name) or drawn.get(name) or checksum((path / name).read_bytes())
            for name in sorted({*contents, *remaining} - {MANIFEST})
        },
    }
    contents[MANIFEST] = (json.dumps(manifest | record, indent=2, ensure_ascii=False) + "\n").encode()
    files = {path / name: content for name, content in contents.items()}
    found = {file: file.read_bytes() if file.is_file() else b"" for file in files if file not in staying}
    # The first manifest shows whose the other files are. A later one must not list a checksum before its file has it
    order = sorted(found, key=lambda file: (file.name == MANIFEST) == bool(previous))
    before = {file: found[file] for file in order if found[file] != files[file]}
    replaced_files = [file for file in before if file.exists()]
    if not previous and (foreign := [file.name for file in replaced_files]):
        problem = f"{path} has {', '.join(foreign)} but no report's {MANIFEST}, expected to replace only a report"
        raise ExperimentError([f"{problem}: move these files away, and run again"])
    if foreign := [str(file) for file in replaced_files if file not in own]:
        problem = f"The last report has not written {', '.join(foreign)}, expected to replace only its files"
        raise ExperimentError([f"{problem}: move these files away, and run again"])
    return Report(
        files,
        before,
        outdated,
        kept.files,
        "\n".join(_notices(path, kept, staying)),
        new_summaries(result for directory in directories for result in read(directory)),
        any(row.missing for row in rows if row.operation == "random_workload"),
        len(rows),
        ratios["txt"],
        _invalid_runs(manifest),
    )


def _figures(workloads: Sequence[WorkloadRun], rows: Sequence[Row]) -> dict[str, bytes]:
    """The figures with their captions and panels, by path."""
    return {**files_of(rows), **distribution_images(rows), **workload_images(workloads, rows)}


def _further_tables(workloads: Sequence[WorkloadRun], rows: Sequence[Row]) -> dict[str, bytes]:
    tables = {f"{name}.csv": table for name, table in workload_tables(workloads, rows).items()}
    return {
        name: table.encode()
        for name, table in (tables | {DISTRIBUTION_TABLE: distribution_table(rows)}).items()
        if table
    }


def _notices(path: Path, kept: Kept, staying: Sequence[Path]) -> Iterator[str]:
    if kept.numbers:
        yield f"The previous report in {path} had numbers that the new one lacks: they stay in {kept.numbers}"
    for file in kept.edits:
        yield f"{file.name} was edited, and is drawn again: the edited file is now {file}"
    for file in staying:
        yield f"{file} was edited, and stays as it is: delete it to draw it again"


def _missing(manifest: Mapping[str, Any]) -> set[tuple[str, str]]:
    """Each run of a report that lacks files, with those files."""
    return {item for experiment in manifest.get("experiments", []) for item in experiment.get("missing", {}).items()}


def _missing_notes(manifest: Mapping[str, Any]) -> Iterator[str]:
    for experiment in manifest["experiments"]:
        runs: dict[str, list[str]] = {}
        for run, files in experiment["missing"].items():
            runs.setdefault(files, []).append(run)
        if runs:
            causes = " ".join(f"In {', '.join(names)}, {files}." for files, names in runs.items())
            yield (
                f"Runs of {experiment['definition']['name']} lack files that no summary replaces, so the values that"
                f" need them are empty. {causes}"
            )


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
