"""Experiments with all the files that the roles fetch, but without summaries, as release 0.9.0 left them."""

from __future__ import annotations

import json
import os
import random
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.builds import register_builds
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import PLATFORMS, read_experiment
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.plan import all_measurements

from tests.repository import ROOT

EXAMPLE = ROOT / "docs/examples/limit"
# The utility's files of samples, each with its share of them
_SHARES = {
    "lambdafs": {"getBlockLocations": 0.7, "getFileInfo": 0.15, "getListing": 0.08, "create": 0.02, "complete": 0.02},
    "hopsfs": {"READ": 0.7, "STAT FILE": 0.1, "STAT DIR": 0.05, "LS DIR": 0.08, "CREATE FILE": 0.04},
}
_WRITES = {"lambdafs": ("rename", "delete", "mkdirs"), "hopsfs": ("RENAME", "DELETE", "MKDIR")}
_DISTINCT_LINES = 100_000


def store_experiment(directory: Path, text: str, samples: int = 200, *, shares_samples: bool = False) -> Path:
    """Store each run of an experiment's file. The manifests are based on one of the real λFS.

    Args:
        samples: of each run of the Spotify workload.
        shares_samples: whether the runs of a file system have hard links to the same files, to save space.
    """
    example = json.loads((EXAMPLE / "experiment.json").read_text(encoding="utf-8"))
    definition = {**read_experiment(text.encode(), f"{directory.name}.yml"), "deployment": example["deployment"]}
    definition |= register_builds({}, {"lambdafs": {"hadoop": "a"}, "hopsfs": {"hadoop": "b"}}, "")
    directory.mkdir(parents=True)
    (directory / "experiment.json").write_text(json.dumps(definition), encoding="utf-8")
    first: dict[str, Path] = {}
    for number, run in enumerate(all_measurements(definition)):
        folder = directory / "runs" / f"2027-01-05T{number // 60:02}{number % 60:02}00Z-{run['benchmark']}"
        platform, chance = PLATFORMS[run["labels"]["system"]], random.Random(number)  # noqa: S311
        folder.mkdir(parents=True)
        _store_run(folder, run, platform, chance, _operations(platform, samples))
        if run["benchmark"] == "random_workload":
            (data := folder / "random_workload_data/id").mkdir(parents=True)
            if shares_samples and platform in first:
                for file in first[platform].iterdir():
                    os.link(file, data / file.name)
            else:
                _store_samples(first.setdefault(platform, data) if shares_samples else data, platform, samples, chance)
    return directory


def _store_run(folder: Path, run: Mapping[str, Any], platform: str, chance: random.Random, sampled: int) -> None:
    manifest = json.loads(min(EXAMPLE.glob("runs/*/manifest.json")).read_text(encoding="utf-8"))
    followers, seconds = run["labels"]["clients"], run["settings"].get("workload_duration_ms", 0) // 1000
    trials = [round(chance.uniform(1000, 1300) * (1 + (platform == "lambdafs")), 4) for _ in range(1 if seconds else 2)]
    manifest |= {"labels": run["labels"], "benchmark": run["benchmark"], "system": platform}
    manifest["plan"] |= {"followers": followers, "warmup_trials": 0}
    manifest["tiers"]["namenode_hopsfs"] = manifest["tiers"]["ndb_mgmd"]
    manifest["tiers"]["driver_hopsfs"] = manifest["tiers"]["driver_lambdafs"]
    manifest["workload"] = {"interleaved.bm.duration": str(seconds * 1000)} if seconds else {}
    manifest["outcome"] |= {
        "ended": f"{folder.name[:13]}:{folder.name[13:15]}:50Z",
        "throughput": [] if seconds else trials,
        "live_namenodes": [chance.randint(2, 3) for _ in range(seconds or 9)],
    }
    # The samples are those of all VMs, or for HopsFS those of the followers if it has some
    vms = followers + (platform == "lambdafs" or not followers)
    counts = [sampled // vms] * followers + [sampled // vms + sampled % vms]
    if seconds:
        manifest["outcome"]["operations"] = {"successful": sum(counts), "failed": 0}
    (folder / "manifest.json").write_text(json.dumps(manifest), encoding="utf-8")
    for name in ("leader", *(f"follower-i-{number}" for number in range(followers))):
        lines = [f"Executing randomly-generated workload id for duration {seconds * 1000} ms."] * bool(seconds)
        lines += [
            f"12:{second // 60:02}:{second % 60:02}.000 [main] INFO limiter.DistributionRateLimiter -"
            f" Completed: {chance.randint(450, 500)} Released: 500"
            for second in range(seconds + bool(seconds))
        ]
        lines += [f"Randomly-generated workload ended after {seconds * 1000} ms."] * bool(seconds)
        if name == "leader":
            lines += [f"Num Ops Performed   : {count}" for count in counts if seconds]
            row = "{0} 90 10 0.9 2 9 3 {1:.4f}" if platform == "lambdafs" else "{0} 3 {1:.4f}"
            lines += ["throughput (ops/sec), cache hits", *(row.format(one, seconds or 6400 / one) for one in trials)]
        (folder / f"{name}.log").write_text("\n".join([*lines, "", "> "]), encoding="utf-8")


def _lines(platform: str, samples: int) -> dict[str, int]:
    shares = _SHARES[platform] | dict.fromkeys(_WRITES[platform], 0.01)
    return {name: round(samples * share) for name, share in shares.items()}


def _operations(platform: str, samples: int) -> int:
    return sum(count for name, count in _lines(platform, samples).items() if name != "complete")


def _store_samples(data: Path, platform: str, samples: int, chance: random.Random) -> None:
    for name, count in _lines(platform, samples).items():
        latencies = (int(chance.lognormvariate(0.7, 1)) for _ in range(min(count, _DISTINCT_LINES)))
        lines = [f"{1799125020699 + number},{latency}\n" for number, latency in enumerate(latencies)]
        content = "".join(lines) * (count // _DISTINCT_LINES) + "".join(lines[: count % _DISTINCT_LINES])
        for file in (f"{name}.txt", *["ALL_OPS.dat"] * (platform == "lambdafs")):
            with (data / file).open("a", encoding="ascii") as stream:
                stream.write(content)
