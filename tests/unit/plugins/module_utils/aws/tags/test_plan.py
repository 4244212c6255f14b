"""The record of the names in lambdafs_tags."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.tags.plan import (
    record_changes,
    recorded_names,
    removed_tags,
    tag_record_additions,
)
from hypothesis import given, settings
from hypothesis import strategies as st

OWNER = {"Cluster": "one", "Project": "LambdaFS"}
NAMES = st.sets(st.text(min_size=1, max_size=128).filter(lambda name: name not in OWNER), max_size=20)


@settings(derandomize=True, max_examples=50, deadline=None)
@given(NAMES, NAMES)
def test_any_names_replace_any_others(earlier, names):
    group = record_changes({}, earlier)
    group |= record_changes(group, names)
    assert recorded_names(group) == sorted(names)
    assert all(len(value) <= 256 and " " not in value for value in group.values())
    assert record_changes(group, names) == {}


def test_a_deployment_without_tags_has_no_record():
    assert tag_record_additions(OWNER, OWNER) == {}


def test_nothing_is_removed_from_a_deployment_without_a_record():
    assert removed_tags(OWNER | {"Grant": "old"}, OWNER) == []


def test_a_name_stays_in_the_record_while_others_are_added():
    group = tag_record_additions({}, OWNER | {"Cost Center": "1"})
    group |= tag_record_additions(group, OWNER | {"Grant": "2"})
    assert removed_tags(group, OWNER | {"Grant": "2"}) == ["Cost Center"]


def test_an_edited_record_cannot_remove_the_identity():
    assert removed_tags({"UserTags:0": "Cluster,Project,Grant", "UserTags:notes": "Name"}, {}) == ["Grant"]
