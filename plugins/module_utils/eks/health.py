# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the problems of a live EKS cluster, one message per problem. No I/O."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from ..common.advice import delete_node_group, kubectl
from ..common.aws_shortage import reported_shortage
from ..common.kubernetes import is_node_ready
from .stop_plan import UNRECOVERABLE

Answer = Mapping[str, Any]
GROUP_LABEL = "eks.amazonaws.com/nodegroup"


def state_problem(what: str, name: str, found: Answer | None) -> str:
    """Return the message for a node group or add-on that is not active, or an empty string."""
    if found is None:
        return f"{what} {name} does not exist; expected ACTIVE; run the eks stage"
    if found["status"] == "ACTIVE":
        return ""
    issues = found.get("health", {}).get("issues", [])
    words = "; ".join(f"{issue.get('code', 'unknown')}: {issue.get('message', 'no message')}" for issue in issues)
    state = f"{what} {name} is {found['status']}"
    if shortage := reported_shortage(words, found.get("tags") or {}):
        if found["status"] in (*UNRECOVERABLE, "DELETING"):
            return f"{state}: {shortage}"
        return (
            f"{state}: {shortage}. EKS cannot change a group's type, so for another type also delete the group, which "
            f"stops its pods: run {delete_node_group(found['nodegroup_arn'])}, and then site.yml"
        )
    step = "run site.yml, which replaces it" if found["status"] in UNRECOVERABLE else "run the eks stage again"
    return f"{state} ({words or 'EKS reports no cause'}); expected ACTIVE; fix the cause and {step}"


def node_problems(nodes: Iterable[Answer], nodegroups: Iterable[Answer], kubeconfig: str = "") -> list[str]:
    """Return a line for each node group with fewer ready nodes in Kubernetes than its desired size.

    Args:
        nodes: Node objects of Kubernetes.
        nodegroups: what eks_nodegroup_info lists.
        kubeconfig: for the suggested command.
    """
    ready: Counter[str] = Counter()
    waiting: dict[str, list[str]] = {}
    for node in nodes:
        group = node["metadata"].get("labels", {}).get(GROUP_LABEL, "")
        if is_node_ready(node):
            ready[group] += 1
        else:
            waiting.setdefault(group, []).append(node["metadata"]["name"] + _unready_cause(node))
    problems = []
    for group in nodegroups:
        name, wanted = group["nodegroup_name"], group["scaling_config"]["desired_size"]
        if ready[name] < wanted:
            others = f"; not ready: {', '.join(waiting[name])}" if name in waiting else ""
            problems.append(
                f"node group {name} has {ready[name]} ready nodes{others}; expected {wanted}; "
                f"see {kubectl(kubeconfig, f'describe nodes --selector {GROUP_LABEL}={name}')}"
            )
    return problems


def _unready_cause(node: Answer) -> str:
    conditions = node.get("status", {}).get("conditions", [])
    return "".join(f" ({one['message']})" for one in conditions if one["type"] == "Ready" and one.get("message"))


def small_node_groups(nodegroups: Iterable[Answer], wanted: Iterable[Answer]) -> dict[str, list[str]]:
    """Return `problems` for groups that were scaled to zero, and `notes` for others that are smaller than wanted.

    Args:
        nodegroups: what eks_nodegroup_info lists.
        wanted: the `name`, `label` and `count` of each group.
    """
    sizes = {group["nodegroup_name"]: group["scaling_config"]["desired_size"] for group in nodegroups}
    found: dict[str, list[str]] = {"problems": [], "notes": []}
    for group in wanted:
        count = int(group["count"])
        size = sizes.get(group["name"], count)
        if size < count:
            need = "the NameNodes" if group["label"] == "invoker" else "OpenWhisk"
            found["notes" if size else "problems"].append(
                f"node group {group['name']} is scaled to {size} nodes; expected {count} for {need}; "
                "run playbooks/start.yml --tags eks,openwhisk"
            )
    return found
