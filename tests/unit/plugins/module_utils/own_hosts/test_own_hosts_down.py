"""A host that is not set up counts as down for the playbooks that work without it."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.down import down_tiers, needed_tiers, without

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, MARK, inspected, plan_of, recorded_by

RECORDED = recorded_by(plan_of())
WITH_CLIENT = GROUPS | {"client_hopsfs": ["d"]}


def down_in(plan, playbook, *tags, system="lambdafs"):
    return down_tiers(plan, needed_tiers(playbook, tags or ["all"], system))


@pytest.mark.parametrize(
    ("run", "works"),
    [
        *((run, True) for run in ("backup", "monitoring", "export_software")),
        *((run, False) for run in ("site", "restore", "restore drill", "rolling_restart", "verify ndb", "benchmark")),
    ],
)
def test_a_reinstalled_data_node(run, works):
    plan = plan_of(recorded=RECORDED, c=inspected("c"))
    assert down_in(plan, *run.split()) == ({"c": ["zookeeper", "ndb_datanode"]} if works else {})


@pytest.mark.parametrize(
    ("run", "works"),
    [
        *((run, True) for run in ("backup", "restore", "rolling_restart", "verify zookeeper ndb", "benchmark")),
        *((run, False) for run in ("site", "verify", "verify ndb driver", "renew", "upgrade", "experiment", "status")),
    ],
)
def test_a_new_client(run, works):
    plan = plan_of(WITH_CLIENT, RECORDED, d=inspected("d"))
    assert down_in(plan, *run.split()) == ({"d": ["client_hopsfs"]} if works else {})


def test_a_benchmark_needs_the_clients_of_its_system():
    assert down_in(plan_of(WITH_CLIENT, RECORDED, d=inspected("d")), "benchmark", system="hopsfs") == {}


@pytest.mark.parametrize(
    "found",
    [
        {"problem": "timed out"},
        inspected("d", owner="other 99"),
        inspected("d", is_debian=False),
    ],
)
def test_what_is_wrong_with_a_new_host_does_not_block_a_backup(found):
    plan = plan_of(WITH_CLIENT, RECORDED, d=found)
    used = without(plan, down_in(plan, "backup"))
    assert (len([*plan.problems()]), [*used.problems()], sorted(used.running_tiers)) == (1, [], list("abc"))


def test_a_host_with_a_new_tier_keeps_its_others():
    plan = plan_of(GROUPS | {"namenode_hopsfs": ["c"]}, RECORDED, c=inspected("c", owner=MARK, ports=[8020]))
    used = without(plan, down_in(plan, "backup"))
    assert ([*used.problems()], used.running_tiers["c"]) == ([], ["zookeeper", "ndb_datanode"])


def test_no_host_counts_as_down_before_the_first_run():
    assert down_in(plan_of(), "backup") == {}
