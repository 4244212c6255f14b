"""A task that reaches the host of another data node stores nothing."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible_collections.lambdafs.cluster.plugins.action._backup_transfer import ActionModule
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError, DirectoryStore
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.detached_job import no_progress
from ansible_collections.lambdafs.cluster.plugins.module_utils.ndb.part_saving import SavedPart

from tests.unit.plugins.module_utils.backup.stores import node_files


def test_a_part_is_stored_only_for_the_node_that_wrote_it(tmp_path):
    for name in node_files(7, 3):
        (tmp_path / "BACKUP" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "BACKUP" / name).touch()
    part, store = SavedPart(tmp_path, tmp_path / "marks", 7), DirectoryStore(tmp_path / "own")
    action = Mock(call=lambda *_arguments: part.pack(no_progress), _target="second")
    store.begin("new")

    def save(node_id):
        given = {"name": "new", "id": 7, "job": "job", "node": {"id": node_id, "data_dir": str(tmp_path)}}
        return ActionModule._save(action, given, store)

    assert save(3)["part"]["contents"] == node_files(7, 3)
    with pytest.raises(BackupError, match="On second, the part of data node 4 has the files of data node 3"):
        save(4)
    assert [path.name for path in (store.work / "ndb").iterdir()] == ["3"]
