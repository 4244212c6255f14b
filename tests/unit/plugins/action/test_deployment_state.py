# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import boto3
import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.template import Templar
from ansible_collections.lambdafs.cluster.plugins.action import _deployment_state as deployment_state
from moto import mock_aws


@pytest.fixture
def aws(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
        monkeypatch.setenv(name, "test")
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    with mock_aws():
        yield boto3.client("ssm", region_name="us-east-1")


def run(directory: Path, check: bool = False, **arguments: Any) -> dict[str, Any]:
    task = Task()
    task.check_mode = check
    task.args = {
        "directory": str(directory),
        "path": "/LambdaFS/lambdafs",
        "region": "us-east-1",
        "store": "parameter_store",
        "tags": {"Cluster": "lambdafs"},
    } | arguments
    loader = DataLoader()
    action = deployment_state.ActionModule(
        task=task,
        connection=Mock(),
        play_context=None,
        loader=loader,
        templar=Templar(loader=loader),
        shared_loader_obj=None,
    )
    return dict(action.run(task_vars={}))


def test_control_nodes_take_turns(aws: Any, tmp_path: Path) -> None:
    laptop, job = tmp_path / "laptop", tmp_path / "job"
    (laptop / "openwhisk").mkdir(parents=True)
    (laptop / "ndb_password").write_text("s3cret", encoding="ascii")
    (laptop / "openwhisk/tls.key").write_bytes(b"\xff" * 5000)
    (laptop / "kubeconfig").write_text("derived", encoding="ascii")

    assert run(laptop, check=True)["sent"] == ["ndb_password", "openwhisk/tls.key"]
    assert run(laptop)["sent"] == ["ndb_password", "openwhisk/tls.key"]
    assert run(laptop)["changed"] is False

    assert run(job)["fetched"] == ["ndb_password", "openwhisk/tls.key"]
    assert (job / "ndb_password").read_text(encoding="ascii") == "s3cret"
    assert (job / "ndb_password").stat().st_mode & 0o077 == 0
    assert not (job / "kubeconfig").exists()

    (job / "ndb_password").write_text("newer", encoding="ascii")
    assert run(job)["sent"] == ["ndb_password"]
    assert run(laptop)["fetched"] == ["ndb_password"]
    assert (laptop / "ndb_password").read_text(encoding="ascii") == "newer"

    state = "/LambdaFS/lambdafs/state"
    stored = {one["Name"]: one["Type"] for one in aws.get_parameters_by_path(Path=state, Recursive=True)["Parameters"]}
    assert stored == {f"{state}/ndb_password": "SecureString", f"{state}/openwhisk/tls.key": "SecureString"}
    tags = aws.list_tags_for_resource(ResourceType="Parameter", ResourceId=f"{state}/ndb_password")["TagList"]
    assert tags == [{"Key": "Cluster", "Value": "lambdafs"}]

    assert run(job, state="absent", check=True)["changed"] is True
    assert len(run(job, state="absent")["removed"]) == 2
    assert run(job, state="absent")["changed"] is False


def test_what_check_mode_fetched_may_change_afterwards(aws: Any, tmp_path: Path) -> None:
    one, other = tmp_path / "one", tmp_path / "other"
    one.mkdir()
    (one / "ndb_config.ini").write_text("old", encoding="ascii")
    run(one)
    assert run(other, check=True)["fetched"] == ["ndb_config.ini"]
    (other / "ndb_config.ini").write_text("new", encoding="ascii")
    assert run(other, check=True)["sent"] == ["ndb_config.ini"]
    assert run(other)["sent"] == ["ndb_config.ini"]
    assert run(one)["fetched"] == ["ndb_config.ini"]


def test_conflicting_changes_are_reported(aws: Any, tmp_path: Path) -> None:
    for name, password in (("one", "a"), ("other", "b")):
        (tmp_path / name).mkdir()
        (tmp_path / name / "ndb_password").write_text(password, encoding="ascii")
    assert run(tmp_path / "one")["sent"] == ["ndb_password"]
    result = run(tmp_path / "other")
    assert result["failed"] is True
    assert "ndb_password in" in result["msg"]
    assert (tmp_path / "other/ndb_password").read_text(encoding="ascii") == "b"


def test_a_local_directory_needs_no_aws_call(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(deployment_state, "boto3", None)
    assert run(tmp_path, store="folder")["changed"] is False
