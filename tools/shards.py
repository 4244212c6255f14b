"""Runs the shards of tests/shards.toml, two at a time, and reports which have passed on the files of this checkout.

It needs only Python's standard library, so the public workflow can list the shards before anything is installed.
"""

from __future__ import annotations

import argparse
import json
import os
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from threading import Event
from time import monotonic

from tools.shard_durations import FILE, read_durations, with_measurements, write_durations
from tools.shard_records import Records, task_recorder, tree_hash
from tools.shard_table import Shard, read_shards

_CLEANUP_SECONDS = 120
_LAST_LINES = 15
_SET_ONLY_BY_THE_TABLE = ("LAMBDAFS_ACCELERATOR", "LAMBDAFS_LAB_VM", "LAMBDAFS_TEST_PYTHON")


def _select(shards: Sequence[Shard], names: Sequence[str]) -> list[Shard]:
    """Return the shards with these names or in these groups; all if there is no name."""
    known = {name for shard in shards for name in (shard.name, *shard.groups)}
    if unknown := sorted(set(names) - known):
        sys.exit(f"Found no shard or group {', '.join(unknown)}, expected one of: {', '.join(sorted(known))}")
    return [shard for shard in shards if not names or {shard.name, *shard.groups}.intersection(names)]


def _stop(process: subprocess.Popen[bytes]) -> None:
    """Interrupt a shard as Ctrl-C does, so that its fixtures remove their labs. Then kill what is left of it."""
    with suppress(ProcessLookupError, subprocess.TimeoutExpired):
        os.killpg(process.pid, signal.SIGINT)
        process.wait(_CLEANUP_SECONDS)
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)


def _execute(shard: Shard, callbacks: Path, timeout_minutes: float, interrupted: Event) -> str:
    """Run a shard into its log. Return why it did not pass, or an empty string."""
    deadline = monotonic() + 60 * timeout_minutes
    shard.log.parent.mkdir(exist_ok=True)
    inherited = {name: value for name, value in os.environ.items() if name not in _SET_ONLY_BY_THE_TABLE}
    environment = {**inherited, **shard.environment, "ANSIBLE_CALLBACK_PLUGINS": str(callbacks)}
    with (
        shard.log.open("wb") as log,
        subprocess.Popen(
            shard.command, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, process_group=0
        ) as process,
    ):
        while process.poll() is None:
            if interrupted.wait(0.1) or monotonic() > deadline:
                _stop(process)
                return "was interrupted" if interrupted.is_set() else "timed out"
    return f"failed with status {process.returncode}" if process.returncode else ""


def _print_failures(shards: Sequence[Shard], problems: Mapping[str, str]) -> None:
    for shard in shards:
        if problem := problems.get(shard.name):
            lines = shard.log.read_text(encoding="utf-8", errors="replace").splitlines()
            print(f"\n== {shard.name} {problem}: {shard.log}")
            print("\n".join(lines[-_LAST_LINES:] if problem == "was interrupted" else lines))


def _run(shards: Sequence[Shard], records: Records, jobs: int, timeout_minutes: float) -> bool:
    """Run the shards and record each pass. Return whether all have passed."""
    interrupted = Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: interrupted.set())
    problems: dict[str, str] = {}

    def run_one(shard: Shard) -> None:
        if interrupted.is_set():
            return
        files, began = shard.hash_of(tree_hash()), monotonic()
        print(f"{shard.name}: started, see {shard.log}", flush=True)
        with task_recorder() as recorder:
            problem = problems[shard.name] = _execute(shard, recorder.directory, timeout_minutes, interrupted)
            shard.launches.write_text(recorder.launches(), encoding="utf-8")
            if not problem:
                records.add_tasks(shard.name, recorder.tasks)
        seconds = monotonic() - began
        lines = [f"{shard.name}: {problem or 'passed'} after {seconds / 60:.1f} min"]
        if not problem:
            lines += shard.log.read_text(encoding="utf-8", errors="replace").splitlines()[-1:]
            if shard.hash_of(tree_hash()) == files:
                records.add(files, shard.name, seconds)
            else:
                lines.append(f"{shard.name}: the pass is not recorded, because files changed during the run")
        elif not interrupted.is_set():
            records.discard(files, shard.name)
        print("\n".join(lines), flush=True)

    with ThreadPoolExecutor(jobs) as pool:
        list(pool.map(run_one, shards))
    _print_failures(shards, problems)
    if not_passed := [shard.name for shard in shards if problems.get(shard.name, "not started")]:
        print(f"\nNot passed: {' '.join(not_passed)}")
    return not not_passed


def _print_status(shards: Sequence[Shard], records: Records) -> bool:
    """Print the last pass of each shard. Return whether all have passed on the current files."""
    tree, count = tree_hash(), 0
    width = max((len(shard.name) for shard in shards), default=0)
    for shard in shards:
        state, files = "not passed", shard.hash_of(tree)
        if found := records.last(files, shard.name):
            passed = f"passed in {found.seconds / 60:.1f} min"
            state = passed if found.files == files else f"{state} (other files {passed})"
            count += found.files == files
        print(f"{shard.name:{width}}  {state}")
    print(f"{count} of {len(shards)} shards have passed on tree {tree[:12]}")
    return count == len(shards)


def _write_durations(shards: Sequence[Shard], records: Records) -> None:
    """Write the duration of each shard's last pass. A shard without one keeps its entry."""
    tree = tree_hash()
    passes = {shard.name: records.last(shard.hash_of(tree), shard.name) for shard in shards}
    durations = with_measurements(read_durations(), {name: one.seconds for name, one in passes.items() if one})
    write_durations(durations)
    for kind, minutes in durations.items():
        found = [minutes[shard.name] for shard in shards if shard.name in minutes]
        print(f"{kind}: {len(found)} of {len(shards)} shards, {sum(found):.0f} minutes")


def main(arguments: Sequence[str]) -> int:
    """Return 1 if a selected shard has not passed."""
    parser = argparse.ArgumentParser(prog="python -m tools.shards", description=__doc__)
    actions = ("run", "resume", "status", "list", "durations")
    parser.add_argument("action", choices=actions, help=f"resume skips recorded passes; durations writes {FILE}")
    parser.add_argument("names", nargs="*", help="shards or groups; default: all")
    parser.add_argument("--jobs", type=int, default=2, help="shards that run at a time")
    parser.add_argument("--timeout", type=float, default=180, help="minutes after which a shard is interrupted")
    options = parser.parse_args(arguments)
    shards, records = _select(read_shards(), options.names), Records.of_user()
    if options.action == "durations":
        _write_durations(shards, records)
        return 0
    if options.action == "list":
        print(json.dumps([shard.name for shard in shards]))
        return 0
    if options.action == "status":
        return int(not _print_status(shards, records))
    if options.action == "resume":
        tree = tree_hash()
        done = [shard.name for shard in shards if records.has(shard.hash_of(tree), shard.name)]
        if done:
            print(f"Already passed on tree {tree[:12]}: {' '.join(done)}", flush=True)
        shards = [shard for shard in shards if shard.name not in done]
    return int(not _run(shards, records, options.jobs, options.timeout))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
