"""What a run reports about a deployment that does not exist."""

from __future__ import annotations

from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.search import search_deployment
from moto import mock_aws
from moto.core import DEFAULT_ACCOUNT_ID
from moto.ec2.models import ec2_backends

from lab.aws import moto_fixes
from lab.aws.moto_fixes.instances import finish_termination


@pytest.fixture
def ec2(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    moto_fixes.apply()
    with mock_aws():
        yield boto3.client("ec2", region_name="us-east-1")


def tagged(kind, **tags):
    return {"TagSpecifications": [{"ResourceType": kind, "Tags": [{"Key": key, "Value": tags[key]} for key in tags]}]}


def launch(ec2, **tags):
    found = ec2.run_instances(ImageId="ami-12c6146b", MinCount=1, MaxCount=1, **tagged("instance", **tags))
    return [found["Instances"][0]["InstanceId"]]


def search(required):
    params = {"cluster_name": "mine", "project": "p", "eks_cluster_name": "", "required": required}
    task = SimpleNamespace(params=params, region="us-east-1", client=lambda name: boto3.client(name, "us-east-1"))
    return search_deployment(task)


def test_one_resource_of_any_kind_is_a_deployment(ec2):
    assert search(required=True)["failed"]
    assert search(required=False) == {"changed": False, "warnings": []}
    ec2.allocate_address(Domain="vpc", **tagged("elastic-ip", Cluster="mine", Project="p"))
    assert search(required=True) == {"changed": False}


def test_only_deployments_of_the_collection_are_named(ec2):
    for component in ("ZooKeeperVM", "OpenWhiskCoreNode"):
        launch(ec2, Cluster="prod", Project="p", Component=component)
    ec2.stop_instances(InstanceIds=launch(ec2, Cluster="mine", Project="q", Component="ZooKeeperVM"))
    (gone,) = launch(ec2, Cluster="foreign-gone", Project="p", Component="ZooKeeperVM")
    ec2.terminate_instances(InstanceIds=[gone])
    finish_termination(ec2_backends[DEFAULT_ACCOUNT_ID]["us-east-1"].get_instance(gone))
    launch(ec2, Cluster="foreign-vm", Project="p", Component="web")
    for name, description in (("new", "Members of cluster new, and SSH from its operator"), ("foreign-group", "web")):
        tags = tagged("security-group", Cluster=name, Project="p")
        ec2.create_security_group(GroupName=name, Description=description, **tags)
    message = search(required=True)["msg"]
    assert "2 running instances (-e lambdafs_cluster_name=prod)" in message
    assert "0 running instances (-e lambdafs_cluster_name=mine -e lambdafs_project=q)" in message
    assert "lambdafs_cluster_name=new" in message
    assert "foreign" not in message
    assert search(required=False)["warnings"] == [message]
