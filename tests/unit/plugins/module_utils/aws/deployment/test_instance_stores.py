"""An instance counts as having an instance store unless EC2 reports that its type has none."""

import boto3
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.deployment.instance_stores import (
    with_instance_stores,
)
from botocore import UNSIGNED
from botocore.config import Config
from botocore.stub import Stubber

INSTANCES = [{"instance_type": name} for name in ("r5.large", "r5d.large", "unlisted.large")]


def stores(answer):
    ec2 = boto3.client("ec2", "us-east-1", config=Config(signature_version=UNSIGNED))
    with Stubber(ec2) as stub:
        answer(stub)
        return [one["has_instance_store"] for one in with_instance_stores(ec2, INSTANCES)]


def test_only_a_type_without_instance_storage_is_safe():
    types = [
        {"InstanceType": "r5.large", "InstanceStorageSupported": False},
        {"InstanceType": "r5d.large", "InstanceStorageSupported": True},
    ]
    found = stores(lambda stub: stub.add_response("describe_instance_types", {"InstanceTypes": types}))
    assert found == [False, True, True]


def test_no_instance_is_safe_when_the_query_is_denied():
    assert stores(lambda stub: stub.add_client_error("describe_instance_types", "UnauthorizedOperation")) == [True] * 3
