# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the pods of OpenWhisk that a rolling restart replaces."""

from __future__ import annotations

import time
from collections.abc import Sequence

from ..common.kubernetes import Object, is_ready, name_of


def restart_cutoff(now: float, max_days: int, requested_at: int) -> str:
    """The `creationTimestamp` before which a pod is too old or predates a requested restart."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(max(now - max_days * 86400, requested_at)))


def outdated_pods(pods: Sequence[Object], cutoff: str, invoker: str) -> list[str]:
    """Return the names of the pods to restart. Invokers come last, because they connect to the other pods."""
    names = (name_of(pod) for pod in pods if pod["metadata"]["creationTimestamp"] < cutoff)
    return sorted(names, key=lambda name: (name.startswith(invoker), name))


def has_replacement(pods: Sequence[Object], old_pods: Sequence[Object]) -> bool:
    """Whether one of the pods is new and ready. A replacement has the same name but another UID."""
    old = {pod["metadata"]["uid"] for pod in old_pods}
    return any(is_ready(pod) for pod in pods if pod["metadata"]["uid"] not in old)
