# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Counts the latency samples of a run of the Spotify workload, and proves that they are all of them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..benchmark.collected import COLLECTED, SAMPLES, IncompleteError, check_files, sample_files
from ..benchmark.config import LAMBDAFS
from ..benchmark.logs import LEADER_LOG, measured_trials, workload_operations
from ..common.advice import abridged

SECOND_REQUEST = "complete request"
# λFS's branch writes each line of the operations' files to this one too
_ALL_SAMPLES = "ALL_OPS.dat"
# Name of the utility's file: the operation. λFS's branch has a file for each request, HopsFS's for each operation
_OPERATIONS = {
    **dict.fromkeys(("getBlockLocations", "READ"), "read"),
    **dict.fromkeys(("getFileInfo", "STAT FILE", "STAT DIR"), "stat"),
    **dict.fromkeys(("getListing", "LS FILE", "LS DIR"), "list"),
    **dict.fromkeys(("mkdirs", "MKDIR"), "mkdir"),
    "CREATE FILE": "create",
    "create": "create request",
    "complete": SECOND_REQUEST,
}
_SAMPLE_LINES = re.compile(rb"(?:-?\d+,-?\d+\r?\n)*")
# Other numbers are the result of a step of a VM's clock
_LATENCY = re.compile(rb"\d{1,9}\r?")
_BLOCK_BYTES = 16_384
_SHOWN_FILES = 3
# A histogram lacks the samples of a clock's step, so it may have slightly less than one for each operation
_LEAST_SHARE = 0.99


@dataclass(frozen=True)
class Samples:
    """By operation: how often each latency occurred, and the number of lines, which includes impossible latencies."""

    histograms: Mapping[str, Counter[int]]
    lines: Counter[str]

    @property
    def total(self) -> int:
        """The number of samples in the histograms."""
        return sum(counts.total() for counts in self.histograms.values())


def read_samples(run: Path) -> Samples:
    """Count the samples in the files that a run has now.

    Raises:
        IncompleteError: a file is compressed or damaged.
    """
    files = sample_files(run)
    others = sorted(run.glob(f"{SAMPLES}/*/*.txt.*"))
    if packed := [one.name for one in others if one.stem.endswith(".txt") and one.with_suffix("") not in files]:
        raise IncompleteError(f"{abridged(packed, _SHOWN_FILES)} in {SAMPLES} must be unpacked")
    histograms: dict[str, Counter[int]] = {}
    lines: Counter[str] = Counter()
    for file in files:
        operation, texts = _OPERATIONS.get(file.stem, file.stem.lower()), _count_latencies(file)
        lines[operation] += texts.total()
        for text in filter(_LATENCY.fullmatch, texts):
            histograms.setdefault(operation, Counter())[int(text)] += texts[text]
    return Samples(histograms, lines)


def _count_latencies(file: Path) -> Counter[bytes]:
    """Count the latencies in a file of millions of lines `start,latency`."""
    texts: Counter[bytes] = Counter()
    with file.open("rb") as stream:
        while block := stream.read(_BLOCK_BYTES) + stream.readline(_BLOCK_BYTES):
            if not _SAMPLE_LINES.fullmatch(block):
                raise IncompleteError(f"{file.name} in {SAMPLES} is damaged")
            texts.update(block.replace(b"\n", b",").split(b",")[1::2])
    return texts


def check_samples(run: Path, manifest: Mapping[str, Any], samples: Samples) -> None:
    """Compare the samples with the run's record; up to release 0.10.0, with λFS's copy of them or the logs' counts.

    Raises:
        IncompleteError: some are missing, or nothing proves that none is.
    """
    files, is_measured = sample_files(run), manifest.get("plan", {}).get("done")
    if is_measured and not files:
        raise IncompleteError(f"the samples in {SAMPLES} are missing")
    if COLLECTED in manifest:
        check_files(files, manifest[COLLECTED]["samples_sha256"], f"files in {SAMPLES}")
    elif copies := list(run.glob(f"{SAMPLES}/*/{_ALL_SAMPLES}")):
        size = sum(file.stat().st_size for file in files)
        if not size or any(copy.stat().st_size != size for copy in copies):
            raise IncompleteError(f"the operations' files in {SAMPLES} do not add up to {_ALL_SAMPLES}")
    elif is_measured:
        _check_counts(run, manifest, samples.lines)


def _check_counts(run: Path, manifest: Mapping[str, Any], lines: Counter[str]) -> None:
    if not measured_trials(run, 0):  # the counts precede the results
        raise IncompleteError(f"{LEADER_LOG} lacks the counts that prove the samples complete")
    if not (counts := workload_operations(run, without_leader=_omits_leader(manifest))):
        return  # the whole log has no counts: only a table can show that samples are missing
    found, successful = lines.total() - lines[SECOND_REQUEST], counts["successful"]
    if manifest["labels"]["system"] == LAMBDAFS:
        # It has a sample for each request. Those beyond one for each operation could hide a missing file
        if found != successful or lines[SECOND_REQUEST] != lines[_OPERATIONS["create"]]:
            raise IncompleteError(f"{_ALL_SAMPLES} is missing, and the other samples do not match the operations")
    # HopsFS's branch also has a sample for each failure. The logs may not show all failures
    elif found != successful and found < (attempted := successful + counts["failed"]):
        raise IncompleteError(f"{SAMPLES} has {found:,} of the {attempted:,} samples that the logs count")


def least_samples(run: Path, manifest: Mapping[str, Any], operations: Mapping[str, int]) -> int:
    """A lower bound for the total of a run's histograms that needs no samples, given the counts of all VMs."""
    if _omits_leader(manifest):
        operations = workload_operations(run, without_leader=True)
    return int(operations.get("successful", 0) * _LEAST_SHARE)


def _omits_leader(manifest: Mapping[str, Any]) -> bool:
    """With followers, HopsFS's branch writes only their samples."""
    return manifest["labels"]["system"] != LAMBDAFS and bool(manifest.get("plan", {}).get("followers"))
