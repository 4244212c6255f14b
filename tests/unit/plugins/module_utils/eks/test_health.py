from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import (
    node_problems,
    small_node_groups,
    state_problem,
)

GROUP = {"nodegroup_name": "core-nodes", "status": "ACTIVE", "scaling_config": {"desired_size": 2}}


def node(name: str, ready: str, group: str = "core-nodes") -> dict[str, Any]:
    return {
        "metadata": {"name": name, "labels": {"eks.amazonaws.com/nodegroup": group}},
        "status": {"conditions": [{"type": "MemoryPressure", "status": "False"}, {"type": "Ready", "status": ready}]},
    }


def test_active_resources_have_no_problems() -> None:
    addon = {"addon_name": "coredns", "status": "ACTIVE"}
    assert not (state_problem("node group", "core-nodes", GROUP) or state_problem("add-on", "coredns", addon))


def test_each_missing_or_unhealthy_resource_is_one_line() -> None:
    issue = {"code": "AccessDenied", "message": "no role"}
    addon = {"addon_name": "coredns", "status": "DEGRADED", "health": {"issues": [issue]}}
    assert [state_problem("node group", "core-nodes", None), state_problem("add-on", "coredns", addon)] == [
        "node group core-nodes does not exist; expected ACTIVE; run the eks stage",
        "add-on coredns is DEGRADED (AccessDenied: no role); expected ACTIVE; "
        "fix the cause and run the eks stage again",
    ]


def test_enough_ready_nodes_are_not_a_problem() -> None:
    assert node_problems([node("a", "True"), node("b", "True"), node("c", "Unknown")], [GROUP]) == []


def test_too_few_ready_nodes_are_reported() -> None:
    (line,) = node_problems([node("a", "True"), node("b", "False"), node("c", "True", "others")], [GROUP])
    assert line.startswith("node group core-nodes has 1 ready nodes; not ready: b; expected 2; see kubectl describe")


@pytest.mark.parametrize(("size", "kinds"), [(0, ["problems"]), (1, ["notes"]), (2, []), (3, [])])
def test_an_empty_node_group_is_a_problem_and_a_small_one_a_note(size, kinds):
    group = GROUP | {"scaling_config": {"desired_size": size}}
    found = small_node_groups([group], [{"name": "core-nodes", "label": "core", "count": "2"}])
    assert [kind for kind, lines in found.items() if lines] == kinds
    assert all(f"scaled to {size} nodes; expected 2 for OpenWhisk" in found[kind][0] for kind in kinds)
