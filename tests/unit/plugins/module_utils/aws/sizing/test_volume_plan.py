"""Volumes grow and get faster; they never shrink."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.sizing.volume_plan import volume_plan

INSTANCE = {
    "id": "i-1",
    "name": "data-0",
    "state": "running",
    "root_device_name": "/dev/sda1",
    "tags": {"Component": "NDB_DataNodeVM", "Index": "0"},
}
GP3 = {"volume_type": "gp3", "availability_zone": "us-east-1b"}
EARLIER = {"Sizing:ndb_datanode": "root_volume_gib=32 data_volume_gib=256"}


def plan(root=32, data=256, performance=None, devices=("/dev/sda1", "/dev/sdf"), deferred=(), **volume):
    tier = {"name": "ndb_datanode", "component": "NDB_DataNodeVM", "count": 1, "performance": performance or {}}
    common = GP3 | {"iops": 3000, "throughput": 125, "tags": {}} | volume
    volumes = [
        {"id": f"vol-{size}", "size": size, "attachments": [{"instance_id": "i-1", "device": device}]} | common
        for device, size in zip(devices, (100, 256), strict=False)
    ]
    tier |= {"root_volume_gib": root, "data_volume_gib": data}
    found = volume_plan([tier], [INSTANCE], volumes, EARLIER, deferred)
    return {key: value for key, value in found.items() if value}


def test_a_volume_that_is_larger_than_an_unchanged_setting_is_kept():
    assert plan() == {}


def test_a_larger_size_modifies_the_volume_and_grows_its_file_system():
    assert plan(data=300, performance={"data": {"iops": "0", "throughput": "500"}}) == {
        "modify": [
            {
                "id": "vol-256",
                "name": "data volume of data-0",
                "changes": {"throughput": 500, "size": 300},
                "present": {"lambdafs_data_volume_throughput": 125, "lambdafs_ndb_datanode_data_volume_gib": 256},
            }
        ],
        "grow": {"data-0": [{"id": "vol-256", "device": "/dev/sdf", "size_gib": 300}]},
    }


def test_the_file_system_of_a_volume_that_has_to_wait_does_not_grow():
    assert list(plan(data=300, deferred=["vol-256"])) == ["modify"]


def test_an_interrupted_growth_is_finished():
    assert list(plan(tags={"FileSystemGrowth": "pending"})) == ["grow"]


@pytest.mark.parametrize("size", [255, 0])
def test_a_lower_setting_is_rejected(size):
    (problem,) = plan(data=size)["problems"]
    assert "set it to 256 or more" in problem


def test_settings_that_cannot_apply_are_reported():
    assert "applies to new VMs only" in plan(devices=["/dev/sda1"])["notes"][0]
    assert list(plan(performance={"root": {"iops": 4000}}, volume_type="gp2")) == ["notes"]
