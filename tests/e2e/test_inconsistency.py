"""A deployment's AWS resources are created and deleted at the first try, although the API is eventually consistent."""

from __future__ import annotations

from collections import Counter

import pytest

from tests.e2e.aws.api_only import CLUSTER, served, settled_resources
from tests.e2e.aws.api_operator import PROVISIONING, SMALL, client, policies, run, running
from tests.e2e.harness.lab_under_test import SEED

__all__ = ["client", "policies", "run"]

pytestmark = pytest.mark.e2e


@pytest.fixture(scope="module")
def endpoint():
    with served(INCONSISTENT=SEED) as url:
        yield url


@pytest.mark.usefixtures("policies")
def test_each_resource_is_created_once_and_deleted(run, client, account):
    before = settled_resources(account).keys()

    run(*SMALL, **PROVISIONING).succeeded()

    kinds = Counter(one.partition("-")[0] for one in settled_resources(account).keys() - before)
    assert [kinds[kind] for kind in ("vpc", "igw", "eipalloc", "nat", "key")] == [1] * 5
    assert kinds["rtb"] == 2, "the main and the public one"
    assert Counter(running(account).values())["ZooKeeperVM"] == 1
    run(*SMALL, **PROVISIONING).unchanged()

    run(f"confirm_teardown={CLUSTER}", playbook="playbooks/teardown.yml").succeeded()

    assert account.everything().keys() == before
    assert client("iam").list_roles(PathPrefix=f"/LambdaFS/{CLUSTER}/")["Roles"] == []
    assert client("eks").list_clusters()["clusters"] == []
