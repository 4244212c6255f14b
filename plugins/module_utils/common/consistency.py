# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""AWS is eventually consistent: for some seconds, any request may miss a new resource or still see a deleted one."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import ParamSpec, TypeVar

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.exceptions import ClientError

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError

from .polling import poll

P = ParamSpec("P")
S = TypeVar("S")
T = TypeVar("T")

PROPAGATION_TIMEOUT = 120.0
"""Seconds for which a request is repeated while AWS does not know a new resource."""
RETRY_INTERVAL = 4.0

# Only kinds that the collection creates, so that a wrong AMI or policy fails at once
_UNKNOWN = re.compile(
    r"Invalid(?:(?:Vpc|Subnet|InternetGateway|RouteTable|Gateway|NatGateway|Allocation|ElasticIp|Instance)ID"
    r"|Group|SecurityGroupID|KeyPair|LaunchTemplate(?:Id|Name))\.(?:Version)?NotFound"
    r"|NatGatewayNotFound"
    # Auto Scaling and EKS pass on EC2's message under a code of their own
    r"|(?:subnet ID|security group|key pair|launch template)\b[^.]*\b(?:does not exist|not found)"
    r"|AutoScalingGroup name not found"
    r"|role with name \S+ cannot be found"
    r"|authorized to assume the provided role",  # Step Functions
    re.I,
)


def is_unknown(error: object) -> bool:
    """Whether an error says that AWS does not know a resource of a kind that this run may just have created."""
    return bool(_UNKNOWN.search(str(error)))


def once_known(request: Callable[P, T], *arguments: P.args, **options: P.kwargs) -> T:
    """Send a request that names a new resource, and repeat it while AWS does not know the resource.

    Raises:
        AnsibleAWSError or ClientError: that of the request, at once or after PROPAGATION_TIMEOUT.
    """

    def attempt() -> T | Exception:
        try:
            return request(*arguments, **options)
        except (AnsibleAWSError, ClientError) as error:
            if not is_unknown(error):
                raise
            unknown: Exception = error
            return unknown

    outcome = poll(attempt, lambda one: not isinstance(one, Exception), PROPAGATION_TIMEOUT, RETRY_INTERVAL)
    if isinstance(outcome, Exception):
        raise outcome
    return outcome


def each_existing(describe: Callable[[S], T], listed: Iterable[S]) -> list[T]:
    """Describe each listed resource, and skip those that AWS still lists although they are gone.

    Raises:
        AnsibleAWSError: a request fails for another reason.
    """
    found = []
    for one in listed:
        try:
            found.append(describe(one))
        except AnsibleAWSError as error:
            code = error.exception.response["Error"]["Code"] if isinstance(error.exception, ClientError) else ""
            if code != "NoSuchEntity" and "NotFound" not in code:
                raise
    return found
