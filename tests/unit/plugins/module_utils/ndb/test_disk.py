from __future__ import annotations

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.disk import disk_of, in_gib
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.parameters import (
    GIB,
    data_node_parameters,
    number_of,
)
from ansible_collections.lambdafs.cluster.plugins.plugin_utils._public_filters import ndb_needed_disk

from tests.unit.roles.role_templates import Roles


def test_the_volume_holds_checkpoints_and_redo_log() -> None:
    """A data node on an r5.4xlarge."""
    disk = disk_of(data_node_parameters({}, 126_000, 16, 20)[0])
    assert (disk.checkpoints // GIB, disk.redo_log // GIB, in_gib(disk.needed)) == (124, 64, 190)


@pytest.mark.parametrize(("size", "memory_mb", "cpus"), [("paper", 131_072, 16), ("trial", 8192, 2)])
def test_the_default_volume_also_holds_the_backup_of_a_full_database(size: str, memory_mb: int, cpus: int) -> None:
    """With the nominal memory of the size's instance type, as preflight computes it."""
    volume = Roles("settings", lambdafs_size=size).value("__lambdafs_sized.ndb_datanode_data_volume_gib")
    without, found = (ndb_needed_disk({}, memory_mb, cpus, 20, replicas) for replicas in (0, 2))
    assert found["backup_gib"] == in_gib((number_of(found["data_memory"]) or 0) // 2)
    assert without["needed_gib"] < found["needed_gib"] <= volume * 0.98  # the file system takes the rest


@pytest.mark.parametrize(("memory", "log"), [("80M", 2), ("8G", 8), ("40G", 40), ("500G", 64)])
def test_the_redo_log_follows_the_memory(memory: str, log: int) -> None:
    values, _needed = data_node_parameters(
        {"DataMemory": memory, "NoOfFragmentLogParts": 8, "NoOfFragmentLogFiles": 16}, 800_000, 16, 20
    )
    assert disk_of(values).redo_log == log * GIB


def test_defaults_of_ndb_count_where_nothing_is_given() -> None:
    assert in_gib(disk_of({}).needed) == 3
    assert disk_of({"RecoveryWork": "25", "DataMemory": "8G"}).checkpoints == 10 * GIB


def test_the_filter_returns_the_sum() -> None:
    found = ndb_needed_disk({"DataMemory": "8G", "RedoBuffer": ""}, 32768, 8, 20)
    assert found == {"data_memory": "8G", "checkpoints_gib": 13, "redo_log_gib": 8, "backup_gib": 0, "needed_gib": 22}
    with pytest.raises(AnsibleFilterError, match="use a larger VM"):
        ndb_needed_disk({"DataMemory": "80G"}, 32768, 8, 20)
