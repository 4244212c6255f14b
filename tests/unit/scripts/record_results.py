"""Records in released/ what each release stores for an experiment: `python tests/unit/scripts/record_results.py`.

The release's own code, from Git, plans the runs and writes the definition, the manifests' frame and the report. What
its roles and its leader program pass to that code is listed here, by the release that added it. The last release
also draws the results of all, for `drawn_by_0.10.0.json`.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
from importlib import import_module
from pathlib import Path
from typing import Any
from unittest.mock import Mock

# By minor version
COMMITS = {
    1: "991f2bbe",
    2: "53cfbba1",
    3: "d2420cae",
    4: "950276c2",
    5: "11e569bb",
    6: "755fcead",
    7: "8ae656e6",
    8: "1500f285",
    9: "164135a8",
    10: "c6f01049",
}
FILE = "clients: 0\nrepetitions: 1\nwarmups: 0\noperations: {write: , random_workload: {workload_duration_ms: 2000}}\n"
PRICES = {"instances": {"r5.4xlarge": 2}, "eks_cluster": 0.5}
PROPERTIES = {"serverless.deployments.max": "20", "num.write-only.deployments": "2"}
DEPLOYMENT = {
    1: {"namenodes": 20, "zookeeper": "3 r5.4xlarge", "ndb_datanode": "4 r5.4xlarge", "invoker": "8 r5.4xlarge"}
    | {"hopsfs_namenode": "r5.4xlarge", "clients": "r5.4xlarge, r5.4xlarge"},
    2: {"namenode_size": {"memory_mb": 20000, "millicpus": 3000}, "random_http_percent": 0.01}
    | {"straggler_mitigation": False, "hopsfs_handlers": 200},
    5: {"scheduler": False},
}
OUTCOME = {
    1: {"phase": "ended", "problems": [], "exit_code": 0, "ended_by_force": False, "throughput": []}
    | {"latency_ms": {"count": 100, "mean": 3.0, "p50": 3.0, "p95": 5.0, "p99": 9.0}},
    2: {"properties": PROPERTIES, "live_namenodes": [20, 21], "kills": [], "operations": {}},
    5: {"completeness_checked": True},
    6: {"measured": [1.0, 3.0], "cold_starts": 1, "evictions": 0},
    7: {"latency_counts": {"3.0": 100}, "periods": [[1.0, 3.0]], "peak_namenodes": 21, "scaled_out": True},
}
CONDITIONS = {
    3: {"namespace_inodes": 340, "instance_types": {"r5.4xlarge": {"vcpus": 16, "memory_mib": 131072}}},
    6: {"namenode_concurrency": 4},
    8: {"namenode_limits": [2] * 20},
}
FACTS = {
    1: {"cluster": "lambdafs", "region": "eu-south-2", "config": {}, "settings": {}}
    | {"tiers": {"ndb_datanode": ["a"], "zookeeper": ["a"], "namenode_hopsfs": ["a"]}}
    | {"node_groups": {"invoker": {"count": 8, "instance_type": "r5.4xlarge"}}},
    2: {"caveat": ""},
    3: {"instances": [{"tags": {"Component": "NDB_DataNodeVM"}, "placement": {"availability_zone": "eu-south-2a"}}]},
    6: {"cpu_percent": {"clients": 40, "ndb": 90}},
    7: {"cpu_sampled_seconds": {"clients": 2, "ndb": 2}, "namenode_vcpus": None, "shared_hosts": []},
}
SAMPLES = {"lambdafs": {"getFileInfo": 1, "create": 5, "complete": 2}, "hopsfs": {"STAT FILE": 7, "CREATE FILE": 30}}
RECORDS = Path(__file__).parent / "released"
DRAWN = Path(__file__).with_name("drawn_by_0.10.0.json")
TRIAL = "Number of successful operations: 100\nNumber of failed operations: 0\n"
WORKLOAD = "".join(
    f"12:00:0{second}.000 [main] INFO limiter.DistributionRateLimiter - Completed: 50 Released: 50\n"
    for second in range(3)
)


def up_to(parts: dict[int, dict[str, Any]], release: int) -> dict[str, Any]:
    return {key: value for since, part in parts.items() if since <= release for key, value in part.items()}


def released(name: str) -> Any:
    return import_module(f"ansible_collections.lambdafs.cluster.plugins.{name}")


def action(name: str, **arguments: Any) -> dict[str, Any]:
    task = import_module("ansible.playbook.task").Task()
    task.args = arguments
    found: dict[str, Any] = released(f"action.{name}").ActionModule(task, Mock(), None, None, Mock()).run(task_vars={})
    assert not found.get("failed"), found
    return found


def store_run(directory: Path, run: dict[str, Any], defaults: dict[str, Any], release: int) -> None:
    system = run["labels"]["system"].partition("_")[0]
    settings = defaults | run["settings"] | {"paths_file": "paths.txt", "directories": []}
    plan = released("module_utils.benchmark.plan").benchmark_plan(run["benchmark"], system, settings)
    is_workload = run["benchmark"] == "random_workload"
    facts = up_to(FACTS, release) | {
        "benchmark": run["benchmark"],
        "labels": run["labels"],
        "system": system,
        "outcome": up_to(OUTCOME, release),
        "plan": plan | {"followers": 0},
        "workload": released("module_utils.benchmark.config").benchmark_workload(settings) if is_workload else {},
        "versions": {"collection": f"0.{release}.0", "hadoop_archive_checksum": ""},
        **({"experiment": conditions} if (conditions := up_to(CONDITIONS, release)) else {}),
    }
    hostvars = {"a": {"ec2_instance_type": "r5.4xlarge"}}
    directory.mkdir(parents=True)
    manifest = released("module_utils.benchmark.manifest").benchmark_manifest(facts, hostvars)
    (directory / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    table = f"throughput (ops/sec), cache hits\n{200 if system == 'lambdafs' else 50} 9 1 0.9 2 0 2 1\n\n"
    log = f"{WORKLOAD}Randomly-generated workload ended after 2000 ms.\n{table}" if is_workload else TRIAL + table
    (directory / "leader.log").write_text(log * (1 + plan.get("warmup_trials", 0)), encoding="utf-8")
    if is_workload:
        (samples := directory / "random_workload_data/id").mkdir(parents=True)
        for name, latency in SAMPLES[system].items():
            (samples / f"{name}.txt").write_text(f"17,0\n18,{latency}\n19,{latency}\n", encoding="utf-8")


def store_experiment(file: Path, folder: Path, release: int) -> None:
    deployment = up_to(DEPLOYMENT, release)
    if release >= 7:
        capacity = 4 if release == 7 else {"concurrency": 4, "room": 40}
        tuning = released(f"module_utils.experiment.{'_' * (release < 10)}tuning")
        deployment["tuning"] = tuning.deployment_tuning({}, capacity)
    builds = {"builds": {"lambdafs": {"hadoop": "a"}, "hopsfs": {"hadoop": "b"}}} if release >= 3 else {}
    name = f"{'_' * (release >= 10)}experiment_info"
    found = action(name, file=str(file), folder=str(folder), deployment=deployment, **builds)
    directory = Path(found["folder"])
    directory.mkdir(parents=True)
    (directory / "experiment.json").write_text(json.dumps(found["definition"]), encoding="utf-8")
    parts = found["plan"]["systems"].values()
    runs = [run for part in parts for size in [{"runs": part["prepare"]}, *part["sizes"]] for run in size["runs"]]
    for number, run in enumerate(runs):
        name = f"2026-01-01T00{number:02}00Z-{run['benchmark']}"
        store_run(directory / "runs" / name, run, found["defaults"], release)
    action("experiment_report", folders=[str(directory)], path=str(directory), prices=PRICES)


def record(release: int, scratch: Path) -> None:
    """Write the content of each file, by its path in the directory of all experiments."""
    collection, folder = scratch / "ansible_collections/lambdafs/cluster", scratch / "experiments"
    collection.mkdir(parents=True)
    archive = subprocess.check_output(["git", "archive", COMMITS[release], "meta", "plugins", "roles"])
    subprocess.run(["tar", "--extract"], cwd=collection, input=archive, check=True)
    sys.path.insert(0, str(scratch))
    sys.modules["matplotlib"] = None
    files = {"small": FILE}
    if release == 7:  # the next release changed its axis
        included = (collection / "roles/experiment/files/autoscaling-paper.yml").read_text(encoding="utf-8")
        files["autoscaling-paper"] = included.replace("repetitions: 3", "repetitions: 1")
    for name, text in files.items():
        (scratch / f"{name}.yml").write_text(text, encoding="utf-8")
        store_experiment(scratch / f"{name}.yml", folder, release)
    stored = {
        str(file.relative_to(folder)): json.loads(text) if file.suffix == ".json" else text
        for file in sorted(folder.rglob("*.*"))
        if (text := file.read_text(encoding="utf-8"))
    }
    save(RECORDS / f"0.{release}.0.json", stored)
    if release == max(COMMITS):
        save(
            DRAWN, {file.stem: drawn(unpack(file, scratch / file.stem) / "small") for file in sorted(RECORDS.iterdir())}
        )


def save(file: Path, entries: dict[str, Any]) -> None:
    lines = ",\n".join(f"{json.dumps(name)}: {json.dumps(content)}" for name, content in entries.items())
    file.write_text(f"{{\n{lines}\n}}\n", encoding="utf-8")


def unpack(release: Path, folder: Path) -> Path:
    """Write the experiments of a record."""
    for name, content in json.loads(release.read_text(encoding="utf-8")).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
    return folder


def drawn(directory: Path) -> dict[str, str]:
    report = released("module_utils.experiment.report_files").draw_report([directory], directory)
    return {file.name: content.decode() for file, content in report.files.items() if file.suffix == ".csv"}


if __name__ == "__main__":
    if sys.argv[1:]:
        with tempfile.TemporaryDirectory() as temporary:
            record(int(sys.argv[1]), Path(temporary))
    else:
        for minor in COMMITS:  # a process can import only one release
            subprocess.run([sys.executable, __file__, str(minor)], check=True)
