# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the logs that keep_logs.sh keeps on the invoker nodes, from the kubelets' file servers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from time import monotonic

from ..common.kubernetes import KEEPER, Release, is_ready, name_of
from .evidence import TRUNCATED, Evidence, shares

_INDEX_LINE = re.compile(r"^(\d+) ([1-9]\d*) (([a-z0-9][a-z0-9.-]*)_\d+\.log)$", re.MULTILINE)
_RECORD = re.compile(r"^(\d{4}-\S+) (stdout|stderr) ([FP]) ?(.*)\n", re.MULTILINE)
_MOST_FILES = 1000
# For what a NameNode has written since the index was
_GROWTH_BYTES = 2**16


@dataclass(frozen=True, order=True)
class _Part:
    """One file of a pod's log. The kubelet starts a new one at each rotation."""

    modified: int
    size: int
    pod: str
    path: str


def namenode_logs(
    release: Release, evidence: Evidence, since: float, max_bytes: int, deadline: float
) -> dict[str, str]:
    """The lines since a time, by pod. `evidence` receives the problems."""
    parts = sorted(part for part in _parts(release, evidence, deadline) if part.modified >= int(since))
    if len(parts) > _MOST_FILES:
        evidence.problems.append(f"NameNode logs: only the newest {_MOST_FILES} of {len(parts)} files were read")
    by_pod: dict[str, list[_Part]] = {}
    for part in parts[-_MOST_FILES:]:
        by_pod.setdefault(part.pod, []).append(part)
    limits = shares({pod: sum(part.size for part in own) + _GROWTH_BYTES for pod, own in by_pod.items()}, max_bytes)
    jobs = {pod: partial(_read, release, own, limits[pod], since) for pod, own in by_pod.items()}
    return {pod: text for pod, text in evidence.gather(jobs, deadline).items() if text}


def cri_lines(log: str, since: float) -> Iterator[str]:
    """The complete lines of a container runtime's log since a time, each with its timestamp."""
    unfinished = {"stdout": "", "stderr": ""}
    for record in _RECORD.finditer(log):
        timestamp, stream, tag, text = record.groups()
        unfinished[stream] += text
        if tag == "F":
            line, unfinished[stream] = unfinished[stream], ""
            with suppress(ValueError):
                if datetime.fromisoformat(timestamp).timestamp() >= since:
                    yield f"{timestamp} {line}\n"


def _parts(release: Release, evidence: Evidence, deadline: float) -> Iterator[_Part]:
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
    for node, index in evidence.gather(jobs, (monotonic() + deadline) / 2).items():
        for modified, size, file, pod in _INDEX_LINE.findall(index.decode(errors="replace")):
            yield _Part(int(modified), int(size), pod, f"{directories[node]}/{file}")


def _read(release: Release, parts: list[_Part], limit: int, since: float) -> str:
    content = b""
    for part in reversed(parts):
        if len(content) < limit:
            content = release.read(part.path, last_bytes=limit - len(content)) + content
    return (TRUNCATED if len(content) >= limit else "") + "".join(cri_lines(content.decode(errors="replace"), since))
