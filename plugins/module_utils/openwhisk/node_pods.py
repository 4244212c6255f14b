# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pods that run one script on one node, with the image and the restrictions of the log keeper."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..common.kubernetes import KubernetesError, Object, Release, name_of
from ..common.polling import poll

_ENDED = ("Succeeded", "Failed")


def pod_on_node(keeper: Object, node: str, container: Object) -> dict[str, Any]:
    """Return the spec of such a pod.

    Args:
        keeper: the log keeper's DaemonSet.
        container: the fields that differ from its container.
    """
    spec = {key: value for key, value in keeper["spec"]["template"]["spec"].items() if key != "nodeSelector"}
    return {
        **spec,
        "containers": [{**spec["containers"][0], **container}],
        "nodeName": node,
        "restartPolicy": "Never",
        "tolerations": [{"operator": "Exists"}],
    }


def run_removals(release: Release, purpose: str, specs: Mapping[str, Object], timeout: float) -> dict[str, str]:
    """Run the pod of each node, which deletes files there. Return the reason for each node on which that failed."""
    name = f"{release.name}-{purpose}"
    metadata = {"generateName": f"{name}-", "labels": {"name": name, "release": release.name}}
    failures, started = {}, {}
    for node, spec in specs.items():
        try:
            item = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
            started[node] = release.create("pods", item)
        except KubernetesError as error:
            failures[node] = error.explanation or str(error)

    def read_phases() -> dict[str, str]:
        pods = {node: release.get(f"pods/{name_of(pod)}") or {} for node, pod in started.items()}
        return {node: pod.get("status", {}).get("phase", "Failed") for node, pod in pods.items()}

    phases = poll(read_phases, lambda found: all(phase in _ENDED for phase in found.values()), timeout)
    for pod in started.values():
        release.delete("pods", pod, gracePeriodSeconds=0)
    unfinished = {node: phase for node, phase in phases.items() if phase != "Succeeded"}
    return failures | {node: f"the pod that deletes them was {phase}" for node, phase in unfinished.items()}
