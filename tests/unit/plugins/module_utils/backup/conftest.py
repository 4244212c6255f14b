"""The stores that the tests of this directory share."""

from __future__ import annotations

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.s3 import S3Store
from moto import mock_aws

from tests.unit.plugins.module_utils.backup.stores import in_directory


@pytest.fixture
def s3(monkeypatch):
    for name in ("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "AWS_PROFILE"):
        monkeypatch.delenv(name, raising=False)
    with mock_aws():
        client = boto3.client("s3", region_name="us-east-1")
        client.create_bucket(Bucket="backups")
        yield client


@pytest.fixture(params=["directory", "s3"])
def place_of(request, tmp_path):
    """Returns the store as one origin uses it, and a function that puts a piece where a transfer would."""
    client = request.getfixturevalue("s3") if request.param == "s3" else None

    def create(origin):
        if client:
            store = S3Store("s3://backups/mine/", "own", tmp_path, tmp_path / "copies", "us-east-1", origin)
            return store, lambda name, path, data: client.put_object(
                Bucket="backups", Key=f"mine/own/{name}/{path}", Body=data
            )
        return in_directory(tmp_path, origin)

    return create


@pytest.fixture
def place(place_of):
    return place_of("")
