# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads an experiment's runs: a directory for each, with the manifest that the role `benchmark` writes, and a summary.

A manifest is written atomically when a run has ended, so an interrupted run has none and is ignored.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache, cached_property, partial
from pathlib import Path
from typing import Any

from ..benchmark.collected import COLLECTED
from ..benchmark.output import Trial
from ..common.advice import file_advice
from .counters import GAPS
from .directory import (
    DEFINITION,
    MANIFEST,
    RUNS,
    TABLE,
    experiment_directory,
    is_kept_report,
    read_definition,
    stored_rows,
    write_result,
)
from .earlier_formats import reported_samples, upgraded_manifest, upgraded_outcome
from .file import ExperimentError
from .manifest_shape import RUN_MANIFEST
from .metrics import METRICS
from .shapes import shape_problems
from .summary import SUMMARY, Summary
from .testbeds import testbed_of

BEGIN_FORMAT, END_FORMAT = "%Y-%m-%dT%H%M%SZ", "%Y-%m-%dT%H:%M:%SZ"
NEEDED = (
    "labels",
    "outcome",
    "tiers",
    "node_groups",
    "region",
    "versions",
    "caveat",
    "plan",
    "config",
    "experiment",
    "workload",
    "zones",
    "cpu_percent",
    "cpu_sampled_seconds",
    "namenode_vcpus",
    "shared_hosts",
    COLLECTED,
)
RESTORE_RUN = "restore it, or move the run's directory away to continue without that run"
_SHOWN_PROBLEMS = 3


@dataclass(frozen=True)
class Result:
    """A run that has ended.

    Attributes:
        folder: the directory with the run's files.
        manifest: of its manifest, the keys that are `NEEDED`.
        summary: what its logs and samples show.
        testbed: the machines that it ran on, see `testbed_of`.
    """

    folder: Path
    manifest: Mapping[str, Any]
    summary: Summary = field(compare=False)
    testbed: Mapping[str, str]

    @property
    def key(self) -> str:
        """The key that identifies the run, see `key_of`."""
        return key_of(self.manifest["labels"])

    @cached_property
    def outcome(self) -> Mapping[str, Any]:
        """The manifest's outcome in today's format."""
        return upgraded_outcome(self.folder, self.manifest, self.summary.operations)

    @property
    def trials(self) -> list[Trial]:
        """The measured trials. Without its log and its summary, a run has at most the throughputs in its manifest."""
        return self.summary.trials() or [Trial(float(number)) for number in self.outcome.get("throughput") or []]

    @property
    def metrics(self) -> Mapping[str, float | None]:
        """The value of each metric of its experiment; None if it is unknown."""
        return {name: counter["value"] for name, counter in self.summary.counters().items()}

    @property
    def metric_gaps(self) -> Mapping[str, str]:
        """The reason for each metric without a value."""
        gaps = {name: counter["gaps"] for name, counter in self.summary.counters().items()}
        return {name: "; ".join(GAPS.get(gap, gap) for gap in own) for name, own in gaps.items() if own}

    @property
    def warmup_trials(self) -> int:
        """Number of trials at the start of its logs that are not measured."""
        return int(self.manifest.get("plan", {}).get("warmup_trials", 0))

    @property
    def kills(self) -> list[float]:
        """When NameNodes were killed, in seconds since the start of the workload. Only confirmed kills count."""
        return [kill["second"] for kill in self.outcome.get("kills", []) if kill["confirmed"]]

    @property
    def problems(self) -> list[str]:
        """What went wrong; a run with a problem has no result."""
        outcome = self.outcome
        found = list(outcome.get("problems") or [])
        return found if found or outcome.get("phase") == "ended" else [f"ended in phase {outcome.get('phase')}"]

    @property
    def seconds(self) -> float | None:
        """Its duration, from the first preparation to the result; None if that is unknown."""
        try:
            begin = datetime.strptime(self.folder.name[:18], BEGIN_FORMAT)  # both are UTC
            end = datetime.strptime(self.manifest["outcome"]["ended"], END_FORMAT)
        except (KeyError, TypeError, ValueError):
            return None
        return max((end - begin) / timedelta(seconds=1), 0.0)


def key_of(labels: Mapping[str, Any]) -> str:
    """Labels as a text that is the same for the same labels."""
    return json.dumps(labels, sort_keys=True, ensure_ascii=False)


def read_results(folder: Path) -> list[Result]:
    """All runs of an experiment that have ended, in the order of time.

    Raises:
        ExperimentError: a run's manifest or summary is damaged. Without that run, its point would have other values.
    """
    definition = read_definition(folder) if (folder / DEFINITION).exists() or is_kept_report(folder) else {}
    directory = experiment_directory(folder)
    expressions, table_samples = definition.get(METRICS, {}), cache(partial(reported_samples, directory))
    found, problems, unfinished = [], [], []
    for run in sorted(path for path in (directory / RUNS).glob("*") if path.is_dir()):
        try:
            if manifest := _read_manifest(run / MANIFEST):
                upgraded = upgraded_manifest(manifest, definition)
                needed = {key: upgraded[key] for key in NEEDED if key in upgraded}
                summary = Summary(run, needed, expressions, table_samples)
                found.append(Result(run, needed, summary, testbed_of(manifest)))
            else:
                unfinished.append(run)
        except ExperimentError as error:
            problems += error.problems
    reported = {row.get("run") for row in stored_rows(directory / TABLE)} if unfinished else set()
    problems += [
        f"{run / MANIFEST} is missing, expected it for a run that has ended: {RESTORE_RUN}"
        for run in unfinished
        if run.name in reported or (run / SUMMARY).exists()
    ]
    if problems:
        raise ExperimentError(problems)
    return found


def _read_manifest(file: Path) -> Mapping[str, Any] | None:
    try:
        found = json.loads(file.read_text(encoding="utf-8-sig"))
    except FileNotFoundError:
        return None
    except OSError as error:
        advice = file_advice(error, RESTORE_RUN)
        raise ExperimentError([f"{file} cannot be read ({error.strerror}), expected a result: {advice}"]) from error
    except ValueError:
        found = None
    if not isinstance(found, dict) or not all(isinstance(found.get(key), dict) for key in ("labels", "outcome")):
        raise ExperimentError([f"{file} is damaged, expected JSON with the run's labels and outcome: {RESTORE_RUN}"])
    if problems := list(shape_problems(found, RUN_MANIFEST)):
        raise ExperimentError([f"{file}: {problem}: correct it" for problem in problems[:_SHOWN_PROBLEMS]])
    return found


def successes(results: Iterable[Result]) -> dict[str, Result]:
    """The runs that have a result by their keys; of several the latest."""
    return {result.key: result for result in results if not result.problems}


def new_summaries(results: Iterable[Result]) -> dict[Path, bytes]:
    """Reduce the valid runs whose summary lacks a part or has a wrong one, and return the files to write."""
    valid = (result for result in results if not result.problems)
    contents = ((one.summary.file, one.summary.new_content(one.outcome["operations"])) for one in valid)
    return {file: content for file, content in contents if content}


def store_summaries(summaries: Mapping[Path, bytes]) -> str:
    """Write the files where that is possible, because results may be read-only. Returns a notice if it is not."""
    errors = {}
    for file, content in summaries.items():
        try:
            write_result(file, content)
        except OSError as error:
            errors[file] = error.strerror
    if not errors:
        return ""
    file, reason = next(iter(errors.items()))
    return (
        f"{len(errors)} of {len(summaries)} summaries could not be stored, such as {file} ({reason}): keep the logs and"
        " samples of those runs"
    )
