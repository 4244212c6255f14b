"""Measures what an experiment costs the control node, beside the commit BASE (by default release 0.10.0).

It uses the deployment of the lab whose environment is set; `bench/run.sh --experiment` creates one first.
Usage: python -m bench.experiment
"""

from __future__ import annotations

import json
import os
import resource
import subprocess
import sys
import tempfile
import time
from bisect import bisect
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from statistics import mean
from typing import NamedTuple

import psutil
from rich.console import Console
from rich.table import Table

from tests.e2e.harness.releases import LAST, extract_release, release_environment
from tests.repository import ROOT

_SMALL = """\
systems: [lambdafs, hopsfs]
clients: 0
repetitions: 1
settings: {threads: 2, operations: 20, trials: 1, warmup_trials: 0}
prepare: {subtree_depth: 1, subtree_width: 2, threads: 1, operations: 8}
"""
_SWEEP = f"{_SMALL}warmups: 0\naxis: {{serverless.http.batch-size: [4, 8]}}\noperations: [reads_v2]\n"
# The NameNodes restart before the warm-up of an operation, and not between that and its measurement
_FURTHER = f"{_SMALL}warmups: 1\noperations: [reads_v2, stat]\n"
_SHOWN_LINES = 40


class Cost(NamedTuple):
    """The elapsed time, and what the control node has done in it."""

    seconds: float
    cpu_seconds: float
    tasks: float


@dataclass(frozen=True)
class Timeline:
    """An experiment's `total` cost, its results, and the time and the CPU seconds at the start of each task."""

    total: Cost
    folder: Path
    starts: list[tuple[float, float]]

    def further_runs(self) -> dict[str, Cost]:
        """The mean cost from one run's manifest to the next, for each system with and without a restart."""
        found: dict[str, list[Cost]] = {}
        for first, second in pairwise(sorted(self.folder.glob("runs/*/manifest.json"))):
            before, after = (json.loads(file.read_bytes())["labels"] for file in (first, second))
            if before["system"] == after["system"] and before["benchmark"] in ("reads_v2", "stat"):
                restart = "without" if before["benchmark"] == after["benchmark"] else "with"
                found.setdefault(f"further run of {after['system']}, {restart} a restart", []).append(
                    self._between(first.stat().st_mtime, second.stat().st_mtime)
                )
        return {name: Cost(*map(mean, zip(*costs, strict=True))) for name, costs in found.items()}

    def _between(self, start: float, end: float) -> Cost:
        first, last = (bisect(self.starts, (moment,)) for moment in (start, end))
        return Cost(end - start, self.starts[last][1] - self.starts[first][1], last - first)


def _cpu_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def _run(checkout: Path, inherited: Mapping[str, str], text: str, directory: Path) -> Timeline:
    """Run an experiment. Its CPU time includes the processes that Ansible starts, and nothing on the VMs."""
    directory.mkdir()
    (file := directory / "bench.yml").write_text(text, encoding="utf-8")
    given = {"experiment_file": str(file), "experiment_dir": str(directory)}
    environment = dict(inherited) | {
        "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
        "ANSIBLE_INVENTORY": str(checkout / "inventory/lab"),
        "ANSIBLE_STDOUT_CALLBACK": "default",  # prints every task
        "LAMBDAFS_LAB_CHARTS": str(checkout / "lab/charts"),
        "PYTHONDONTWRITEBYTECODE": "",
        "PYTHONUNBUFFERED": "1",
    }
    command = ["ansible-playbook", "playbooks/experiment.yml", "-e", json.dumps(given)]
    began, used, starts, lines = time.time(), _cpu_of_children(), [], []
    streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with psutil.Popen(command, cwd=checkout, env=environment, text=True, **streams) as process:
        for line in process.stdout:
            lines.append(line)
            if line.startswith("TASK ["):
                starts.append((time.time(), sum(process.cpu_times()[:4])))
    if process.returncode or any("Retry the benchmark" in line for line in lines):
        sys.exit(f"{''.join(lines[-_SHOWN_LINES:])}bench: a run of {checkout} failed, expected none to: see above")
    return Timeline(Cost(time.time() - began, _cpu_of_children() - used, len(starts)), directory / "bench", starts)


def _measure(checkout: Path, environment: Mapping[str, str], directory: Path) -> dict[str, Cost]:
    """The first experiment also fills the caches of Python and of the accelerator."""
    directory.mkdir()
    further = _run(checkout, environment, _FURTHER, directory / "further").further_runs()
    return {"sweep of three runs": _run(checkout, environment, _SWEEP, directory / "sweep").total, **further}


def main() -> None:
    """Print the table."""
    if "LAMBDAFS_LAB_STATE" not in os.environ:
        sys.exit("bench: found no lab's environment, expected a deployment in one: run bench/run.sh --experiment")
    commit = os.environ.get("BASE") or LAST
    with tempfile.TemporaryDirectory() as temporary:
        base = extract_release(commit, Path(temporary, "checkout"))
        old = _measure(base, release_environment(base, os.environ), Path(temporary, "base"))
        new = _measure(ROOT, os.environ, Path(temporary, "now"))
    columns = ("", "checkout", "seconds", "CPU seconds", "tasks", f"CPU / {commit}")
    table = Table(*columns, title="An experiment on the control node", title_justify="left")
    for name, reference in old.items():
        for checkout, cost in ((commit, reference), ("this", new[name])):
            ratio = f"{cost.cpu_seconds / reference.cpu_seconds:.2f}"
            table.add_row(name, checkout, f"{cost.seconds:.1f}", f"{cost.cpu_seconds:.1f}", f"{cost.tasks:.0f}", ratio)
    Console(width=140).print(table)


if __name__ == "__main__":
    main()
