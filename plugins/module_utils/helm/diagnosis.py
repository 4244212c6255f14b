# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explains why a release does not work, from its unhealthy pods, Jobs and claims.

Pure: objects come as the Kubernetes API's JSON.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ..common.kubernetes import name_of
from .events import last_warning, one_line
from .pods import condition, containers, last_crash, obstacle, phase, running_init_container, state

Object = Mapping[str, Any]
_Quotes = Mapping[tuple[str, str], str]

SHOWN = 6
_PULL_LIMIT = "429 Too Many Requests"
_PULL_LIMIT_ADVICE = (
    "the nodes have reached a registry's pull limit: set docker.registry.username and "
    "docker.registry.password in eks_openwhisk_values, or eks_openwhisk_image_registry to a mirror"
)
# The order in which pods are reported. _RESTARTED is a ready pod that has crashed: without a readiness probe, a pod in
# a crash loop is ready between its crashes
_FAILING, _RESTARTED, _WARNED, _WAITING = range(4)


def diagnosis(
    pods: Iterable[Object],
    jobs: Iterable[Object],
    claims: Iterable[Object],
    events: Sequence[Object],
    quotes: _Quotes | None = None,
) -> list[str]:
    """One phrase for each unhealthy object. Causes come first, and the pods that wait for them last.

    Args:
        pods: pods of the release.
        jobs: Jobs of the release.
        claims: volume claims of the namespace.
        events: events of the namespace.
        quotes: the decisive lines of crashed containers' logs, by the names of pod and container.
    """
    pods = [pod for pod in pods if phase(pod) != "Succeeded" and not pod["metadata"].get("deletionTimestamp")]
    lines = [
        *(f"Job {name_of(job)} failed: {one_line(failed)}" for job in jobs if (failed := condition(job, "Failed"))),
        *(line for claim in claims for line in _claim(claim, events)),
        *_pods(pods, events, quotes or {}),
    ]
    more = len(lines) - SHOWN
    lines = [*lines[:SHOWN], f"and {more} more"] if more > 0 else lines
    # An invoker deletes an action's pod that does not start, so only its events may be left
    reports = [*events, *(obstacle(one) for pod in pods for one in containers(pod))]
    return [*lines, _PULL_LIMIT_ADVICE] if any(_PULL_LIMIT in (one.get("message") or "") for one in reports) else lines


def _claim(claim: Object, events: Sequence[Object]) -> list[str]:
    if phase(claim) == "Bound":
        return []
    reason = _last_warning(claim, events) or "no volume was provisioned for it"
    return [f"claim {name_of(claim)} is {phase(claim)}: {reason}"]


def _pods(pods: Sequence[Object], events: Sequence[Object], quotes: _Quotes) -> Iterator[str]:
    """Yield a phrase for each unhealthy pod. Replicas that fail alike share one, to leave room for other causes."""
    groups: dict[tuple[Any, ...], list[tuple[Object, str]]] = {}
    for pod in sorted(pods, key=_last_crash_time, reverse=True):
        rank, reason = _pod(pod, events, quotes)
        if reason:
            workload = pod["metadata"].get("generateName") or name_of(pod)
            codes = [last_crash(one).get("exitCode") for one in containers(pod)]
            groups.setdefault((rank, workload, *codes), []).append((pod, reason))
    for key in sorted(groups, key=lambda key: key[0]):
        (pod, reason), *others = groups[key]
        similar = f" (and {len(others)} similar)" if others else ""
        yield f"pod {name_of(pod)}{similar} is {phase(pod)}: {reason}"


def _last_crash_time(pod: Object) -> str:
    return max((str(last_crash(one).get("finishedAt") or "") for one in containers(pod)), default="")


def _pod(pod: Object, events: Sequence[Object], quotes: _Quotes) -> tuple[int, str]:
    if unscheduled := condition(pod, "PodScheduled", "False"):
        return _FAILING, one_line(unscheduled)
    reasons = ", ".join(reason for one in containers(pod) for reason in _container(pod, one, events, quotes))
    if condition(pod, "Ready"):
        return _RESTARTED, reasons
    if reasons := reasons or one_line(pod.get("status", {})):
        return _FAILING, reasons
    if waiting := running_init_container(pod):
        return _WAITING, f"init container {waiting} is still running"
    if warning := _last_warning(pod, events):
        return _WARNED, warning
    return _WAITING, "no reason reported"


def _container(pod: Object, container: Object, events: Sequence[Object], quotes: _Quotes) -> Iterator[str]:
    name, waiting, ended = container["name"], obstacle(container), last_crash(container)
    if waiting and not (ended and waiting.get("reason") == "CrashLoopBackOff"):
        # The pull's event is quoted, because older Kubernetes versions omit the registry's response from the back-off
        pulls = [event for event in events if (event.get("message") or "").startswith("Failed to pull")]
        pull = _last_warning(pod, pulls) if waiting.get("reason") == "ImagePullBackOff" else ""
        yield f"container {name} is waiting: {pull.replace('Failed', 'ImagePullBackOff', 1) or one_line(waiting)}"
    if not ended:
        return
    yield f"container {name} exited with code {ended['exitCode']}: {one_line(ended)}"
    if restarts := container.get("restartCount"):
        since = state(container, "running").get("startedAt")
        yield f"restarts: {restarts}" + (f" (running since {since})" if since else "")
    probes = [event for event in events if (event.get("message") or "").startswith(("Liveness", "Startup"))]
    if probe := _last_warning(pod, probes):
        yield probe
    if quote := quotes.get((name_of(pod), name)):
        yield f"log: {quote}"


def _last_warning(item: Object, events: Sequence[Object]) -> str:
    return one_line(last_warning(item, events))
