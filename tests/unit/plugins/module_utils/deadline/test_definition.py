"""The rules of Step Functions that moto does not check. tests/e2e/test_deadline_api.py runs the state machine."""

import json

from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.definition import definition
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.policies import role_policy
from ansible_collections.lambdafs.cluster.plugins.module_utils.deadline.target import Target

from lab.aws.moto_fixes.eks_roles import listed

TARGET = Target("LambdaFS", "mine", "my-eks", "aws-cn", "cn-north-1", "123456789012")


def graphs(graph):
    yield graph
    for state in graph["States"].values():
        for inner in filter(None, [*state.get("Branches", []), state.get("ItemProcessor")]):
            yield from graphs(inner)


GRAPHS = list(graphs(json.loads(definition(TARGET, 600))))


def test_state_names_are_short_and_unique_across_branches():
    names = [name for graph in GRAPHS for name in graph["States"]]
    assert len(names) == len(set(names))
    assert max(map(len, names)) <= 80


def test_every_state_is_reachable_and_no_transition_leaves_its_branch():
    for graph in GRAPHS:
        reached = [graph["StartAt"]]
        for name in reached:
            state = graph["States"][name]
            rules = [state, *state.get("Choices", []), *state.get("Catch", [])]
            following = {rule[key] for rule in rules for key in ("Next", "Default") if key in rule}
            assert bool(following) != (state.get("End", False) or state["Type"] in ("Fail", "Succeed")), name
            reached.extend(following - set(reached))
        assert set(reached) == graph["States"].keys()


def test_the_role_has_exactly_the_actions_of_the_tasks():
    tasks = [state["Resource"] for graph in GRAPHS for state in graph["States"].values() if "Resource" in state]
    called = {one.removeprefix("arn:aws-cn:states:::aws-sdk:").replace("sfn:", "states:").lower() for one in tasks}
    assert called == {action.lower() for one in role_policy(TARGET)["Statement"] for action in listed(one["Action"])}
