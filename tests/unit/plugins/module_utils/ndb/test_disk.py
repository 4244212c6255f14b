from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of, in_gib
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    GIB,
    data_node_parameters,
    number_of,
)

from tests.unit.roles.role_templates import Roles


def test_the_volume_holds_checkpoints_and_redo_log() -> None:
    """A data node on an r5.4xlarge."""
    disk = disk_of(data_node_parameters({}, 126_000, 16, 20)[0])
    assert (disk.checkpoints // GIB, disk.redo_log // GIB, in_gib(disk.needed)) == (124, 64, 190)


@pytest.mark.parametrize(("size", "memory_mb", "cpus"), [("paper", 131_072, 16), ("trial", 8192, 2)])
def test_the_default_volume_also_holds_the_backup_of_a_full_database(size: str, memory_mb: int, cpus: int) -> None:
    """With the nominal memory of the size's instance type, as preflight computes it."""
    volume = Roles("settings", lambdafs_size=size).value("__lambdafs_sized.ndb_datanode_data_volume_gib")
    parameters, _needed = data_node_parameters({}, memory_mb, cpus, 20)
    without, found = (disk_of(parameters, replicas) for replicas in (0, 2))
    assert in_gib(found.backup) == in_gib((number_of(parameters["DataMemory"]) or 0) // 2)
    assert in_gib(without.needed) < in_gib(found.needed) <= volume * 0.98  # the file system takes the rest


@pytest.mark.parametrize(("memory", "log"), [("80M", 2), ("8G", 8), ("40G", 40), ("500G", 64)])
def test_the_redo_log_follows_the_memory(memory: str, log: int) -> None:
    values, _needed = data_node_parameters(
        {"DataMemory": memory, "NoOfFragmentLogParts": 8, "NoOfFragmentLogFiles": 16}, 800_000, 16, 20
    )
    assert disk_of(values).redo_log == log * GIB


def test_defaults_of_ndb_count_where_nothing_is_given() -> None:
    assert in_gib(disk_of({}).needed) == 3
    assert disk_of({"RecoveryWork": "25", "DataMemory": "8G"}).checkpoints == 10 * GIB
