"""Which hosts a teardown changes, and when it deletes OpenWhisk and the state directory."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_hosts.record import Record
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.plan import own_teardown_plan
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.outputs import own_state_files

from tests.unit.plugins.module_utils.own_hosts.own_plans import GROUPS, MARK, inspected, plan_of, recorded_by
from tests.unit.plugins.module_utils.own_hosts.test_own_hosts_edits import OTHERS

WITH_CLIENT = GROUPS | {"client_hopsfs": ["d"]}
UNMARKED = {name: inspected(name) for name in "abcd"}
DOWN = {"problem": "timed out"}
EVERYTHING = {"a", "b", "c", "d", "Kubernetes", "state"}


@pytest.fixture
def deployed():
    return recorded_by(plan_of(WITH_CLIENT))


@pytest.fixture
def plan(tmp_path):
    def planned(recorded, groups=WITH_CLIENT, lost=(), has_kubeconfig=True, given=(), **found):
        if recorded.hosts:
            (tmp_path / "hosts.json").touch()
            (tmp_path / "openwhisk").mkdir(exist_ok=True)
            (tmp_path / "openwhisk/keys.json").touch()
        hosts = plan_of(groups, recorded, **found)
        names = ("absent", "missing", "proven", "unmarked", "unproven_servers")
        hosts_plan = {name: getattr(hosts, name) for name in names} | {"mark": {"content": f"{hosts.owner}\n"}}
        hosts_plan["settings"] = {"localhost": dict.fromkeys({"lambdafs_eks"} - set(given))}
        results = {name: {"found": {"skipped": True}} for name in hosts.found}
        for name in hosts.reached.keys() - hosts.unmarked:
            own = {"is_ours": name in hosts.marks, "hadoop_home": "", "removed": ["/data"], "remaining": []}
            results[name] = {"found": {"owner": hosts.reached[name]["owner"], **own}}
        result = own_teardown_plan(results, hosts_plan, has_kubeconfig, groups, str(tmp_path), lost)
        deleted = {line.partition(":")[0].replace(str(tmp_path), "state") for line in result["to_delete"]}
        return result | {"deleted": set() if result["problems"] else deleted & EVERYTHING}

    return planned


def test_the_deployments_own_inventory_deletes_everything(plan, deployed):
    found = plan(deployed)
    assert (found["deleted"], found["hadoop_hosts"], found["unfinished"]) == (EVERYTHING, ["b", "d"], [])


def test_a_reinstalled_host_is_named_and_not_changed(plan, deployed):
    found = plan(deployed, d=inspected("d"))
    assert found["deleted"] == EVERYTHING - {"d"}
    assert any(line.startswith("d:") for line in found["staying"])


@pytest.mark.parametrize("situation", [{"d": DOWN}, {"groups": GROUPS}], ids=["down", "commented out"])
def test_the_state_stays_for_a_recorded_host_until_it_is_torn_down_or_declared_lost(plan, deployed, situation):
    first = plan(deployed, **situation)
    assert first["deleted"] == EVERYTHING - {"d", "state"}
    assert "confirm_lost_hosts=d" in first["unfinished"][0]
    begun, cleaned = replace(deployed, is_being_removed=True), {name: inspected(name) for name in "abc"}
    assert plan(begun, **cleaned)["deleted"] == {"d", "Kubernetes", "state"}
    assert plan(begun, lost=["d"], **cleaned | situation)["deleted"] == {"Kubernetes", "state"}


def test_the_state_stays_for_a_host_that_an_interrupted_site_may_have_marked(plan, tmp_path):
    (tmp_path / "hosts.json").touch()
    first = plan(Record("1234"), d=DOWN)
    assert (first["deleted"], first["deletes_state"]) == (set("abc"), False)
    assert "confirm_lost_hosts=d" in first["unfinished"][0]
    assert plan(Record("1234"), lost=["d"], d=DOWN)["deletes_state"]


def test_the_state_is_deleted_only_if_the_plan_says_so(plan, deployed):
    for found in (plan(Record(), **UNMARKED), plan(deployed), plan(deployed, d=DOWN)):
        assert found["deletes_state"] == ("state" in found["deleted"])


def test_the_state_stays_for_openwhisk_unless_its_cluster_is_declared_gone(plan, deployed):
    found = plan(deployed, has_kubeconfig=False)
    assert found["deleted"] == set("abcd")
    assert "lambdafs_kubeconfig" in found["unfinished"][0]
    assert plan(deployed, has_kubeconfig=False, given=["lambdafs_eks"])["deleted"] == {*"abcd", "state"}


@pytest.mark.parametrize(
    "found",
    [UNMARKED, OTHERS, dict.fromkeys("abcd", DOWN), {name: inspected(name, owner="other 2") for name in "abcd"}],
    ids=["the same addresses and keys", "others", "down", "of another deployment"],
)
def test_nothing_is_removed_unless_a_server_has_the_mark(plan, deployed, found):
    (problem,) = plan(deployed, **found)["problems"]
    lost = problem.rpartition("confirm_lost_hosts=")[2].split(",")
    assert {"Kubernetes", "state"} <= plan(deployed, lost=lost, **found)["deleted"]


@pytest.mark.parametrize("release", ["0.7.0", "current"])
def test_the_former_machines_are_cleaned_without_the_live_deployment(plan, deployed, release):
    """The client serves both."""
    moved = plan_of(WITH_CLIENT, deployed, options={"confirms_new_hosts": True}, **OTHERS)
    record = Record(deployed.id, moved.recorded_hosts, generation="" if release == "0.7.0" else moved.known.generation)
    client = inspected("d", owner=MARK if release == "0.7.0" else moved.owner)
    found = plan(record, **{name: inspected(name, owner=MARK) for name in "abc"}, d=client)
    assert (found["deleted"], found["is_current"]) == (set("abc"), False)


def test_a_state_directory_that_knows_no_host_is_rejected_if_another_has_them(plan):
    assert plan(Record(), **UNMARKED)["problems"] == []
    (problem,) = plan(Record(), **UNMARKED | {"a": inspected("a", owner="other 2")})["problems"]
    assert "lambdafs_state_dir" in problem


def test_a_users_file_keeps_its_directory_in_the_state_directory(tmp_path):
    for name in ("namenode/hdfs-site.xml", "openwhisk/keys.json", "openwhisk/my-values.yml"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    names = own_state_files(["namenode", "openwhisk"], str(tmp_path))
    assert {"namenode", "openwhisk/keys.json"} <= set(names) and {"openwhisk", "openwhisk/my-values.yml"}.isdisjoint(
        names
    )
