"""AWS decides on values above the limits that it had at the time of the release."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings import rules

from tests.unit.problems import assert_names

AT_THE_LIMIT = {
    "lambdafs_eks": True,
    "lambdafs_data_volume_iops": 80000,
    "lambdafs_data_volume_throughput": 2000,
    "lambdafs_ndb_datanode_data_volume_gib": 65536,
    "lambdafs_eks_invoker_max_count": 450,
}


def test_todays_limits_are_accepted():
    assert rules.settings_problems(AT_THE_LIMIT) == rules.aws_limit_warnings(AT_THE_LIMIT) == []


@pytest.mark.parametrize("name", list(AT_THE_LIMIT)[1:])
def test_more_is_only_a_warning(name):
    settings = AT_THE_LIMIT | {name: AT_THE_LIMIT[name] + 1}
    assert rules.settings_problems(settings) == []
    assert_names(rules.aws_limit_warnings(settings), name)
