"""The size of a data node against the memory of its host, and against the instance and volumes that it will get."""

import re

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk_fit import data_node_hosts, disk_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.memory_checks import host_memory_problems
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import data_node_parameters, number_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.planned_size import planned_size_report

from tests.unit.problems import assert_names

DATA, ROOT = (f"lambdafs_ndb_datanode_{kind}_volume_gib" for kind in ("data", "root"))
LARGE, SMALL = {"memory_mib": 131072, "vcpus": 16}, {"memory_mib": 4096, "vcpus": 2}


def memory_problems(size_mb, has_data=False, before_mb=0):
    values = {
        "parameters": {},
        "memory_mb": size_mb,
        "data_node_memory": {"big": 64000, "small": 3900},
        "data_node_disks": {"small": {"has_data": has_data}},
    }
    before = data_node_parameters({}, before_mb, 2, 20)[0] if before_mb else {}
    needed = data_node_parameters({}, size_mb, 2, 20)[1]
    return host_memory_problems(values, needed, {name: number_of(value) for name, value in before.items()})


def test_a_size_beyond_a_hosts_memory_is_rejected_with_one_that_fits():
    (problem,) = memory_problems(16000)
    assert "small" in problem
    assert "big" not in problem
    assert memory_problems(int(re.findall(r"ndb_mgmd_datanode_memory_mb to (\d+)", problem)[0])) == []


@pytest.mark.parametrize(
    ("has_data", "before_mb", "is_rejected"),
    [(True, 16000, False), (True, 3900, True), (False, 16000, True)],
    ids=["unchanged", "grows", "smaller replacement"],
)
def test_only_a_node_with_data_may_keep_a_size_beyond_its_memory(has_data, before_mb, is_rejected):
    assert bool(memory_problems(16000, has_data, before_mb)) is is_rejected


def planned(vm=LARGE, **changes):
    settings = {"memory_mb": 0, "cpus": 0, "deployments": 20, "replicas": 2, "device": "auto"}
    return planned_size_report({}, {**settings, "data_gib": 256, "root_gib": 32, **changes}, vm)


@pytest.mark.parametrize(
    ("changes", "rejected"),
    [
        ({}, []),
        ({"data_gib": 32}, [DATA]),
        ({"data_gib": 0}, [DATA]),
        ({"device": ""}, [ROOT]),
        ({"data_gib": 0, "root_gib": 256}, []),
        ({"data_gib": 0, "device": "/dev/nvme1n1"}, []),
        ({"vm": SMALL, "memory_mb": 16000}, ["ndb_mgmd_datanode_memory_mb"]),
        ({"vm": SMALL, "memory_mb": 4096}, []),
    ],
)
def test_new_data_nodes_are_checked_before_their_launch(changes, rejected):
    assert_names(planned(**changes)["problems"], *rejected)


def test_the_advised_volume_has_room_for_a_backup_and_less_is_a_warning():
    advised = int(re.findall(rf"{DATA} to (\d+)", planned(data_gib=0)["problems"][0])[0])
    assert planned(data_gib=advised) == {"problems": [], "warning": ""}
    assert planned(data_gib=advised - 1)["problems"] == []
    assert DATA in planned(data_gib=advised - 1)["warning"]


def found(device, is_on_aws=True, **pending):
    state = {"memory_mb": 8000, "cpus": 2, "data_node": {"room_mb": 32 * 1024, "has_data": True, "device": device}}
    return data_node_hosts({"data-0": {"state": state, "device": None}}, [], [], is_on_aws, pending)


def growth_problems(hosts):
    values = {"parameters": {}, "datanode_data_dir": "/data/ndb", "data_node_disks": hosts["disks"]}
    return list(disk_problems(values, data_node_parameters({}, 64000, 8, 20)[0], {"DataMemory": 1 << 30}, ["data-0"]))


@pytest.mark.parametrize(
    ("device", "attached", "setting"), [("/dev/nvme1n1", "/dev/sdf", DATA), ("", "/dev/sda1", ROOT)]
)
def test_check_mode_counts_the_volume_that_the_run_would_enlarge(device, attached, setting):
    assert_names(growth_problems(found(device)), setting)
    assert setting not in growth_problems(found(device, is_on_aws=False))[0]
    assert growth_problems(found(device, growing={"data-0": [{"device": attached, "size_gib": 256}]})) == []


def test_another_volume_adds_no_room():
    assert growth_problems(found("/dev/nvme1n1", growing={"data-0": [{"device": "/dev/sda1", "size_gib": 256}]}))


def test_check_mode_ignores_the_memory_of_a_host_that_would_change_its_type():
    assert [found("", resizing=names)["memory"] for names in ({}, {"data-0": "r5.2xlarge"})] == [{"data-0": 8000}, {}]
