"""The names of the files tell whether a part is the whole one of its data node."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_contents import part_problem
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.backup.stores import node_files


@settings(derandomize=True, max_examples=60, deadline=None)
@given(st.integers(1, 2**32), st.integers(1, 144), st.integers(1, 12), st.lists(st.text()), st.data())
def test_only_all_files_of_this_node_and_this_backup_are_a_part(backup_id, node_id, threads, others, data):
    names = node_files(backup_id, node_id, threads)
    lost = data.draw(st.sampled_from(names))
    assert part_problem(names + others, backup_id, node_id) == ""
    assert lost in part_problem({*names} - {lost}, backup_id, node_id)
    assert part_problem(names, backup_id, node_id + 1).endswith(f"the files of data node {node_id}")
    assert "lacks" in part_problem(names, backup_id + 1, node_id)
    assert "lacks" in part_problem(others, backup_id, node_id)
