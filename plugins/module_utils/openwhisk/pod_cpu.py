# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the CPU time of the pods of actions from their kubelets."""

from __future__ import annotations

import re
from typing import Any

from ..common.kubernetes import Object, Release, name_of
from ..common.polling import poll
from .invoker import ACTION_CONTAINER
from .namenode_pods import action_pods

_COUNTER = re.compile(
    rf'^container_cpu_usage_seconds_total{{container="{ACTION_CONTAINER}",[^}}]*\bpod="([^"]*)"}} (\S+) (\d+)$',
    re.MULTILINE,
)


def cpu_times(release: Release, after: float, timeout: float) -> dict[str, dict[str, Any]]:
    """Return the CPU limit in `cores` and the `node_address` of each running action pod that has a limit.

    If the kubelet has a counter for a pod, the result also has the CPU `seconds` and the `time` of that sample.
    A kubelet updates its counters every 10 to 20 s, so this waits for samples from the time `after` or later.

    Raises:
        KubernetesError: a request failed.
    """
    pods = action_pods(release)
    limited = {name_of(pod): pod for pod in pods if _cores(pod) and pod["status"].get("phase") == "Running"}
    nodes = sorted({pod["spec"]["nodeName"] for pod in limited.values()})

    def read() -> dict[str, dict[str, Any]]:
        text = "".join(release.read(f"/api/v1/nodes/{node}/proxy/metrics/resource").decode() for node in nodes)
        counters = {
            name: {"seconds": float(seconds), "time": int(milliseconds) / 1000}
            for name, seconds, milliseconds in _COUNTER.findall(text)
        }
        return {
            name: {"cores": _cores(pod), "node_address": pod["status"].get("hostIP"), **counters.get(name, {})}
            for name, pod in limited.items()
        }

    return poll(read, lambda found: all(one.get("time", after) >= after for one in found.values()), timeout, 2)


def _cores(pod: Object) -> float:
    limit = str(pod["spec"]["containers"][0].get("resources", {}).get("limits", {}).get("cpu", 0))
    return float(limit[:-1]) / 1000 if limit.endswith("m") else float(limit)
