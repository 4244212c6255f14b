"""Errors of AWS's API name the purpose of the call."""

from __future__ import annotations

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.aws_calls import retried
from botocore.exceptions import ClientError


def denied(name):
    raise ClientError({"Error": {"Code": "AccessDenied"}}, name)


@pytest.mark.parametrize("purpose", ["list with {}", "list with {'tag:Name': 'a'}", "read {name}", "read }"])
def test_braces_in_the_purpose_stay_text(purpose):
    with pytest.raises(AnsibleAWSError) as raised:
        retried(denied, purpose)("DescribeInstances")
    assert raised.value.message == f"Failed to {purpose}"
