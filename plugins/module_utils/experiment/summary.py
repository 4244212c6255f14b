# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reduces the logs and latency samples of a run to summary.json, which is all that a report needs of them.

A summary has three parts: the trials, and for the Spotify workload the load of each second and the latency histograms.
A run whose experiment has metrics gets a fourth, with the counters of the NameNodes' logs.
A part is reduced once, and only from files that are proven complete. Its reader returns None until then.
"""

from __future__ import annotations

import hashlib
import json
import math
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import asdict, astuple
from pathlib import Path
from typing import Any

from ..benchmark.collected import COLLECTED, SAMPLES, IncompleteError, check_files
from ..benchmark.completeness import has_workload_end
from ..benchmark.logs import LEADER_LOG, log_files, measured_trials
from ..benchmark.output import Trial
from ..benchmark.rate_limiter import Load, load_of_run
from ..common.advice import abridged, file_advice
from .counters import expression_sha256, reduce_counters
from .directory import MANIFEST
from .file import ExperimentError
from .samples import Samples, check_samples, least_samples, read_samples

SUMMARY = "summary.json"
_FORMAT = 1
# The number of samples that were proven complete. Summaries of release 0.10.0 lack this part
_PROVEN = "sample_count"
_SHOWN_FILES = 3


class Summary:
    """The parts that a run's summary.json has. The others are reduced when they are first used."""

    def __init__(
        self,
        folder: Path,
        manifest: Mapping[str, Any],
        expressions: Mapping[str, str],
        reported: Callable[[], Mapping[str, int]],
    ) -> None:
        """Read the file, if the run has one.

        Args:
            expressions: the regular expression of each metric.
            reported: returns the `reported_samples` of its experiment.

        Raises:
            ExperimentError: it is damaged, or belongs to another run.
        """
        self.file = folder / SUMMARY
        self._folder, self._manifest = folder, manifest
        self._plan, labels = manifest.get("plan") or {}, manifest["labels"]
        self._is_workload = labels.get("benchmark") == "random_workload" and bool(labels.get("repetition"))
        self._stored = _read(self.file, _checksum(manifest["outcome"]))
        self._parts: dict[str, Any] = dict(self._stored.get("parts", {}))
        self._gaps: dict[str, str] = {}
        self._has_unproven_latencies = "latencies" in self._parts and _PROVEN not in self._parts
        self._expressions, self._reported = expressions, reported
        self._counters = {one["sha256"]: one for one in self._parts.get("metrics", [])}

    @property
    def operations(self) -> Mapping[str, int] | None:
        """The counts of a run that was valid when its file was written; None without that file."""
        return self._stored.get("operations")

    def trials(self) -> list[Trial] | None:
        """The measured trials."""
        part = self._part("trials", self._reduce_trials)
        return None if part is None else [Trial(**trial) for trial in part]

    def load(self) -> list[Load] | None:
        """The load of all VMs in each second."""
        part = self._part("load", self._reduce_load) if self._is_workload else []
        return None if part is None else [Load(*second) for second in part]

    def latencies(self) -> dict[str, Counter[int]] | None:
        """For each operation, how often each latency in milliseconds occurred."""
        if self._has_unproven_latencies:
            self._check_unproven_latencies()
        part = self._part("latencies", self._reduce_latencies) if self._is_workload else {}
        return None if part is None else {name: Counter(dict(counts)) for name, counts in part.items()}

    def counters(self) -> dict[str, Mapping[str, Any]]:
        """For each metric, what `reduce_counters` returns."""
        checksums = {name: expression_sha256(expression) for name, expression in self._expressions.items()}
        if new := sorted({self._expressions[name] for name, own in checksums.items() if own not in self._counters}):
            reduced = reduce_counters(self._folder, self._manifest, new)
            self._counters |= {one["sha256"]: one for one in reduced}
            # Missing logs may return. The counters of earlier expressions stay, because their logs may not
            if lasting := [one for one in reduced if "missing" not in one["gaps"]]:
                self._parts["metrics"] = [*self._parts.get("metrics", []), *lasting]
        return {name: self._counters[own] for name, own in checksums.items()}

    def missing(self) -> list[str]:
        """Reduce all parts, and return why some cannot be."""
        for read in (self.trials, self.load, self.latencies):
            read()
        return sorted(set(self._gaps.values()))

    def new_content(self, operations: Mapping[str, int]) -> bytes | None:
        """The content of the file for a valid run with these counts; None if no part is new."""
        self.missing()
        if self._manifest["labels"].get("repetition"):
            self.counters()
        if self._parts == self._stored.get("parts", {}):
            return None
        content = {"format": _FORMAT, "operations": operations, "parts": dict(sorted(self._parts.items()))}
        return bound_summary(content, self._manifest["outcome"])

    def _part(self, name: str, reduce: Callable[[], Any]) -> Any:
        if name not in self._parts and name not in self._gaps:
            try:
                self._parts[name] = reduce()
            except IncompleteError as error:
                self._gaps[name] = str(error)
            except OSError as error:
                self._gaps[name] = f"{Path(error.filename or self._folder).name} cannot be read ({error.strerror})"
        return None if name in self._gaps else self._parts[name]

    def _check_leader_log(self) -> None:
        if not (file := self._folder / LEADER_LOG).exists():
            raise IncompleteError(f"{LEADER_LOG} is missing")
        if COLLECTED in self._manifest:
            check_files([file], self._manifest[COLLECTED]["logs_sha256"][:1], "logs")

    def _reduce_trials(self) -> list[dict[str, Any]]:
        self._check_leader_log()
        trials = measured_trials(self._folder, int(self._plan.get("warmup_trials", 0)))
        printed = self._manifest["outcome"].get("throughput") or []
        same = sum(
            math.isclose(trial.throughput, number, rel_tol=1e-3, abs_tol=0.01)
            for trial, number in zip(trials, printed, strict=False)
        )
        if self._plan.get("done") and (not trials or same < len(printed)):
            raise IncompleteError(f"{LEADER_LOG} lacks the results of this run")
        return [asdict(trial) for trial in trials]

    def _reduce_load(self) -> list[tuple[float, ...]]:
        if self._plan.get("done"):
            self._check_leader_log()
            files, vms = log_files(self._folder), self._plan.get("followers", 0) + 1
            if len(files) != vms:
                raise IncompleteError(f"it has the logs of {len(files)} VMs instead of {vms}")
            if cut := [file.name for file in files if not has_workload_end(file)]:
                raise IncompleteError(f"the end of the workload is missing from {abridged(cut, _SHOWN_FILES)}")
        if COLLECTED in self._manifest:
            check_files(log_files(self._folder), self._manifest[COLLECTED]["logs_sha256"], "logs")
        return [astuple(second) for second in load_of_run(self._folder)]

    def _reduce_latencies(self) -> dict[str, list[tuple[int, int]]]:
        return self._proven(read_samples(self._folder))

    def _proven(self, samples: Samples) -> dict[str, list[tuple[int, int]]]:
        check_samples(self._folder, self._manifest, samples)
        reported = 0 if COLLECTED in self._manifest else self._reported().get(self._folder.name, 0)
        if samples.total < reported:
            raise IncompleteError(f"{SAMPLES} has {samples.total:,} of the {reported:,} samples that a table counted")
        self._parts[_PROVEN] = samples.total
        return {name: sorted(counts.items()) for name, counts in samples.histograms.items()}

    def _check_unproven_latencies(self) -> None:
        """Release 0.10.0 reduced whatever samples it found. Replace its part if the run has more, or else reject it."""
        self._has_unproven_latencies = False
        stored = sum(times for counts in self._parts["latencies"].values() for _latency, times in counts)
        found = 0
        try:
            found = (samples := read_samples(self._folder)).total
            latencies = self._proven(samples)
        except (IncompleteError, OSError):
            if stored < max(found, least_samples(self._folder, self._manifest, self.operations or {})):
                self._gaps["latencies"] = f"{SUMMARY} has only a part of the samples, and {SAMPLES} is incomplete"
        else:
            if found > stored:
                self._parts["latencies"] = latencies


def bound_summary(content: Mapping[str, Any], outcome: Mapping[str, Any]) -> bytes:
    """The file with this content, and with checksums that match it and the outcome in its run's manifest."""
    own = {key: value for key, value in content.items() if key != "checksum"} | {"outcome_checksum": _checksum(outcome)}
    return f"{json.dumps({**own, 'checksum': _checksum(own)})}\n".encode()


def _checksum(value: Any) -> str:
    """The same for any layout and line ending of a JSON file."""
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()


def _read(file: Path, outcome_checksum: str) -> dict[str, Any]:
    advice = "restore it, or move it away to reduce the run's logs and samples again"
    try:
        found = json.loads(file.read_text(encoding="utf-8-sig"))
    except FileNotFoundError:
        return {}
    except OSError as error:
        raise ExperimentError(
            [f"{file} cannot be read ({error.strerror}), expected a summary: {file_advice(error, advice)}"]
        ) from error
    except ValueError:
        found = None
    if not isinstance(found, dict) or found.pop("checksum", None) != _checksum(found):
        raise ExperimentError([f"{file} is damaged, expected the summary of its run: {advice}"])
    if found["format"] != _FORMAT:
        raise ExperimentError([f"{file} has format {found['format']}, expected {_FORMAT}: update the collection"])
    if found["outcome_checksum"] != outcome_checksum:
        problem = f"{file} is of another outcome than the {MANIFEST} beside it, expected both of one run"
        raise ExperimentError([f"{problem}: restore both, or move the run's directory away"])
    return found
