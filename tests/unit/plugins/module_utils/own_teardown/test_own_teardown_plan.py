from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown._plan import teardown_plan

OURS = {"is_ours": True, "owner": "lambdafs 1", "hadoop_home": "", "removed": ["/data/ndb"], "remaining": ["/x"]}
FOREIGN = {"is_ours": False, "owner": "other 2"}
DOWN, UNMARKED = {"skipped": True}, {"skipped": True}


@pytest.fixture
def plan(tmp_path):
    def planned(found, recorded=(), absent=(), has_kubeconfig=True, other_machines=()):
        if recorded:
            (tmp_path / "hosts.json").touch()
            (tmp_path / "openwhisk").mkdir()
        hosts_plan = {"mark": {"content": "lambdafs 1\n"}, "hosts": dict.fromkeys(recorded), "absent": absent}
        hosts_plan["other_machines"] = other_machines
        hosts_plan["unmarked"] = [name for name, one in found.items() if one is UNMARKED]
        inspected = {name: {"found": one} for name, one in found.items()}
        return teardown_plan(inspected, hosts_plan, has_kubeconfig, {"client_hopsfs": ["a", "b"]}, str(tmp_path))

    return planned


def places(lines):
    return {line.partition(":")[0] for line in lines}


def test_only_hosts_with_our_mark_are_changed_and_all_others_are_named(plan, tmp_path):
    former_driver = OURS | {"hadoop_home": "/opt/hadoop-lambdafs"}
    found = plan({"a": OURS, "b": FOREIGN, "c": UNMARKED, "d": OURS, "e": former_driver}, "abcde", absent=["f"])
    assert (found["hosts"], found["hadoop_hosts"], found["problems"]) == (["a", "d", "e"], ["a", "e"], [])
    assert places(found["staying"]) >= set("abcdef")
    assert places(found["to_delete"]) >= {"a", "d", "e", "Kubernetes", str(tmp_path)}


def test_the_state_stays_for_a_recorded_host_that_is_down(plan, tmp_path):
    found = plan({"a": OURS, "b": DOWN, "never": DOWN}, "ab")
    assert found["down"] == ["b"]
    assert places(found["staying"]) - places(found["to_delete"]) >= {"b", "never", str(tmp_path)}


def test_a_state_directory_that_knows_no_host_is_rejected_if_another_has_them(plan):
    assert plan({"a": UNMARKED})["problems"] == []
    (problem,) = plan({"a": FOREIGN, "b": UNMARKED})["problems"]
    assert "lambdafs_state_dir" in problem


def test_the_inventory_of_other_machines_does_not_delete_the_state(plan):
    assert plan({"a": UNMARKED}, "a", other_machines=["others"])["problems"] == ["others"]


def test_openwhisk_is_named_as_staying_without_a_kubeconfig(plan):
    found = plan({"a": OURS}, "a", has_kubeconfig=False)
    assert "Kubernetes" in places(found["staying"]) - places(found["to_delete"])


@pytest.mark.parametrize("found", [{"a": DOWN, "b": DOWN}, {"other": DOWN}, {"a": UNMARKED, "b": DOWN}])
def test_nothing_is_removed_if_no_host_proves_that_the_inventory_is_the_deployments(plan, found):
    (problem,) = plan(found, "ab")["problems"]
    assert list(found)[-1] in problem
