"""The row of docs/new_benchmark.md is all that an experiment needs to plan and report a new operation."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.repository import ROOT

# Runs in a new process, because the tables that derive from BENCHMARKS are computed on import
PROGRAM = """
import json
import sys
from pathlib import Path

import pytest
from {package}.benchmark.plan import _SCALING, _THROUGHPUT, _write, BENCHMARKS, Benchmark

BENCHMARKS.update({{{row}}})

from {package}.experiment.capacity import peak_inodes
from {package}.experiment.report_files import draw_report
from {package}.experiment.plan import plan_of
from tests.unit.stored_experiments import measure, without_figures

for operation in ("write", "symlink"):
    directory = measure(Path(sys.argv[1], operation), f"clients: 1\\noperations: {{operation}}")
    definition = json.loads((directory / "experiment.json").read_text(encoding="utf-8"))
    print(peak_inodes(definition, plan_of(definition, [])))
without_figures(pytest.MonkeyPatch())
draw_report([directory], directory).write()
"""


@pytest.mark.slow
def test_one_row_reaches_the_capacity_check_and_the_table_of_ratios(tmp_path: Path) -> None:
    (row,) = re.findall(r'"symlink": Benchmark.*', (ROOT / "docs/new_benchmark.md").read_text(encoding="utf-8"))
    program = PROGRAM.format(package="ansible_collections.lambdafs.cluster.plugins.module_utils", row=row)
    environment = os.environ | {"PYTHONPATH": f"{ROOT}:{ROOT / 'collections'}"}
    ended = subprocess.run(
        [sys.executable, "-c", program, tmp_path], capture_output=True, text=True, check=False, env=environment
    )
    assert ended.returncode == 0, ended.stderr
    of_write, of_symlink = map(int, ended.stdout.split())
    assert of_symlink == of_write > 0
    assert "create link" in (tmp_path / "symlink/ratios.txt").read_text(encoding="utf-8")
