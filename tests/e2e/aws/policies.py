"""Gives the lab's limited operator a policy other than the shipped one, as an administrator would."""

from __future__ import annotations

import json
import subprocess
import uuid
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Any

from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.iam.policies import document, iam_policies

from lab.aws.moto_fixes.identities import OPERATOR
from tests.e2e.harness.site import CHECKOUT

DEFAULTS = {"project": "LambdaFS", "region": "us-east-1", "eks_cluster": "lambda-fs-eks-cluster"}
RELEASES = {"0.1.0": "991f2bb", "0.2.0": "212d619", "0.3.0": "d2420cae"}


@contextmanager
def attached(iam: Any, text: str) -> Iterator[None]:
    """The operator has only this policy."""
    with suppress(iam.exceptions.EntityAlreadyExistsException):
        iam.create_user(UserName=OPERATOR)
    before = [one["PolicyArn"] for one in iam.list_attached_user_policies(UserName=OPERATOR)["AttachedPolicies"]]
    for other in before:
        iam.detach_user_policy(UserName=OPERATOR, PolicyArn=other)
    arn = iam.create_policy(PolicyName=f"operator-{uuid.uuid4()}", PolicyDocument=text)["Policy"]["Arn"]
    iam.attach_user_policy(UserName=OPERATOR, PolicyArn=arn)
    try:
        yield
    finally:
        iam.detach_user_policy(UserName=OPERATOR, PolicyArn=arn)
        iam.delete_policy(PolicyArn=arn)
        for other in before:
            iam.attach_user_policy(UserName=OPERATOR, PolicyArn=other)


@contextmanager
def generated_policy(iam: Any, denials: Sequence[Any] = (), **settings: Any) -> Iterator[None]:
    """The operator has the policy for these settings and the statements that deny, and its boundary exists."""
    scope = DEFAULTS | settings
    documents = iam_policies(scope)
    with suppress(iam.exceptions.EntityAlreadyExistsException):
        iam.create_policy(
            Path=f"/{scope['project']}/",
            PolicyName=f"{scope['eks_cluster']}-boundary",
            PolicyDocument=json.dumps(documents["boundary"]),
        )
    with attached(iam, json.dumps(document([*documents["managed"]["Statement"], *denials]))):
        yield


def released_policy(release: str = "0.1.0", name: str = "operator-policy") -> str:
    """The policy that a release shipped."""
    command = ["git", "show", f"{RELEASES[release]}:roles/preflight/files/{name}.json"]
    shown = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=False)
    assert shown.returncode == 0, f"expected a clone with the full history: {shown.stderr}"
    return shown.stdout
