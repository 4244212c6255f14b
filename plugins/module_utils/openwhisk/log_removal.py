# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deletes the NameNodes' logs that the log keeper has left on the nodes."""

from __future__ import annotations

from collections.abc import Sequence
from http import HTTPStatus

from ..common.kubernetes import KEEPER, KubernetesError, Object, Release
from .log_keeper import NODE_LOGS
from .node_pods import pod_on_node, run_removals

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
    container = {"command": ["sh", "-c", _SCRIPT, KEEPER, NODE_LOGS, release.namespace]}
    return run_removals(release, "remove-logs", {node: pod_on_node(keeper, node, container) for node in nodes}, timeout)
