"""Digests of images in private ECR."""

from __future__ import annotations

import json

import boto3
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.registry import FORMS, THERE, UNKNOWN, query_images
from moto import mock_aws


def test_a_moved_tag_resolves_to_the_new_digest(monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL", raising=False)
    with mock_aws():
        ecr = boto3.client("ecr", region_name="eu-west-1")
        uri = ecr.create_repository(repositoryName="team/namenode")["repository"]["repositoryUri"]
        for layer in ("old", "new"):
            manifest = json.dumps({"mediaType": FORMS[1], "layers": [{"digest": layer, "size": 1}]})
            pushed = ecr.put_image(repositoryName="team/namenode", imageManifest=manifest, imageTag="latest")["image"]
            found, absent = query_images([f"{uri}:latest", f"{uri}:other"], 30)
            assert (found.state, found.digest) == (THERE, pushed["imageId"]["imageDigest"])
        assert absent.state == UNKNOWN and "ImageNotFound" in absent.reason
