"""The data has to fit DataMemory, and the configuration has to fit the instance type."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.config_file import parse
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory_checks import (
    numbers_of,
    stopped_resize_problems,
    usable_mib,
    usage_problems,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory_report import DataMemory
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import MIB, data_node_parameters


def config(**parameters):
    lines = [f"{name}={value}" for name, value in parameters.items()]
    return "\n".join(["[ndbd default]", *lines, "[ndbd]", "NodeId=3"])


def problems_of(used_mib, **parameters):
    memory = {3: DataMemory(MIB, 80 * MIB), 4: DataMemory(used_mib * MIB, 80 * MIB)}
    return usage_problems(numbers_of(parse(config(**parameters))), memory)


@pytest.mark.parametrize("size", ["16M", "20M", "22M"])
def test_memory_below_use_plus_reserve_is_rejected_with_the_minimum(size):
    (problem,) = problems_of(20, DataMemory=size)
    assert "data node 4 uses 20 MiB, expected at least 23M" in problem
    assert problems_of(20, DataMemory="23M") == []


def test_the_reserve_follows_min_free_pct():
    assert "at least 40M" in problems_of(20, DataMemory="23M", MinFreePct=45)[0]


@pytest.mark.parametrize("size", ["80M", "81M"])
def test_a_full_node_may_keep_or_raise_its_memory(size):
    assert problems_of(79, DataMemory=size) == []


def test_the_advised_memory_gives_a_configuration_that_fits_the_smaller_type():
    large = config(**data_node_parameters({}, 126000, 16, 20)[0])
    assert stopped_resize_problems(large, 131072) == []
    assert f"ndb_mgmd_datanode_memory_mb={usable_mib(65536)}" in stopped_resize_problems(large, 65536)[0]
    assert stopped_resize_problems(config(**data_node_parameters({}, usable_mib(65536), 16, 20)[0]), 65536) == []


def test_stopped_data_nodes_keep_their_type_if_their_configuration_is_unknown():
    assert "ndb_config.ini" in stopped_resize_problems("", 131072)[0]
