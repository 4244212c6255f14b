"""The size of a data node against the free space of its disk."""

import re
import shutil

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk_fit import (
    data_node_hosts,
    disk_problems,
    largest_memory_mb,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk_usage import room_bytes
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    MIB,
    data_node_parameters,
    number_of,
)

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


def problems(given, memory_mb, room_gib, has_data=False, before_mb=0, members=()):
    disks = {"big": {"room_mb": 10**7, "has_data": False}, "small": {"room_mb": room_gib * 1024, "has_data": has_data}}
    values = {"parameters": given, "memory_mb": memory_mb, "cpus": 32, "replicas": 2}
    before = data_node_parameters(given, before_mb, 32, 20)[0] if before_mb else {}
    return list(
        disk_problems(
            {**values, "datanode_data_dir": "/data/ndb", "data_node_disks": disks},
            data_node_parameters(given, memory_mb, 32, 20)[0],
            {name: number_of(value) for name, value in before.items()},
            members,
        )
    )


def test_a_size_that_does_not_fit_is_rejected_with_one_that_does(given):
    [problem] = problems(given, HALF_OF_128_GB, 50)
    assert problem.startswith("small has 50.0 GiB for /data/ndb")
    assert problems(given, int(re.findall(r"ndb_mgmd_datanode_memory_mb to (\d+)", problem)[0]), 50) == []


def test_the_advice_names_the_setting_that_decides(given):
    assert "lower ndb_mgmd_data_memory" in problems({**given, "DataMemory": "30G"}, HALF_OF_128_GB, 50)[0]
    assert "memory_mb" not in problems(given, HALF_OF_128_GB, 1)[0]


@pytest.mark.parametrize(
    ("has_data", "before_mb", "is_rejected"),
    [(True, HALF_OF_128_GB, False), (True, 100_000, False), (True, 20_000, True), (False, HALF_OF_128_GB, True)],
    ids=["unchanged", "shrinks", "grows", "joins"],
)
def test_only_a_node_with_data_may_keep_a_size_that_does_not_fit(given, has_data, before_mb, is_rejected):
    assert bool(problems(given, HALF_OF_128_GB, 50, has_data, before_mb)) is is_rejected


def test_a_member_that_has_lost_its_data_is_repaired_at_its_size(given):
    assert problems(given, HALF_OF_128_GB, 50, before_mb=HALF_OF_128_GB, members=["small"]) == []


def test_what_a_node_uses_counts_as_its_room(tmp_path, monkeypatch):
    usage = shutil.disk_usage(tmp_path)  # other tests change the free space
    monkeypatch.setattr(shutil, "disk_usage", lambda path: path.stat() and usage)
    assert room_bytes(tmp_path / "data/ndb") == usage.free
    (tmp_path / "ndb_3_fs").mkdir()
    for name in ("ndb_3_fs/checkpoint", "of the owner"):
        (tmp_path / name).write_bytes(b"x" * MIB)
    assert MIB <= room_bytes(tmp_path) - usage.free < 2 * MIB


def test_a_disk_counts_only_if_it_was_inspected_with_its_device():
    disk = {"room_mb": 1, "has_data": False}
    hosts = {
        "inspected": {"state": {"data_node": disk, "memory_mb": 1, "cpus": 1}, "device": None},
        "probed": {"state": None, "device": ""},
        "unknown": {"state": {}, "device": None},
    }
    probes = [{"item": {"name": name}, "room_mb": 2, "has_data": False} for name in hosts]
    assert data_node_hosts(hosts, [], probes)["disks"] == {"inspected": disk, "probed": {**disk, "room_mb": 2}}
