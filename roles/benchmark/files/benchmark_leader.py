# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs the benchmark utility's leader and drives its menu: it runs one benchmark and exits.

The utility asks on its standard output and reads a line for each question. Answers that are sent ahead would be taken
for others: while it waits for followers it asks every minute whether to stop waiting. So each question is answered
when it is asked. The first one is left open until all followers are connected. Needs Python 3.9.
"""

from __future__ import annotations

import argparse
import json
import math
import os
import re
import select
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from time import gmtime, monotonic, strftime, time
from typing import Any
from xml.etree import ElementTree

from benchmark_namenodes import NameNodeCounter, NameNodeKiller, terminate

MENU = "What would you like to do?"
IMPATIENCE = "Stop waiting early?"
LEAVE = "0"
# The utility reads this as a request to return to its menu, or as an invalid number, with the same effect
ABORT = "abort"
# What the utility prints when it aborts a benchmark; its exit code is 0 regardless. A worker of the Spotify workload
# continues after an exception, which counts as one failed operation
FAILURES = re.compile(
    r"(?<!RandomlyGeneratedWorkload - )Exception encountered:|ERROR: |Local result is null|Could not find file"
    r"|Invalid (?:argument|option) specified|Aborting workload|Expected \d+ response|is NOT supported"
    r"|Lost connection to follower"
)
_DEATH = re.compile(r'Exception in thread "main" ')
_CONNECTED = re.compile(r"\[kryonet\] .*\bconnected: ")
_PROMPT = re.compile(r" ?>")
# Its branch for HopsFS adds a word
_THROUGHPUT = re.compile(r"\[THROUGHPUT(?: ONLY)?\]")
# As Java writes a number that is finite
_NUMBER = re.compile(r"\d+\.\d+(?:E-?\d+)?")
# The Spotify workload has a warm-up phase of its own before the first of these lines
_WORKLOAD_START = re.compile(r"Executing randomly-generated workload .* for duration (\d+) ms")
_WORKLOAD_END = re.compile(r"Randomly-generated workload ended after|Finished randomly-generated workload in")
_TRIAL_END = re.compile(r"Benchmark completed in (\d+)ms")
_RECORDED_PROPERTIES = (
    "serverless.",
    "metadatacache.",
    "num.write-only.",
    "dfs.namenode.handler.",
    "dfs.namenode.accesstime.",
)
_KEY_PROPERTY = "serverless.openwhisk.auth"
_ESTABLISHED = "01"
_READ_SECONDS = 0.5
_LEAVE_SECONDS = 60.0
_SETTLE_SECONDS = 5.0
_MAX_PROBLEMS = 20
_PERCENTILES = (50, 95, 99)


class Dialogue:
    """Computes the answers to the leader's output as it arrives."""

    def __init__(
        self,
        number: int,
        answers: Sequence[str],
        done: str,
        saving: Sequence[str] = (),
        warmup: Sequence[Sequence[str]] = (),
    ) -> None:
        """Begin.

        Args:
            number: of the benchmark in the menu.
            answers: to its questions, in their order.
            done: what is printed when there is a result; empty where nothing is.
            saving: what is chosen in the menu after a result, and the answers to it.
            warmup: menu entries, each followed by its answers, that run before the benchmark.
        """
        self.waiting = False
        self.leaving = False
        self.dead = False
        self.connected = 0
        self.problems: list[str] = []
        self.throughput: list[float] = []
        self.measured_from: float | None = None
        self.measured_until: float | None = None
        self.workload_from: float | None = None
        self.workload_until = math.inf
        self._trials: list[tuple[float, float]] = []
        self._entries = [*warmup, [str(number), *answers]]
        self._answers: list[str] = []
        self._done = done
        self._saving = list(saving)
        self.chosen = False
        self._line = ""
        self._asked = False
        self._question = ""
        self._in_throughput = False
        self._in_menu = False

    def feed(self, text: str) -> list[str]:
        """Process more output; returns the lines to answer."""
        answers = []
        for piece in text.splitlines(keepends=True):
            self._line += piece
            if not self._asked and _PROMPT.match(self._line):
                self._asked = True
                answers += self._answer(self._question)
            if self._line.endswith("\n"):
                self._end_line()
        return answers

    def choose(self) -> str:
        """The answer to the menu, once the followers are connected."""
        self.waiting = False
        self.chosen = True
        return self._next_entry()

    def finish(self) -> None:
        """The output has ended."""
        if self.dead:
            return
        if not self.leaving:
            self._problem("the leader ended before the benchmark was over")
        elif self._done:
            self._problem(f"the leader printed no {self._done!r}, expected a result")

    def periods(self) -> list[tuple[float, float]]:
        """When this VM generated measured load: each trial without the pauses between them, or the workload."""
        if self.workload_from and self.measured_until:
            return [(self.workload_from, self.measured_until)]
        return self._trials

    def _next_entry(self) -> str:
        choice, *self._answers = self._entries.pop(0)
        if not self._entries:
            self.measured_from = monotonic()
        return choice

    def _answer(self, question: str) -> list[str]:
        if IMPATIENCE in question:
            return ["n"]
        if not self._in_menu:
            if self._answers:
                return [self._answers.pop(0)]
            self._problem(f"the leader asks {question!r}, expected no further question")
            return [ABORT]
        self._in_menu = False
        if not self.chosen:
            self.waiting = True
            return []
        if self._answers:
            self._problem(f"{len(self._answers)} answers were not asked for, expected all to be")
            self._answers = []
        if self._entries and not self.problems:
            return [self._next_entry()]
        self.measured_until = self.measured_until or min(monotonic(), self.workload_until)
        if self._saving and not self._done and not self.problems:
            choice, *self._answers = self._saving
            self._saving = []
            return [choice]
        self.leaving = True
        return [LEAVE]

    def _end_line(self) -> None:
        # An answer is not echoed: the next output follows the prompt on the same line
        text = _PROMPT.sub("", self._line, count=1).strip() if self._asked else self._line.strip()
        self._line, self._asked = "", False
        if not text:
            self._in_throughput = False
            return
        self._question = text
        self.connected += bool(_CONNECTED.search(text))
        if _DEATH.match(text):
            self.dead = True
            self._problem(text)
        # The menu's prompt is printed apart from its question: a log line may appear between them
        self._in_menu = self._in_menu or MENU in text
        if self.chosen and not self.leaving:
            if FAILURES.search(text):
                self._problem(text)
            if not self._entries:
                self._read_measurement(text)

    def _read_measurement(self, text: str) -> None:
        if self._done and self._done in text:
            self._done = ""
        if start := _WORKLOAD_START.search(text):
            self.measured_from = self.workload_from = monotonic()
            self.workload_until = self.workload_from + int(start[1]) / 1000
        elif _WORKLOAD_END.search(text):
            self.measured_until = min(monotonic(), self.workload_until)
        elif trial := _TRIAL_END.search(text):
            end = monotonic()
            self._trials.append((end - int(trial[1]) / 1000, end))
        self._read_throughput(text)

    def _read_throughput(self, text: str) -> None:
        if _THROUGHPUT.fullmatch(text):
            self._in_throughput = True
        elif self._in_throughput:
            try:
                self.throughput.append(float(text))
            except ValueError:
                self._in_throughput = False

    def _problem(self, text: str) -> None:
        if text not in self.problems and len(self.problems) < _MAX_PROBLEMS:
            self.problems.append(text)


def connections(tables: Sequence[str], port: int) -> int:
    """Number of established connections at a port of this VM.

    Args:
        tables: texts of /proc/net/tcp and /proc/net/tcp6.
        port: the port, 1 to 65535.
    """
    rows = [line.split() for table in tables for line in table.splitlines()[1:]]
    return sum(row[1].endswith(f":{port:04X}") and row[3] == _ESTABLISHED for row in rows if len(row) > 3)


def read_tables() -> list[str]:
    """The kernel's tables of TCP connections."""
    files = [Path("/proc/net/tcp"), Path("/proc/net/tcp6")]
    return [file.read_text(encoding="ascii") for file in files if file.exists()]


def latencies(found: Mapping[float, int]) -> dict[str, float]:
    """Number, mean and percentiles of latencies, in milliseconds; empty when there are none.

    Args:
        found: how often each occurred.
    """
    count = sum(found.values())
    if not count:
        return {}
    told = {"count": count, "mean": round(sum(value * times for value, times in found.items()) / count, 3)}
    ranks = {f"p{percent}": math.ceil(count * percent / 100) for percent in _PERCENTILES}
    passed = 0
    for value, times in sorted(found.items()):
        told.update({name: value for name, rank in ranks.items() if passed < rank <= passed + times})
        passed += times
    return told


def count_latencies(texts: Iterable[str]) -> Counter[float]:
    """How often each latency occurs in lines that have one each."""
    return Counter(round(float(text), 3) for text in texts if _NUMBER.fullmatch(text.strip()))


def read_latencies(directory: Path, name: str) -> Counter[float]:
    """Count the latencies in the files that the utility wrote under this name. They are large, so they are removed."""
    files = sorted(directory.glob(f"{name}*.dat"))
    # Its branch for HopsFS writes one file, that for λFS also one for each connection type
    merged = [file for file in files if file.stem in (name, f"{name}-merged")]
    found: Counter[float] = Counter()
    if merged:
        with merged[0].open(encoding="ascii") as lines:
            found = count_latencies(lines)
    for file in files:
        file.unlink()
    return found


def _read_properties(hdfs_site: str) -> dict[str, str]:
    """The client's properties that influence a measurement, and the NameNodes' key."""
    entries = ElementTree.parse(hdfs_site).iter("property")  # noqa: S314 # written by this collection
    found = {entry.findtext("name", "").strip(): entry.findtext("value", "").strip() for entry in entries}
    return {name: value for name, value in found.items() if name.startswith(_RECORDED_PROPERTIES)}


def _killer(plan: Mapping[str, Any], properties: Mapping[str, str], counter: NameNodeCounter) -> NameNodeKiller | None:
    """What kills NameNodes during the workload, if the plan asks for that."""
    if not plan.get("kill_interval"):
        return None
    endpoint, key = properties["serverless.endpoint"], properties.get(_KEY_PROPERTY, "")
    return NameNodeKiller(
        plan["kill_interval"],
        lambda: counter.members,
        lambda number: terminate(f"{endpoint}{number}", key, plan["ca_file"]),
    )


def now() -> str:
    """The time, in UTC."""
    return strftime("%Y-%m-%dT%H:%M:%SZ", gmtime())


@dataclass
class Outcome:
    """What the playbook reads. `phase` is starting, waiting, running or ended."""

    file: Path
    values: dict[str, Any] = field(default_factory=dict)

    def write(self, phase: str, **values: Any) -> None:
        """Write the file atomically."""
        self.values.update(values, phase=phase)
        draft = self.file.with_suffix(".new")
        draft.write_text(json.dumps(self.values, indent=2) + "\n", encoding="utf-8")
        draft.replace(self.file)


class Leader:
    """The utility's process."""

    def __init__(self, argv: Sequence[str], directory: str) -> None:
        self._process = subprocess.Popen(  # an argument list
            argv, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
        )
        assert self._process.stdin is not None and self._process.stdout is not None  # noqa: S101 # pipes, by the above
        self._stdin, self._stdout = self._process.stdin, self._process.stdout

    def read(self, seconds: float) -> bytes | None:
        """The output that arrives within the timeout: empty if there is none, None at the end of the stream."""
        if not select.select([self._stdout], [], [], seconds)[0]:
            return b""
        return os.read(self._stdout.fileno(), 65536) or None

    def say(self, line: str) -> None:
        """Send an answer. If the leader has exited, `read` detects that."""
        try:
            self._stdin.write(f"{line}\n".encode())
            self._stdin.flush()
        except BrokenPipeError:
            print("the leader does not read its standard input any more", flush=True)

    def end(self) -> int:
        """Terminate the process if it still runs; returns its exit code, negative for a signal."""
        if self._process.poll() is None:
            self._process.terminate()
        try:
            return self._process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            self._process.kill()
            return self._process.wait()

    def exit_code(self) -> int:
        """Its exit code, after the end of its output."""
        try:
            return self._process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            return self.end()


def run(plan: Mapping[str, Any], outcome: Outcome) -> int:
    """Run one benchmark.

    Args:
        plan: argv and directory of the leader; number, answers, done, saving and warmup of the benchmark; followers,
            the number of connections to wait for at `port`, for `follower_seconds`; hdfs_site, the client's file;
            kill_interval, the seconds between kills of NameNodes, and ca_file, OpenWhisk's certificate.
        outcome: receives the progress and the result.

    Returns:
        0 when the benchmark has a result and nothing went wrong.
    """
    saving = plan.get("saving", [])
    dialogue = Dialogue(plan["number"], plan["answers"], plan["done"], saving, plan.get("warmup", []))
    properties = _read_properties(plan["hdfs_site"]) if "hdfs_site" in plan else {}
    outcome.write("starting", properties={name: value for name, value in properties.items() if name != _KEY_PROPERTY})
    namenodes = NameNodeCounter(properties)
    killer = _killer(plan, properties, namenodes)

    def stop(_number: int, _frame: object) -> None:
        """Thrashing is a likely reason for a timeout, also during the warm-up."""
        counts, thrashing = namenodes.turnover(None, None, killer.victims() if killer else ())
        outcome.write(outcome.values["phase"], **counts, problems=thrashing)
        sys.exit("ended by a signal")

    signal.signal(signal.SIGTERM, stop)
    leader = Leader(plan["argv"], plan["directory"])
    deadline: float | None = None
    settled: float | None = None
    forced = lost = False
    while (output := leader.read(_READ_SECONDS)) is not None:
        sys.stdout.buffer.write(output)
        sys.stdout.buffer.flush()
        for line in dialogue.feed(output.decode(errors="replace")):
            leader.say(line)
        if killer and dialogue.measured_until:
            killer.stop()
        elif killer and dialogue.workload_from:
            killer.start(dialogue.workload_from, dialogue.workload_until)
        if dialogue.waiting:
            if deadline is None:
                outcome.write("waiting")
                deadline = monotonic() + plan["follower_seconds"]
            found = connections(read_tables(), plan["port"]) if plan["followers"] else 0
            if found < plan["followers"]:
                settled = None
            elif settled is None:
                settled = monotonic() + (_SETTLE_SECONDS if found else 0)
            # The leader registers a follower shortly after it connects. Some versions may not log that
            known = dialogue.connected >= plan["followers"] and not output
            if settled is not None and (known or monotonic() >= settled):
                leader.say(dialogue.choose())
                outcome.write("running", started=now())
                deadline = settled = None
            elif monotonic() > deadline:
                dialogue.problems.append(
                    f"{found} of {plan['followers']} followers connected within {plan['follower_seconds']} s,"
                    " expected all of them"
                )
                break
        elif dialogue.leaving:
            if deadline is None:
                outcome.write("running", ended=now())
                deadline = monotonic() + _LEAVE_SECONDS
            elif monotonic() > deadline:
                forced = True
                break
        elif dialogue.chosen and plan["followers"] and not output:
            found = connections(read_tables(), plan["port"])
            if found >= plan["followers"]:
                settled = None
            elif settled is None:
                settled = monotonic() + _SETTLE_SECONDS
            elif monotonic() > settled:
                dialogue.problems.append(
                    f"{plan['followers'] - found} of {plan['followers']} followers ended during the benchmark,"
                    " expected all to stay"
                )
                lost = True  # the leader would wait for their results for ever
                break
        if dialogue.dead and not output:
            break  # its other threads would keep it alive
    stopped_here = forced or dialogue.waiting or dialogue.dead or lost
    exit_code = leader.end() if stopped_here else leader.exit_code()
    if not dialogue.waiting and not lost:
        dialogue.finish()
    if exit_code and not stopped_here:
        dialogue.problems.append(f"the leader ended with exit code {exit_code}, expected 0")
    kills, kill_problems = killer.finish() if killer else ([], [])
    measured = dialogue.measured_from, dialogue.measured_until
    samples = read_latencies(Path(plan["directory"]) / "latencies", saving[-1]) if saving else Counter()
    if plan["done"]:
        namenodes.await_expiry(dialogue.measured_until)
    counts, thrashing = namenodes.turnover(*measured, killer.victims() if killer else ())
    # Thrashing may explain why a preparation failed, but does not spoil its files
    dialogue.problems += kill_problems + (thrashing if plan["done"] or dialogue.problems else [])
    live, offset = namenodes.finish(*measured), time() - monotonic()
    peak = max((count for count in live if count is not None), default=None)
    outcome.write(
        "ended",
        exit_code=exit_code,
        ended_by_force=forced,
        throughput=dialogue.throughput,
        latency_ms=latencies(samples),
        latency_counts=samples,
        measured=[round(offset + moment, 3) for moment in measured if moment is not None],
        periods=[[round(offset + moment, 3) for moment in period] for period in dialogue.periods()],
        live_namenodes=live,
        peak_namenodes=peak,
        scaled_out=namenodes.scaled_out(*measured) if peak else None,
        deployment_peaks=namenodes.peaks(*measured),
        **counts,
        kills=kills,
        problems=dialogue.problems,
        **({} if "ended" in outcome.values else {"ended": now()}),
    )
    return 1 if dialogue.problems else 0


def main() -> int:
    """Read the plan, run, and write the outcome."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("plan", type=Path, help="JSON file, see run()")
    parser.add_argument("outcome", type=Path, help="JSON file to write")
    arguments = parser.parse_args()
    return run(json.loads(arguments.plan.read_text(encoding="utf-8")), Outcome(arguments.outcome))


if __name__ == "__main__":
    sys.exit(main())
