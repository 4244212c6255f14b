"""A region from AWS's configuration file is used only if the former default region has no such deployment."""

from __future__ import annotations

from contextlib import nullcontext
from types import SimpleNamespace

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state import identity_check
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.identity import Identity, IdentityError
from botocore.awsrequest import AWSResponse


@pytest.mark.parametrize(("code", "is_denial"), [("UnauthorizedOperation", True), ("RequestExpired", False)])
def test_only_a_denial_shows_that_the_former_region_is_unused(monkeypatch, code, is_denial):
    session = boto3.Session("key", "secret", region_name="us-east-1")
    ec2 = session.client("ec2", endpoint_url="http://127.0.0.1:9")
    ec2.meta.events.register("before-call", lambda **_: (AWSResponse("", 400, {}, None), {"Error": {"Code": code}}))
    monkeypatch.setattr(identity_check, "_account", lambda *_: SimpleNamespace(client=lambda _service: ec2))
    with nullcontext() if is_denial else pytest.raises(IdentityError, match="lambdafs_region=eu-west-1"):
        identity_check._check_fallback_region(None, Identity("123456789012", "eu-west-1", "project", "name"))
