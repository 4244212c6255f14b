"""Results directories as experiments leave them, run after run."""

from __future__ import annotations

import csv
import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment import report_files
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.builds import register_builds
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import key_of, read_results

from tests.unit.plugins.module_utils.experiment.test_report import DEPLOYMENT, LOG


def builds(label: str) -> dict[str, Any]:
    """The deployed builds. That of λFS differs for each label."""
    return {"lambdafs": {"hadoop": label}, "hopsfs": {"hadoop": ""}}


def measure(directory: Path, text: str, build: str = "", **outcome: Any) -> Path:
    """Save the definition, and add each run that has no result. The nth run has 100 + n operations a second."""
    file = directory / "experiment.json"
    known = json.loads(file.read_text(encoding="utf-8"))["builds"] if file.exists() else {}
    definition = {**read_experiment(text.encode(), f"{directory.name}.yml"), "deployment": DEPLOYMENT}
    definition |= register_builds(known, builds(build), build)
    directory.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps(definition), encoding="utf-8")
    done = [result.key for result in read_results(directory)]
    left = [run for run in all_measurements(definition) if key_of(run["labels"]) not in done]
    for number, run in enumerate(left, len(done)):
        own = directory / "runs" / f"run-{number:03}"
        own.mkdir(parents=True)
        manifest = {"labels": run["labels"], "outcome": {"phase": "ended", "problems": [], **outcome}}
        (own / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
        (own / "leader.log").write_text(LOG.format(throughput=100 + number), encoding="utf-8")
    return directory


def column(directory: Path, name: str) -> list[str]:
    """A column of results.csv."""
    with (directory / "results.csv").open(encoding="utf-8", newline="") as lines:
        return [row[name] for row in csv.DictReader(lines)]


def without_figures(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let reports have only their tables."""
    monkeypatch.setattr(report_files, "_figures", lambda _workloads, _rows: {})
