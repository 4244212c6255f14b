"""Instances whose tags were edited are repaired only where their identity is certain."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.tag_drift import tag_drift

OWNER = {"Cluster": "lambdafs", "Project": "LambdaFS"}
TAGS = {"Name": "data-1", "Component": "NDB_DataNodeVM", "Index": "1"}
VACANT = [{"name": "data-1", "tags": TAGS, "private_ip_address": None}]


def member(identifier="i-1", state="running", **edits):
    return {"instance_id": identifier, "state": {"name": state}, "tags": OWNER | TAGS | edits}


@pytest.mark.parametrize("edit", [{"Cluster": "other"}, {"Index": "7"}, {"Component": "x"}])
def test_one_edited_tag_is_repaired(edit):
    found = tag_drift([{"id": "i-1"}, {"id": "i-0"}], [member(**edit)], VACANT, OWNER)
    assert [repair["tags"] for repair in found["repairs"]] == [{key: (OWNER | TAGS)[key] for key in edit}]
    assert [(one["id"], one.get("tags")) for one in found["instances"]] == [("i-0", None), ("i-1", OWNER | TAGS)]
    assert found["problems"] == []


@pytest.mark.parametrize(
    "members",
    [[member(Cluster="a"), member("i-2", Cluster="b")], [member(Project="x")], [member(Index="2", Component="x")]],
)
def test_an_ambiguous_instance_is_reported_and_not_duplicated(members):
    found = tag_drift([], members, VACANT, OWNER)
    (problem,) = found["problems"]
    assert all(one["instance_id"] in problem for one in members)
    assert found["repairs"] == []


def test_terminated_and_foreign_instances_do_not_occupy_an_index():
    found = tag_drift([], [member(state="terminated"), member("i-2", Name="data-0", Index="0")], VACANT, OWNER)
    assert found == {"repairs": [], "problems": [], "instances": []}
