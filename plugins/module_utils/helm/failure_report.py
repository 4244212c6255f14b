# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads why a release does not work, and saves its logs and events without secrets."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from pathlib import Path

from ..common.kubernetes import Object, Release, name_of
from ..common.polling import poll
from ..common.redaction import Redactor
from ..diagnostics.cluster import as_yaml, event_line, log_jobs, read_secrets
from ..diagnostics.evidence import Evidence, fit
from ..diagnostics.journal import quote_output
from ..state.directory import write
from .diagnosis import SHOWN, diagnosis
from .pods import containers, last_crash, state
from .refusals import WORKLOADS, obstacles

_STEP_SECONDS = 30
_MAX_BYTES = 20 * 2**20
_TIMESTAMP = re.compile(r"^\d{4}-\d\d-\d\dT\S+ ", re.MULTILINE)
# The kubelet's response, with status 200, for a container that it has just removed
_REMOVED = "unable to retrieve container logs"
# How long a pod's status may still name that container
_OUTDATED_STATUS_SECONDS = 10


def report_failure(release: Release, directory: str = "", secrets: Sequence[str] = ()) -> list[str]:
    """Return phrases that explain a failed release. A failure to read or save is reported as a phrase, not raised.

    Args:
        directory: where to save the logs and events; they are not saved if it is empty.
        secrets: values to hide besides those in the namespace's Secrets.
    """
    evidence, own = Evidence(secrets=list(secrets)), f"release={release.name}"
    can_redact = read_secrets(release, evidence, _deadline()) is not None
    queries = {
        "pods": partial(release.select, "pods", own),
        "jobs": partial(release.select, "jobs", own),
        "claims": partial(release.select, "persistentvolumeclaims", own),
        "events": partial(release.select, "events", ""),
        **{kind: partial(release.select, kind, own) for kind in ("services", *WORKLOADS)},
    }
    redactor = Redactor(evidence.secrets)
    found = evidence.gather(queries, _deadline())
    notes = [f"could not read {problem}" for problem in evidence.problems[:1]]
    pods, jobs, claims, events, *others = (redactor.data(found.get(name, [])) for name in queries)

    def read_logs(listed: list[Object]) -> dict[str, str]:
        crashed = [pod for pod in listed if any(map(last_crash, containers(pod)))]
        texts = evidence.gather(dict(log_jobs(release, [*crashed, *(listed if directory else [])])), _deadline())
        return {name: redactor.text(text) for name, text in fit(texts, _MAX_BYTES).items()}

    def read_again() -> tuple[list[Object], dict[str, str]]:
        listed = redactor.data(evidence.gather({"pods": queries["pods"]}, _deadline()).get("pods", pods))
        return listed, read_logs(listed)

    logs = read_logs(pods) if can_redact else {}
    if _has_outdated_status(pods, logs):
        pods, logs = poll(read_again, lambda again: not _has_outdated_status(*again), _OUTDATED_STATUS_SECONDS)
    if directory and (pods or events):
        sections = {
            "events": "".join(sorted(map(event_line, events))),
            "status of the pods": as_yaml({name_of(pod): pod.get("status") for pod in pods}),
            **logs,
            "could not be read": "\n".join(evidence.problems),
        }
        notes.append(_save(Path(directory), release.name, sections))
    blocking = list(obstacles(chain(*others), events))
    refusals = [one.cause for one in (*blocking, *obstacles(claims, events)) if one.seconds is not None]
    # A refusal is reported alone, because it ends the wait while the other objects are still starting
    causes = refusals[:1] or [
        *(one.cause for one in blocking[:SHOWN]),
        *diagnosis(pods, jobs, claims, events, _quotes(pods, logs)),
    ]
    return [*causes, *notes]


def _deadline() -> float:
    return time.monotonic() + _STEP_SECONDS


def _crash_logs(pods: Sequence[Object], logs: Mapping[str, str]) -> Iterator[tuple[tuple[str, str], list[str]]]:
    """Yield each crashed container's logs that are not empty, by the names of pod and container.

    The log of the run that crashed is first. The other log is the fallback, because a container can restart or exit
    between two requests.
    """
    for pod in pods:
        for container in filter(last_crash, containers(pod)):
            file = f"{pod['metadata']['namespace']}/logs/{name_of(pod)}/{container['name']}"
            endings = (".log", ".previous.log") if state(container, "terminated") else (".previous.log", ".log")
            yield (name_of(pod), container["name"]), [text for ending in endings if (text := logs.get(file + ending))]


def _has_outdated_status(pods: Sequence[Object], logs: Mapping[str, str]) -> bool:
    """Return whether a crashed container has logs only of removed runs, as it does just after another crash."""
    return any(runs and all(text.startswith(_REMOVED) for text in runs) for _names, runs in _crash_logs(pods, logs))


def _quotes(pods: Sequence[Object], logs: Mapping[str, str]) -> dict[tuple[str, str], str]:
    """Return an excerpt of each crashed container's log, by the names of pod and container."""
    return {
        names: quote_output(_TIMESTAMP.sub("", next((text for text in runs if not text.startswith(_REMOVED)), "")))
        for names, runs in _crash_logs(pods, logs)
    }


def _save(directory: Path, release: str, sections: Mapping[str, str]) -> str:
    name = f"{release}-failure-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}.log"
    content = "".join(f"==> {title} <==\n{text}\n" for title, text in sections.items() if text)
    try:
        write(directory, name, content.encode())
    except OSError as error:
        return f"the logs could not be saved in {directory}: {error.strerror}"
    return f"the logs and events are in {directory / name}"
