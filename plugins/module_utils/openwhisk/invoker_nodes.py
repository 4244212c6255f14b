# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which Kubernetes nodes can run an invoker."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..common.kubernetes import is_node_ready


def invoker_nodes(nodes: Sequence[Mapping[str, Any]], label: str, node_group: str) -> list[str]:
    """Return the names of the ready, schedulable nodes whose `openwhisk-role` is `label`.

    Nodes of `node_group` that have no role count too, because they are labeled when the release is installed.
    """
    names = []
    for node in nodes:
        labels = node["metadata"].get("labels", {})
        in_group = labels.get("eks.amazonaws.com/nodegroup") == node_group
        role = labels.get("openwhisk-role", label if in_group else "")
        if role == label and is_node_ready(node) and "unschedulable" not in node.get("spec", {}):
            names.append(node["metadata"]["name"])
    return names
