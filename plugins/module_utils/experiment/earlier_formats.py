# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads results as earlier releases stored them. The rest of the package sees today's format."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import count
from pathlib import Path
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ..benchmark.completeness import completeness_problems, workload_seconds
from ..benchmark.config import HOPSFS, LAMBDAFS
from ..benchmark.cpu_use import SATURATED_PERCENT
from ..benchmark.logs import DEFAULT_MAX_FAILED_PERCENT, check_logs
from ..benchmark.output import Trial
from ..common.redaction import Redactor
from ..openwhisk.placement import MAX_CONCURRENCY
from .axis import CONCURRENCY, HOPSFS_CACHE, NAMENODE_MEMORY, SCHEDULER
from .directory import EARLIER, LATENCY_TABLE, TABLE, stored_rows
from .file import PLATFORMS, SEED
from .tuning import TUNING, tuning_label

# The build of a run from before release 0.3.0
UNKNOWN = "unknown"
_CHECKSUM_LENGTH = 12
# In release 0.6.0, the default concurrency followed the size of a NameNode, and so changed along these axes
_SIZE_AXES = ("eks_openwhisk_namenode_millicpus", NAMENODE_MEMORY)
# Release 0.6.0 sampled at most this many VMs of a tier, in whole seconds that also covered the pauses between trials
_STORED_VMS, _STORED_MIN_TRIAL_SECONDS = 3, 10
# The columns that identify a run in latency.csv, as far as its release had them
_RUN_COLUMNS = (
    *("experiment", "system", "clients", "namenodes", "repetition"),
    *("axis_value", "build", "settings", "testbed"),
)


def has_earlier_format(definition: Mapping[str, Any]) -> bool:
    """Whether a stored definition is from release 0.1.0, in which the system `hopsfs` had its cache on."""
    return bool(definition) and "format" not in definition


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


def upgraded_definition(definition: Mapping[str, Any], measured: Iterable[str | None]) -> dict[str, Any]:
    """The definition with today's names for its systems, given the system of each upgraded manifest."""
    if not has_earlier_format(definition) or HOPSFS not in definition["systems"]:
        return dict(definition)
    names = set(measured)
    hopsfs = [system for system in (HOPSFS, HOPSFS_CACHE) if system in names] or [HOPSFS_CACHE]
    return {**definition, "systems": [*(system for system in definition["systems"] if system != HOPSFS), *hopsfs]}


def planned_labels(labels: Mapping[str, Any], definition: Mapping[str, Any]) -> Mapping[str, Any]:
    """A run's labels as a definition plans them. One up to release 0.6.0 has no tuning, so its runs count with any."""
    return labels if TUNING in definition["deployment"] else {**labels, TUNING: {}}


def upgraded_manifest(manifest: Mapping[str, Any], definition: Mapping[str, Any]) -> Mapping[str, Any]:
    """A run's manifest with today's labels, given the stored definition of its experiment."""
    manifest = _with_mode(_relabelled(manifest) if has_earlier_format(definition) else manifest)
    return _with_tuning(manifest, next(iter(definition.get("axis") or {}), ""))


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


def stored_tuning(manifest: Mapping[str, Any], platform: str, axis: str) -> dict[str, str]:
    """The label for a run that was stored without it. Its manifest has the settings that the user had changed."""
    values = dict(manifest.get("settings", {}))
    concurrency = manifest.get("experiment", {}).get("namenode_concurrency")
    if concurrency and (axis not in _SIZE_AXES or concurrency > MAX_CONCURRENCY):
        values[CONCURRENCY] = concurrency
    return tuning_label(values, platform, axis)


def unlabeled_build(manifest: Mapping[str, Any]) -> str:
    """The ID for the build of a run without that label, which recorded at most the checksum of Hadoop's archive."""
    checksum = manifest.get("versions", {}).get("hadoop_archive_checksum", "").rpartition(":")[2]
    return f"{UNKNOWN}-{checksum[:_CHECKSUM_LENGTH]}" if checksum else UNKNOWN


def upgraded_outcome(folder: Path, manifest: Mapping[str, Any], operations: Mapping[str, int] | None) -> dict[str, Any]:
    """A run's outcome, with the checks and values that the release which stored it did not have.

    Args:
        operations: the counts in its summary. A run that has one has passed the checks, and needs no logs.
    """
    outcome = dict(manifest["outcome"])
    problems = list(outcome.get("problems") or [])
    if operations is not None:
        outcome.setdefault("operations", operations)
    elif "operations" not in outcome:
        logs = check_logs(folder, int(manifest.get("plan", {}).get("warmup_trials", 0)), DEFAULT_MAX_FAILED_PERCENT)
        outcome["operations"] = logs["operations"]
        problems += logs["problems"]
    if not outcome.get("completeness_checked"):
        problems += completeness_problems(folder, manifest) if operations is None else []
        if seconds := workload_seconds(manifest):
            outcome["live_namenodes"] = outcome.get("live_namenodes", [])[: math.ceil(seconds)]
            outcome["kills"] = [kill for kill in outcome.get("kills", []) if kill["second"] < seconds]
    return _peak(outcome) | outcome | {"problems": problems}


def _peak(outcome: Mapping[str, Any]) -> dict[str, Any]:
    """Runs up to release 0.6.0 recorded only each second's total of NameNodes."""
    peak = outcome.get("peak_namenodes", max(filter(None, outcome.get("live_namenodes", [])), default=None))
    deployments = outcome.get("properties", {}).get("serverless.deployments.max")
    # The znode of a dead NameNode counts for a while beside that of its replacement
    has_deaths = outcome.get("evictions") != 0 or any(kill["confirmed"] for kill in outcome.get("kills", []))
    has_more = peak and deployments and peak > int(deployments) and not has_deaths
    return {"peak_namenodes": peak, "scaled_out": True if has_more else None}


def stored_cpu_percent(manifest: Mapping[str, Any], trials: Sequence[Trial]) -> Mapping[str, int]:
    """A run's `cpu_percent`. Of a run of release 0.6.0, only the values that its coarser samples support."""
    percents: Mapping[str, int] = manifest.get("cpu_percent", {})
    if "cpu_sampled_seconds" in manifest:
        return percents
    if min(trial.seconds or 0 for trial in trials) < _STORED_MIN_TRIAL_SECONDS:
        return {}
    groups = {"namenodes": "namenode_hopsfs", "ndb": "ndb_datanode", "zookeeper": "zookeeper"}
    sizes = {tier: manifest.get("tiers", {}).get(group, {}).get("count", 0) for tier, group in groups.items()}
    sizes["clients"] = manifest["labels"]["clients"] + 1
    return {
        tier: percent
        for tier, percent in percents.items()
        if (sizes[tier] <= _STORED_VMS or percent >= SATURATED_PERCENT)
        and (tier, manifest["labels"]["system"]) != ("namenodes", LAMBDAFS)
    }


def reported_prices(report: Mapping[str, Any], experiment: Mapping[str, Any]) -> Any:
    """The prices of an experiment in a report's manifest. Up to release 0.8.0, all of them had the same."""
    return experiment.get("prices", report.get("prices"))


def reported_samples(directory: Path) -> Counter[str]:
    """The most latency samples that a report of an experiment counted for each run, by the run's name."""
    found: Counter[str] = Counter()
    for table in (directory / TABLE, *directory.glob(f"{EARLIER}/*/{TABLE}")):
        found |= _samples_in(table)
    return found


def _samples_in(table: Path) -> Counter[str]:
    """The samples in the latency.csv beside a table, for each run that its columns identify."""
    runs = [row for row in stored_rows(table) if row.get("operation") == "random_workload" and "run" in row]
    if not runs or not (lines := stored_rows(table.with_name(LATENCY_TABLE))):
        return Counter()
    columns = [column for column in _RUN_COLUMNS if column in runs[0] and column in lines[0]]

    def key(row: Mapping[str, str]) -> tuple[str, ...]:
        return tuple(row[column] for column in columns)

    samples: Counter[tuple[str, ...]] = Counter()
    for line in lines:
        if line.get("count", "").isdecimal():
            samples[key(line)] += int(line["count"])
    sharing = Counter(map(key, runs))
    return Counter({row["run"]: samples[key(row)] for row in runs if sharing[key(row)] == 1})
