# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the counters of the queue in each pod of nginx."""

from __future__ import annotations

from ..common.kubernetes import KubernetesError, Object, Release, name_of
from ..helm.pods import condition
from .haproxy import COUNTERS_PATH


def queue_counters(release: Release) -> dict[str, Object]:
    """Return each queue's counters and the time it `started`, by pod name. A pod that is not ready has an empty entry.

    Raises:
        KubernetesError: a request failed.
    """
    pods = release.select("pods", f"name={release.name}-nginx")
    return {name_of(pod): _read(release, pod) if condition(pod, "Ready") else {} for pod in pods if _has_counters(pod)}


def _has_counters(pod: Object) -> bool:
    """Whether a pod is live and its queue has counters.

    The queue of release 0.8.0 has neither counters nor a named port. An evicted pod stays listed.
    """
    ports = pod["spec"]["containers"][0].get("ports", [])
    is_gone = pod["metadata"].get("deletionTimestamp") or pod.get("status", {}).get("phase") in ("Failed", "Succeeded")
    return not is_gone and any(port.get("name") == "queue" for port in ports)


def _read(release: Release, pod: Object) -> Object:
    try:
        counters: Object = release.proxy(pod, COUNTERS_PATH)[0]
    except KubernetesError:  # the API server of some clusters cannot reach pods
        counters = release.forward(pod, COUNTERS_PATH)[0]
    return counters
