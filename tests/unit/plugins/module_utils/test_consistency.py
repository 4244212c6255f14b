from __future__ import annotations

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.common import consistency
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.aws_calls import call

from tests.unit.plugins.eks_responses import recorded

TAGGING = {"Resources": ["sg-1"], "Tags": [{"Key": "a", "Value": "b"}]}


def tag(*answers):
    with recorded("ec2", *(("create_tags", TAGGING, answer) for answer in answers)) as ec2:
        return consistency.once_known(call, ec2, "create_tags", **TAGGING)


def test_a_request_is_repeated_until_aws_knows_the_resource(monkeypatch):
    monkeypatch.setattr(consistency, "RETRY_INTERVAL", 0.001)
    assert tag("InvalidGroup.NotFound", "InvalidGroup.NotFound", {}) == {}


@pytest.mark.parametrize(("code", "timeout"), [("UnauthorizedOperation", 60), ("InvalidGroup.NotFound", 0)])
def test_another_error_or_the_timeout_ends_the_attempts(monkeypatch, code, timeout):
    monkeypatch.setattr(consistency, "PROPAGATION_TIMEOUT", timeout)
    with pytest.raises(AnsibleAWSError, match=code):
        tag(code)


def test_only_a_resource_that_is_gone_is_skipped():
    answers = ("list_role_tags", None, "NoSuchEntity"), ("list_role_tags", None, "AccessDenied")
    with recorded("iam", *answers) as iam, pytest.raises(AnsibleAWSError, match="AccessDenied"):
        consistency.each_existing(lambda name: call(iam, "list_role_tags", RoleName=name), ["gone", "denied"])
