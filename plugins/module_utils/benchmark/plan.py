# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Defines each benchmark by its number in the utility's menu and the answers to the utility's prompts.

The numbers and questions are those of the utility's branches generic (λFS) and vanilla-distributed (HopsFS).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from .config import HOPSFS, LAMBDAFS, SYSTEMS, workload_problems

Settings = Mapping[str, Any]
SPREADS = ("same", "different", "random")
_PERCENT = re.compile(r"100(\.0+)?|[0-9]{1,2}(\.[0-9]+)?")
# [THROUGHPUT] of λFS's branch, [THROUGHPUT ONLY] of HopsFS's
_THROUGHPUT = "THROUGHPUT"
# Entry of the menu that writes all latencies to files in `latencies`, and their name
_SAVE_LATENCIES = ("-12", "lambdafs-benchmark")
# Entry of the menu that discards the latencies recorded so far, and its confirmation
_CLEAR_LATENCIES = ("-4", "y")


@dataclass(frozen=True)
class Benchmark:
    """One entry of the benchmark utility's menu.

    Attributes:
        number: its number in the menu.
        answers: builds the answers from a system's name and the settings.
        needs: the inputs that it prompts for, of: threads, operations, trials, paths, directories, workload, subtree.
            A measured benchmark that needs directories creates one inode in them for each operation.
        done: what the utility prints when it has a result; empty if the benchmark measures nothing.
        systems: the file systems that support it.
        title: its name in tables and figures, if that differs from its key in BENCHMARKS.
        creates_files: whether it creates files, which λFS sends only to its write-only deployments.
        uses_tree: whether an experiment gives it the prepared directories as its paths.
        has_spread: whether it prompts for how to spread its operations over the directories.
        has_random_spread: whether λFS's branch of the utility accepts the spread `random` for it.
    """

    number: int
    answers: Callable[[str, Settings], list[str]]
    needs: tuple[str, ...]
    done: str = ""
    systems: tuple[str, ...] = SYSTEMS
    title: str = ""
    creates_files: bool = False
    uses_tree: bool = False
    has_spread: bool = True
    has_random_spread: bool = True


def _yes(value: object) -> str:
    return "y" if value else "n"


def _directories(settings: Settings) -> list[str]:
    """Directories from a file, or as a list."""
    if settings["paths_file"]:
        return ["2", settings["paths_file"]]
    return ["1", ",".join(settings["directories"])]


def _spread(settings: Settings) -> str:
    return str(SPREADS.index(settings["spread"]) + 1)


def _write(system: str, settings: Settings) -> list[str]:
    answers = [_spread(settings), *_directories(settings), str(settings["threads"]), str(settings["operations"])]
    answers.append(str(settings["trials"]))
    # HopsFS's branch offers a second copy of the paths in `output`, in a directory that it may not create
    return [*answers, "n"] if system == HOPSFS else answers


def _mkdir(system: str, settings: Settings) -> list[str]:
    numbers = [str(settings[key]) for key in ("threads", "operations", "trials")]
    return [_spread(settings), *_directories(settings), *numbers, _yes(system == LAMBDAFS)]


def _paths(_system: str, settings: Settings) -> list[str]:
    numbers = [str(settings["threads"]), str(settings["operations"])]
    return [*numbers, settings["paths_file"], _yes(settings["shuffle"]), str(settings["trials"])]


def _file_stat(_system: str, settings: Settings) -> list[str]:
    return [settings["paths_file"], str(settings["operations"]), str(settings["threads"])]


def _prewarm(_system: str, settings: Settings) -> list[str]:
    return [str(settings["threads"]), str(settings["operations"])]


def _subtree(_system: str, settings: Settings) -> list[str]:
    return [settings["subtree_root"], str(settings["subtree_depth"]), str(settings["subtree_width"]), "y"]


def _write_to_directories(_system: str, settings: Settings) -> list[str]:
    return [*_directories(settings), str(settings["threads"]), str(settings["operations"])]


def _workload(_system: str, _settings: Settings) -> list[str]:
    return ["./workload.yaml"]


_SCALING = ("threads", "operations", "trials")
# docs/new_benchmark.md describes how to add an operation
BENCHMARKS = {
    "write": Benchmark(17, _write, (*_SCALING, "directories"), _THROUGHPUT, creates_files=True),
    "reads_v2": Benchmark(20, _paths, (*_SCALING, "paths"), _THROUGHPUT, title="read"),
    "file_stat": Benchmark(21, _file_stat, ("threads", "operations", "paths"), systems=(LAMBDAFS,)),
    "list_dirs": Benchmark(23, _paths, (*_SCALING, "paths"), _THROUGHPUT, title="list", uses_tree=True),
    "stat": Benchmark(24, _paths, (*_SCALING, "paths"), _THROUGHPUT),
    "mkdir": Benchmark(25, _mkdir, (*_SCALING, "directories"), _THROUGHPUT, has_random_spread=False),
    "random_workload": Benchmark(
        26, _workload, ("workload",), "throughput (ops/sec)", title="mixed workload", creates_files=True
    ),
    "prewarm": Benchmark(10, _prewarm, ("threads", "operations"), systems=(LAMBDAFS,)),
    "create_subtree": Benchmark(8, _subtree, ("subtree",)),
    "write_files_to_dirs": Benchmark(
        14,
        _write_to_directories,
        ("threads", "operations", "directories"),
        creates_files=True,
        uses_tree=True,
        has_spread=False,
    ),
}
LEAST = {
    "threads": 1,
    "operations": 1,
    "trials": 1,
    "warmup_trials": 0,
    "subtree_depth": 0,
    "subtree_width": 1,
    "heap_gib": 1,
    "timeout": 1,
}


def benchmark_plan(name: str, system: str, settings: Settings) -> dict[str, Any]:
    """Return what to enter at the prompts of the utility's leader process.

    Args:
        name: a name in BENCHMARKS.
        system: lambdafs or hopsfs.
        settings: the role's settings by their names without its prefix; paths_file is the path on the VMs.

    Returns:
        `number` in the menu, `answers` in their order, `done`, the text that signals a result, and `saving`,
        what is entered afterwards to have the latencies. `warmup` has the menu entries, each with its answers, that
        run `warmup_trials` unmeasured trials first, so that the measured ones reuse their clients and connections.
        `kill_interval` is the number of seconds between kills of NameNodes, or 0.
    """
    benchmark = BENCHMARKS[name]
    trials = int(settings.get("warmup_trials", 0)) if "trials" in benchmark.needs else 0
    warmup = [str(benchmark.number), *benchmark.answers(system, {**settings, "trials": trials})]
    return {
        "number": benchmark.number,
        "answers": benchmark.answers(system, settings),
        "done": benchmark.done,
        "saving": list(_SAVE_LATENCIES) if benchmark.done else [],
        "warmup": [warmup, list(_CLEAR_LATENCIES)] if trials else [],
        "warmup_trials": trials,
        "kill_interval": int(settings.get("workload_kill_interval", 0)) if "workload" in benchmark.needs else 0,
    }


def benchmark_problems(name: str, system: str, settings: Settings) -> list[str]:
    """Return a message for each reason why a benchmark cannot run.

    Args:
        name: the benchmark's name.
        system: the file system to run it on.
        settings: the role's settings by their names without its prefix.
    """
    if system not in SYSTEMS:
        return [f"benchmark_system is {system!r}, expected {' or '.join(SYSTEMS)}: correct it"]
    here = [known for known, benchmark in BENCHMARKS.items() if system in benchmark.systems]
    if name not in here:
        return [f"benchmark_name is {name!r}, expected one of {', '.join(here)}: choose one with -e benchmark_name=..."]
    needs = BENCHMARKS[name].needs
    keys = ["heap_gib", "timeout", *(need for need in needs if need in LEAST)]
    if "trials" in needs and "warmup_trials" in settings:
        keys.append("warmup_trials")
    if "subtree" in needs:
        keys += ["subtree_depth", "subtree_width"]
    found = [
        f"benchmark_{key} is {settings[key]!r}, expected a whole number of {LEAST[key]} or more: correct it"
        for key in keys
        if not _is_whole(settings[key], LEAST[key])
    ]
    limit = settings.get("max_failed_percent", 0)
    if not _PERCENT.fullmatch(str(limit)):
        found.append(f"benchmark_max_failed_percent is {limit!r}, expected a number from 0 to 100: correct it")
    if "workload" in needs:
        found += workload_problems(settings) or _kill_problems(system, settings)
    if "paths" in needs and not settings["paths_file"]:
        found.append(
            f"benchmark_paths_file is empty, expected a file with one path of the file system a line for {name}:"
            " give one that create_subtree or write_files_to_dirs has written"
        )
    if "subtree" in needs and not str(settings["subtree_root"]).startswith("/"):
        found.append(f"benchmark_subtree_root is {settings['subtree_root']!r}, expected an absolute path: correct it")
    # NDB stores names in MySQL's latin1, which is cp1252
    if "subtree" in needs and (root := str(settings["subtree_root"])) != root.encode("cp1252", "ignore").decode(
        "cp1252"
    ):
        found.append(
            f"benchmark_subtree_root is {root!r}, expected only Latin-1 characters, which NDB can store: correct it"
        )
    return found + (_directory_problems(name, system, settings) if "directories" in needs else [])


def _kill_problems(system: str, settings: Settings) -> list[str]:
    interval = settings.get("workload_kill_interval", 0)
    found = f"benchmark_workload_kill_interval is {interval!r}"
    if not _is_whole(interval, 0):
        return [f"{found}, expected a whole number of seconds, or 0 for no kills: correct it"]
    if int(interval) and system != LAMBDAFS:
        return [f"{found}, expected 0 for HopsFS: only λFS's NameNodes can be killed"]
    if int(interval) * 1000 >= float(settings["workload_duration_ms"]):
        return [f"{found}, expected less than the workload's duration: lower it, or raise workload_duration_ms"]
    return []


def _directory_problems(name: str, system: str, settings: Settings) -> list[str]:
    found = []
    directories, spread = settings["directories"], settings["spread"]
    if not settings["paths_file"]:
        wrong = [path for path in directories if not str(path).startswith("/") or "," in str(path)]
        if wrong or not directories:
            found.append(
                f"benchmark_directories holds {', '.join(map(repr, wrong)) or 'nothing'},"
                " expected absolute paths without a comma: correct it"
            )
    if not BENCHMARKS[name].has_spread:
        return found
    if spread not in SPREADS:
        found.append(f"benchmark_spread is {spread!r}, expected one of {', '.join(SPREADS)}: correct it")
    elif not BENCHMARKS[name].has_random_spread and system == LAMBDAFS and spread == "random":
        found.append(
            "benchmark_spread is 'random', expected same or different, because λFS's branch of the utility rejects it"
            f" for {name}: use different, or same to load only one deployment"
        )
    elif spread == "different" and not settings["paths_file"] and len(directories) < int(settings["threads"]):
        found.append(
            f"benchmark_directories holds {len(directories)} directories for {settings['threads']} threads,"
            " expected one for each with benchmark_spread=different: add some, or give benchmark_paths_file"
        )
    return found


def _is_whole(value: object, least: int) -> bool:
    text = str(value)
    return not isinstance(value, bool) and bool(re.fullmatch(r"[0-9]{1,18}", text)) and int(text) >= least
