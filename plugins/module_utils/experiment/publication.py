# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the copy of an experiment's results that may be published, and draws its report from that copy alone."""

from __future__ import annotations

import json
import re
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ..benchmark.manifest import without_secrets
from ..benchmark.plan import BENCHMARKS
from ..common.advice import abridged, file_advice
from ..common.redaction import Redactor
from ..common.secret_parts import leaves
from .counters import expression_sha256
from .directory import DEFINITION, EARLIER, MANIFEST, RUNS, experiment_directory, read_definition, write_result
from .earlier_formats import upgraded_manifest
from .file import REPEAT, ExperimentError, require_scipy
from .harmless import Placeholders, harmless_part
from .metrics import METRICS
from .published_directory import check_apart, update_directory
from .published_repeat import published_repeat
from .report import Row, report_of
from .report_files import Report, draw_report
from .results import Result, read_results
from .stored_report import stored_files, stored_prices
from .summary import SUMMARY, bound_summary

_OMISSIONS = "omitted.txt"
_HEADER = """\
This copy has only what is known to be harmless. Each line names a file, and what the copy omits of it.
In JSON files and tables, a placeholder such as omitted-1 stands for an omitted value. Equal values have the same one.

"""
_RUN_NAME = re.compile(rf"(?:\d{{4}}-\d\d-\d\dT\d{{6}}Z|run)(?:-(?:{'|'.join(BENCHMARKS)}))?(?:-\d{{1,4}})?")
# The settings that a manifest has under keys of their own too
_REPEATED = ("benchmark_caveat", "benchmark_labels")
_SHOWN_RUNS = 3


def publish(source: Path, target: Path, names: Mapping[str, str]) -> tuple[Report, str]:
    """Bring the copy in `target` up to date. Nothing is written to `source`.

    Args:
        names: new names of series, as for `draw_report`.

    Returns:
        The report of the copy, which has been written, and a notice of the omissions.

    Raises:
        ExperimentError: the results cannot be drawn, or see `check_apart` and `update_directory`.
        OSError: the copy cannot be written.
    """
    require_scipy()
    check_apart(experiment_directory(source), target)
    try:
        results = read_results(source)
        rows, _manifest = report_of([source], read=lambda _directory: results)
        copy = _Copy()
        prices = copy.add_results(source, results)
    except OSError as error:
        advice = file_advice(error, "restore it")
        raise ExperimentError(
            [f"{error.filename} cannot be read ({error.strerror}), expected a file of the results: {advice}"]
        ) from error
    with tempfile.TemporaryDirectory() as temporary:
        # A report's manifest has the name of its directory
        staged = Path(temporary) / target.name
        for name, content in copy.files.items():
            write_result(staged / name, content)
        _check_same(rows, report_of([staged], prices)[0], source)
        report = draw_report([staged], staged, prices, names)
    drawn = {file.relative_to(staged).as_posix(): content for file, content in report.files.items()}
    omissions = sorted(copy.omitted)
    listing = _HEADER + "".join(f"{line}\n" for line in omissions)
    update_directory(target, {**copy.files, **drawn, _OMISSIONS: listing.encode()})
    notice = f"{target / _OMISSIONS} names {len(omissions)} omissions"
    return replace(report, files={target / name: content for name, content in drawn.items()}), notice


@dataclass
class _Copy:
    """The files that a report is drawn from, by path, and what they omit."""

    files: dict[str, bytes] = field(default_factory=dict)
    omitted: set[str] = field(default_factory=set)
    placeholders: Placeholders = field(default_factory=Placeholders)

    def add_results(self, source: Path, results: Sequence[Result]) -> dict[str, Any]:
        """Add the definition, the runs and `repeat/`. Returns the prices of the last report."""
        definition = read_definition(source)
        published = self._harmless(DEFINITION, definition)
        self.files[DEFINITION] = _json(published)
        has_known_names = all(_RUN_NAME.fullmatch(result.folder.name) for result in results)
        for number, result in enumerate(results):
            name = result.folder.name if has_known_names else f"run-{number:04}"
            self._add_run(name, result, definition, published.get(METRICS, {}))
        self.omitted |= {f"{RUNS}: the names of the directories"} if not has_known_names else set()
        repeat, omitted = published_repeat(source / REPEAT)
        self.files |= {f"{REPEAT}/{name}": content for name, content in repeat.items()}
        self.omitted |= {*(f"{REPEAT}/{line}" for line in omitted), *_omitted_files(source, results)}
        for number, build in enumerate(_revealing_builds(definition), 1):
            self._rename_build(build, f"b{number:011}")
        prices: dict[str, Any] = harmless_part({"prices": stored_prices(definition["name"], source)}).value["prices"]
        return prices

    def _add_run(self, name: str, result: Result, definition: Mapping[str, Any], metrics: Mapping[str, str]) -> None:
        stored = json.loads((result.folder / MANIFEST).read_text(encoding="utf-8-sig"))
        # The copy lacks the logs, with which the runs of earlier releases are checked
        outcome = {**result.outcome, "completeness_checked": True}
        upgraded = {**upgraded_manifest(stored, definition), "outcome": outcome}
        settings = {key: one for key, one in stored.get("settings", {}).items() if key not in _REPEATED}
        # Up to release 0.10.0, only the path of an archive shows NDB's version
        ndb = result.testbed["ndb"].partition(" ")[2]
        upgraded |= {
            "settings": settings,
            "versions": {**(stored.get("versions") or {}), **({"ndb": ndb} if ndb else {})},
        }
        manifest = self._harmless(f"{RUNS}/*/{MANIFEST}", upgraded)
        self.files[f"{RUNS}/{name}/{MANIFEST}"] = _json(manifest)
        if content := _summary_of(result, metrics):
            summary = self._harmless(f"{RUNS}/*/{SUMMARY}", content)
            self.files[f"{RUNS}/{name}/{SUMMARY}"] = bound_summary(summary, manifest["outcome"])

    def _rename_build(self, build: str, new: str) -> None:
        self.omitted.add(f"{DEFINITION}: the ID of build {new}")
        for name in self.files:
            if name.endswith(".json"):
                self.files[name] = self.files[name].replace(f'"{build}"'.encode(), f'"{new}"'.encode())

    def _harmless(self, file: str, document: Mapping[str, Any]) -> Any:
        kept = harmless_part(document, self.placeholders)
        self.omitted |= {f"{file}: {name}" for name in kept.omitted}
        return kept.value


def _summary_of(result: Result, metrics: Mapping[str, str]) -> dict[str, Any]:
    """The content of a valid run's summary, also if it is not stored yet, for the published expressions of metrics."""
    if result.problems:
        return {}
    new, file = result.summary.new_content(result.outcome["operations"]), result.summary.file
    content: dict[str, Any] = json.loads(new or (file.read_bytes() if file.exists() else "{}"))
    if content and result.summary.latencies() is None:  # the run's files have disproved them
        content["parts"].pop("latencies", None)
    if METRICS in content.get("parts", {}):
        counters = result.summary.counters().items()
        content["parts"][METRICS] = [{**one, "sha256": expression_sha256(metrics[name])} for name, one in counters]
    return content


def _revealing_builds(definition: Mapping[str, Any]) -> Iterator[str]:
    """The IDs of the builds with a secret or a private variant. An ID is a digest, which would confirm a guess."""
    for name, build in definition.get("builds", {}).items():
        parts = build.get("parts", {})
        kept = harmless_part({"builds": {name: {"parts": parts}}})
        texts = (leaf for leaf in leaves(parts) if isinstance(leaf, str))
        has_secret = without_secrets(parts) != parts or any(Redactor().text(text) != text for text in texts)
        if has_secret or any("parts.variant." in one for one in kept.omitted):
            yield name


def _json(document: Any) -> bytes:
    return f"{json.dumps(document, indent=4, ensure_ascii=False)}\n".encode()


def _omitted_files(source: Path, results: Sequence[Result]) -> Iterator[str]:
    """The kinds of files that the copy lacks. Their names may be private."""
    if any(file.name not in (MANIFEST, SUMMARY) for result in results for file in result.folder.iterdir()):
        yield f"{RUNS}/*: the logs, the samples and all other files"
    if any(path.is_dir() and not (path / MANIFEST).exists() for path in (source / RUNS).glob("*")):
        yield f"{RUNS}: the runs that have not ended"
    if (source / EARLIER).exists():
        yield f"{EARLIER}: all earlier reports"
    known = {DEFINITION, RUNS, REPEAT, EARLIER, *(file.relative_to(source).parts[0] for file in stored_files(source))}
    if others := sum(path.name not in known for path in source.iterdir()):
        yield f"*: {others} of the files and directories, which are not part of the results"


def _check_same(original: Sequence[Row], copied: Sequence[Row], source: Path) -> None:
    """Raise ExperimentError if an omission has changed a number of a run, or its series."""
    before, after = _measured(original), _measured(copied)
    if before != after:
        runs = abridged([row.run for row, own in zip(original, before, strict=True) if own not in after], _SHOWN_RUNS)
        raise ExperimentError(
            [
                f"Without its private values, {source} gives other numbers or series ({runs}), expected the same:"
                " nothing was published; report this as a bug"
            ]
        )


def _measured(rows: Sequence[Row]) -> list[tuple[Any, ...]]:
    """The number of each row's series, its numbers and its metrics."""
    series = list(dict.fromkeys(row.series() for row in rows))
    numbers = ({name: one for name, one in vars(row).items() if isinstance(one, int | float)} for row in rows)
    return [
        (series.index(row.series()), own, row.result and row.result.metrics)
        for row, own in zip(rows, numbers, strict=True)
    ]
