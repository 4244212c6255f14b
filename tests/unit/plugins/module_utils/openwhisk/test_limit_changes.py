"""A run prints a changed limit on the NameNodes."""

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.limits import limit_changes


def limits(*values):
    return {f"namenode{number}": value for number, value in enumerate(values)}


def test_more_deployments_that_lower_the_limit_to_one_are_reported_with_advice():
    line = limit_changes(limits(*[2] * 20), limits(*[1] * 22, 9, 9))
    assert "24 deployments: 20 from 2 to 1, 2 new ones get 1, 2 new ones get 9" in line
    assert "cannot scale out" in line


def test_a_higher_limit_needs_no_advice():
    assert limit_changes(limits(1, 1), limits(1, 3)).endswith(": 1 from 1 to 3")


def test_an_installation_and_new_deployments_change_no_limit():
    assert limit_changes({}, limits(2, 2)) == limit_changes(limits(2), limits(2, 2)) == ""
