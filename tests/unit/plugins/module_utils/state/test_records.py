"""The identity and the records of a deployment on the user's own machines. Its tasks have no AWS client."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.identity import Identity, write_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.identity_check import check_identity
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.operation_record import record_operations
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.operation_tags import read_record
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.records import in_file
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.release import check_release

SITE = {"playbook": "site", "tags": ["all"], "is_complete": True}


def task(**params):
    return SimpleNamespace(params={"cluster_name": "lambdafs", "project": "LambdaFS", **params}, check_mode=False)


def test_the_file_keeps_the_release_and_an_unfinished_operation(tmp_path):
    file = str(tmp_path / "records.json")
    store = {"cluster_name": "lambdafs", "file": file}
    assert check_release(task(store=store, release="0.7.0", scope=SITE, confirm_downgrade=""))["changed"]
    record_operations(task(store=store, state="started", operations={"upgrade": ["ndb"]}, note={}))
    assert read_record(in_file(file).tags, "upgrade").parts == {"ndb"}
    assert check_release(task(store=store, release="0.6.0", scope=SITE, confirm_downgrade=""))["failed"]


@pytest.mark.parametrize("content", ["", "[]", "{"])
def test_a_damaged_file_is_named(tmp_path, content):
    (tmp_path / "records.json").write_text(content, encoding="utf-8")
    with pytest.raises(AnsibleAWSError, match=r"records\.json"):
        in_file(str(tmp_path / "records.json"))


def test_the_state_directory_of_a_deployment_on_aws_is_rejected(tmp_path):
    own = task(directory=str(tmp_path), region="", on_aws=False, offline=False, earlier={}, claim=True)
    assert "failed" not in check_identity(own) | check_identity(own)
    write_record(tmp_path, Identity("123456789012", "us-east-1", "LambdaFS", "lambdafs"))
    assert "lambdafs_cloud=aws" in check_identity(own)["msg"]
