"""Waiting for new resources, which EC2's listings may omit at any time."""

from __future__ import annotations

from itertools import cycle

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.info import await_listed

SUBNETS, GROUPS = [{"id": "subnet-1"}], [{"id": "sg-1"}]
LISTINGS = [{"subnets": SUBNETS, "security_groups": []}, {"subnets": [], "security_groups": GROUPS}]


def test_the_kinds_need_not_be_complete_in_the_same_round():
    found = await_listed(cycle(LISTINGS).__next__, ["subnet-1", "sg-1"], timeout=5, interval=0)
    assert found == ({"subnets": SUBNETS, "security_groups": GROUPS}, [])


def test_a_resource_that_is_never_listed_is_named():
    assert await_listed(cycle(LISTINGS).__next__, ["subnet-1", "subnet-2"], timeout=0.01, interval=0)[1] == ["subnet-2"]
