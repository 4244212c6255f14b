"""Times the drawing and a progress line of `mixed-paper` in CPU seconds, beside release 0.9.0.

Usage: PYTHONPATH=collections python -m bench.results [SAMPLES]   (13500000 in each run, and a hundredth of that)
"""

from __future__ import annotations

import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from rich.console import Console
from rich.table import Table

from tests.repository import ROOT
from tests.unit.raw_results import store_experiment

_RELEASE = "164135a8"
# Calls an action for the experiment in the working directory, as a task does after its last run
_ACTION = """
import json, sys
from importlib import import_module
from unittest.mock import Mock
from ansible.playbook.task import Task

sys.path.insert(0, f"{sys.argv[1]}/collections")
plugins = "ansible_collections.lambdafs.cluster.plugins"
task = Task()
task.args = {"folder": "."}
if sys.argv[2] == "_experiment_progress":
    with open("experiment.json", encoding="utf-8") as file:
        *_, run = import_module(f"{plugins}.module_utils.experiment.plan").all_measurements(json.load(file))
    task.args |= {"run": run, "sizes": [[0, {"client_lambdafs": 0, "client_hopsfs": 0, "namenode_hopsfs": 0}]]}
result = import_module(f"{plugins}.action.{sys.argv[2]}").ActionModule(task, Mock(), None, None, Mock()).run()
sys.exit(result.get("msg"))
"""


def _cpu_seconds(directory: Path, *arguments: str | Path) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([sys.executable, *arguments], cwd=directory, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def _measure(directory: Path, release: Path, samples: int) -> dict[str, tuple[float | None, float]]:
    """The seconds of each step with the release and with this checkout."""
    text = (ROOT / "roles/experiment/files/mixed-paper.yml").read_text(encoding="utf-8")
    store_experiment(directory, text, samples, shares_samples=True)
    runs = len(list(directory.glob("runs/*")))
    reduction = _cpu_seconds(directory, "-c", _ACTION, ROOT, "_experiment_summaries") / runs
    old, new = (
        (
            _cpu_seconds(directory, tree / "scripts/draw.py", ".", "--output", name),
            _cpu_seconds(directory, "-c", _ACTION, tree, "_experiment_progress"),
        )
        for name, tree in (("old", release), ("new", ROOT))
    )
    for name in ("results.csv", "ratios.csv", "latency.csv", "timeline.csv"):
        tables = [(directory / side / name).read_text(encoding="utf-8").splitlines() for side in ("old", "new")]
        if not all(now.startswith(before) for before, now in zip(*tables, strict=True)):  # new columns are last
            sys.exit(f"{name} differs from that of the release")
    shutil.rmtree(directory)
    return {"draw.py": (old[0], new[0]), "progress line": (old[1], new[1]), "summary of a run": (None, reduction)}


def main(samples: int) -> None:
    """Print the table."""
    table = Table("step", "samples of a run", "0.9.0, seconds", "now, seconds", "0.9.0 / now")
    with tempfile.TemporaryDirectory() as temporary:
        (release := Path(temporary, "release")).mkdir()
        archive = subprocess.check_output(
            ["git", "archive", _RELEASE, "collections", "meta", "plugins", "roles", "scripts"], cwd=ROOT
        )
        subprocess.run(["tar", "--extract"], cwd=release, input=archive, check=True)
        for tree in (release, ROOT):
            subprocess.run([sys.executable, "-m", "compileall", "-q", tree / "plugins"], check=True)
        for size in (samples // 100, samples):
            for step, (old, new) in _measure(Path(temporary, "mixed-paper"), release, size).items():
                table.add_row(
                    step, f"{size:,}", f"{old:.1f}" if old else "-", f"{new:.1f}", f"{old / new:.1f}" if old else "-"
                )
    Console().print(table)


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 13_500_000)
