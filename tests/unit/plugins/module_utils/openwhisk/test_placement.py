"""Which invoker gets a deployment, and whether its pool holds them all."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.placement import (
    Pools,
    home_invoker,
    placement_warning,
)


def actions(count):
    return [f"namenode{number}" for number in range(count)]


def test_home_invokers_are_those_that_java_computes():
    assert [home_invoker(name, 3) for name in actions(12)] == [0, 0, 2, 0, 2, 2, 1, 2, 1, 1, 2, 1]


@pytest.mark.parametrize(
    ("deployments", "invokers", "slots", "has_scheduler", "fits"),
    [
        (4, 1, 5, False, True),  # trial
        (20, 3, 13, False, True),
        (20, 3, 8, False, True),
        (30, 3, 14, False, True),
        (40, 3, 13, True, False),  # the nodes hold 40, but the pools 39
        (40, 1, 40, False, True),
        (40, 8, 5, True, True),
        (40, 8, 5, False, False),
        (0, 0, 0, False, True),
    ],
)
def test_a_pool_must_hold_the_deployments_of_its_invoker(deployments, invokers, slots, has_scheduler, fits):
    assert (placement_warning(Pools.of(actions(deployments), invokers, slots, has_scheduler)) == "") is fits
