"""Opening a backup in S3 verifies the copies that the restore then uses."""

from __future__ import annotations

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.action.backup_info import _inspect
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.s3 import S3Store
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.writing import plan_backup, seal
from moto import mock_aws


def test_the_small_files_are_copied_and_verified(tmp_path, monkeypatch):
    for name in ("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "AWS_PROFILE"):
        monkeypatch.delenv(name, raising=False)
    given = {"store": {"cluster": "own"}, "name": "b", "data_nodes": []}
    with mock_aws():
        s3 = boto3.client("s3", region_name="us-east-1")
        s3.create_bucket(Bucket="backups")
        store = S3Store("s3://backups", "own", tmp_path, tmp_path / "own", "us-east-1")
        store.begin("b")
        (store.work / "znodes.gz").write_bytes(b"tree")
        new = plan_backup([], "b", "", 0) | {"keep": None}
        seal(store, "own", new, {"znodes": 1, "accepts_collapse": False, "ndb": {}, "parts": []})
        opened = _inspect(given | {"query": "open"}, store)
        assert (opened["files"], opened["directory"]) == (["manifest.json", "znodes.gz"], str(tmp_path / "own" / "b"))
        assert (tmp_path / "own/b/znodes.gz").read_bytes() == b"tree"

        s3.put_object(Bucket="backups", Key="own/b/znodes.gz", Body=b"trea")
        for query in ("open", "verify"):
            with pytest.raises(BackupError, match=r"s3://backups/own/b is damaged \(znodes.gz does not match"):
                _inspect(given | {"query": query}, store)
