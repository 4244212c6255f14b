# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads an experiment's directory: one subdirectory per run, with the manifest that the role `benchmark` writes.

A manifest is written atomically when a run has ended, so an interrupted run has none and is ignored.
"""

from __future__ import annotations

import json
import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from itertools import count
from pathlib import Path
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.lambdafs.cluster.plugins.module_utils._advice import file_advice
from ansible_collections.lambdafs.cluster.plugins.module_utils._redaction import Redactor
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark._completeness import (
    completeness_problems,
    workload_seconds,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.config import HOPSFS, LAMBDAFS
from ansible_collections.lambdafs.cluster.plugins.module_utils.benchmark.logs import (
    DEFAULT_MAX_FAILED_PERCENT,
    check_logs,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import file as experiment_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._axis import HOPSFS_CACHE, SCHEDULER
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment._tuning import TUNING, stored_tuning
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import PLATFORMS, ExperimentError

RUNS = "runs"
DEFINITION = "experiment.json"
# It has a numbered directory for each report that a later one could not contain
EARLIER = "earlier"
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
)
SEED = experiment_file.SEED


@dataclass(frozen=True)
class Result:
    """A run that has ended.

    Attributes:
        folder: the directory with the run's files.
        manifest: of its manifest, the keys that are `NEEDED`.
    """

    folder: Path
    manifest: Mapping[str, Any]

    @property
    def key(self) -> str:
        """The key that identifies the run, see `key_of`."""
        return key_of(self.manifest.get("labels") or {})

    @cached_property
    def outcome(self) -> Mapping[str, Any]:
        """The manifest's outcome, with the checks that the release which stored it did not make."""
        outcome = dict(self.manifest.get("outcome") or {})
        problems = list(outcome.get("problems") or [])
        if "operations" not in outcome:
            logs = check_logs(self.folder, self.warmup_trials, DEFAULT_MAX_FAILED_PERCENT)
            outcome["operations"] = logs["operations"]
            problems += logs["problems"]
        if not outcome.get("completeness_checked"):
            problems += completeness_problems(self.folder, self.manifest)
            if seconds := workload_seconds(self.manifest):
                outcome["live_namenodes"] = outcome.get("live_namenodes", [])[: math.ceil(seconds)]
                outcome["kills"] = [kill for kill in outcome.get("kills", []) if kill["second"] < seconds]
        return outcome | {"problems": problems}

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


def _stored_definition(folder: Path) -> Mapping[str, Any]:
    """Without a readable one, that of a new experiment; read_definition reports what is wrong."""
    try:
        return dict(json.loads((folder / DEFINITION).read_text(encoding="utf-8-sig")))
    except (OSError, ValueError, TypeError):
        return {"format": experiment_file.FORMAT}


def has_earlier_format(folder: Path) -> bool:
    """Whether the experiment was run by a version in which the system `hopsfs` had its cache on."""
    return "format" not in _stored_definition(folder)


def has_earlier_mix(stored: Mapping[str, Any], definition: Mapping[str, Any]) -> bool:
    """Whether the stored results are from before the experiment adopted the paper's mix, or the paper's bursts."""
    before, now = (one.get("operations", {}).get("random_workload") for one in (stored, definition))
    if not (before and now and "paper_figure" in definition):
        return False
    has_other_mix = "paper_figure" not in stored and before["workload_percentages"] != now["workload_percentages"]
    return has_other_mix or SEED not in before.get("workload_extra", {})


def earlier_folder(folder: Path) -> Path:
    """An unused directory for an experiment's earlier results."""
    names = (f"{folder.name}-earlier{f'-{number}' if number > 1 else ''}" for number in count(1))
    return next(path for path in map(folder.with_name, names) if not path.exists())


def _relabelled(manifest: Mapping[str, Any]) -> Mapping[str, Any]:
    """A manifest of the earlier format, with `hopsfs_cache` for `hopsfs` unless the user had disabled the cache."""
    labels = manifest.get("labels") or {}
    properties = manifest.get("settings", {}).get("driver_vm_properties", {}).get("hdfs_site") or {}
    if labels.get("system") != HOPSFS or str(properties.get("metadatacache.enabled")).lower() == "false":
        return manifest
    return {**manifest, "labels": {**labels, "system": HOPSFS_CACHE}}


def _with_mode(manifest: Mapping[str, Any]) -> Mapping[str, Any]:
    """Label a run without OpenWhisk's scheduler. Before 0.5.0, it was the default, and only the settings show it."""
    labels, settings = manifest.get("labels") or {}, manifest.get("settings", {})
    chart = (settings.get("eks_openwhisk_values") or {}).get("scheduler") or {}
    enabled = chart.get("enabled", settings.get("eks_openwhisk_scheduler", True))
    is_current = (manifest.get("outcome") or {}).get("completeness_checked")
    if is_current or labels.get("system") != LAMBDAFS or boolean(enabled, strict=False):
        return manifest
    return {**manifest, "labels": {**labels, SCHEDULER: False}}


def _with_tuning(manifest: Mapping[str, Any], axis: str) -> Mapping[str, Any]:
    """Label a run of a release up to 0.6.0 with its settings. Up to 0.8.0, labels had the passwords in Java options."""
    labels = manifest.get("labels") or {}
    if labels.get("system") not in PLATFORMS:
        return manifest
    tuning = labels[TUNING] if TUNING in labels else stored_tuning(manifest, PLATFORMS[labels["system"]], axis)
    return {**manifest, "labels": {**labels, TUNING: Redactor().values(tuning)}}


def is_kept_report(folder: Path) -> bool:
    """Whether it is an earlier report of an experiment, whose runs are in that experiment's directory."""
    return folder.parent.name == EARLIER and not (folder / RUNS).exists()


def read_results(folder: Path) -> list[Result]:
    """All runs of an experiment that have ended, in the order of time.

    Raises:
        ExperimentError: the result of one cannot be read.
    """
    found = []
    earlier = has_earlier_format(folder)
    axis = next(iter(_stored_definition(folder).get("axis") or {}), "")
    runs = (folder.parent.parent if is_kept_report(folder) else folder) / RUNS
    for file in sorted(runs.glob("*/manifest.json")):
        try:
            manifest = json.loads(file.read_text(encoding="utf-8"))
        except ValueError:
            continue  # no manifest of ours: the run is repeated
        except OSError as error:
            advice = file_advice(error, "remove it to repeat the run")
            raise ExperimentError([f"{file} cannot be read ({error.strerror}), expected a result: {advice}"]) from error
        if isinstance(manifest, Mapping):
            manifest = _with_mode(_relabelled(manifest) if earlier else manifest)
            manifest = _with_tuning(manifest, axis)
            found.append(Result(file.parent, {key: manifest[key] for key in NEEDED if key in manifest}))
    return found


def successes(results: Iterable[Result]) -> dict[str, Result]:
    """The runs that have a result by their keys; of several the latest."""
    return {result.key: result for result in results if not result.problems}
