"""A stop finds the deployment's instances whatever their tags, and names those that it has missed."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.power_plan import (
    instances_of,
    still_running,
    unsafe_writers,
)

OWNER = {"Cluster": "c", "Project": "p"}
EVERY_TAG = ["zookeeper", "ndb", "driver"]
COMPONENTS = ("NDB_DataNodeVM", "ZooKeeperVM", "LambdaFSClientVM", "unknown")
IN_GROUP = {"Component": "LambdaFSClientVM", "aws:autoscaling:groupName": "clients"}


def instance(tags, state="running", has_instance_store=False):
    found = {"id": "i-1", "name": tags.get("Name", ""), "state": state, "tags": OWNER | tags}
    return found | {"has_instance_store": has_instance_store}


@pytest.mark.parametrize(
    ("tags", "has_instance_store", "components"),
    [
        ({"Component": "ZooKeeperVM", "Name": "edited"}, True, ["ZooKeeperVM"]),
        ({"Name": "lambdafs-zookeeper-2"}, True, ["ZooKeeperVM"]),
        ({"Component": "edited", "Name": "ndb-datanode-type2-11"}, True, ["NDB_DataNodeVM"]),
        ({"Component": "ZooKeeperVM", "Name": "ndb-datanode-type1-0"}, True, ["NDB_DataNodeVM"]),
        ({"Component": "LambdaFSClientVM"}, False, ["LambdaFSClientVM"]),
        (IN_GROUP, False, []),
        ({"eks:nodegroup-name": "core-nodes"}, False, []),
        ({}, False, ["unknown"]),
        ({}, True, []),
    ],
)
def test_an_instance_is_stopped_with_one_tier_at_most(tags, has_instance_store, components):
    one = instance(tags, has_instance_store=has_instance_store)
    assert [component for component in COMPONENTS if instances_of([one], [component])] == components


@pytest.mark.parametrize(
    ("one", "tags", "is_named"),
    [
        (instance({"Component": "NDB_MGM_VM"}), ["ndb"], True),
        (instance({"Component": "NDB_MGM_VM"}), ["zookeeper", "driver"], False),
        (instance({"Component": "NDB_MGM_VM"}, "stopped"), EVERY_TAG, False),
        (instance(IN_GROUP, "pending"), ["driver"], True),
        (instance({}), ["ndb"], True),
        (instance({}), [], False),
    ],
)
def test_a_running_instance_is_reported_if_it_may_belong_to_a_selected_tier(one, tags, is_named):
    assert ["i-1" in phrase for phrase in still_running([one], [], tags, OWNER)] == [True] * is_named


@pytest.mark.parametrize(
    ("name", "is_named"), [("lambdafs-zookeeper-1", True), ("lambdafs-zookeeper-0", False), ("bastion", False)]
)
def test_an_instance_that_lost_its_identity_is_reported_unless_it_is_a_copy_or_a_guest(name, is_named):
    member = {"instance_id": "i-2", "state": {"name": "running"}, "tags": {"Name": name, "Project": "p"}}
    found = still_running([instance({"Name": "lambdafs-zookeeper-0"}, "stopped")], [member], EVERY_TAG, OWNER)
    assert ["i-2" in phrase and "Cluster=c" in phrase for phrase in found] == [True] * is_named


@pytest.mark.parametrize(
    ("data_node", "manager", "other", "is_unsafe"),
    [
        ("running", "stopped", instance({"Component": "HopsFSNameNodeVM"}), True),
        ("running", "terminated", instance({"eks:nodegroup-name": "core-nodes"}), True),
        ("running", "running", instance({"Component": "HopsFSNameNodeVM"}), False),
        ("stopped", "stopped", instance({"Component": "HopsFSNameNodeVM"}), False),
        ("running", "stopped", instance({"Component": "HopsFSNameNodeVM"}, "stopped"), False),
        ("running", "stopped", instance({"Component": "NDB_SQL_VM"}), False),  # it is stopped before the data nodes
    ],
)
def test_only_a_management_server_ends_the_writes_of_namenodes(data_node, manager, other, is_unsafe):
    ndb = [instance({"Component": "NDB_DataNodeVM"}, data_node), instance({"Component": "NDB_MGM_VM"}, manager)]
    assert len(unsafe_writers([*ndb, other])) == is_unsafe
