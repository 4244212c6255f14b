"""In a job of AWX, results are copied to the driver."""

from __future__ import annotations

import json

import pytest

from tests.unit.static_hosts import play, write_inventory

PLAYBOOK = """
- hosts: "{{ 'localhost' if _benchmark_keeper is defined else 'driver' }}"
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: lambdafs.cluster.benchmark, tasks_from: keep.yml}
"""


@pytest.mark.parametrize(
    ("given", "source", "kept"),
    [
        ("__benchmark_results", "state/lambdafs/benchmarks/run", "benchmarks/run"),
        ("_benchmark_to_keep", "elsewhere/clients", "elsewhere/clients"),
    ],
)
def test_the_results_outlive_the_job(tmp_path, given, source, kept):
    (tmp_path / source / "output").mkdir(parents=True)
    (tmp_path / source / "output" / "result.txt").write_text("1000 ops/s", encoding="ascii")
    (tmp_path / "keep.yml").write_text(PLAYBOOK, encoding="ascii")
    inventory = write_inventory(tmp_path, {"driver_lambdafs": ["driver"]})
    variables = {given: str(tmp_path / source), "__benchmark_kept_dir": str(tmp_path / "home"), "awx_job_id": 7}
    variables |= {"_benchmark_keeper": "driver"} if given == "_benchmark_to_keep" else {}
    code, output = play(tmp_path / "keep.yml", inventory, "-e", json.dumps(variables))
    assert code == 0, output
    assert f"driver:{tmp_path / 'home' / kept}" in output, output
    assert (tmp_path / "home" / kept / "output" / "result.txt").read_text(encoding="ascii") == "1000 ops/s"
