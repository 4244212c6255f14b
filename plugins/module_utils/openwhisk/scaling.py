# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the limits that a release's queue enforces, and the NameNodes that run or wait for a node."""

from __future__ import annotations

import json
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from ..common.kubernetes import Object, Release, created, name_of, seconds_of, started
from ..common.polling import poll
from ..helm.pods import condition
from ..helm.sidecar import ADMITS
from .namenode_pods import action_pods, deployment_of

PENDING_SECONDS = 40
"""How long a pod may be pending. On a full node, it waits for its predecessor, which has 30 s to terminate."""


def live_queue(nginx: Object) -> dict[str, Any]:
    """The `concurrency` and the `limits` of the queue in nginx's Deployment; empty if it has none."""
    containers = nginx.get("spec", {}).get("template", {}).get("spec", {}).get("containers", [])
    texts = (entry["value"] for one in containers for entry in one.get("env", []) if entry["name"] == ADMITS)
    return dict(json.loads(next(texts, "{}")))


def namenode_counts(release: Release, prefix: str) -> dict[str, dict[str, int]]:
    """For each action that the queue limits: its `running` NameNodes and its `limit`."""
    limits = live_queue(release.get(f"deployments/{release.name}-nginx") or {}).get("limits", {})
    running = Counter(deployment_of(pod, prefix) for pod in action_pods(release) if started(pod) is not None)
    actions = (f"{prefix}{number}" for number in range(len(limits)))
    return {
        action: {"running": running[number], "limit": limits[action]}
        for number, action in enumerate(actions)
        if action in limits
    }


def stayed_pending(release: Release, since: float) -> list[str]:
    """Return the action pods that were pending too long at any time after `since`.

    If a pod has been pending for less than PENDING_SECONDS, wait until it starts or exceeds that time.
    """
    until = time.time()

    def is_decided(pods: Sequence[Object]) -> bool:
        return not any(_is_pending(pod) and time.time() - PENDING_SECONDS <= created(pod) <= until for pod in pods)

    pods = poll(lambda: action_pods(release), is_decided, PENDING_SECONDS + 1, 2)
    return long_waits(pods, release.select("events", ""), since, time.time())


def long_waits(pods: Sequence[Object], events: Sequence[Object], since: float, now: float) -> list[str]:
    """Return the names of the pods that were pending too long after `since`, including deleted pods."""
    waits = [*_deleted_waits(events, set(map(name_of, pods)))]
    for pod in pods:
        scheduled = condition(pod, "PodScheduled").get("lastTransitionTime")
        end = now if _is_pending(pod) else seconds_of(scheduled) if scheduled else created(pod)
        waits.append((name_of(pod), created(pod), end))
    return sorted(name for name, begin, end in waits if end - begin > PENDING_SECONDS and end >= since)


def _is_pending(pod: Object) -> bool:
    return bool(pod.get("status", {}).get("phase", "Pending") == "Pending")


def _deleted_waits(events: Sequence[Object], existing: set[str]) -> Iterator[tuple[str, float, float]]:
    """The name of each deleted pod that found no node, and when its wait began and ended."""
    times: dict[str, dict[str, list[float]]] = {}
    for event in events:
        name = event["involvedObject"].get("name", "")
        if name.startswith("wsk") and name not in existing:
            stamps = (event.get("lastTimestamp"), (event.get("series") or {}).get("lastObservedTime"))
            found = times.setdefault(name, {}).setdefault(event.get("reason", ""), [])
            found += [created(event), *map(seconds_of, filter(None, stamps))]
    for name, by_reason in times.items():
        if failures := by_reason.get("FailedScheduling"):
            # A pod that was never scheduled has waited until the invoker gave up, which counts as too long
            end = min(by_reason.get("Scheduled", [max(*failures, min(failures) + PENDING_SECONDS + 1)]))
            yield name, min(failures), end
