"""The size of a data node against the free space of its disk."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb._disk_fit import largest_memory_mb
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import MIB, data_node_parameters

from tests.unit.roles.role_templates import Roles

HALF_OF_128_GB = 64_300


@pytest.fixture(scope="module")
def given():
    return Roles("settings", "ndb_common", "ndb_mgmd").value("__ndb_mgmd_parameters")


@pytest.mark.parametrize("replicas", [0, 2])
@pytest.mark.parametrize("cpus", [2, 64])
@pytest.mark.parametrize("free_gib", [12, 50, 80])
def test_the_size_fits_with_the_roles_defaults_and_no_larger_one_does(given, free_gib, cpus, replicas):
    def needed_mb(memory_mb):
        return disk_of(data_node_parameters(given, memory_mb, cpus, 20)[0], replicas).needed / MIB

    size = largest_memory_mb(free_gib * 1024, HALF_OF_128_GB, cpus, replicas)
    assert needed_mb(size) <= free_gib * 1024 < needed_mb(size + 1)


def test_a_large_disk_does_not_change_the_size():
    assert largest_memory_mb(500 * 1024, HALF_OF_128_GB, 32, 2) == HALF_OF_128_GB


@pytest.mark.parametrize(("free_mb", "at_most_mb"), [(2048, HALF_OF_128_GB), (0, HALF_OF_128_GB), (10**6, 0)])
def test_no_size_fits(free_mb, at_most_mb):
    assert largest_memory_mb(free_mb, at_most_mb, 8, 2) is None
