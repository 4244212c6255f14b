"""The class InteractiveTest, the benchmarking utility: a menu on standard output, answers on standard input."""

from __future__ import annotations

import argparse
import json
import os
import sys
import time
import uuid
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from lab.hadoop import benchmark_menu as menu
from lab.hadoop import benchmark_net, benchmark_work, log
from lab.hadoop.benchmark_menu import MAX_DEPTH, MAX_OPERATIONS, MAX_THREADS, MAX_TRIALS, Plan, number
from lab.hadoop.benchmark_work import Job, Result

KEY = "/home/ubuntu/.ssh/id_rsa"
"""A leader with followers loads it, whoever the user is."""
_ENTRIES = {
    -12: "Print latency statistics to a file",
    -4: "Clear metric data",
    0: "Exit",
    8: "Create subtree",
    10: "Prewarm",
    14: "Write files to directories",
    17: "Write",
    20: "Read, version 2",
    21: "File stat",
    23: "List directories",
    24: "Stat",
    25: "Mkdir",
    26: "Random workload",
}
# Operation: the files of its latencies. λFS's branch names them after the requests, HopsFS's after the operation
_LATENCY_FILES = {
    "create": (("create", "complete"), ("CREATE FILE",)),
    "delete": (("delete",), ("DELETE",)),
    "mkdirs": (("mkdirs",), ("MKDIR",)),
    "read": (("getBlockLocations",), ("READ",)),
    "list": (("getListing",), ("LS DIR",)),
    "stat": (("getFileInfo",), ("STAT FILE",)),
}
_OUTPUT, _RANDOM_OUTPUT, _LATENCIES = Path("output"), Path("random_workload_data"), Path("latencies")
# Headings of the result tables. Both systems print λFS's above the random workload
_LAMBDA_COLUMNS = (
    "throughput (ops/sec), cache hits, cache misses, cache hit rate, avg tcp latency, avg http latency,"
    " avg combined latency"
)
_HOPSFS_COLUMNS = "Throughput, Average Latency (ms), Total Duration (sec), Number of GCs, Time Spent GC-ing (ms)"


def parser() -> argparse.ArgumentParser:
    """The utility's options."""
    options = argparse.ArgumentParser(prog="InteractiveTest")
    options.add_argument("-w", "--worker", action="store_true", help="be a follower")
    options.add_argument("-l", "--leader_ip", default="127.0.0.1")
    options.add_argument("-p", "--leader_port", type=int, default=8000)
    options.add_argument("-n", "--nondistributed", action="store_true", help="have no followers")
    options.add_argument("-f", "--num_followers", type=int, default=-1, help="followers to log in to, not to use")
    options.add_argument("-j", "--scp_jars", action="store_true", help="not in the stand-in")
    options.add_argument("-c", "--scp_config", action="store_true", help="not in the stand-in")
    options.add_argument("-m", "--manually_launch_followers", action="store_true", help="the stand-in starts none")
    options.add_argument("-y", "--yaml_path", type=Path, default=Path("config.yaml"))
    return options


def read_config(text: str) -> dict[str, str]:
    """The scalar entries of config.yaml; its list of followers is not needed here."""
    found = {}
    for line in text.splitlines():
        if line[:1].isalpha():
            name, _, value = line.partition(":")
            found[name.strip()] = value.strip().strip("'\"")
    return found


def prompt(question: str) -> str:
    """Print a prompt and return the next line of input.

    Raises:
        EOFError: there are no more lines.
    """
    print(f"{question}\n> ", end="", flush=True)
    line = sys.stdin.readline()
    if not line:
        raise EOFError(question)
    return line.rstrip("\n")


class Commander:
    """Runs benchmarks, itself and with its followers."""

    def __init__(self, config: dict[str, str], leader: benchmark_net.Leader | None) -> None:
        self._site = config["hdfsConfigFile"]
        self._runs_jobs = config.get("commanderExecutesToo", "true").lower() == "true"
        self._leader = leader
        self._trial = 0
        self._latencies: list[float] = []

    def choose(self, chosen: int) -> None:
        """Run an entry of the menu.

        Raises:
            ValueError: an answer cannot be used, or there is no such entry.
        """
        if chosen == -12:
            self._save_latencies()
        elif chosen == -4:
            if prompt("Are you sure? (y/N)").lower() == "y":
                self._latencies.clear()
        elif chosen == 8:
            self._subtree()
        elif chosen == 10:
            self._prewarm()
        elif chosen in (14, 17, 25):
            self._create_entries(chosen)
        elif chosen in (20, 23, 24):
            self._visit(chosen)
        elif chosen == 21:
            self._file_stat()
        elif chosen == 26:
            self._random_workload()
        else:
            raise ValueError(f"Invalid option specified: {chosen}, expected one of {', '.join(map(str, _ENTRIES))}")

    def _save_latencies(self) -> None:
        name = prompt("Please enter a filename (without an extension):").strip()
        _LATENCIES.mkdir(exist_ok=True)
        text = "".join(f"{latency}\n" for latency in self._latencies)
        kinds = ("-tcp", "-merged") if self._is_lambda() else ("",)
        for kind in kinds:
            (_LATENCIES / f"{name}{kind}.dat").write_text(text, encoding="ascii")

    def _subtree(self) -> None:
        root = prompt("Subtree root?").strip()
        depth = int(prompt("Subtree depth?"))
        width = number(prompt("Max subdirs?"), MAX_OPERATIONS)
        prompt("Write the paths to a file? [y/n]")
        paths = list(menu.subtree(root, min(depth, MAX_DEPTH), width))
        self._report("create_subtree", [self._run(lambda mark: [[("mkdirs", path) for path in paths]], alone=True)])
        self._write_paths("createSubtree", paths)

    def _prewarm(self) -> None:
        threads = number(prompt("How many threads?"), MAX_THREADS)
        count = number(prompt("How many pings?"), MAX_OPERATIONS)
        self._report("prewarm", [self._run(lambda mark: [[("prewarm", "")] * count] * threads)])

    def _create_entries(self, chosen: int) -> None:
        operation = "mkdirs" if chosen == 25 else "create"
        spread = "3"
        if chosen != 14:
            spread = prompt("Same directories [1], different ones [2] or random ones [3] for all threads?").strip()
        if (chosen, spread) == (25, "3") and self._is_lambda():
            raise ValueError("Invalid argument specified: '3', expected 1 or 2")
        directories = menu.prompt_directories(prompt)
        parents = menu.parents(spread, directories, number(prompt("How many threads?"), MAX_THREADS))
        count = number(prompt("How many for each thread?"), MAX_OPERATIONS)
        trials = number(prompt("How many trials?"), MAX_TRIALS) if chosen != 14 else 1
        if chosen == 25 or (chosen == 17 and not self._is_lambda()):
            prompt("Write the paths to a file? [y/n]")
        plans: list[Plan] = []

        def plan(mark: str) -> Plan:
            plans.append(menu.entries(parents, operation, count, mark))
            return plans[-1]

        self._report(_ENTRIES[chosen], [self._run(plan) for _ in range(trials)], shows_throughput=chosen != 14)
        client_plan = [path for client_plan in plans for work in client_plan for _, path in work]
        self._write_paths("writeToDirectoryPaths", client_plan)

    def _visit(self, chosen: int) -> None:
        threads = number(prompt("How many threads?"), MAX_THREADS)
        count = number(prompt("How many for each thread?"), MAX_OPERATIONS)
        paths = menu.lines_of(prompt("Please provide path to file containing paths:").strip())
        shuffled = prompt("Shuffle? [y/n]").strip() == "y"
        trials = number(prompt("How many trials?"), MAX_TRIALS)
        operation = "list" if chosen == 23 else "stat"
        results = [
            self._run(lambda mark: menu.visits(paths, operation, threads, count, shuffled)) for _ in range(trials)
        ]
        self._report(_ENTRIES[chosen], results, shows_throughput=True)

    def _file_stat(self) -> None:
        paths = menu.lines_of(prompt("Please provide path to file containing paths:").strip())
        count = number(prompt("How many for each thread?"), MAX_OPERATIONS)
        threads = number(prompt("How many threads?"), MAX_THREADS)
        self._report(_ENTRIES[21], [self._run(lambda mark: menu.visits(paths, "stat", threads, count, False))])

    def _random_workload(self) -> None:
        properties = menu.properties_of(prompt("Please enter path to workload config file:").strip())
        threads = number(properties.get("num.worker.threads", "1"), MAX_THREADS)
        print("The stand-in has no rename: its share is left out.")
        released = menu.bursts(properties)
        result = self._run(
            lambda mark: [menu.mixture(properties, sum(released), f"{mark}-{t}") for t in range(threads)],
            released=released,
            duration_ms=int(properties.get("interleaved.bm.duration", len(released) * 1000)),
            has_limiter=properties.get("interleaved.bm.iat.distribution") in ("PARETO", "POISSON"),
        )
        self._write_records(result)
        # HopsFS's utility prints λFS's heading here, with its own values
        print(_LAMBDA_COLUMNS, self._metrics(result), sep="\n")

    def _write_records(self, result: Result) -> None:
        """Write a file for each operation, with a line `start,latency` in whole milliseconds for each request."""
        directory = _RANDOM_OUTPUT / str(uuid.uuid4())
        directory.mkdir(parents=True)
        lines: dict[str, list[str]] = {}
        for operation, start, latency in result.records:
            names = _LATENCY_FILES[operation][0 if self._is_lambda() else 1]
            for name in names:
                lines.setdefault(name, []).append(f"{start},{int(latency / len(names))}\n")
        for name, own in lines.items():
            (directory / f"{name}.txt").write_text("".join(own), encoding="ascii")

    def _is_lambda(self) -> bool:
        return benchmark_work.is_lambda(self._site)

    def _run(self, plan: Callable[[str], Plan], *, alone: bool = False, **workload: Any) -> Result:
        """Run one trial.

        Args:
            plan: builds the operations of one client from its unique prefix.
            alone: whether followers have nothing to do.
            workload: the fields of `Job` for the Spotify workload, which the leader always runs too.
        """
        followers = self._leader.followers if self._leader and not alone else []
        self._trial += 1
        marks = [f"{uuid.uuid4().hex[:8]}-{self._trial}-{client}" for client in range(len(followers) + 1)]
        jobs = [Job(self._site, plan(mark), **workload) for mark in marks]
        own = [benchmark_work.run(jobs[0])] if self._runs_jobs or workload or alone or not followers else []
        others = self._leader.run(jobs[1:]) if self._leader else []
        if others:
            benchmark_work.info("distributed.Commander", f"Result queue contains {len(others)} distributed results.")
        if workload and (others or self._is_lambda()):
            for one in (*own, *others):
                benchmark_work.info("distributed.Commander", f"Num Ops Performed   : {one.operations}")
        result = benchmark_work.combine([*own, *others])
        self._latencies += result.latencies
        return result

    def _metrics(self, result: Result) -> str:
        """A line of the table of results."""
        mean = sum(result.latencies) / max(len(result.latencies), 1)
        if self._is_lambda():
            # The fake counts no cache hits, so every operation is a miss
            return f"{result.throughput:.4f} 0 {result.operations} 0 {mean:.4f} 0 {mean:.4f} {result.seconds:.4f}"
        return f"{result.throughput:.4f} {mean:.4f} {result.seconds:.4f} 0 0.0"

    def _report(self, name: str, results: Sequence[Result], *, shows_throughput: bool = False) -> None:
        """Print the results of a benchmark and save them in a file."""
        if shows_throughput:
            print("\n[THROUGHPUT]" if self._is_lambda() else "\n[THROUGHPUT ONLY]")
            print("".join(f"{result.throughput:.3f}\n" for result in results))
            print(f"{_LAMBDA_COLUMNS}, duration" if self._is_lambda() else _HOPSFS_COLUMNS)
            print("".join(f"{self._metrics(result)}\n" for result in results))
        _OUTPUT.mkdir(exist_ok=True)
        rows = [{"operations": result.operations, "seconds": result.seconds} for result in results]
        content = {"benchmark": name, "stand_in": True, "trials": rows}
        (_OUTPUT / f"results-{time.time_ns() // 1_000_000}.json").write_text(
            json.dumps(content) + "\n", encoding="utf-8"
        )

    def _write_paths(self, name: str, paths: Sequence[str]) -> None:
        path = _OUTPUT / f"{name}-{time.time_ns() // 1_000_000}.txt"
        path.write_text("".join(f"{entry}\n" for entry in paths), encoding="utf-8")
        print(f"Wrote {len(paths)} paths to {path}.")


def run_leader(options: argparse.Namespace) -> int:
    """Show the menu until the exit is chosen; returns the exit status."""
    try:
        config = read_config(options.yaml_path.read_text(encoding="utf-8"))
    except OSError as error:
        print(f"ERROR: {options.yaml_path}: {error.strerror}, expected the utility's configuration")
        return 1
    if not (options.nondistributed or os.access(KEY, os.R_OK)):
        print(f"com.jcraft.jsch.JSchException: java.io.FileNotFoundException: {KEY}", file=sys.stderr)
        return 1
    leader = None if options.nondistributed else benchmark_net.Leader("", options.leader_port)
    commander = Commander(config, leader)
    print("A stand-in for the benchmarking utility: it runs small versions, and its numbers mean nothing.")
    try:
        while True:
            print("".join(f"({entry}) {name}\n" for entry, name in _ENTRIES.items()), end="")
            answer = prompt("What would you like to do?").strip()
            if answer == "0":
                return 0
            try:
                commander.choose(int(answer))
            except (ValueError, OSError) as error:
                print(f"ERROR: {error}")
    except EOFError:
        print("ERROR: no more input, expected an answer")
        return 1
    finally:
        if leader is not None:
            leader.close()


def main(arguments: Sequence[str]) -> int:
    """Run; returns the exit status."""
    log.set_up()
    options = parser().parse_args(arguments)
    if not options.worker:
        return run_leader(options)
    try:
        print(f"{benchmark_net.follow(options.leader_ip, options.leader_port)} jobs done.")
    except OSError as error:
        print(f"ERROR: no leader at {options.leader_ip}:{options.leader_port}: {error}")
        return 1
    return 0
