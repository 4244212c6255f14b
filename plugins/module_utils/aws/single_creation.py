# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Creates the resources whose requests have no client token: a VPC, an internet gateway and an Elastic IP.

EC2 may carry out a request and still respond with an error. botocore and amazon.aws then repeat it, which creates a
second resource. Here a request is repeated only if EC2 has throttled it, or has not listed its resource for a while.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from typing import Any

with suppress(ImportError):  # AnsibleAWSModule reports the missing library
    from botocore.config import Config
    from botocore.exceptions import ClientError, HTTPClientError
    from botocore.exceptions import ConnectionError as NoConnection

from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.amazon.aws.plugins.module_utils.tagging import (
    ansible_dict_to_tag_filter_dict,
    boto3_tag_specifications,
)
from ansible_collections.amazon.aws.plugins.module_utils.transformation import ansible_dict_to_boto3_filter_list

from ..common.aws_calls import call, code_of, described
from ..common.consistency import PROPAGATION_TIMEOUT, RETRY_INTERVAL, once_known
from ..common.polling import poll
from .module_retries import LISTING_TIMEOUT

_IDENTITY = ("Cluster", "Project", "Name")


@dataclass(frozen=True)
class _Kind:
    create: str
    item: str  # the key of the resource in that response; empty if its attributes are at the top
    describe: str
    items: str
    id_key: str


KINDS = {
    "vpc": _Kind("create_vpc", "Vpc", "describe_vpcs", "Vpcs", "VpcId"),
    "internet-gateway": _Kind(
        "create_internet_gateway",
        "InternetGateway",
        "describe_internet_gateways",
        "InternetGateways",
        "InternetGatewayId",
    ),
    "elastic-ip": _Kind("allocate_address", "", "describe_addresses", "Addresses", "AllocationId"),
}
"""By EC2's resource type."""


def create(task: Any) -> str:
    """The work of the module _ec2_create. Returns the new ID, or an empty string if the VPC already has a gateway.

    Raises:
        AnsibleAWSError: EC2 refuses a request, or keeps failing.
    """
    given, ec2 = task.params, task.client("ec2")
    if given["type"] == "elastic-ip":
        return _create(task, ec2, Domain="vpc")
    if given["type"] == "vpc":
        created = _create(task, ec2, CidrBlock=given["cidr_block"])
        once_known(call, ec2, "describe_vpcs", VpcIds=[created])
        return created
    attached = partial(_listed, ec2, KINDS["internet-gateway"], {"attachment.vpc-id": given["vpc_id"]})
    if attached():
        return ""
    created = _create(task, ec2)
    try:
        once_known(call, ec2, "attach_internet_gateway", InternetGatewayId=created, VpcId=given["vpc_id"])
    except AnsibleAWSError as error:
        # A repeated request finds the work of the first
        if code_of(error) != "Resource.AlreadyAssociated" or created not in str(error):
            raise
    poll(attached, bool, LISTING_TIMEOUT, RETRY_INTERVAL)  # a route to it is refused until EC2 knows the attachment
    return created


def _create(task: Any, ec2: Any, **request: str) -> str:
    name, tags = task.params["type"], task.params["tags"]
    kind, own = KINDS[name], ansible_dict_to_tag_filter_dict({key: tags[key] for key in _IDENTITY})
    without_retries = Config(**{**(task.params["aws_config"] or {}), "retries": {"total_max_attempts": 1}})
    operation = getattr(task.client("ec2", aws_config=without_retries), kind.create)
    send = described(operation, f"call {kind.create}")

    def attempt() -> str | AnsibleAWSError:
        try:
            response = send(**request, TagSpecifications=boto3_tag_specifications(tags, name))
        except AnsibleAWSError as error:
            if code_of(error) == "RequestLimitExceeded":
                return error
            if not _may_have_worked(error.exception):
                raise
            found = poll(lambda: _listed(ec2, kind, own), bool, LISTING_TIMEOUT, RETRY_INTERVAL)
            return found[0] if found else error
        return str((response[kind.item] if kind.item else response)[kind.id_key])

    outcome = poll(attempt, lambda one: isinstance(one, str), PROPAGATION_TIMEOUT, RETRY_INTERVAL)
    if isinstance(outcome, str):
        return outcome
    raise outcome


def _may_have_worked(error: Exception) -> bool:
    if isinstance(error, ClientError):
        return bool(error.response["ResponseMetadata"]["HTTPStatusCode"] >= HTTPStatus.INTERNAL_SERVER_ERROR)
    return isinstance(error, (NoConnection, HTTPClientError))


def _listed(ec2: Any, kind: _Kind, filters: Mapping[str, str]) -> list[str]:
    response = call(ec2, kind.describe, Filters=ansible_dict_to_boto3_filter_list(filters))
    return [one[kind.id_key] for one in response[kind.items]]
