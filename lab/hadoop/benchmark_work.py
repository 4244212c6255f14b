"""The operations of a benchmark, run by some threads of one client."""

from __future__ import annotations

import math
import sys
import time
import uuid
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from lab.hadoop import configuration
from lab.hadoop.clients import FileSystem, open_file_system
from lab.hadoop.errors import NOT_FOUND, HadoopError
from lab.hadoop.log import java_trace

Record = tuple[str, int, float]
"""A successful operation: its name, its start in milliseconds since the epoch, and its latency in milliseconds."""


def _stat(file_system: FileSystem, path: str) -> None:
    if file_system.status(path) is None:
        raise HadoopError(NOT_FOUND, f"File does not exist: {path}")


_OPERATIONS: dict[str, Callable[[FileSystem, str], Any]] = {
    "create": FileSystem.create,
    "mkdirs": FileSystem.mkdirs,
    "stat": _stat,
    "read": _stat,
    "list": FileSystem.listing,
    "delete": lambda file_system, path: file_system.delete(path, recursive=True),
    "prewarm": lambda file_system, path: file_system.prewarm(),
}


@dataclass(frozen=True)
class Job:
    """What one client does.

    Attributes:
        site: path of its hdfs-site.xml.
        threads: for each thread, operations and their paths, in order.
        released: for the Spotify workload, how many of its operations each thread runs in each second.
        duration_ms: how long that workload runs.
        has_limiter: whether its distribution has a rate limiter, which logs the load.
    """

    site: str
    threads: Sequence[Sequence[tuple[str, str]]]
    released: Sequence[int] = ()
    duration_ms: int = 0
    has_limiter: bool = False

    def message(self) -> dict[str, Any]:
        """The job as a message to a follower."""
        return asdict(self)


@dataclass(frozen=True)
class Result:
    """The result of a job; `seconds` is its total duration, `records` are the successful operations."""

    operations: int
    seconds: float
    errors: Sequence[str] = field(default_factory=tuple)
    records: Sequence[Record] = field(default_factory=tuple)

    @property
    def latencies(self) -> list[float]:
        """Milliseconds of each successful operation."""
        return [latency for _name, _start, latency in self.records]

    @property
    def throughput(self) -> float:
        """Operations per second."""
        return self.operations / self.seconds if self.seconds > 0 else 0.0


def info(source: str, message: str) -> None:
    """Print a line in the layout of the utility's logback.xml."""
    moment = datetime.now(UTC)
    print(f"{moment:%H:%M:%S}.{moment.microsecond // 1000:03} [main] INFO  {source} - {message}", flush=True)


def is_lambda(site: str) -> bool:
    """Whether an hdfs-site.xml is that of a λFS client."""
    return Path(site).is_file() and "serverless.endpoint" in Path(site).read_text(encoding="utf-8")


def run(job: Job) -> Result:
    """Run a job. Like the utility, it prints the stack trace of a failed operation and continues."""
    started = time.monotonic()
    try:
        file_system = open_file_system(configuration.load(Path(job.site).parent))
    except HadoopError as error:
        print(f"ERROR: {error}", flush=True)
        return Result(0, 0.0, (str(error),))
    try:
        parts = _paced(file_system, job) if job.released else [_run_concurrently(file_system, job.threads)]
    finally:
        file_system.close()
    result = replace(combine(parts), seconds=time.monotonic() - started)
    if not job.released:
        # The branch for HopsFS keeps the total in a double
        failed = len(result.errors) if is_lambda(job.site) else float(len(result.errors))
        for line in (
            f"Benchmark completed in {result.seconds * 1000:.0f}ms. Joining the {len(job.threads)} threads now...",
            f"Finished performing all {result.operations + failed} operations in {result.seconds:.3f} sec.",
            f"Number of successful operations: {result.operations}",
            f"Number of failed operations: {failed}",
        ):
            info("distributed.Commands", line)
    return result


def _paced(file_system: FileSystem, job: Job) -> list[Result]:
    """The Spotify workload: each second begins with a log line about the previous one."""
    source = "workload.RandomlyGeneratedWorkload"
    info(source, f"Executing randomly-generated workload {uuid.uuid4()} for duration {job.duration_ms} ms.")
    started, first = time.monotonic(), 0
    parts = [Result(0, 0.0)]
    end = started + job.duration_ms / 1000
    for count in job.released:
        if time.monotonic() >= end:
            break
        threads = [work[first : first + count] for work in job.threads]
        if job.has_limiter:
            load = f"Completed: {parts[-1].operations} Released: {sum(map(len, threads))}"
            info("limiter.DistributionRateLimiter", load)
        parts.append(_run_concurrently(file_system, threads, end))
        first += count
        time.sleep(max(0, min(1 - parts[-1].seconds, end - time.monotonic())))
    elapsed_ms = round((time.monotonic() - started) * 1000)
    if is_lambda(job.site) and elapsed_ms > 2 * job.duration_ms:
        # λFS's branch still reports a throughput then, but no latencies
        info(source, f"Timed-out waiting for workload after {2 * job.duration_ms} milliseconds.")
        return [replace(part, records=()) for part in parts]
    ended = (
        "Randomly-generated workload ended after" if is_lambda(job.site) else "Finished randomly-generated workload in"
    )
    info(source, f"{ended} {elapsed_ms} ms.")
    return parts


def _run_concurrently(
    file_system: FileSystem, threads: Sequence[Sequence[tuple[str, str]]], end: float = math.inf
) -> Result:
    with ThreadPoolExecutor(max(len(threads), 1)) as pool:
        return combine(list(pool.map(lambda work: _work(file_system, work, end), threads)))


def _work(file_system: FileSystem, work: Sequence[tuple[str, str]], end: float) -> Result:
    """Run operations sequentially, and start none after the monotonic time `end`."""
    errors: list[str] = []
    records: list[Record] = []
    started = time.monotonic()
    for name, path in work:
        if time.monotonic() >= end:
            break
        epoch_ms, start_time = time.time_ns() // 1_000_000, time.monotonic()
        try:
            _OPERATIONS[name](file_system, path)
        except HadoopError as error:
            sys.stderr.write(f"{java_trace(error)}\n")
            errors.append(f"{name} {path}: {error}")
        else:
            records.append((name, epoch_ms, round((time.monotonic() - start_time) * 1000, 3)))
    return Result(len(records), time.monotonic() - started, errors, records)


def combine(results: Sequence[Result]) -> Result:
    """The combined result of several concurrent clients."""
    errors = tuple(error for result in results for error in result.errors)
    records = tuple(record for result in results for record in result.records)
    seconds = max(result.seconds for result in results)
    return Result(sum(result.operations for result in results), seconds, errors, records)
