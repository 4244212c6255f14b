# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the logs that keep_logs.sh keeps on the invoker nodes, from the kubelets' file servers."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from time import monotonic

from ..common.kubernetes import KEEPER, Release, is_ready, name_of
from .evidence import TRUNCATED, Evidence, shares

_INDEX_LINE = re.compile(r"^(\d+) (\d+) (([a-z0-9][a-z0-9.-]*)_\d+\.log)$", re.MULTILINE)
_INDEX_HEAD = re.compile(r"complete since (\d+)\n")
_RECORD = re.compile(r"^(\d{4}-\S+) (stdout|stderr) ([FP]) ?(.*)\n", re.MULTILINE)
_MOST_FILES = 1000
# For what a NameNode has written since the index was
_GROWTH_BYTES = 2**16


@dataclass(frozen=True)
class Part:
    """One file of a pod's log. The kubelet starts a new one at each rotation."""

    modified: int
    size: int
    pod: str
    path: str


@dataclass(frozen=True)
class KeptLogs:
    """What the nodes' indexes list.

    Attributes:
        parts: the oldest first.
        complete_since: the time since which no node has lost a line; None if a node's index does not state it.
    """

    parts: Sequence[Part]
    complete_since: int | None

    def by_pod(self, since: float, evidence: Evidence) -> dict[str, list[Part]]:
        """The parts that were written to since a time. `evidence` receives a problem if they are too many."""
        parts = [part for part in self.parts if part.size and part.modified >= int(since)]
        if len(parts) > _MOST_FILES:
            evidence.problems.append(f"NameNode logs: only the newest {_MOST_FILES} of {len(parts)} files were read")
        found: dict[str, list[Part]] = {}
        for part in parts[-_MOST_FILES:]:
            found.setdefault(part.pod, []).append(part)
        return found


def namenode_logs(
    release: Release, evidence: Evidence, since: float, max_bytes: int, deadline: float
) -> dict[str, str]:
    """The lines since a time, by pod. `evidence` receives the problems."""
    by_pod = kept_logs(release, evidence, deadline).by_pod(since, evidence)
    limits = read_limits(by_pod, max_bytes)
    jobs = {pod: partial(_read, release, own, limits[pod], since) for pod, own in by_pod.items()}
    return {pod: text for pod, text in evidence.gather(jobs, deadline).items() if text}


def read_limits(by_pod: Mapping[str, Sequence[Part]], max_bytes: int) -> dict[str, int]:
    """How many bytes to read of each pod's log."""
    return shares({pod: sum(part.size for part in own) + _GROWTH_BYTES for pod, own in by_pod.items()}, max_bytes)


def timed_lines(log: str) -> Iterator[tuple[float, str]]:
    """The complete lines of a container runtime's log, each after its time and with its timestamp."""
    unfinished = {"stdout": "", "stderr": ""}
    for record in _RECORD.finditer(log):
        timestamp, stream, tag, text = record.groups()
        unfinished[stream] += text
        if tag == "F":
            line, unfinished[stream] = unfinished[stream], ""
            with suppress(ValueError):
                yield datetime.fromisoformat(timestamp).timestamp(), f"{timestamp} {line}\n"


def kept_logs(release: Release, evidence: Evidence, deadline: float) -> KeptLogs:
    """Read the index of each node. `evidence` receives the problems."""
    name = f"{release.name}-{KEEPER}"
    found = evidence.gather({name: partial(release.select, "pods", f"name={name}")}, deadline)
    if found == {name: []}:
        evidence.problems.append(f"{name}: it has no pod, so no NameNode logs are kept")
    keepers = found.get(name, [])
    evidence.problems += [f"{name_of(pod)}: not ready, so logs may be missing" for pod in keepers if not is_ready(pod)]
    nodes = {pod["spec"]["nodeName"] for pod in keepers if pod["spec"].get("nodeName")}
    directories = {node: f"/api/v1/nodes/{node}/proxy/logs/lambdafs/{release.namespace}" for node in nodes}
    jobs = {node: partial(release.read, f"{directory}/index") for node, directory in directories.items()}
    # A node that hangs must leave time for the others
    answers = evidence.gather(jobs, (monotonic() + deadline) / 2)
    indexes = {node: index.decode(errors="replace") for node, index in answers.items()}
    parts = [
        Part(int(modified), int(size), pod, f"{directories[node]}/{file}")
        for node, index in indexes.items()
        for modified, size, file, pod in _INDEX_LINE.findall(index)
    ]
    times = [int(head[1]) for head in map(_INDEX_HEAD.match, indexes.values()) if head]
    return KeptLogs(
        # Of two files of the same second, the full one was rotated
        sorted(parts, key=lambda part: (part.modified, -part.size, part.path)),
        max(times) if times and len(times) == len(indexes) else None,
    )


def read_end(release: Release, parts: Sequence[Part], limit: int) -> bytes:
    """The last bytes of a pod's log."""
    content = b""
    for part in reversed(parts):
        if part.size and len(content) < limit:
            content = release.read(part.path, last_bytes=limit - len(content)) + content
    return content


def _read(release: Release, parts: Sequence[Part], limit: int, since: float) -> str:
    content = read_end(release, parts, limit)
    lines = (line for time, line in timed_lines(content.decode(errors="replace")) if time >= since)
    return (TRUNCATED if len(content) >= limit else "") + "".join(lines)
