# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deletes the NameNodes' logs that the log keeper has left on the nodes."""

from __future__ import annotations

from collections.abc import Sequence
from http import HTTPStatus

from ..common.kubernetes import KEEPER, KubernetesError, Object, Release, name_of
from ..common.polling import poll
from .log_keeper import NODE_LOGS

# Deletes the logs, which the keeper names POD_INODE.log. The index is deleted last, because may_have_logs tests for it.
# The parent directory is kept if it holds the logs of another namespace
_SCRIPT = """set -eu
[ -d "$1/lambdafs/$2" ] || exit 0
cd "$1/lambdafs/$2"
ls | grep -E '^[a-z0-9.-]+_[0-9]+[.]log$' | xargs -r rm -f --
rm -f index.new index
cd "$1"
[ -n "$(ls -A "lambdafs/$2")" ] || rmdir "lambdafs/$2"
[ -n "$(ls -A lambdafs)" ] || rmdir lambdafs
"""
_ENDED = ("Succeeded", "Failed")


def log_directory(release: Release) -> str:
    """Return the directory in which a node stores the kept logs."""
    return f"{NODE_LOGS}/lambdafs/{release.namespace}"


def may_have_logs(release: Release, node: str) -> bool:
    """Whether a node may have kept logs. This is false only if its kubelet reports that their index is missing."""
    try:
        release.read(f"/api/v1/nodes/{node}/proxy/logs/lambdafs/{release.namespace}/index", last_bytes=1)
    except KubernetesError as error:
        return error.status != HTTPStatus.NOT_FOUND
    return True


def remove_logs(release: Release, keeper: Object, nodes: Sequence[str], timeout: float) -> dict[str, str]:
    """Run a pod on each node that deletes its logs. Return the reason for each node that still has them.

    Args:
        keeper: the log keeper's DaemonSet, from which the pods take their image, mount and privileges.
    """
    failures, started = {}, {}
    for node in nodes:
        try:
            started[node] = release.create("pods", _pod(release, keeper, node))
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


def _pod(release: Release, keeper: Object, node: str) -> Object:
    spec = {key: value for key, value in keeper["spec"]["template"]["spec"].items() if key != "nodeSelector"}
    container = {**spec["containers"][0], "command": ["sh", "-c", _SCRIPT, KEEPER, NODE_LOGS, release.namespace]}
    name = f"{release.name}-remove-logs"
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"generateName": f"{name}-", "labels": {"name": name, "release": release.name}},
        "spec": {
            **spec,
            "containers": [container],
            "nodeName": node,
            "restartPolicy": "Never",
            "tolerations": [{"operator": "Exists"}],
        },
    }
