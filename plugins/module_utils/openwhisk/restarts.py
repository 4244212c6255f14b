# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the pods of OpenWhisk that a rolling restart replaces, and reports invokers that need one."""

from __future__ import annotations

import re
import time
from collections.abc import Sequence

from ..common.kubernetes import Object, Release, is_ready, name_of, started
from .components import INVOKER

_DAY = 86400
# How long the API server accepts the token of a pod that does not read it again
_TOKEN_DAYS, _EKS_TOKEN_DAYS = 365, 90
_NOTICE_DAYS = 14
_EKS_SERVER = re.compile(r"\.eks\.amazonaws\.com|\.api\.aws\b")


def restart_cutoff(now: float, max_days: int, requested_at: int) -> str:
    """The `creationTimestamp` before which a pod is too old or predates a requested restart."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(max(now - max_days * _DAY, requested_at)))


def token_problem(release: Release) -> str:
    """A message if the Kubernetes token of an invoker has expired or expires soon, or an empty string.

    An invoker reads its token only when it starts, and needs it to start the pods of actions.
    """
    lifetime = _EKS_TOKEN_DAYS if _EKS_SERVER.search(release.server) else _TOKEN_DAYS
    starts = [start for pod in release.select("pods", f"name={release.name}-{INVOKER}") if (start := started(pod))]
    days = int((time.time() - min(starts)) // _DAY) if starts else 0
    if days < lifetime - _NOTICE_DAYS:
        return ""
    return (
        f"an invoker has run for {days} days, and its Kubernetes token {'expires' if days < lifetime else 'expired'} "
        f"after {lifetime}; expected a valid token, without which it starts no NameNode: run site.yml, which restarts "
        "the invokers that are older than eks_openwhisk_invoker_days"
    )


def outdated_pods(pods: Sequence[Object], cutoff: str, invoker: str) -> list[str]:
    """Return the names of the pods to restart. Invokers come last, because they connect to the other pods."""
    names = (name_of(pod) for pod in pods if pod["metadata"]["creationTimestamp"] < cutoff)
    return sorted(names, key=lambda name: (name.startswith(invoker), name))


def has_replacement(pods: Sequence[Object], old_pods: Sequence[Object]) -> bool:
    """Whether one of the pods is new and ready. A replacement has the same name but another UID."""
    old = {pod["metadata"]["uid"] for pod in old_pods}
    return any(is_ready(pod) for pod in pods if pod["metadata"]["uid"] not in old)
