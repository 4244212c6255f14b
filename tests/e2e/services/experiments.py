"""Experiment files and their results."""

from __future__ import annotations

import csv
from pathlib import Path

from tests.e2e.harness.result import Task
from tests.e2e.harness.site import CHECKOUT, Site

EXPERIMENT = "playbooks/experiment.yml"
ONE_SHORT_RUN = "repetitions: 1\nwarmups: 0\nsettings: {threads: 2, operations: 4, trials: 1}\n"
SHORT_BENCHMARK = ("-e", "benchmark_threads=2 benchmark_operations=4 benchmark_trials=1 benchmark_heap_gib=1")
FEW_FILES = "prepare: {subtree_depth: 0, threads: 2, operations: 4}\n"
SHORT_WRITE = f"operations: [write]\n{ONE_SHORT_RUN}{FEW_FILES}"
LAMBDAFS_ALONE = "systems: lambdafs\nclients: 0\n"
MEASURING = Task("Wait for the leader to finish")


def save_experiment(site: Site, name: str, content: str) -> tuple[str, str]:
    """Save NAME.yml in the checkout; returns the arguments that select it."""
    (site.checkout / f"{name}.yml").write_text(content, encoding="utf-8")
    return "-e", f"experiment_file={name}.yml"


def results(site: Site, name: str) -> Path:
    return site.state / "experiments" / name


def table(site: Site, name: str, file: str = "results.csv") -> list[dict[str, str]]:
    with (results(site, name) / file).open(encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))


def has_figure(site: Site, name: str, figure: str = "figure") -> bool:
    return (results(site, name) / f"{figure}.png").read_bytes().startswith(b"\x89PNG")


def included(size: str) -> list[str]:
    """The names of the collection's experiments for this size."""
    return sorted(path.stem for path in (CHECKOUT / "roles" / "experiment" / "files").glob(f"*-{size}.yml"))
