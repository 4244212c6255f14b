"""Recording the software in the tags of the security group."""

from __future__ import annotations

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.record import record_software
from moto import mock_aws


@pytest.fixture
def ec2(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    with mock_aws():
        yield boto3.client("ec2", region_name="us-east-1")


def create_group(ec2, own_tags=0):
    tags = {"Cluster": "c", "Project": "p"} | {f"own{number}": "" for number in range(own_tags)}
    group = ec2.create_security_group(GroupName="g", Description="g")["GroupId"]
    ec2.create_tags(Resources=[group], Tags=[{"Key": key, "Value": value} for key, value in tags.items()])


def record(ec2, source, check_mode=False):
    files = {"jdk.tar.gz": {"source": source, "checksum": f"sha256:{'a' * 64}"}}
    params = {"store": {"cluster_name": "c", "project": "p", "group_name": "g"}, "files": files, "known_tags": {}}
    return record_software(SimpleNamespace(params=params, check_mode=check_mode, client=lambda _service: ec2))


def test_only_another_checksum_is_a_change(ec2):
    create_group(ec2)
    results = [record(ec2, "/a", check_mode=True), record(ec2, "/a"), record(ec2, "/moved"), record(ec2, "/moved")]
    assert [result["changed"] for result in results] == [True, True, False, False]
    assert results[-1]["diff"]["before"]["jdk.tar.gz"]["source"] == "/moved"


def test_a_group_without_room_fails_the_run(ec2):
    create_group(ec2, own_tags=48)
    with pytest.raises(AnsibleAWSError, match="lambdafs_tags"):
        record(ec2, "/a")
